/** Size limits of messages to and from etcd. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { RunResult } from '../../src/run/result.ts';
import { requestsOf, runFields } from '../support/reports.ts';

const test = suite('message size limits');

const errorOf = ({ warnings }: RunResult): string =>
  warnings.find(({ code }) => code === 'message-too-large')?.message ?? '';

test('a put fails in etcd above the request limit, and in gRPC 512 KiB above that', () => {
  const put = (size: string) =>
    runFields(`horizon: 1s\nworkload: [{ name: w, op: put, rate: 10/s, valueSize: ${size} }]`);
  assert.equal(errorOf(put('1MiB')), '');
  assert.match(errorOf(put('1.8MiB')), /etcdserver: request is too large/);
  assert.match(errorOf(put('3MiB')), /received message larger than max \(\d+ vs. 2097152\)/);
});

test('kube-apiserver sends at most 2 MiB, whatever etcd accepts', () => {
  const create = (size: string) =>
    runFields(`horizon: 2s
etcd: { members: 1, extraArgs: { max-request-bytes: "10000000" } }
kubernetes:
  load: [{ name: l, requests: { verb: create, resource: customresources, rate: 5/s, size: ${size} } }]`);
  const [fits, tooLarge] = ['1.9MiB', '2.1MiB'].map(create);
  assert.ok(requestsOf(fits, '201') > 0);
  assert.equal(requestsOf(tooLarge, '201'), 0);
  assert.match(errorOf(tooLarge), /desc = trying to send message larger .* vs. 2097152/);
});

const store = (copies: number) => `horizon: 40s
etcd: { members: 1, extraArgs: { quota-backend-bytes: "8589934592" } }
kubernetes:
  version: "1.30"
  controlPlane: { memory: 128GiB }
  objects: [{ kind: ConfigMap, copies: ${copies}, size: 1MB }]`;

test('a list of more than 2 GiB from etcd fails unless it is read in pages', () => {
  const list = (copies: number, limit: number) =>
    runFields(`${store(copies)}
  load: [{ name: l, requests: { verb: list, resource: configmaps, clients: 1, limit: ${limit} } }]`);
  const whole = list(2200, 0);
  assert.equal(requestsOf(whole, '200'), 0);
  assert.match(errorOf(whole), /grpc: trying to send message larger .* vs. 2147483647/);
  assert.equal(errorOf(list(2100, 0)), '');
  assert.ok(requestsOf(list(2200, 500), '200') > 0);
});

test('a restarted API server cannot fill a watch cache whose first page exceeds 2 GiB', () => {
  const faults = 'faults: [{ name: again, at: 1s, kill: kube-apiserver/0 }]';
  assert.match(errorOf(runFields(`${store(2200)}\n${faults}`)), /vs. 2147483647/);
});

test.run();
