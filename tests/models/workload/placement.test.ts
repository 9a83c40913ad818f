import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { objectsOf } from '../../../models/workload/objects.ts';
import { Placement } from '../../../models/workload/placement.ts';
import {
  LABEL_HOSTNAME,
  LABEL_ZONE,
  type Node,
  type Pod,
  type PodSpec,
  Uids,
} from '../../../spec/objects/index.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { nodeOf } from '../../run/kubernetes-support.ts';

const test = suite('workload: placement at the start');

const POD = specOf();
const META = { namespace: 'default', labels: { app: 'a' } };

function specOf(template = 'cpu: 10m'): PodSpec {
  const { scenario } = parseScenario(
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: x }
horizon: 1s
etcd: { members: 1 }
kubernetes:
  nodeGroups: [{ name: n, count: 1 }]
  objects: [{ kind: Pod, name: a, template: { ${template} } }]
`,
    { file: 'x.yaml' },
  );
  if (scenario?.kubernetes == null) throw new Error('no Kubernetes');
  const [pod] = objectsOf(scenario.kubernetes.objects[0], 0, new Uids(), 0);
  return (pod as Pod).spec;
}

function nodes(count: number, maxPods: number): Node[] {
  const allocatable = { cpuMilli: 1e6, memoryBytes: 2 ** 40, ephemeralBytes: 0, extended: {} };
  return Array.from({ length: count }, (_, i) => nodeOf(`n-${i}`, { allocatable, maxPods }));
}

/** Builds nodes ordered by zone, as node groups list them: a-0, a-1, ..., b-0, ... */
function zoned(sizes: Readonly<Record<string, number>>, maxPods = 100): Node[] {
  return Object.entries(sizes).flatMap(([zone, size]) =>
    nodes(size, maxPods).map((node, i) => {
      const name = `${zone}-${i}`;
      const labels = { [LABEL_ZONE]: zone, [LABEL_HOSTNAME]: name };
      return { ...node, meta: { ...node.meta, name, labels } };
    }),
  );
}

function placesOf(placement: Placement, template: string, pods: number): string[] {
  const spec = specOf(template);
  return Array.from({ length: pods }, () => placement.place(spec, META));
}

/** Places `pods` pods and returns the count per node. */
function countsOf(placement: Placement, pods: number): Map<string, number> {
  const counts = new Map<string, number>();
  for (let i = 0; i < pods; i++) {
    const name = placement.place(POD, META);
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return counts;
}

test('round-robin placement gives every node the same number of pods', () => {
  const counts = countsOf(new Placement(nodes(100, 1000), null), 3000);
  assert.equal(
    [...counts.values()],
    Array.from({ length: 100 }, () => 30),
  );
});

// Binomial(60, 1/2) has variance 15. The sample variance of 1,000 nodes is within 15 % of that.
test('with churn, pod counts vary as if half of the pods were deleted at random', () => {
  const counts = [...countsOf(new Placement(nodes(1000, 1000), 7), 30_000).values()];
  let squares = 0;
  for (const n of counts) squares += (n - 30) ** 2;
  assert.ok(Math.abs(squares / 1000 - 15) < 15 * 0.15, `variance ${squares / 1000}`);
});

test('placement with churn respects maxPods and fills every slot', () => {
  const placement = new Placement(nodes(10, 3), 7);
  const counts = countsOf(placement, 30);
  assert.equal(
    [...counts.values()],
    Array.from({ length: 10 }, () => 3),
  );
  assert.is(placement.place(POD, META), '');
});

test('places pods round-robin over zones and over the nodes in each zone', () => {
  const placement = new Placement(zoned({ a: 2, b: 2, c: 2 }), null);
  assert.equal(placesOf(placement, 'cpu: 10m', 4), ['a-0', 'b-0', 'c-0', 'a-1']);
  assert.equal(placesOf(placement, 'cpu: 10m', 3), ['b-1', 'c-1', 'a-0']);
});

test('where a zone is full, the others take its pods', () => {
  const placement = new Placement(zoned({ a: 1, b: 2 }, 1), null);
  assert.equal(placesOf(placement, 'cpu: 10m', 4), ['a-0', 'b-0', 'b-1', '']);
});

test('required anti-affinity leaves pods unplaced once every host or zone has a replica', () => {
  const hosts = new Placement(zoned({ a: 2, b: 1 }), null);
  assert.equal(placesOf(hosts, 'antiAffinity: hostname', 4), ['a-0', 'b-0', 'a-1', '']);
  const zones = new Placement(zoned({ a: 2, b: 1 }), null);
  assert.equal(placesOf(zones, 'antiAffinity: zone', 3), ['a-0', 'b-0', '']);
});

test('anti-affinity applies only within a namespace', () => {
  const placement = new Placement(zoned({ a: 1 }), null);
  const spec = specOf('antiAffinity: hostname');
  assert.is(placement.place(spec, META), 'a-0');
  assert.is(placement.place(spec, META), '');
  assert.is(placement.place(spec, { ...META, namespace: 'other' }), 'a-0');
});

test('required affinity places pods in the zone of the first pod', () => {
  const placement = new Placement(zoned({ a: 2, b: 2 }, 2), null);
  const places = placesOf(placement, 'affinity: zone', 5);
  assert.equal(places, ['a-0', 'a-1', 'a-0', 'a-1', '']);
});

test('a required spread stops placement when one zone is full', () => {
  // Zone b fits one pod. A third pod in zone a would exceed a maxSkew of 1.
  const placement = new Placement([...zoned({ a: 3 }), ...zoned({ b: 1 }, 1)], null);
  assert.equal(placesOf(placement, 'spreadOver: zone', 4), ['a-0', 'b-0', 'a-1', '']);
});

test('only one pod per node can use a host port', () => {
  const port = 'spec: { containers: [{ name: x, ports: [{ containerPort: 80, hostPort: 80 }] }] }';
  const placement = new Placement(zoned({ a: 3 }), null);
  assert.equal(placesOf(placement, port, 2), ['a-0', 'a-1']);
  assert.equal(placesOf(placement, port, 2), ['a-2', '']);
});

test('leaves pods with affinity to other workloads to the scheduler', () => {
  const nobody = `requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone,
        labelSelector: { matchLabels: { app: nobody } } }]`;
  const placement = new Placement(zoned({ a: 3 }), null);
  const affinity = `affinity: { podAffinity: { ${nobody} } }`;
  assert.equal(placesOf(placement, `spec: { containers: [{ name: x }], ${affinity} }`, 1), ['']);
});

test('DaemonSet pods use capacity on every eligible node', () => {
  const placement = new Placement(zoned({ a: 1, b: 1 }, 2), null);
  assert.equal(placement.placeOnEach(POD), ['a-0', 'b-0']);
  assert.equal(placesOf(placement, 'cpu: 10m', 3), ['a-0', 'b-0', '']);
});

test.run();
