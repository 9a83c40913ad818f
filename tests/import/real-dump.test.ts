/** Imports and runs kubectl output from a real cluster (measure/shop.yaml next to the data). */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import { countOf } from '../../engine/metrics/index.ts';
import { resultOf } from '../support/result-of.ts';
import { container, importText, kindOf, list, node, scenarioOf } from './dumps.ts';

const test = suite('import: a real dump runs');
const DUMP = '../../validation/control-plane/data/dump.jsonl';
const imported = importText(readFileSync(new URL(DUMP, import.meta.url), 'utf8'));

function run(...loads: object[]) {
  const load = loads.map((entry, i) => ({ name: `load${i}`, start: '5s', ...entry }));
  const overrides = ['horizon=3m', 'warmup=0s', `kubernetes.load=${JSON.stringify(load)}`];
  const { timeline, metrics } = resultOf(imported.yaml!, overrides);
  return {
    ...timeline!,
    podOf: (name: string) => timeline!.pods.find(({ path }) => path === `shop/${name}`)!,
    calls(wanted: Record<string, string>) {
      const has = Object.entries(wanted);
      const found = metrics.counters.filter(({ labels }) => has.every(([k, v]) => labels[k] === v));
      return countOf(found, 'apiserver_request_total');
    },
  };
}

const drain = (name: string) => ({ kubectl: `drain ${name} --ignore-daemonsets` });

test('without load, no pods change and the Pending pod keeps its reason', () => {
  const { pods, calls } = run();
  const reason = "node(s) didn't find available persistent volumes to bind";
  assert.deepEqual(
    pods.map(({ path, last }) => [path, last?.removed]),
    [['shop/log-1', [{ plugin: 'VolumeBinding', reason, nodes: 4 }]]],
  );
  assert.equal(calls({ verb: 'DELETE' }), 0);
  assert.equal(calls({ verb: 'PUT', resource: 'resourcequotas' }), 0);
  assert.equal(calls({ verb: 'POST', resource: 'volumeattachments' }), 0);
});

test('a drained pod moves within the zone of its volume and reattaches it', () => {
  const { podOf, counts, calls } = run(drain('node3'));
  assert.equal(podOf('db-0').nodeName, 'node2');
  assert.equal(podOf('db-0').last?.nodesFeasible, 1);
  // The second started pod belongs to `web`, whose shared volume needs no attachment.
  assert.equal(counts.started, 2);
  assert.equal(calls({ verb: 'POST', resource: 'volumeattachments' }), 1);
});

test('a drained pod with a local volume is unschedulable', () => {
  const { podOf } = run(drain('node0'));
  assert.deepEqual(
    podOf('log-0')
      .last?.removed.map(({ plugin, nodes }) => `${plugin} ${nodes}`)
      .sort(),
    ['NodeUnschedulable 1', 'VolumeBinding 3'],
  );
});

test('new claims get volumes of the default class, on bare metal too', () => {
  assert.equal(run({ scale: { target: 'shop/db', replicas: 3 } }).counts.started, 2);
});

test('a quota of 20 pods admits 9 more when 11 exist', () => {
  const { counts, calls } = run({ scale: { target: 'web', replicas: 30 } });
  assert.equal(counts.started, 9);
  assert.ok(calls({ resource: 'pods', code: '403' }) > 0);
});

test('a rollout replaces each pod within the namespace quota', () => {
  const { started, unscheduled } = run({ rollout: { target: 'web' } }).counts;
  assert.deepEqual([started, unscheduled], [4, 1]);
});

test('imports a Service quota, and reports a non-CPU HPA as not modelled', () => {
  assert.ok(scenarioOf(imported).objects.some(({ hard }) => hard.objects?.services !== undefined));
  assert.deepEqual(kindOf(imported, 'HorizontalPodAutoscaler')?.skipped, [
    { reason: 'it does not scale on CPU utilization', count: 1 },
  ]);
});

test('StatefulSet pods keep their ordinals regardless of dump order', () => {
  const spec = { containers: [container] };
  const ownerReferences = [{ kind: 'StatefulSet', name: 'db', controller: true }];
  const pods = Object.entries({ 'db-2': 'b', 'db-1': '', 'db-0': 'a' }).map(([name, nodeName]) => ({
    kind: 'Pod',
    metadata: { name, ownerReferences },
    spec: { ...spec, nodeName },
  }));
  const set = {
    kind: 'StatefulSet',
    metadata: { name: 'db' },
    spec: { replicas: 3, template: { spec } },
  };
  const dump = importText(list([node('a'), node('b'), set, ...pods]));
  assert.deepEqual(scenarioOf(dump).objects[0].nodes, ['a', '', 'b']);
  const scheduled = resultOf(dump.yaml!, ['horizon=5s']).timeline?.pods.map(({ path }) => path);
  assert.deepEqual(scheduled, ['default/db-1']);
});

test('a volumeClaimTemplate overrides the pod volume with the same name', () => {
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  const spec = {
    template: { spec: { containers: [container], volumes } },
    volumeClaimTemplates: [{ metadata: { name: 'data' } }],
  };
  const { yaml } = importText(
    list([node('a'), { kind: 'StatefulSet', metadata: { name: 'db' }, spec }]),
  );
  assert.equal(resultOf(yaml!, ['horizon=5s']).timeline?.counts.unscheduled, 0);
});

test('an imported pod does not run on a node that is resized below its requests', () => {
  const spec = { nodeName: 'n', containers: [container] };
  const pods = ['a', 'b'].map((name) => ({ kind: 'Pod', metadata: { name }, spec }));
  const yaml = importText(list([node('n'), ...pods])).yaml!;
  const warningsWith = (...sets: string[]) =>
    resultOf(yaml, ['horizon=1s', 'warmup=0s', ...sets]).warnings.map(({ code }) => code);
  assert.deepEqual(warningsWith('kubernetes.nodeGroups[0].cpu=200m'), []);
  for (const set of ['cpu=150m', 'kubelet.maxPods=1']) {
    assert.deepEqual(warningsWith(`kubernetes.nodeGroups[0].${set}`), ['unplaced']);
  }
});

test.run();
