/** CRDs that are created and deleted during a run. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { RunResult } from '../../../src/run/result.ts';
import { requestCount } from '../../support/request-counts.ts';
import { resultOf } from '../../support/result-of.ts';

const test = suite('CRD objects');
const SET = '{ kind: CustomResourceDefinition, name: widgets, copies: 20 }';
const CREATE = `{ name: add, create: ${SET} }`;
const STATUS = { resource: 'customresourcedefinitions', subresource: 'status', code: '200' };

function run(kubernetes: string, members = 1, faults = ''): RunResult {
  return resultOf(`apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: crds }
horizon: 70s
warmup: 0s
etcd: { members: ${members} }
faults: [${faults}]
kubernetes: { controlPlane: { replicas: ${members} }, ${kubernetes} }`);
}

function assertMemoryOfInstalled(result: RunResult): void {
  const [bytes, expected] = [result, run('crds: [{ count: 20 }]')].map(
    ({ metrics }) =>
      metrics.levels
        .find(
          ({ name, labels }) =>
            name === 'wavetank_memory_resident_bytes' && labels.process === 'kube-apiserver/0',
        )!
        .perSegment.at(-1)!.last,
  );
  assert.ok(Math.abs(bytes / expected - 1) < 0.05, `${bytes} and ${expected}`);
}

test('a new CRD gets two status updates, one informer and the memory of an installed one', () => {
  const result = run(`load: [${CREATE}]`);
  assert.equal(requestCount(result, STATUS), 40);
  assert.equal(requestCount(result, { verb: 'LIST', resource: 'customresources' }), 20);
  assertMemoryOfInstalled(result);
});

test('of three servers, one wins each status update', () => {
  assert.equal(requestCount(run(`load: [${CREATE}]`, 3), STATUS), 40);
});

test('a restarted server installs the CRDs again', () => {
  assertMemoryOfInstalled(
    run(`load: [${CREATE}]`, 1, '{ at: 20s, for: 1s, kill: kube-apiserver/0 }'),
  );
});

test('initial CRD objects are established already', () => {
  const result = run(`objects: [${SET}]`);
  assert.equal(requestCount(result, STATUS), 0);
  assertMemoryOfInstalled(result);
});

test('the finalizer of a deleted CRD takes two more status updates', () => {
  const result = run(`load: [${CREATE}, { name: drop, start: 20s, delete: { target: widgets } }]`);
  assert.equal(requestCount(result, STATUS), 80);
});

test.run();
