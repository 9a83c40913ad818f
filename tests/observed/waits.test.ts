/**
 * Compares how long clients wait for etcd, webhooks and seats on a real and a simulated
 * kube-apiserver.
 */
import { median, sum } from 'simple-statistics';
import { suite } from 'uvu';
import { countOf, meanOf } from '../../engine/metrics/index.ts';
import type { RunResult } from '../../src/run/result.ts';
import { assertInLedger, Comparison } from '../support/ledger.ts';
import { type MeasuredRow, measuredRows } from '../support/measured.ts';
import { resultOf } from '../support/result-of.ts';

const test = suite('queueing in a real kube-apiserver');
const FOLDER = new URL('../../validation/api-server/', import.meta.url);
/** Simulate with Secrets, because a ConfigMap load would also hit the built-in ConfigMaps. */
const SWAPPED: MeasuredRow = { configmaps: 'secrets', secrets: 'configmaps' };
/** Without queues, luck decides who gets a seat, and runs differ by a factor of 3. */
const SEEDS = ['s1', 's2', 's3', 's4', 's5', 's6', 's7'];
function loadOf({ user, verb, resource, clients, rate }: MeasuredRow, i: number): object {
  const pace = clients === '0' ? { rate: `${rate}/s` } : { clients: Number(clients) };
  return { name: `load${i}`, user, requests: { verb, resource: SWAPPED[resource], ...pace } };
}

function simulate(loads: readonly MeasuredRow[], overrides: readonly string[] = []): RunResult {
  const [row] = loads;
  const mutating = Number(row.seats) / 3;
  const ms = `${row.webhook_ms}ms`;
  const latency = row.webhook_times === 'exponential' ? `{ exponential: { mean: ${ms} } }` : ms;
  const hook = `{ name: slow, kind: ${row.webhook}, resources: [secrets], latency: ${latency} }`;
  return resultOf(
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: measured }
horizon: ${Number(row.warmup_s) + Number(row.seconds)}s
warmup: ${row.warmup_s}s
etcd: { tls: false, version: "3.6", members: 1, disk: { fsync: { constant: ${row.fsync_ms}.1ms } } }
network:
  pairs: [{ between: [control-plane/0, etcd/0], rtt: ${row.etcd_rtt_ms}.1ms }]
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, topology: external, supervisor: systemd }
  kubeAPIServer:
    webhooks: [${row.webhook === '' ? '' : hook}]
    extraArgs:
      max-requests-inflight: "${2 * mutating}"
      max-mutating-requests-inflight: "${mutating}"
      enable-priority-and-fairness: "${row.fairness}"
  nodeGroups: [{ name: node, count: 1 }]
  objects: [{ kind: Secret, copies: ${row.objects}, size: 1KB }]
  load: ${JSON.stringify(loads.map(loadOf))}
`,
    overrides,
  );
}

/** Returns [predicted, measured] per column. The first load's row holds the 429s of all loads. */
function figuresOf({ metrics }: RunResult, loads: readonly MeasuredRow[], i: number) {
  const { seconds, answered_per_s, mean_ms } = loads[i];
  const [waits] = metrics.tallies.find(({ labels }) => labels.load === `load${i}`)!.perSegment;
  const told = metrics.counters.filter(
    ({ labels }) => labels.code === '429' && labels.component === 'load',
  );
  const refusals = [
    countOf(told, 'rest_client_requests_total') / Number(seconds),
    sum(loads.map((row) => Number(row.refused_per_s))),
  ];
  return {
    'responses, 1/s': [waits.total / Number(seconds), Number(answered_per_s)],
    'mean latency, ms': [(meanOf(waits) ?? 0) / 1e6, Number(mean_ms)],
    '429s, 1/s': i === 0 ? refusals : [0, 0],
  };
}

function nameOf({ user, verb, resource, clients, rate }: MeasuredRow): string {
  const who = user.replace('system:serviceaccount:', '');
  const what = resource === 'configmaps' ? verb : `${verb} ${resource}`;
  return `${who}: ${what}, ${clients === '0' ? `${rate}/s` : `${clients} at a time`}`;
}

test('throughput, mean latency and 429 rates match the measurements', () => {
  const rows = measuredRows(new URL('data/waits.csv', FOLDER));
  const pairs = new Comparison('api-server/waits');
  for (const setting of new Set(rows.map((row) => row.setting))) {
    const loads = rows.filter((row) => row.setting === setting);
    const results =
      loads[0].fairness === 'false'
        ? SEEDS.map((seed) => simulate(loads, [`seed=${seed}`]))
        : [simulate(loads)];
    for (const [i, row] of loads.entries()) {
      const figures = results.map((result) => Object.entries(figuresOf(result, loads, i)));
      for (const [at, [figure, [, measured]]] of figures[0].entries()) {
        const predicted = median(figures.map((run) => run[at][1][0]));
        pairs.add([setting, nameOf(row)], {
          [figure]: predicted + measured > 0 && [predicted, measured],
        });
      }
    }
  }
  assertInLedger(pairs);
});

test.run();
