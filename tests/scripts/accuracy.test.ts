import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { errorRange, typicalError } from '../../scripts/error-words.ts';
import { accuracyPages, ratiosOf } from '../../scripts/generate-accuracy.ts';
import { partOf } from '../../scripts/page-part.ts';
import { LIMITATIONS } from '../../src/analyze/notes/limitations.ts';
import { ROOT, read } from '../tidy/sources.ts';

const test = suite('scripts/generate-accuracy');

test('ratiosOf reads ratios and simulated / measured pairs, including bold cells', () => {
  const table = [
    '| set | ratio | simulated / measured |',
    '|---|---|---|',
    '| fit | 0.98 | 3 / 2 ms |',
    '| holdout | **2.11** | **1 / 4** |',
    '| holdout | – | 0 / 0 |',
  ].join('\n');
  assert.deepEqual(ratiosOf(table, [1, 2]), [0.98, 1.5, 2.11, 0.25]);
  assert.deepEqual(ratiosOf(table, [1], /^\| holdout /), [2.11]);
});

test('errors in words keep their direction and the worst miss', () => {
  assert.equal(errorRange([0.25, 1, 1.5]), 'from 4 times too low to 50 % too high');
  assert.equal(errorRange([0.7, 0.9]), 'up to 30 % too low');
  assert.equal(errorRange([1.1, 2.93]), 'up to 2.9 times too high');
  assert.equal(typicalError([0.3, 0.98, 1.5]), 'typically right');
  assert.equal(typicalError([0.3, 0.9, 1.5]), 'typically 10 % too low');
});

test('the accuracy page and the README agree with the committed comparisons', () => {
  for (const [path, text] of accuracyPages(ROOT)) assert.equal(read(path), text, path);
});

test('each blind error of the limitations that has stored figures is the one in their score', () => {
  const scores = partOf(read('docs/accuracy.md'), 'scores');
  const { disk, memory, cpu, growth, rate, overload, benchmark } = LIMITATIONS;
  for (const { section, blind } of [disk, memory, cpu, growth, rate, overload, benchmark]) {
    const rows = scores.split('\n').filter((row) => row.includes(`#${section})`));
    assert.ok(
      rows.some((row) => row.endsWith(`| ${blind} |`)),
      blind,
    );
  }
});

test.run();
