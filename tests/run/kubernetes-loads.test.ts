/** Tests loads that scale, roll out or delete existing objects, at once or over time. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { mergeHistograms } from '../../engine/metrics/index.ts';
import { isBeingDeleted } from '../../spec/objects/index.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { clusterOf, pods, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: loads of a cluster');

const small = { cpu: '50m', memory: '32MiB' };
const web = { kind: 'Deployment', name: 'web', copies: 4, replicas: 2, template: small };
const create = { name: 'web', start: '1s', create: web };

function ended(...changes: Value[]) {
  return simulate(clusterOf({ load: [create, ...changes] }));
}

test('a rollout applies the new template to every pod and keeps existing labels', () => {
  const template = { cpu: '70m', memory: '40MiB', labels: { release: 'two' } };
  const run = ended({ name: 'new', start: '10s', rollout: { target: 'web', template } });
  const all = pods(run, 'web').filter(({ status }) => status.phase === 'Running');
  assert.equal(all.length, 8);
  for (const { spec, meta } of all) {
    assert.equal(spec.containers[0].requests.cpuMilli, 70);
    assert.equal(meta.labels.release, 'two');
    assert.equal(meta.labels.app, 'web');
  }
});

test('a rollout without a template replaces the pods and keeps their spec', () => {
  const before = pods(ended(), 'web').map(({ meta }) => meta.name);
  const run = ended({ name: 'again', start: '10s', rollout: { target: 'web' } });
  const after = pods(run, 'web').filter(({ status }) => status.phase === 'Running');
  assert.equal(after.length, 8);
  for (const { meta, spec } of after) {
    assert.ok(!before.includes(meta.name));
    assert.equal(spec.containers[0].requests.cpuMilli, 50);
  }
});

test('scaling with replicasMax picks a replica count for each workload', () => {
  const scale = { target: 'web', replicas: 1, replicasMax: 9 };
  const run = ended({ name: 'scaled', start: '5s', over: '8s', scale });
  const sizes = run
    .objects('deployments')
    .map((object) => (object as unknown as { spec: { replicas: number } }).spec.replicas);
  assert.equal(sizes.length, 4);
  assert.ok(sizes.every((size) => size >= 1 && size <= 9));
  assert.ok(new Set(sizes).size > 1, `${sizes}`);
  const running = pods(run, 'web').filter(({ status }) => status.phase === 'Running');
  assert.equal(
    running.length,
    sizes.reduce((sum, size) => sum + size, 0),
  );
});

test('a gradual delete that stops early leaves the remaining objects', () => {
  const change = { target: 'web' };
  const all = ended({ name: 'gone', start: '5s', over: '4s', delete: change });
  assert.equal(all.objects('deployments').length, 0);
  const part = ended({ name: 'gone', start: '5s', stop: '7s', over: '4s', delete: change });
  const left = part.objects('deployments').length;
  assert.ok(left > 0 && left < 4, `${left}`);
});

test('a Job is scaled by its parallelism', () => {
  const template = { ...small, runsFor: 'forever' };
  const job = { kind: 'Job', name: 'batch', replicas: 2, completions: 10, template };
  const running = (replicas: number) => {
    const scale = { name: 'scaled', start: '10s', scale: { target: 'batch', replicas } };
    const run = ended({ name: 'batch', start: '1s', create: job }, scale);
    return pods(run, 'batch').filter(({ status }) => status.phase === 'Running').length;
  };
  assert.deepEqual([1, 5].map(running), [1, 5]);
});

test('Service deletion and kube-proxy restarts do not inflate network programming latency', () => {
  const load = [
    { ...create, create: { ...web, service: 'ClusterIP' } },
    { name: 'gone', start: '100s', delete: { target: 'web' } },
  ];
  const faults = [{ at: '50s', kill: 'kube-proxy/worker-1' }];
  const run = simulate(clusterOf({ load }, { horizon: '120s', faults }));
  assert.deepEqual(
    run.objects('services').filter(({ meta }) => meta.name.startsWith('web')),
    [],
  );
  const programming = run.result.metrics.tallies.find(
    ({ name }) => name === 'kubeproxy_network_programming_duration_seconds',
  );
  const { total, max } = mergeHistograms(programming!.perSegment);
  assert.ok(total > 0 && max < 3e9, `${max}`);
});

// A new leader uses the Service's creation time as the trigger time of its first slice write.
test('the age of an initial Service does not count as programming latency after a failover', () => {
  const load = [{ name: 'down', start: '60s', delete: { target: 'one' } }];
  const faults = [{ at: '58s', kill: 'kube-controller-manager/0', for: '5s' }];
  const one = { kind: 'Pod', name: 'one', template: { labels: { app: 'web' } } };
  const service = { kind: 'Service', name: 'all', selector: { app: 'web' } };
  const run = simulate(clusterOf({ objects: [one, service], load }, { horizon: '100s', faults }));
  const programming = run.result.metrics.tallies.find(
    ({ name }) => name === 'kubeproxy_network_programming_duration_seconds',
  );
  assert.equal(mergeHistograms(programming!.perSegment).total, 0);
});

test('pods stay on a node that is unreachable for as long as they tolerate it', () => {
  const staying = (tolerationSeconds: number) => {
    const key = 'node.kubernetes.io/unreachable';
    const tolerations = [{ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds }];
    const objects = [{ ...web, template: { ...small, tolerations } }];
    const faults = [{ at: '2s', kill: 'node/worker-1' }];
    const run = simulate(clusterOf({ objects }, { horizon: '100s', faults }));
    return pods(run).filter((pod) => pod.nodeName === 'worker-1' && !isBeingDeleted(pod)).length;
  };
  assert.deepEqual([10, 900].map(staying), [0, 2]);
});

test('a delete finds objects of every kind', () => {
  const kinds = ['Pod', 'DaemonSet', 'Job', 'StatefulSet', 'ConfigMap'];
  const loads = kinds.flatMap((kind, i) => [
    { name: `made-${i}`, start: '1s', create: { kind, name: `set-${i}` } },
    { name: `gone-${i}`, start: '20s', delete: { target: `set-${i}` } },
  ]);
  const made = simulate(clusterOf({ load: loads.filter(({ name }) => name.startsWith('made')) }));
  const gone = simulate(clusterOf({ load: loads }));
  for (const resource of ['pods', 'daemonsets', 'jobs', 'statefulsets'] as const) {
    assert.notEqual(made.objects(resource).length, 0, resource);
    assert.equal(gone.objects(resource).length, 0, resource);
  }
});

test('pods that controllers have yet to create are counted as notCreated', () => {
  const late = { name: 'late', start: '39.99s', create: { ...web, name: 'late', replicas: 50 } };
  const run = ended(late);
  const { counts } = run.result.timeline!;
  // 4 x 50 pods are requested 10 ms before the end, so most are not created yet.
  assert.ok(counts.notCreated > 150, `${counts.notCreated}`);
  // A pod counts as created once it is stored, even if the response is still in flight.
  assert.equal(run.objects('pods').length - 8 + counts.notCreated, 200);
  assert.equal(ended().result.timeline!.counts.notCreated, 0);
});

/** Returns the error codes for a scenario with one object set, `web`, and one load. */
function mistakes(kind: string, load: string): readonly string[] {
  const { problems } = parseScenario(
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: x }
horizon: 1s
etcd: { members: 1 }
kubernetes:
  objects: [{ kind: ${kind}, name: web }]
  load: [{ name: s, ${load} }]
`,
    { file: 'x.yaml' },
  );
  return problems.map(({ code }) => code);
}

test('rejects replicasMax below replicas', () => {
  const scale = 'scale: { target: web, replicas: 5, replicasMax: 3 }';
  assert.deepEqual(mistakes('Deployment', scale), ['WT1105']);
});

test('rejects scaling a DaemonSet and rolling out a Job', () => {
  const [scale, rollout] = ['scale: { target: web }', 'rollout: { target: web }'];
  assert.deepEqual(mistakes('StatefulSet', scale), []);
  assert.deepEqual(mistakes('DaemonSet', scale), ['WT1109']);
  assert.deepEqual(mistakes('DaemonSet', rollout), []);
  assert.deepEqual(mistakes('Job', rollout), ['WT1109']);
});

test.run();
