/** Tests that a custom kind is stored, matched and measured apart from the others. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { requestCount } from '../support/request-counts.ts';
import { pointOf, type Ran, ran } from './batch-support.ts';
import type { Value } from './kubernetes-support.ts';

const test = suite('run: custom kinds');

const RUNS = 'runs.train.example.com';
const CERTIFICATES = 'certificates.tls.example.com';
const crds = [
  { name: RUNS, kind: 'Run' },
  { name: CERTIFICATES, kind: 'Certificate' },
];
const load = [
  { name: 'runs', create: { kind: 'Run', copies: 3 } },
  { name: 'certificates', create: { kind: 'Certificate', copies: 5 } },
];

const withBoth = (more: Value = {}): Ran => ran({ crds, load, ...more }, { horizon: '3s' });

function countOf(run: Ran, metric: string, label: string, value: string): number {
  return pointOf(run)
    .metrics.filter(({ name, labels }) => name === metric && labels[label] === value)
    .reduce((sum, { estimates }) => sum + (estimates.count?.mean ?? 0), 0);
}

const MATCHES: readonly (readonly [string, number])[] = [
  [CERTIFICATES, 5],
  ['*.train.example.com', 3],
  ['runs.*', 3],
  ['runs.other.example.com', 0],
  ['customresources', 8],
];

test('each kind has its own objects and metrics', () => {
  const run = withBoth();
  for (const [resource, count] of [
    [RUNS, 3],
    [CERTIFICATES, 5],
  ] as const) {
    assert.equal(run.objects(resource).length, count);
    assert.equal(requestCount(run.result, { resource, verb: 'POST' }), count);
  }
});

test('an idle kind has as many watches as a counted CRD', () => {
  const watches = (declared: Value[]): number => {
    const { metrics } = pointOf(ran({ crds: declared }, { horizon: '2s', warmup: '1s' }));
    return metrics.find(({ name }) => name === 'apiserver_longrunning_requests')!.estimates.max!
      .mean;
  };
  assert.equal(watches(crds), watches([{ name: 'example.com', count: crds.length }]));
});

test('a webhook matches by group and resource', () => {
  for (const [resource, calls] of MATCHES) {
    const webhooks = [{ name: 'check', resources: [resource], latency: '5ms' }];
    const run = withBoth({ kubeAPIServer: { webhooks } });
    const metric = 'apiserver_admission_webhook_admission_duration_seconds';
    assert.equal(countOf(run, metric, 'name', 'check'), calls, resource);
  }
});

test('a flow schema matches by group and resource', () => {
  for (const [resource, requests] of MATCHES) {
    const schema = { name: 'own', priorityLevel: 'workload-low', precedence: 100, groups: ['*'] };
    const flowSchemas = [{ ...schema, resources: [resource], verbs: ['create'] }];
    const run = withBoth({ kubeAPIServer: { flowSchemas } });
    const metric = 'apiserver_flowcontrol_request_wait_duration_seconds';
    assert.equal(countOf(run, metric, 'flow_schema', 'own'), requests, resource);
  }
});

test('a quota counts one kind', () => {
  const run = withBoth({ objects: [{ kind: 'ResourceQuota', hard: { objects: { [RUNS]: 2 } } }] });
  assert.deepEqual([run.objects(RUNS).length, run.objects(CERTIFICATES).length], [2, 5]);
});

test('objects without a declared kind keep the metrics of customresources', () => {
  const objects = ['a', 'b'].map((name) => ({ kind: 'CustomResource', name, copies: 2 }));
  const requests = { verb: 'list', resource: 'customresources', only: 'a', rate: '5/s' };
  const { result } = ran({ objects, load: [{ name: 'read', requests }] }, { horizon: '3s' });
  assert.ok(requestCount(result, { resource: 'customresources', verb: 'LIST' }) > 5);
  assert.equal(requestCount(result, { resource: 'a.customresources' }), 0);
});

test.run();
