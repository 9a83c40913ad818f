/** Runs the commands of the other half of the docs. */
import { suite } from 'uvu';
import { checkPage, halfOfPages } from './page-commands.ts';

const test = suite('docs: commands 2');

for (const page of halfOfPages(1)) {
  test(`every command of ${page.path} does what the page says`, () => checkPage(page));
}

test.run();
