import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { withAddedLast } from '../../src/output/tables/added-columns.ts';

const test = suite('added columns');

test('go last, in the order in which they were added', () => {
  const groups = ['newest', 'a', 'newer', 'b', 'newer'].map((source, i) => ({
    source,
    columns: [`${source}${i}`],
  }));
  const columns = withAddedLast(groups, ['newer', 'absent', 'newest']);
  assert.deepEqual(columns, ['a1', 'b3', 'newer2', 'newer4', 'newest0']);
});

test.run();
