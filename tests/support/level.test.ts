import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { type Levels, type TwoLevelSuite, twoLevelSuite } from './level.ts';

const test = suite('levels of tests');

function suiteWith(levels: Levels, isFull: boolean): TwoLevelSuite {
  const add = twoLevelSuite('sample', levels, isFull);
  for (const title of ['row a', 'row b', 'other']) add(title, () => undefined);
  return add;
}

test('only the short run leaves tests out', () => {
  const levels = { fullOnly: ['row'], except: ['row a'] };
  assert.deepEqual(suiteWith(levels, false).leftOut, ['row b']);
  assert.deepEqual(suiteWith(levels, true).leftOut, []);
});

test('a renamed test cannot change its level in silence', () => {
  assert.throws(suiteWith({ fullOnly: ['row'], except: ['row c'] }, false).run, /'row c'/);
});

test.run();
