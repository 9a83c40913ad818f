/** Tests that identical watchers, simulated as one, are still spread over the API servers. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { countOf } from '../../engine/metrics/index.ts';
import { clusterOf, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: watchers by API server');

const SERVERS = ['kube-apiserver/0', 'kube-apiserver/1', 'kube-apiserver/2'];

/** Returns each API server's CPU seconds while Services are created and 300 nodes watch. */
function cpuOf(kubeProxy: string, more: Value = {}, watches: readonly Value[] = []): number[] {
  const create = { kind: 'Service', copies: 200 };
  const cluster = {
    controlPlane: { replicas: 3 },
    nodeGroups: [{ name: 'worker', count: 300, kubeProxy: { mode: kubeProxy } }],
    load: [{ name: 'services', start: '1s', rate: '100/s', create }, ...watches],
    ...more,
  };
  const { result } = simulate(clusterOf(cluster, { horizon: '4s', etcd: { members: 3 } }));
  const used = (server: string) =>
    countOf(
      result.metrics.counters,
      'wavetank_cpu_used_nanoseconds_total',
      ({ process }) => process === server,
    );
  return SERVERS.map((server) => used(server) / 1e9);
}

const watch = { name: 'watch', requests: { verb: 'watch', resource: 'services', clients: 300 } };
const cases: Readonly<Record<string, () => number[]>> = {
  'kube-proxies': () => cpuOf('iptables'),
  agents: () => cpuOf('none', { agents: [{ name: 'speaker', lists: ['services'] }] }),
  'informers of a load': () => cpuOf('none', {}, [watch]),
};
for (const [title, run] of Object.entries(cases)) {
  test(`${title} add equal CPU load to each of three API servers`, () => {
    const without = cpuOf('none');
    const added = run().map((seconds, i) => seconds - without[i]);
    const mean = added.reduce((sum, seconds) => sum + seconds) / added.length;
    assert.ok(mean > 0.1, `${added}`);
    for (const seconds of added) assert.ok(Math.abs(seconds / mean - 1) < 0.3, `${added}`);
  });
}

test('only control-plane hosts have NIC queues', () => {
  const { result } = simulate(clusterOf({}, { horizon: '2s' }));
  const cards = result.metrics.resources.filter(({ name }) => name.includes('/nic/'));
  assert.deepEqual(cards.map(({ name }) => name).sort(), [
    'control-plane/0/nic/in',
    'control-plane/0/nic/out',
  ]);
});

test.run();
