/** Compares the cost of watches with --watch-cache=false on a real and a simulated cluster. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { countOf } from '../../engine/metrics/index.ts';
import { assertInLedger, Comparison } from '../support/ledger.ts';
import { measuredRows } from '../support/measured.ts';
import { cpuNsOf, requestsOf } from '../support/reports.ts';
import { resultOf } from '../support/result-of.ts';

const test = suite('watches without the watch cache');
const DATA = new URL('../../validation/api-server/data/uncached-watches.csv', import.meta.url);

function simulate(watches: string, bytes: string, rate: string, hasCache = false) {
  const open = `{ name: open, watches: { resource: configmaps, count: ${watches} } }`;
  const updates = `{ verb: update, resource: configmaps, rate: ${rate}/s }`;
  return resultOf(`apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: measured }
horizon: 20s
warmup: 0s
etcd: { tls: false, members: 1, disk: { fsync: { constant: 30us } } }
kubernetes:
  version: "1.34"
  controlPlane: { replicas: 1, cores: 2, memory: 24GiB }
  kubeAPIServer: { extraArgs: { watch-cache: "${hasCache}" } }
  nodeGroups: [{ name: node, count: 0 }]
  objects: [{ kind: ConfigMap, name: watched, size: ${bytes}B }]
  load: [{ name: updates, requests: ${updates} }, ${watches === '0' ? '' : open}]
`);
}

test('each watch adds as much CPU time to an update as on real servers', () => {
  const [none, ...rows] = measuredRows(DATA);
  const pairs = new Comparison('api-server/uncached-watches');
  for (const row of rows) {
    const runs = ['0', row.watches].map((count) => simulate(count, row.value_bytes, row.rate));
    const updates = requestsOf(runs[1], '200');
    const addedMs = (process: string, column: string): [number, number] => [
      (cpuNsOf(runs[1], process) - cpuNsOf(runs[0], process)) / 1e6 / updates,
      Number(row[column]) - Number(none[column]),
    ];
    pairs.add([`${row.watches} watches`, `${row.value_bytes} B`], {
      'API server, ms': addedMs('kube-apiserver/0', 'apiserver_ms'),
      'etcd, ms': addedMs('etcd/0', 'etcd_ms'),
    });
  }
  assertInLedger(pairs);
});

test('watches that overload the servers fall behind, unlike with the cache', () => {
  const [cached, uncached] = [true, false].map((hasCache) =>
    countOf(
      simulate('4000', '1000', '20', hasCache).metrics.counters,
      'apiserver_watch_events_total',
    ),
  );
  assert.ok(uncached > 0 && uncached < 0.75 * cached, `${uncached} of ${cached}`);
});

test.run();
