import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Kind, ProposalTable } from '../../../models/etcd/proposals.ts';

const test = suite('etcd/proposal ring buffer');

/** Creates a table in which every column of a proposal holds its id modulo 251. */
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

test('the proposal table keeps all values when it grows', () => {
  const table = filled(1 << 20, 5000);
  assert.equal(columnsOf(table).length, 16);
  for (const column of columnsOf(table)) {
    assert.equal(column.length, 8192);
    for (let id = 1; id <= 5000; id++) assert.equal(column[table.row(id)], id % 251);
  }
});

test('the proposal table wraps around and rejects overwritten ids', () => {
  // The table rounds 3,000 up to 4,096 rows, so it keeps proposals 5,905 to 10,000.
  const table = filled(3000, 10_000);
  assert.equal(table.key[table.row(5905)], 5905 % 251);
  assert.throws(() => table.row(5904), /proposal 5904 was overwritten/);
});

test('the proposal table grows after it has wrapped, if a log is held', () => {
  const table: ProposalTable = new ProposalTable(3000, () => table.next - 10_000);
  for (let id = 1; id <= 30_000; id++) {
    const row = table.row(table.create(Kind.put, 0));
    table.key[row] = id;
    table.value[row] = { bytes: id, resourceVersion: 0 };
  }
  for (let id = 10_000; id <= 30_000; id++) {
    assert.equal(table.key[table.row(id)], id);
    assert.equal(table.value[table.row(id)]?.bytes, id);
  }
});

test.run();
