/**
 * Compares the time to create, update and delete hundreds of pods with a real cluster. Client rate
 * limits, kubelet relists and back-offs set the pace.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { RunResult } from '../../src/run/result.ts';
import { type Act, answeredCalls, hollowCluster, hollowPod } from '../support/hollow-cluster.ts';
import { assertInLedger, Comparison } from '../support/ledger.ts';
import { type MeasuredRow, measuredRows } from '../support/measured.ts';

const test = suite('durations of a real cluster');
const FOLDER = new URL('../../validation/control-plane/', import.meta.url);
/** Simulated seconds before the first operation starts. */
const BEFORE_S = 20;
const STEP_S = 0.25;
const POD = hollowPod('cpu: 1m, memory: 1MiB');
const FIVE = [1, 2, 3, 4, 5].map((i) => `w${i}`);

const deployment = (name: string, replicas: number) =>
  `name: ${name}, create: { kind: Deployment, replicas: ${replicas}, template: ${POD} }`;
const deletion = (target: string) => `name: ${target}-ends, delete: { target: ${target} }`;
const JOB_POD = hollowPod('cpu: 1m, memory: 1MiB, runsFor: 1h');

/** The scenario loads for each measured operation. */
const ACTS: Readonly<Record<string, readonly string[]>> = {
  deploy: [deployment('web', 300)],
  'scale-down': ['name: less, scale: { target: web, replicas: 100 }'],
  rollout: ['name: again, rollout: { target: web }'],
  'delete-deployment': [deletion('web')],
  statefulset: [`name: db, create: { kind: StatefulSet, replicas: 15, template: ${POD} }`],
  'delete-statefulset': [deletion('db')],
  job: [
    `name: work, create: { kind: Job, completions: 150, parallelism: 150, template: ${JOB_POD} }`,
  ],
  'delete-job': [deletion('work')],
  'five-deployments': FIVE.map((name) => deployment(name, 60)),
  'delete-five': FIVE.map(deletion),
  daemonset: [`name: agent, create: { kind: DaemonSet, template: ${POD} }`],
  'update-daemonset': ['name: agent-again, rollout: { target: agent }'],
  'delete-daemonset': [deletion('agent')],
};
/** Requests excluded from the comparison because their causes are not modelled. See the README. */
const LEFT_OUT = new Set([
  'daemonset PATCH pods/status',
  ...['POST pods', 'POST pods/binding', 'PATCH pods/status', 'DELETE pods'].map(
    (request) => `update-daemonset ${request}`,
  ),
]);

/** Replays the measured operations on a simulated cluster. */
function resultOf(rows: readonly MeasuredRow[], version = '1.34'): RunResult {
  const acts: Act[] = [];
  for (const { act, from_s } of rows) {
    const atS = BEFORE_S + Number(from_s);
    if (act in ACTS && !acts.some((known) => known.atS === atS)) {
      acts.push(...ACTS[act].map((load) => ({ atS, load })));
    }
  }
  const endS = BEFORE_S + Number(rows[rows.length - 1].to_s);
  const head = `horizon: ${endS.toFixed(2)}s\nseriesInterval: ${1000 * STEP_S}ms`;
  return hollowCluster(head, acts, 1, version);
}

/** Returns an operation's request count, and the seconds until half and all of them are done. */
function simulated(counts: Float64Array, row: MeasuredRow) {
  const stepOf = (second: string) => Math.floor((BEFORE_S + Number(second)) / STEP_S);
  const [from, to] = [stepOf(row.from_s), stepOf(row.to_s)];
  const before = counts[from - 1];
  const made = counts[to - 1] - before;
  const reached = (share: number) => {
    const step = counts.findIndex((count, i) => i >= from && count >= before + share * made);
    return (step - from + 0.5) * STEP_S;
  };
  return { made, medianS: reached(0.5), lastS: reached(1) };
}

/** Compares with data/NAME.csv, and returns the rows outside tolerance. */
function missedOf(name: string, version: string): string[] {
  const rows = measuredRows(new URL(`data/${name}.csv`, FOLDER));
  const counts = answeredCalls(resultOf(rows, version));
  const pairs = new Comparison(`control-plane/${name}`);
  const missed: string[] = [];
  for (const row of rows) {
    const { made, medianS, lastS } = simulated(counts.get(row.request)!, row);
    const [realMedianS, realLastS] = [Number(row.median_s), Number(row.last_s)];
    const act = [row.act, row.request];
    pairs.add(act, { requests: [made, Number(row.count)] });
    pairs.add(
      act,
      { 'half done, s': [medianS, realMedianS], 'all done, s': [lastS, realLastS] },
      { floor: 1.5 },
    );
    // The rate limit of a controller paces these bindings.
    const rates = [made / lastS, Number(row.count) / realLastS] as const;
    if (row.request === 'POST pods/binding' && Number(row.count) >= 20)
      pairs.add(act, { 'pods_bound, 1/s': rates }, { situation: 'rate limit' });
    // Allow for the phase of the PLEG relist (1 s) and kubectl start-up (0.2 to 0.5 s).
    const allowedS = Math.max(1.5, 0.25 * realLastS);
    const isJudged = !LEFT_OUT.has(`${row.act} ${row.request}`);
    if (isJudged && Math.abs(lastS - realLastS) > allowedS)
      missed.push(`${row.act} ${row.request}`);
  }
  assertInLedger(pairs);
  return missed;
}

test('operations on hundreds of pods take about as long as on a real 1.34 cluster', () => {
  assert.deepEqual(missedOf('durations', '1.34'), []);
});

test('operation times also match 1.37, whose kubelets do not wait for a PLEG relist', () => {
  assert.deepEqual(missedOf('durations-1.37', '1.37'), []);
});

/** Maps each CSV column to its simulated process. */
const PROCESSES: Readonly<Record<string, string>> = {
  controller_manager_ms: 'kube-controller-manager/0',
  scheduler_ms: 'kube-scheduler/0',
  apiserver_ms: 'kube-apiserver/0',
  etcd_ms: 'etcd/0',
};

test('the CPU time of each component is close to the measurement', () => {
  const rows = measuredRows(new URL('data/cpu.csv', FOLDER));
  const { series } = resultOf(rows).metrics;
  const columns = Object.entries(PROCESSES).map(([column, process]) => {
    const used = series.find(
      ({ field, labels, name }) =>
        name === 'wavetank_cpu_used_nanoseconds_total' &&
        field === 'value' &&
        labels.process === process,
    );
    assert.ok(used !== undefined, process);
    const at = (second: string) =>
      used.values[Math.floor((BEFORE_S + Number(second)) / STEP_S) - 1];
    const simulatedMs = rows.map(({ from_s, to_s }) => (at(to_s) - at(from_s)) / 1e6);
    return { process, simulatedMs, measuredMs: rows.map((row) => Number(row[column])) };
  });
  const pairs = new Comparison('control-plane/cpu');
  for (const [i, { act }] of rows.entries()) {
    for (const { process, simulatedMs, measuredMs } of columns)
      pairs.add(act, { [`${process.split('/')[0]}, CPU ms`]: [simulatedMs[i], measuredMs[i]] });
  }
  assertInLedger(pairs);
  const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);
  const ratios = columns.map((c) => sum(c.simulatedMs) / sum(c.measuredMs));
  for (const ratio of ratios) assert.ok(ratio > 0.6 && ratio < 1.5, `${ratios}`);
});

test.run();
