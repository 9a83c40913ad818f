import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { FLAG_CASES, IGNORED_ITEMS, LIMIT_CASES } from './flag-cases.ts';
import { flagFailures, flagNames } from './flag-walk.ts';

const test = suite('fields: flags');

test('every flag changes a run, or a note says that it has no effect', () => {
  assert.deepEqual(flagFailures(), []);
});

test('every case names a flag that exists', () => {
  const names = Object.keys({ ...FLAG_CASES, ...IGNORED_ITEMS, ...LIMIT_CASES });
  assert.deepEqual(
    names.filter((name) => !flagNames.includes(name)),
    [],
  );
});

test.run();
