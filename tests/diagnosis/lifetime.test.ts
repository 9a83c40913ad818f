/** Compares the time for which a remedy is said to last with a run that is long enough to fail. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { etcdCluster, kubernetesCluster, picker, simulate } from './clusters.ts';
import { explained } from './generated.ts';

const test = suite('diagnosis: how long a remedy lasts');
const HEALTH = { slos: ['healthy'], thresholds: [], horizon: '40s' };
const [ETCD, CLUSTER] = [etcdCluster, kubernetesCluster].map((make) => ({
  ...make(picker('settings')),
  ...HEALTH,
}));
const LARGE_QUOTA = 'etcd.extraArgs.quota-backend-bytes=8589934592';
const SECRETS =
  'kubernetes.load=[{name: w, requests: {verb: create, resource: secrets, rate: 15/s, size: 400KB}}]';
const OPERATOR =
  'kubernetes.agents=[{name: op, kind: deployment, lists: [secrets], memoryLimit: 300MiB}]';
const PUTS = 'workload=[{name: w, op: put, rate: 15/s, valueSize: 1MB}]';
const HOSTS = [0, 1, 2, 3, 4].map((i) => `hosts.+etcd/${i}.memory=64GiB`);

const GROWING: [string, object, string[]][] = [
  ["an operator's memory", CLUSTER, [SECRETS, OPERATOR]],
  ["the API server's memory", CLUSTER, [SECRETS, 'kubernetes.kubeAPIServer.memoryLimit=1GiB']],
  ["a host's memory", CLUSTER, [SECRETS, 'kubernetes.controlPlane.memory=1400MiB']],
  ['a disk', ETCD, [PUTS, ...HOSTS, LARGE_QUOTA, 'etcd.disk.capacity=800MB']],
  ['the quota', ETCD, [PUTS, 'etcd.extraArgs.quota-backend-bytes=300000000']],
];

async function remedyOf(cluster: object, set: string[]) {
  const { remedies } = (await explained(cluster, set)).diagnosis.trial!.remedy!;
  return {
    lasts: remedies.at(-1)!.lastsSeconds,
    set: [...set, ...remedies.flatMap((one) => one.set)],
  };
}

for (const [name, cluster, given] of GROWING) {
  test(`${name} is full again within a quarter of the stated time`, async () => {
    const { lasts, set } = await remedyOf(cluster, given);
    assert.ok(lasts !== undefined && lasts < 600, `${lasts}`);
    const { stops } = simulate(cluster, [...set, `horizon=${Math.ceil(1.4 * lasts)}s`]).runs[0]
      .metrics.waits!;
    const seconds = Math.min(...stops.map(({ atNs }) => atNs / 1e9));
    assert.ok(Math.abs(lasts / seconds - 1) < 0.25, `${lasts} s stated, ${seconds} s simulated`);
  });
}

test('more memory for a fixed number of objects lasts', async () => {
  const fill =
    'kubernetes.load=[{name: w, rate: 15/s, create: {kind: Secret, copies: 550, size: 400KB}}]';
  assert.equal((await remedyOf(CLUSTER, [fill, OPERATOR])).lasts, undefined);
});

test.run();
