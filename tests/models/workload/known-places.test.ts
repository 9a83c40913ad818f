import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { InitialState } from '../../../models/workload/index.ts';
import { HEALTHY, metaOf, type Node, type Pod, Uids } from '../../../spec/objects/index.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';

const test = suite('workload: pods with preassigned nodes');

const ALLOCATABLE = { cpuMilli: 1000, memoryBytes: 2 ** 30, ephemeralBytes: 0, extended: {} };

function nodeOf(uids: Uids, name: string): Node {
  return {
    resource: 'nodes',
    meta: metaOf(uids, 0, { name }),
    bytes: 1000,
    resourceVersion: 0,
    spec: { unschedulable: false, taints: [], podCIDR: '', providerID: '' },
    status: {
      capacity: ALLOCATABLE,
      allocatable: ALLOCATABLE,
      maxPods: 10,
      conditions: HEALTHY,
      images: {},
      volumesAttached: [],
    },
  };
}

/** Returns the initial node of each pod, by pod name, in a two-node cluster. */
function placesOf(objects: string): Record<string, string> {
  const { scenario, problems } = parseScenario(
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: x }
horizon: 30s
etcd: { members: 1 }
kubernetes:
  nodeGroups: [{ name: n, count: 2 }]
  objects: ${objects}
`,
    { file: 'x.yaml' },
  );
  assert.equal(problems, []);
  if (scenario?.kubernetes == null) throw new Error('no Kubernetes');
  const uids = new Uids();
  const nodes = [nodeOf(uids, 'n-0'), nodeOf(uids, 'n-1')];
  const places: Record<string, string> = {};
  new InitialState(scenario.kubernetes, uids, nodes, (given, where) => {
    for (const object of given) {
      if (object.resource !== 'pods') continue;
      const { spec, meta } = object as Pod; // The resource is checked above.
      places[meta.name] = where.place(spec, meta);
    }
    return given;
  });
  return places;
}

test('places pods on their listed nodes in order, and the rest where they fit', () => {
  const places = placesOf(
    '[{ kind: Pod, name: a, copies: 3, nodes: [n-1, n-1], template: { cpu: 400m } }]',
  );
  // Node n-1 has only 200m of CPU left, so the third pod goes to n-0.
  assert.equal(places, { 'a-0': 'n-1', 'a-1': 'n-1', 'a-2': 'n-0' });
});

test('a pod whose listed node is full goes to another node, or is Pending', () => {
  const places = placesOf(
    '[{ kind: Pod, name: a, copies: 3, nodes: [n-0, n-0, n-0], template: { cpu: 600m } }]',
  );
  assert.equal(places, { 'a-0': 'n-0', 'a-1': 'n-1', 'a-2': '' });
});

test('ignores a listed node that does not exist', () => {
  assert.equal(placesOf('[{ kind: Pod, name: a, nodes: [gone] }]'), { a: 'n-0' });
});

test('pods with a listed node reserve capacity before other pods are placed', () => {
  const places = placesOf(`
    - { kind: Pod, name: new, template: { cpu: 600m } }
    - { kind: Pod, name: old, copies: 2, nodes: [n-0, n-1], template: { cpu: 600m } }`);
  assert.equal(places, { new: '', 'old-0': 'n-0', 'old-1': 'n-1' });
});

test('pods with scheduling gates or a missing PVC start as Pending', () => {
  const spec = (more: string) => `template: { spec: { containers: [{ name: x }], ${more} } }`;
  const claim = (name: string) =>
    spec(`volumes: [{ name: v, persistentVolumeClaim: { claimName: ${name} } }]`);
  const places = placesOf(`
    - { kind: Pod, name: gated, ${spec('schedulingGates: [{ name: x.io/wait }]')} }
    - { kind: Pod, name: lacking, ${claim('missing')} }
    - { kind: Pod, name: bound, ${claim('data')} }
    - { kind: PersistentVolumeClaim, name: data }`);
  assert.equal(places, { gated: '', lacking: '', bound: 'n-0' });
});

test.run();
