/** Tests what API servers and operators notice when one etcd member of several fails. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { createRun } from '../../../src/run/create-run.ts';
import {
  buildKubernetes,
  type KubernetesCluster,
} from '../../../src/run/setup/build-kubernetes.ts';
import { clusterOf, type Value } from '../../run/kubernetes-support.ts';

const test = suite('faults: clients of a member');

function etcdAfter(
  horizon: string,
  faults: readonly Value[],
  etcd: Value = {},
): KubernetesCluster['etcd'] {
  const kubernetes = { controlPlane: { replicas: etcd.members ?? 3, etcdEndpoints: 'all' } };
  const scenario = clusterOf(kubernetes, { horizon, faults, etcd: { members: 3, ...etcd } });
  const built: KubernetesCluster[] = [];
  const run = createRun(scenario, {
    seed: 'members',
    build: (ctx, one) => {
      built.push(buildKubernetes(ctx, one, one.kubernetes!));
      return built[0];
    },
  });
  assert.ok(run.advance(1 << 24));
  return built[0].etcd;
}

function clientsOfSecond(horizon: string, fault: Value): number {
  const { ports } = etcdAfter(horizon, [{ at: '1s', ...fault }]);
  return [...ports.values()].filter((port) => port.isConnected(1)).length;
}

test('the keep-alive ends the connections to a paused member after 40 s', () => {
  assert.equal(clientsOfSecond('40s', { pause: 'etcd/1' }), 3);
  assert.equal(clientsOfSecond('42s', { pause: 'etcd/1' }), 0);
});

test('the partition of a member spares API servers, and that of its host does not', () => {
  assert.equal(clientsOfSecond('20s', { partition: 'etcd/1' }), 3);
  assert.equal(clientsOfSecond('20s', { partition: 'control-plane/1' }), 1);
});

test('a watched leader hands over at once only with TLS, and before 3.5.18', () => {
  const elections = (version: string, tls: boolean): number =>
    etcdAfter('2s', [{ at: '1s', restart: 'etcd/0' }], { version, tls }).elections;
  assert.equal(elections('3.5.17', true), 1);
  assert.equal(elections('3.5.17', false), 0);
  assert.equal(elections('3.5.18', true), 0);
});

test('from 3.6.11, a member can be added while another is down', () => {
  const faults = [
    { at: '1s', kill: 'etcd/3' },
    { at: '1s', kill: 'etcd/4' },
    { at: '6s', replaceMember: 'etcd/4' },
  ];
  for (const version of ['3.6.10', '3.6.11'])
    assert.equal(
      etcdAfter('8s', faults, { version, members: 5 }).members[4].inCluster,
      version === '3.6.11',
    );
});

test.run();
