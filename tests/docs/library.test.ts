/** Runs the examples of the library's guide and reference. */
import * as assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { temporaryFolder } from '../cli/support.ts';
import { twoLevelSuite } from '../support/level.ts';
import { ROOT, read } from '../tidy/sources.ts';
import { blocks } from './markdown.ts';

const test = twoLevelSuite('docs: library', { fullOnly: ["the guide's programs"] });

const [guide, reference] = ['guide', 'reference']
  .map((directory) => `docs/${directory}/library.md`)
  .map((path) => blocks({ path, text: read(path) }));
const EXAMPLE = 'tests/docs/library-example.ts';

const shownOutputs = (page: typeof guide): string[] =>
  page.filter(({ comment }) => comment === 'output of the example').map(({ text }) => text);

async function outputOf(load: () => Promise<unknown>): Promise<string> {
  const printed: string[] = [];
  const { log } = console;
  console.log = (line: string) => printed.push(line);
  try {
    await load();
  } finally {
    console.log = log;
  }
  return `${printed.join('\n')}\n`;
}

test('the reference shows the same code as the tested example', () => {
  const [shown] = reference.filter(({ language }) => language === 'ts');
  assert.equal(shown.text, read(EXAMPLE).replace("'../../src/index.ts'", "'wavetank'"));
});

test('the example prints what the reference says', async () => {
  assert.equal(await outputOf(() => import('./library-example.ts')), shownOutputs(reference)[0]);
});

test("the guide's programs print what the guide says", async () => {
  const library = pathToFileURL(join(ROOT, 'build/index.mjs')).href;
  const { path, remove } = temporaryFolder();
  const printed: string[] = [];
  for (const { text } of guide.filter(({ language }) => language === 'js')) {
    const file = join(path, `program-${printed.length}.mjs`);
    writeFileSync(file, text.replace('wavetank', library));
    printed.push(await outputOf(() => import(pathToFileURL(file).href)));
  }
  remove();
  assert.deepEqual(printed, shownOutputs(guide));
});

test.run();
