/** Compares the CPU time per update with a real server's, from light load to saturation. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { isClose } from '../../src/analyze/index.ts';
import { simulateLoad } from '../../validation/api-server/load-curve.ts';
import { assertNoWorse } from '../support/accuracy-table.ts';
import { measuredRows } from '../support/measured.ts';

const test = suite('a real kube-apiserver from idle to saturation');
const FOLDER = new URL('../../validation/api-server/', import.meta.url);
const CPU_SPEED = 0.8;

test('one CPU speed gives the throughput, CPU time and batching of every load', () => {
  const lines = measuredRows(new URL('data/load-curve.csv', FOLDER)).map((row) => {
    const clients = Number(row.clients);
    const simulated = simulateLoad(
      clients > 0 ? { clients } : { rate: `${row.per_s}/s` },
      CPU_SPEED,
    );
    const pairs = [
      [simulated.perSecond, Number(row.per_s)],
      [simulated.apiServerMs, Number(row.api_ms)],
      [simulated.etcdMs, Number(row.etcd_ms)],
      [simulated.proposalsPerFsync, Number(row.proposals) / Number(row.fsyncs)],
    ];
    const cells = pairs.map((pair) => pair.map((x) => x.toFixed(x < 10 ? 2 : 0)).join(' / '));
    const line = `| ${clients > 0 ? `${clients} clients` : 'at random'} | ${cells.join(' | ')} |`;
    for (const [predicted, real] of pairs) assert.ok(isClose(predicted / real), line);
    return line;
  });
  const heads = '| load | updates/s | API server, ms | etcd, ms | proposals per fsync |';
  const page = new URL('load-curve.md', FOLDER);
  assertNoWorse(page, 'curve', 'tests/observed/load-curve.test.ts', [heads, ...lines]);
});

test.run();
