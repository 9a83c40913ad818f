import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { assertNames } from './names.ts';

const test = suite('support: names');
const TEXT = "--max-change got '1.5' for $NS, at most 100.";

test('finds whole values in any order', () => {
  assert.equal(assertNames(TEXT, 100, '$NS', 1.5, '--max-change'), TEXT);
});

test('rejects a part of a value, a phrase and a missing message', () => {
  for (const value of [10, 1, 5, '1.0', '--max', 'change', 'at most', ''])
    assert.throws(() => assertNames(TEXT, value), assert.AssertionError, `${value}`);
  assert.throws(() => assertNames(undefined), assert.AssertionError);
});

test.run();
