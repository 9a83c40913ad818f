import * as assert from 'node:assert';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { suite } from 'uvu';
import { runStory } from './story.ts';

const test = suite('scenario: data-driven tests');
const folder = new URL('../testdata/scenario/', import.meta.url);
const update = process.env.WAVETANK_UPDATE === '1';

for (const file of readdirSync(folder).sort()) {
  if (!file.endsWith('.txt')) continue;
  test(`the cases in ${file} give their expected output`, () => {
    const path = new URL(file, folder);
    const text = readFileSync(path, 'utf8');
    const told = runStory(text);
    if (update) writeFileSync(path, told);
    else assert.equal(told, text);
  });
}

test('finds the data-driven test files', () => {
  assert.ok(readdirSync(folder).length >= 10);
});

test.run();
