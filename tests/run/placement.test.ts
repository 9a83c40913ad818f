/** Tests placement rules that involve several components. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { countOf } from '../../engine/metrics/index.ts';
import { importText, list, node, scenarioOf } from '../import/dumps.ts';
import { resultOf } from '../support/result-of.ts';

const test = suite('placement in a whole cluster');

function run(kubernetes: object) {
  const head = { apiVersion: 'wavetank/v1alpha1', kind: 'Scenario', metadata: { name: 'x' } };
  const text = JSON.stringify({ ...head, horizon: '2m', warmup: '0s', kubernetes });
  const { timeline, metrics } = resultOf(text);
  return { ...timeline!, metrics };
}

const standard = { kind: 'StorageClass', name: 'standard' };
const withDisks = (name: string, replicas: number) => ({
  kind: 'StatefulSet',
  name,
  replicas,
  podManagementPolicy: 'Parallel',
  claims: [{ name: 'data' }],
});

test('pod-template-hash in matchLabelKeys keeps anti-affinity from blocking a rollout', () => {
  const nodesOfNew = (matchLabelKeys: string[]) => {
    const labelSelector = { matchLabels: { app: 'web' } };
    const term = { topologyKey: 'kubernetes.io/hostname', labelSelector, matchLabelKeys };
    const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [term] };
    const spec = { containers: [{ name: 'app' }], affinity: { podAntiAffinity } };
    const { pods } = run({
      nodeGroups: [{ name: 'node', count: 2 }],
      objects: [{ name: 'web', replicas: 2, template: { labels: { app: 'web' }, spec } }],
      load: [{ name: 'again', start: '1s', rollout: { target: 'web' } }],
    });
    return pods.map(({ nodeName }) => nodeName).sort();
  };
  assert.deepEqual(nodesOfNew(['no-such-label']), ['']);
  assert.deepEqual(nodesOfNew(['pod-template-hash']), ['node-0', 'node-1']);
});

test('two nodes with a limit of two volumes each run four of five pods', () => {
  const { counts, pods } = run({
    nodeGroups: [{ count: 2, volumeLimits: { 'csi.cloud': 2, other: 0 } }],
    objects: [standard],
    load: [{ name: 'db', create: withDisks('db', 5) }],
  });
  assert.equal(counts.started, 4);
  assert.deepEqual(pods.find(({ nodeName }) => nodeName === '')?.last?.removed, [
    { plugin: 'NodeVolumeLimits', reason: 'node(s) exceed max volume count', nodes: 2 },
  ]);
});

test('since 1.32, a volume counts against the node limit until it is detached', () => {
  const [before, since] = ['1.31', '1.32'].map((version) => {
    const { counts, pods } = run({
      version,
      nodeGroups: [{ count: 1, volumeLimits: { 'csi.cloud': 1 } }],
      objects: [standard, withDisks('old', 1)],
      load: [
        { name: 'new', create: withDisks('new', 1) },
        { name: 'end', start: '20s', scale: { target: 'old', replicas: 0 } },
      ],
    });
    assert.equal(counts.started, 1);
    return pods[0].last!.atNs;
  });
  assert.ok(before > 20e9 && since > before + 1e9, `${before}, ${since}`);
});

test('since 1.35, the scheduler nominates a node for a pod that waits for a new volume', () => {
  const [before, since] = ['1.34', '1.35'].map((version) => {
    const load = [{ name: 'db', create: withDisks('db', 3) }];
    const { metrics } = run({ version, nodeGroups: [{ count: 3 }], objects: [standard], load });
    const patches = metrics.counters.filter(
      ({ labels }) => labels.method === 'PATCH' && labels.component === 'kube-scheduler',
    );
    return countOf(patches, 'rest_client_requests_total');
  });
  assert.equal(since - before, 3);
});

test('volume limits are imported from CSINode objects', () => {
  const drivers = [{ name: 'disks', allocatable: { count: 25 } }, { name: 'files' }];
  const csiNode = { kind: 'CSINode', metadata: { name: 'a' }, spec: { drivers } };
  const { nodeGroups } = scenarioOf(importText(list([csiNode, node('a'), node('b')])));
  assert.deepEqual(
    nodeGroups.map(({ volumeLimits }) => volumeLimits),
    [{ disks: 25 }, undefined],
  );
});

test.run();
