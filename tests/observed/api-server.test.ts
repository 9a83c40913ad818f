/**
 * Compares the kube-apiserver model with a real one at each measured setting.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { quantileOf } from '../../engine/metrics/index.ts';
import type { RunResult } from '../../src/run/result.ts';
import { assertInLedger, Comparison } from '../support/ledger.ts';
import { type MeasuredRow, measuredRows, repeated } from '../support/measured.ts';
import { resultOf } from '../support/result-of.ts';

const test = suite('a real kube-apiserver');
const FOLDER = new URL('../../validation/api-server/', import.meta.url);
const CORES = 2;
const WARMUP_S = 2;
const MEASURED_S = 3;

interface Setting {
  readonly op: string;
  readonly clients: number;
  /** Requests per second, or 0 for a closed loop. */
  readonly rate: number;
  readonly watchers: number;
  readonly bytes: number;
  readonly cpuUs: number;
  readonly p50Ms: number;
}

function settings(): Setting[] {
  const rows = measuredRows(new URL('data/requests.csv', FOLDER));
  // Round the size, because name lengths make it vary slightly between runs.
  const settingOf = (row: MeasuredRow) => {
    const size = Math.round(Number(row.object_bytes) / 500);
    return [row.op, row.clients, row.rate, row.watchers, size].join();
  };
  const compared = rows.filter(({ encoding }) => encoding === 'protobuf');
  return repeated(compared, settingOf).map(({ first, of }) => ({
    op: first.op,
    clients: of('clients'),
    rate: of('rate'),
    watchers: of('watchers'),
    bytes: of('object_bytes'),
    cpuUs: of('api_us', 'etcd_us'),
    p50Ms: of('p50_ms'),
  }));
}

/** The scenario load for each measured operation. Other operations are not compared. */
const LOADS: Readonly<Record<string, string>> = {
  get: 'verb: get, resource: pods',
  get0: 'verb: get, resource: pods, consistency: any',
  lease: 'verb: update, resource: leases, size: 280B',
  event: 'verb: create, resource: events, size: 442B',
  update: 'verb: update, resource: pods',
  patch: 'verb: patch, resource: pods, size: 60B',
  status: 'verb: patch, resource: pods, size: 1100B',
  apply: 'verb: apply, resource: pods, size: 150B',
  list0: 'verb: list, resource: pods, consistency: any',
};

function simulate({ op, clients, rate, watchers, bytes }: Setting): RunResult {
  const size = op === 'list0' ? Math.round(bytes / 1000) : Math.max(500, bytes);
  const how = rate > 0 ? `rate: ${rate}/s` : `clients: ${clients}`;
  const body = op === 'update' ? `, size: ${size}B` : '';
  const watched = op === 'lease' ? 'leases' : 'pods';
  const watches =
    watchers > 0
      ? `- { name: watches, requests: { verb: watch, resource: ${watched}, clients: ${watchers} } }`
      : '';
  const text = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: measured }
horizon: ${WARMUP_S + MEASURED_S}s
warmup: ${WARMUP_S}s
replications: 1
etcd: { tls: false, version: "3.6", members: 1, disk: { fsync: { constant: 30us } } }
kubernetes:
  version: "1.34"
  controlPlane: { replicas: 1, cores: ${CORES}, memory: 24GiB }
  nodeGroups: [{ name: node, count: 10, cpu: "64", memory: 1TiB }]
  objects: [{ kind: Pod, name: base, copies: 1000, template: { cpu: 10m, size: ${size}B } }]
  load:
    - { name: asked, user: kubernetes-admin, requests: { ${LOADS[op]}${body}, ${how} } }
    ${watches}
`;
  return resultOf(text);
}

/** Returns API server plus etcd CPU time per request, and the median client latency. */
function figures({ metrics, demand }: RunResult): {
  readonly cpuUs: number;
  readonly p50Ms: number;
} {
  const cores = demand!
    .filter(({ component }) => component === 'kube-apiserver' || component === 'etcd')
    .flatMap(({ cpu }) => cpu)
    .reduce((sum, { amount }) => sum + amount, 0);
  // A load that updates Leases creates its own during the warm-up.
  const asked = metrics.tallies.find(
    ({ name, perSegment }) =>
      name === 'wavetank_load_request_duration_seconds' && perSegment[0].total > 0,
  );
  const [answers] = asked!.perSegment;
  const cpuUs = (cores * MEASURED_S * 1e6) / answers.total;
  return { cpuUs, p50Ms: (quantileOf(answers, 0.5) ?? Number.NaN) / 1e6 };
}

test('CPU time per request is within tolerance of the measurements', () => {
  const compared = settings().filter(({ op }) => op in LOADS);
  assert.ok(compared.length >= 20);
  const pairs = new Comparison('api-server/requests', { isFitted: true });
  for (const setting of compared) {
    const { op, clients, rate, watchers, bytes } = setting;
    const { cpuUs, p50Ms } = figures(simulate(setting));
    const load = rate > 0 ? `${rate}/s` : `${clients} at a time`;
    // Clients shared the server's cores, so latency with many clients mostly measures the clients.
    const isAlone = clients === 1 || rate > 0;
    pairs.add([op, `${bytes} B`, load, watchers > 0 && `${watchers} watchers`], {
      'CPU time, us': [cpuUs, setting.cpuUs],
      'median latency, ms': isAlone && [p50Ms, setting.p50Ms],
    });
  }
  assertInLedger(pairs);
});

test.run();
