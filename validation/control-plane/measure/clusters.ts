/**
 * Generates small random clusters as manifests: nodes, running pods and one Pending pod. The real
 * and the simulated scheduler get the same input.
 */
import { createHash } from 'node:crypto';
import { Draw } from './draw.ts';
import { HOST, INSTANCE, specOf, ZONE } from './specs.ts';

export const TOPICS = [
  'resources',
  'taints',
  'nodeAffinity',
  'ports',
  'spread',
  'podAffinity',
  'defaultSpread',
  'volumes',
  'preemption',
] as const;
export type Topic = (typeof TOPICS)[number];

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly spec?: Readonly<Record<string, unknown>>;
}

export interface DrawnCluster {
  readonly topic: Topic | 'mixed';
  /** The cluster's manifests. The last is the Pending pod. */
  readonly objects: readonly Manifest[];
  /** Hash of the objects, to check that a recorded result belongs to this cluster. */
  readonly hash: string;
}

const PRIORITIES = 20;

const manifest = (
  apiVersion: string,
  kind: string,
  metadata: Manifest['metadata'] & Record<string, unknown>,
  rest: object = {},
): Manifest => ({ apiVersion, kind, metadata, ...rest });

/** Objects that all generated clusters share. */
export const COMMON: readonly Manifest[] = [
  ...Object.entries({ one: 'x', two: 'y' }).flatMap(([name, team]) => [
    manifest('v1', 'Namespace', { name, labels: { team } }),
    manifest('v1', 'ServiceAccount', { name: 'default', namespace: name }),
  ]),
  ...Array.from({ length: PRIORITIES }, (_, value) =>
    manifest('scheduling.k8s.io/v1', 'PriorityClass', { name: `p${value}` }, { value }),
  ),
];

/** Generates a cluster. Indices cycle through each scheduling topic, then three mixed clusters. */
export function drawCluster(index: number): DrawnCluster {
  const draw = new Draw(`cluster ${index}`);
  const topic = TOPICS.at(index % (TOPICS.length + 3));
  const topics = new Set(topic === undefined ? TOPICS.filter(() => draw.chance(0.35)) : [topic]);
  const nodes = draw.some(3, 6, (i) => nodeOf(draw, topics, `n${i}`));
  const nodeName = () => draw.of(...nodes).metadata.name;
  const preempts = topics.has('preemption');
  const running = draw.some(preempts ? 10 : 3, 16, (i) => {
    // Use distinct priorities for preemption, because the real scheduler breaks ties by pod age.
    const spec = { ...specOf(draw, topics, false), priorityClassName: `p${preempts ? i : 0}` };
    return podOf(`running${i}`, placeOf(draw), { ...spec, nodeName: nodeName() });
  });
  const place = placeOf(draw);
  const claim = `claim${index}`;
  const spec = {
    ...specOf(draw, topics, true),
    priorityClassName: `p${preempts ? draw.of(5, 10, PRIORITIES - 1) : 0}`,
    volumes: topics.has('volumes')
      ? [{ name: 'data', persistentVolumeClaim: { claimName: claim } }]
      : [],
  };
  const hasOwner = topics.has('defaultSpread') && !topics.has('volumes') && draw.chance(0.6);
  const objects = [
    ...nodes,
    ...running,
    ...(topics.has('defaultSpread') ? draw.some(0, 2, (i) => serviceOf(draw, i)) : []),
    ...(preempts ? draw.some(0, 1, () => budgetOf(draw)) : []),
    ...(topics.has('volumes') ? volumeOf(draw, claim, place.namespace) : []),
    ...(hasOwner
      ? replicaSetOf(`new${index}`, place, spec, draw.some(1, 4, nodeName))
      : [podOf(`new${index}`, place, spec)]),
  ];
  const hash = createHash('sha256').update(JSON.stringify(objects)).digest('hex').slice(0, 6);
  return { topic: topic ?? 'mixed', objects, hash };
}

function nodeOf(draw: Draw, topics: ReadonlySet<Topic>, name: string): Manifest {
  const labels = {
    [HOST]: name,
    [ZONE]: draw.maybe(0.9, () => draw.of('z0', 'z1', 'z2')),
    rack: draw.maybe(0.8, () => draw.of('1', '2', '10')),
  };
  const cores = draw.of(2, 4, 8);
  const gibibytes = draw.of(4, 8, 16);
  const capacity = {
    cpu: `${cores}`,
    memory: `${gibibytes}Gi`,
    'ephemeral-storage': '100Gi',
    pods: topics.has('resources') ? draw.of('3', '110', '110') : '110',
    'example.com/gpu': draw.of(undefined, '1', '4'),
  };
  const allocatable = {
    ...capacity,
    cpu: `${cores * 1000 - 70}m`,
    memory: `${gibibytes * 1024 - 300}Mi`,
    'ephemeral-storage': draw.of('90Gi', '45Gi'),
  };
  const taints = ['gpu', 'spot', 'old']
    .filter(() => topics.has('taints') && draw.chance(0.35))
    .map((key) => ({
      key,
      value: draw.of('', 'yes'),
      effect: draw.of('NoSchedule', 'PreferNoSchedule'),
    }));
  const spec = { taints, unschedulable: topics.has('taints') && draw.chance(0.15) };
  const status = { capacity, allocatable, images: [{ names: ['app:1'], sizeBytes: 50e6 }] };
  return manifest('v1', 'Node', { name, labels }, { spec, status });
}

interface Place {
  readonly namespace: string;
  readonly labels: object;
}

function placeOf(draw: Draw): Place {
  const labels = {
    app: draw.of('a', 'b'),
    [INSTANCE]: draw.of('a', 'b', undefined),
    track: draw.of('stable', 'canary'),
  };
  return { namespace: draw.of('one', 'one', 'two'), labels };
}

const podOf = (name: string, place: Place, spec: object) =>
  manifest('v1', 'Pod', { name, ...place }, { spec });

/** Returns a ReplicaSet with one pod on each given node, plus one Pending pod. */
function replicaSetOf(name: string, place: Place, spec: object, nodes: string[]): Manifest[] {
  const { namespace } = place;
  const labels = { ...place.labels, set: name };
  const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid: name, controller: true };
  const owned = { namespace, labels, ownerReferences: [owner] };
  const set = {
    replicas: nodes.length + 1,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec },
  };
  return [
    manifest('apps/v1', 'ReplicaSet', { name, namespace }, { spec: set }),
    ...nodes.map((nodeName, i) => podOf(`${name}-${i}`, owned, { ...spec, nodeName })),
    podOf(name, owned, spec),
  ];
}

function serviceOf(draw: Draw, i: number): Manifest {
  const spec = { clusterIP: 'None', selector: { [draw.of('app', INSTANCE)]: draw.of('a', 'b') } };
  return manifest('v1', 'Service', { name: `service${i}`, namespace: 'one' }, { spec });
}

function budgetOf(draw: Draw): Manifest {
  const spec = { minAvailable: 100, selector: { matchLabels: { app: draw.of('a', 'b') } } };
  return manifest('policy/v1', 'PodDisruptionBudget', { name: 'all', namespace: 'one' }, { spec });
}

/** Returns a bound PV and PVC, usually with node affinity. In 10 % of cases both are missing. */
function volumeOf(draw: Draw, name: string, namespace: string): Manifest[] {
  if (draw.chance(0.1)) return [];
  const [key, ...values] = draw.of([ZONE, 'z0'], [ZONE, 'z1', 'z2'], [HOST, 'n1'], ['rack', '2']);
  const nodeSelectorTerms = [{ matchExpressions: [{ key, operator: 'In', values }] }];
  const both = { accessModes: ['ReadWriteOnce'], storageClassName: 'disks' };
  const volume = {
    ...both,
    capacity: { storage: '1Gi' },
    csi: { driver: 'disks.example.com', volumeHandle: name },
    claimRef: { name, namespace },
    nodeAffinity: draw.maybe(0.85, () => ({ required: { nodeSelectorTerms } })),
  };
  const claim = { ...both, resources: { requests: { storage: '1Gi' } }, volumeName: name };
  const annotations = { 'pv.kubernetes.io/bind-completed': 'yes' };
  return [
    manifest('v1', 'PersistentVolume', { name }, { spec: volume }),
    manifest('v1', 'PersistentVolumeClaim', { name, namespace, annotations }, { spec: claim }),
  ];
}
