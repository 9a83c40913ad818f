/** Runs the commands of one half of the docs. */
import { suite } from 'uvu';
import { checkPage, halfOfPages } from './page-commands.ts';

const test = suite('docs: commands 1');

for (const page of halfOfPages(0)) {
  test(`every command of ${page.path} does what the page says`, () => checkPage(page));
}

test.run();
