/** Peak resident memory of kube-apiserver: validation/api-server/memory.md. */

import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { RunResult } from '../../src/run/result.ts';
import { ratioOf } from '../../validation/ledger/pairs.ts';
import { assertInLedger, Comparison } from '../support/ledger.ts';
import { measuredRows } from '../support/measured.ts';
import { reportScenario, runFields, runOnce } from '../support/reports.ts';

const test = suite('resident memory of kube-apiserver');
const DATA = '../../validation/api-server/data/resident-memory.csv';

type Row = Record<string, string>;

function peakMb({ metrics }: RunResult): number {
  const level = metrics.levels.find(
    ({ name, labels }) =>
      name === 'wavetank_memory_resident_bytes' && labels.process === 'kube-apiserver/0',
  );
  return Math.max(...level!.perSegment.map(({ max }) => max)) / 1e6;
}

function objectsOf({ kind, objects, object_bytes: size }: Row): string {
  if (kind === 'Node') return `nodeGroups: [{ name: n, count: ${objects}, objectSize: ${size} }]`;
  if (kind !== 'Pod') return `objects: [{ kind: ${kind}, copies: ${objects}, size: ${size} }]`;
  return `nodeGroups: [{ name: n, count: 1, cpu: "999", memory: 9TiB, kubelet: { maxPods: 9999 } }]
  objects: [{ kind: Pod, copies: ${objects}, template: { size: ${size} } }]`;
}

function predictedMb(row: Row): number {
  const isFromEtcd = row.source === 'etcd';
  const resource = `${row.kind.toLowerCase()}s`;
  const limit = row.gomemlimit_mb === '0' ? 'unlimited' : `${row.gomemlimit_mb}MB`;
  // The measurement had five watches per connection.
  const five = '[services, endpoints, ingresses, jobs, roles]';
  const watchers = `{ name: w, kind: deployment, count: ${Number(row.watches) / 5}, lists: ${five} }`;
  const list = `verb: list, resource: ${resource}, encoding: ${row.encoding}`;
  // The real Node objects had no kubelets, so they had no watches.
  const constants =
    row.kind === 'Node'
      ? 'apiserver.watchMemoryBytes: 0B, apiserver.connectionMemoryBytes: 0B, apiserver.watchBufferRatio: 0'
      : '';
  return peakMb(
    runFields(`horizon: 6s
constants: { ${constants} }
etcd: { members: 1, tls: false }
kubernetes:
  version: "${isFromEtcd ? '1.30' : row.version}"
  controlPlane: { cores: 2 }
  kubeAPIServer:
    gogc: ${row.gogc}
    goMemLimit: ${limit}
    extraArgs: { feature-gates: APIResponseCompression=false }
  ${objectsOf(row)}
  agents: [${row.watches === '0' ? '' : watchers}]
  load:
    - name: lists
      user: kubernetes-super-admin
      requests: { ${list}, clients: ${row.clients}${isFromEtcd ? '' : ', consistency: any'} }`),
  );
}

function describe(row: Row): string {
  const settings = [
    row.watches !== '0' && `${row.watches} watches`,
    row.gogc !== '100' && `GOGC=${row.gogc}`,
    row.gomemlimit_mb !== '0' && `GOMEMLIMIT=${row.gomemlimit_mb}MB`,
  ];
  const objects = `${row.objects} ${row.kind}s of ${Math.round(Number(row.object_bytes) / 1000)} kB`;
  const lists = `${row.clients} x ${row.encoding} from ${row.source}`;
  return [objects, row.version, lists, ...settings].filter(Boolean).join(', ');
}

test('at least ten loads outside the fit are within 25 % of a real server', () => {
  const pairs = new Comparison('api-server/memory');
  for (const row of measuredRows(new URL(DATA, import.meta.url))) {
    const isFitted = row.set !== 'holdout';
    pairs.add(
      describe(row),
      { 'peak memory, MB': [predictedMb(row), Number(row.peak_mb)] },
      { isFitted },
    );
  }
  assertInLedger(pairs);
  const others = pairs.pairs.filter(({ blind }) => blind === 'no');
  assert.ok(others.filter((pair) => Math.abs(ratioOf(pair) - 1) <= 0.25).length >= 10);
});

const reportedMb = (name: string, ...set: string[]) =>
  peakMb(runOnce(reportScenario('list-memory', set, name === 'streamed' ? 'fixed' : 'reported')));

test('ten lists of 1 GB take 75 GB, and 3 GB when streamed, as reported', () => {
  for (const ratio of [reportedMb('unstreamed') / 75_000, reportedMb('streamed') / 3000]) {
    assert.ok(ratio > 0.66 && ratio < 1.5, `${ratio}`);
  }
});

test('GOGC scales the headroom, and GOMEMLIMIT cuts it but not the live heap', () => {
  const mb = (field: string) =>
    reportedMb('streamed', 'horizon=3s', `kubernetes.kubeAPIServer.${field}`);
  const [usual, double, tight] = ['gogc=100', 'gogc=200', 'goMemLimit=100MB'].map(mb);
  assert.equal(Math.round(double - usual), Math.round(usual - tight));
  assert.ok(tight > 1000);
  assert.equal(mb('goMemLimit=2GB'), 2000);
});

test.run();
