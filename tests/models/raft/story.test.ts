import * as assert from 'node:assert';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { suite } from 'uvu';
import { runStory } from './story.ts';

const test = suite('raft data-driven tests');
const folder = new URL('../../testdata/raft/', import.meta.url);
const update = process.env.WAVETANK_UPDATE === '1';

for (const file of readdirSync(folder).sort()) {
  if (!file.endsWith('.txt')) continue;
  test(`${file} produces its recorded output`, () => {
    const path = new URL(file, folder);
    const text = readFileSync(path, 'utf8');
    const told = runStory(text);
    if (update) writeFileSync(path, told);
    else assert.equal(told, text);
  });
}

test('finds at least 12 data-driven test files', () => {
  assert.ok(readdirSync(folder).length >= 12);
});

test.run();
