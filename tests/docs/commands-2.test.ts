/** Runs the commands of the other half of the docs. */
import { suite } from 'uvu';
import { testPages } from './page-commands.ts';

const test = suite('docs: commands 2');

testPages(test, 1);

test.run();
