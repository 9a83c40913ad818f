import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Kind, ProposalTable } from '../../../models/etcd/proposals.ts';

const test = suite('the ring of proposals');

/** Each proposal has its own number in every column that can hold it. */
function filled(window: number, count: number): ProposalTable {
  const table = new ProposalTable(window);
  for (let i = 0; i < count; i++) {
    const id = table.create(Kind.txn, 2);
    for (const column of columnsOf(table)) column[table.row(id)] = id % 251;
  }
  return table;
}

function columnsOf(table: ProposalTable): Float64Array[] {
  return Object.values(table).filter((column) => ArrayBuffer.isView(column)) as Float64Array[];
}

test('it grows with what is proposed, and every column keeps what it held', () => {
  const table = filled(1 << 20, 5000);
  assert.equal(columnsOf(table).length, 14);
  for (const column of columnsOf(table)) {
    assert.equal(column.length, 8192);
    for (let id = 1; id <= 5000; id++) assert.equal(column[table.row(id)], id % 251);
  }
});

test('at its window it turns, and what was overwritten cannot be read', () => {
  // A window of 3,000 takes 4,096 rows: of 10,000 proposals 5,905 is the oldest.
  const table = filled(3000, 10_000);
  assert.equal(table.key[table.row(5905)], 5905 % 251);
  assert.throws(() => table.row(5904), /proposal 5904 was overwritten/);
});

test.run();
