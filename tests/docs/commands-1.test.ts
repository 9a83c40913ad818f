/** Runs the commands of one half of the docs. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { checkPage, halfOfPages } from './page-commands.ts';

const test = suite('docs: commands 1');

for (const page of halfOfPages(0)) {
  test(`every command of ${page.path} does what the page says`, () => checkPage(page));
}

test('detects a documented command with an unexpected exit code', async () => {
  const page = (line: string) => ({ path: 'docs/x.md', text: `    ${line}\n` });
  await checkPage(page('npx wavetank run gone.yaml # exit code 2'));
  await assert.rejects(checkPage(page('npx wavetank run gone.yaml')), /docs\/x.md:1/);
  await assert.rejects(checkPage(page('npx wavetank list --gone')), /docs\/x.md:1/);
});

test.run();
