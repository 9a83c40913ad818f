/** Runs the commands of the README. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { IS_FULL } from '../support/level.ts';
import { read } from '../tidy/sources.ts';
import { checkPage } from './page-commands.ts';

const test = suite('docs: README');

const SKIPPED = IS_FULL ? [] : ['sweep', 'gate'];

test('the commands of the README do what it says', () =>
  checkPage({ path: 'README.md', text: read('README.md') }, SKIPPED));

test('npm start runs the first command of the README', () => {
  const [, first] = /^ {4}npx wavetank (.*)$/m.exec(read('README.md'))!;
  assert.equal(JSON.parse(read('package.json')).scripts.start, `node build/cli.mjs ${first}`);
});

test('detects a documented command with an unexpected exit code', async () => {
  const page = (line: string) => ({ path: 'docs/x.md', text: `    ${line}\n` });
  await checkPage(page('npx wavetank run gone.yaml # exit code 2'));
  await assert.rejects(checkPage(page('npx wavetank run gone.yaml')), /docs\/x.md:1/);
  await assert.rejects(checkPage(page('npx wavetank list --gone')), /docs\/x.md:1/);
});

test.run();
