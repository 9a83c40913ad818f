/**
 * Seeded scenarios like those that owners of real clusters write for `wavetank size`: 200 to 800
 * nodes with steady load. The error of the estimate is measured on them, so this file must not
 * follow the estimate's rules. The weights are assumptions, not the result of a survey.
 */
import seedrandom from 'seedrandom';
import { stringify } from 'yaml';

/** Initial pods, with those of DaemonSets. The bound keeps a full run cheap. */
const PODS_MAX = 14_000;
/** Above this churn, most owners have raised the controller manager's rate limit. */
const BUSY_PODS_PER_SECOND = 4;
const NAME_LENGTH_MAX = 49;
const SMALL_REQUESTS = { cpu: '50m', memory: '128MiB' } as const;

type Fields = Record<string, unknown>;

/** Uses only basic arithmetic, so that every JavaScript engine draws the same values. */
class Draw {
  readonly #uniform: () => number;

  constructor(seed: string) {
    this.#uniform = seedrandom(seed);
  }

  chance(probability: number): boolean {
    return this.#uniform() < probability;
  }

  /** Both bounds are included. */
  integer(min: number, max: number): number {
    return min + Math.floor(this.#uniform() * (max - min + 1));
  }

  /** A value that is listed twice is twice as likely. */
  pick<T>(...values: T[]): T {
    return values[this.integer(0, values.length - 1)];
  }

  /** Returns the fields with this probability, and no fields otherwise. */
  maybe(probability: number, fields: Fields): Fields {
    return this.chance(probability) ? fields : {};
  }

  /** Keeps each item with its own probability. */
  some<T>(...items: (readonly [probability: number, item: T])[]): T[] {
    return items.filter(([probability]) => this.chance(probability)).map(([, item]) => item);
  }
}

/** One aspect of a cluster. `tags` are its words in the cluster's name. */
interface Part {
  readonly tags?: readonly string[];
  readonly fields?: Fields;
  readonly objects?: readonly Fields[];
  readonly load?: readonly Fields[];
}

function platform(draw: Draw): Part & { readonly etcd: Fields } {
  const minor = draw.pick(29, 30, 31, 31, 32, 32, 33, 33, 33, 34, 34, 35, 35, 36);
  const distribution = draw.chance(0.75) ? 'kubeadm' : draw.pick('rke2', 'rke2', 'k3s');
  const isExternal = distribution === 'kubeadm' && draw.chance(0.35);
  const controlPlane = {
    replicas: 3,
    distribution,
    topology: isExternal ? 'external' : 'stacked',
    ...draw.maybe(0.25, { cpuSpeed: draw.pick('xeon-ice-lake', 'epyc-milan', 'graviton3') }),
  };
  const isRecent = minor >= 34 ? draw.chance(0.9) : draw.chance(0.15);
  const members = isExternal && draw.chance(0.3) ? 5 : 3;
  return {
    etcd: { version: isRecent ? '3.6' : '3.5', members },
    fields: { version: `1.${minor}`, controlPlane },
    tags: [
      ...(isExternal ? ['external etcd'] : []),
      ...(distribution === 'kubeadm' ? [] : [distribution]),
    ],
  };
}

function nodeGroups(draw: Draw, nodes: number): Part {
  const zones = () => draw.maybe(0.6, { zones: ['a', 'b', 'c'] });
  const large = draw.chance(0.35) ? Math.round(nodes / draw.pick(4, 5, 10)) : 0;
  const groups = [
    { name: 'worker', count: nodes - large, ...zones() },
    { name: 'large', count: large, cpu: 32, memory: '128GiB', ...zones() },
  ];
  return { fields: { nodeGroups: groups.filter(({ count }) => count > 0) } };
}

function productionProfile(draw: Draw, nodes: number, podsMax: number): Part {
  const profile = draw.pick('light', 'typical', 'typical', 'typical', 'heavy');
  const daemonSets = draw.integer(3, 7);
  const room = Math.floor(podsMax / nodes) - daemonSets;
  const production = {
    profile,
    podsPerNode: Math.min(room, draw.pick(10, 15, 20, 25, 30, 40)),
    daemonSets,
    ...draw.maybe(0.3, { podLifetime: draw.pick('1h', '4h', '12h', '24h') }),
    ...draw.maybe(0.2, { jobShare: draw.pick('10%', '50%', '70%') }),
    ...draw.maybe(0.2, { crds: draw.pick(40, 100, 250, 500) }),
    ...draw.maybe(0.15, { operators: draw.pick(5, 10, 40) }),
    ...draw.maybe(0.15, { podSize: draw.pick('6KB', '15KB', '20KB') }),
    ...draw.maybe(0.1, { agents: false }),
  };
  return { tags: [profile], fields: { production } };
}

/** Deployments with about `pods` pods in all, one namespace for every few of them. */
function deployments(draw: Draw, name: string, replicas: number, pods: number): Fields {
  const copies = Math.max(1, Math.floor(pods / replicas));
  const template = {
    ...SMALL_REQUESTS,
    ...draw.maybe(0.5, { size: draw.pick('4KB', '8KB', '12KB', '18KB') }),
    ...draw.maybe(0.5, { secrets: draw.pick(1, 1, 2), configMaps: draw.pick(0, 1, 2) }),
  };
  return {
    kind: 'Deployment',
    name,
    copies,
    replicas,
    namespace: name,
    namespaces: Math.ceil(copies / draw.pick(3, 5, 10, 25)),
    ...draw.maybe(0.7, { service: 'ClusterIP' }),
    template,
  };
}

function ownWorkloads(draw: Draw, nodes: number, podsMax: number): Part {
  const daemonSets = draw.integer(2, 6);
  const pods = Math.min(podsMax - daemonSets * nodes, nodes * draw.pick(5, 10, 15, 20, 30));
  const databases = { kind: 'StatefulSet', name: 'db', replicas: 3, service: 'Headless' };
  const objects = [
    { kind: 'DaemonSet', name: 'daemon', namespace: 'kube-system', copies: daemonSets },
    deployments(draw, 'app', draw.integer(1, 4), pods * 0.35),
    deployments(draw, 'api', draw.integer(5, 20), pods * 0.45),
    ...draw.some<Fields>(
      [0.45, deployments(draw, 'web', draw.pick(50, 60, 80, 100), pods * 0.15)],
      [0.35, { ...databases, copies: Math.ceil(pods / 100) }],
    ),
  ];
  return { tags: ['own objects'], objects };
}

/** The Secrets, ConfigMaps, CRDs and agents that `production` would otherwise add. */
function ownAddOns(draw: Draw, nodes: number): Part {
  const stored = (kind: string, name: string, ...sizes: string[]) => ({
    kind,
    name,
    namespace: 'team',
    namespaces: draw.pick(20, 50, 100),
    copies: nodes * draw.pick(1, 2, 5, 10),
    size: draw.pick(...sizes),
  });
  const objects = [
    stored('Secret', 'credentials', '1KB', '2KB', '5KB', '30KB'),
    stored('ConfigMap', 'settings', '1KB', '3KB', '10KB'),
    stored('CustomResource', 'records', '1KB', '2KB', '6KB'),
  ];
  const logs = { name: 'logs', kind: 'daemon', lists: ['pods'], ownNodeOnly: true };
  const operator = { name: 'operator', kind: 'deployment', count: draw.integer(1, 6) };
  const agents = draw.some<unknown>(
    [0.8, 'coredns'],
    [0.65, 'prometheus'],
    [0.6, 'kube-state-metrics'],
    [0.4, 'cilium'],
    [0.4, 'cert-manager'],
    [0.5, draw.pick('argocd', 'argocd', 'flux')],
    [0.15, 'istiod'],
    [0.4, logs],
    [0.4, { ...operator, lists: ['pods', 'deployments', 'configmaps'] }],
  );
  const crds = [{ count: draw.pick(20, 50, 100, 200), schemaSize: draw.pick('20KB', '60KB') }];
  return { objects, fields: { agents, crds } };
}

function largeWorkload(draw: Draw, replicas: number): Part {
  if (replicas === 0) return {};
  return { tags: [`${replicas} replicas`], objects: [deployments(draw, 'fleet', replicas, 0)] };
}

/** Pod churn, and the controller manager's flags, which owners raise with it. */
function podChanges(draw: Draw, hasProduction: boolean): Part {
  // `production` has up to 4 pods per second of its own.
  const often = hasProduction ? 0.5 : 1;
  const jobs = {
    kind: 'Job',
    replicas: draw.pick(1, 1, 1, 4),
    lifetime: draw.pick('15s', '20s', '30s'),
    template: { ...SMALL_REQUESTS, runsFor: draw.pick('3s', '5s', '10s') },
  };
  const previews = { replicas: draw.pick(1, 2, 5, 10), lifetime: draw.pick('20s', '30s', '60s') };
  const drawn = draw.some<{ name: string; key: string; rate: number; more: Fields }>(
    [0.45 * often, { name: 'Jobs', key: 'churn', rate: draw.pick(0.5, 1, 2, 4, 8), more: jobs }],
    [0.35 * often, { name: 'churn', key: 'churn', rate: draw.pick(1, 2, 3, 5), more: previews }],
    [0.6 * often, { name: 'rollouts', key: 'rollouts', rate: draw.pick(0.5, 1, 2, 3), more: {} }],
  );
  const isBusy = drawn.reduce((sum, { rate }) => sum + rate, 0) > BUSY_PODS_PER_SECOND;
  const qps = draw.pick(50, 100, 200);
  const limits = { 'kube-api-qps': `${qps}`, 'kube-api-burst': `${2 * qps}` };
  const extraArgs = {
    ...draw.maybe(isBusy ? 0.8 : 0.3, limits),
    ...draw.maybe(0.15, { 'concurrent-deployment-syncs': draw.pick('10', '20') }),
    ...draw.maybe(0.15, { 'concurrent-replicaset-syncs': draw.pick('10', '20') }),
  };
  return {
    tags: drawn.map(({ name }) => name),
    fields: Object.keys(extraArgs).length === 0 ? {} : { kubeControllerManager: { extraArgs } },
    load: drawn.map(({ name, key, rate, more }) => ({
      name: name.toLowerCase(),
      [key]: { pods: `${rate}/s`, ...more },
    })),
  };
}

function requests(draw: Draw): Part {
  const call = (name: string, verb: string, resource: string, rates: number[], more = {}) => ({
    name,
    requests: { verb, resource, rate: `${draw.pick(...rates)}/s`, ...more },
    ...draw.maybe(0.3, { fixed: true }),
  });
  const encoded = () => draw.maybe(0.5, { encoding: 'json' });
  const ofNamespace = { scope: 'namespace', ...encoded() };
  const paged = { ...draw.maybe(0.6, { limit: 500 }), ...encoded() };
  const written = draw.pick('configmaps', 'customresources');
  const size = draw.pick('1KB', '2KB', '8KB');
  const load = draw.some<Fields>(
    [0.45, call('gets', 'get', draw.pick('pods', 'configmaps', 'secrets'), [5, 20, 50, 150])],
    [0.35, call('writes', draw.pick('update', 'patch'), written, [2, 5, 20, 60], { size })],
    [0.25, call('applies', 'apply', 'deployments', [1, 3, 10, 20], { encoding: 'json' })],
    [0.35, call('namespace-lists', 'list', 'pods', [0.5, 2, 5, 10], ofNamespace)],
    [0.25, call('cluster-lists', 'list', draw.pick('pods', 'nodes'), [0.1, 0.2, 0.5], paged)],
  );
  return { load, tags: load.some(({ name }) => name === 'cluster-lists') ? ['lists'] : [] };
}

function watches(draw: Draw): Part {
  const controllers = { resource: draw.pick('pods', 'nodes'), count: draw.pick(5, 10, 30) };
  const ofNodes = { resource: draw.pick('services', 'endpointslices'), perNode: 1 };
  const idle = { resource: 'secrets', perNode: draw.pick(2, 5, 10), idle: true };
  const load = draw.some<Fields>(
    [0.25, { name: 'controller-watches', watches: controllers, fixed: true }],
    [0.12, { name: 'node-watches', watches: ofNodes }],
    [0.12, { name: 'idle-watches', watches: idle }],
  );
  return { load };
}

function apiServer(draw: Draw): Part {
  const webhook = (name: string, kind: string, resources: string[]) => {
    const ms = draw.pick(5, 5, 10, 10, 20, 20, 30, 50, 80, 150);
    const spread = { lognormal: { p50: `${ms}ms`, p99: `${4 * ms}ms` } };
    return { name, kind, resources, latency: ms <= 30 && draw.chance(0.6) ? spread : `${ms}ms` };
  };
  const webhooks = draw.some<Fields>(
    [0.3, webhook('policy', 'validating', draw.pick(['pods'], ['pods', 'deployments', 'jobs']))],
    [0.2, { ...webhook('injector', 'mutating', ['pods']), verbs: ['create'] }],
  );
  const kubeAPIServer = {
    ...(webhooks.length === 0 ? {} : { webhooks }),
    ...draw.maybe(0.4, { audit: draw.pick('log-blocking', 'log-batch') }),
    ...draw.maybe(0.3, { encryption: draw.pick('aescbc', 'kmsv2') }),
    ...draw.maybe(0.1, { eventsEtcd: true }),
  };
  return {
    tags: webhooks.length === 0 ? [] : ['webhook'],
    fields: Object.keys(kubeAPIServer).length === 0 ? {} : { kubeAPIServer },
  };
}

/** Leaves out the tags that do not fit, so the first parts are the most important ones. */
function nameOf(nodes: number, parts: readonly Part[]): string {
  return parts
    .flatMap(({ tags }) => tags ?? [])
    .reduce(
      (name, tag) => (`${name}, ${tag}`.length <= NAME_LENGTH_MAX ? `${name}, ${tag}` : name),
      `${nodes} nodes`,
    );
}

/** Returns cluster number `index` of a seed: a short description and the scenario's text. */
export function generatedCluster(seed: string, index: number): { name: string; text: string } {
  const draw = new Draw(`${seed}\u0000${index}`);
  const nodes = 10 * draw.integer(20, 80);
  const hasProduction = draw.chance(0.5);
  const replicas = draw.chance(0.1) ? draw.pick(500, 800, 1000, 2000) : 0;
  const podsMax = PODS_MAX - replicas;
  const { etcd, ...versions } = platform(draw);
  const parts: Part[] = [
    ...(hasProduction
      ? [productionProfile(draw, nodes, podsMax)]
      : [ownWorkloads(draw, nodes, podsMax), ownAddOns(draw, nodes)]),
    largeWorkload(draw, replicas),
    apiServer(draw),
    podChanges(draw, hasProduction),
    requests(draw),
    watches(draw),
    versions,
    nodeGroups(draw, nodes),
  ];
  const scenario = {
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: `generated-${index}` },
    cpuSpeed: 'reference',
    etcd: { compactionAt: 'never', ...etcd },
    kubernetes: {
      ...Object.fromEntries(parts.flatMap(({ fields }) => Object.entries(fields ?? {}))),
      objects: parts.flatMap(({ objects }) => objects ?? []),
      load: parts.flatMap(({ load }) => load ?? []),
    },
  };
  return {
    name: nameOf(nodes, parts),
    text: stringify(scenario, { aliasDuplicateObjects: false }),
  };
}
