/** The constants in docs/models/etcd.md are those of the code. WAVETANK_UPDATE=1 writes them. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { ConstantEntry } from '../../../engine/core/index.ts';
import { etcdConstants } from '../../../models/etcd/index.ts';
import { isAsWritten } from '../../support/page-part.ts';

const test = suite('etcd/docs');

const PAGE = new URL('../../../docs/models/etcd.md', import.meta.url);

function quantity(value: number, unit: ConstantEntry['unit']): string {
  switch (unit) {
    case 'ns':
      if (value >= 1e6) return `${value / 1e6} ms`;
      return value >= 1e3 ? `${value / 1e3} us` : `${value} ns`;
    case 'bytesPerSecond':
      return `${value / 1e6} MB/s`;
    case 'bytes':
      return `${value} B`;
    default:
      return String(value);
  }
}

function table(entries: readonly ConstantEntry[]): string {
  const rows = entries.map(({ name, value, low, high, unit, mark, source }) =>
    [name, quantity(value, unit), `${quantity(low, unit)} to ${quantity(high, unit)}`, mark, source]
      .map((cell) => cell.replaceAll('|', '\\|'))
      .join(' | '),
  );
  const head = '| name | value | range | mark | source |\n|---|---|---|---|---|\n';
  return `${head}${rows.map((row) => `| ${row} |\n`).join('')}`;
}

test('the etcd model documentation lists every constant', () => {
  isAsWritten(PAGE, 'constants', 'tests/models/etcd/docs.test.ts', table(etcdConstants));
});

test('every constant is within its range and has a source', () => {
  for (const { name, value, low, high, source } of etcdConstants) {
    assert.ok(low <= value && value <= high, name);
    assert.ok(source.length > 10, name);
  }
});

test.run();
