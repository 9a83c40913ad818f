/**
 * Cluster shapes that stress different parts of the simulator. Nodes, objects and load all grow in
 * proportion to `n`, the number of nodes. At 5,000 nodes, the nodes, bare pods, namespaces and
 * Services are at Kubernetes' published limits (kubernetes/community, sig-scalability,
 * configs-and-limits/thresholds.md).
 */
import { stringify } from 'yaml';

type Fields = Readonly<Record<string, unknown>>;

/** Fields of `kubernetes`. Each load starts after the warm-up unless it has a `start`. */
type Shape = (n: number) => Fields & { readonly load: readonly Fields[] };

const HOSTNAME = 'kubernetes.io/hostname';
const TEAM = { team: 'x' };
const TEAM_TERM = { topologyKey: HOSTNAME, labelSelector: { matchLabels: TEAM } };

/** A template whose pods all have one label in common, with these fields in its PodSpec. */
function teamTemplate(spec: Fields): Fields {
  const containers = [{ name: 'app', resources: { requests: { cpu: '100m' } } }];
  return { labels: TEAM, spec: { containers, ...spec } };
}

/** One bare pod per node, and one more for every five nodes during the run. */
function barePods(template: Fields): Shape {
  return (n) => ({
    objects: [{ kind: 'Pod', name: 'old', copies: n, template }],
    load: [{ create: { kind: 'Pod', name: 'new', copies: n / 5, template } }],
  });
}

/** Ten pods per node in Deployments of ten, and new Deployments of two during the run. */
function deployments(template: Fields): Shape {
  return (n) => ({
    objects: [{ kind: 'Deployment', name: 'old', copies: n, replicas: 10, template }],
    load: [{ create: { kind: 'Deployment', name: 'new', copies: n / 5, replicas: 2, template } }],
  });
}

const preferred = [{ weight: 1, podAffinityTerm: TEAM_TERM }];
const SERVED = { kind: 'Deployment', namespaces: 2, replicas: 2, service: 'ClusterIP' };
const BRIEF = { runsFor: '2s' };

export const SHAPES: Readonly<Record<string, Shape>> = {
  'bare pods': (n) => ({
    objects: [{ kind: 'Pod', name: 'old', copies: 30 * n, namespaces: 50 }],
    load: [{ create: { kind: 'Pod', name: 'new', copies: n / 5 } }],
  }),
  'preferred anti-affinity': barePods(
    teamTemplate({
      affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred } },
    }),
  ),
  'required anti-affinity': deployments({ antiAffinity: 'hostname' }),
  // As in an imported cluster, each Deployment has its own labels, spec and constraint.
  'distinct Deployments': (n) => ({
    objects: Array.from({ length: n / 2 }, (_, i) => ({
      kind: 'Deployment',
      name: `app-${i}`,
      replicas: 10,
      pending: i % 2,
      template: i % 4 < 2 ? { antiAffinity: 'hostname' } : { spreadOver: 'hostname' },
    })),
    load: [],
  }),
  'required affinity': deployments({ affinity: 'zone' }),
  'spread of Deployments': deployments({ spreadOver: 'zone' }),
  'spread of bare pods': barePods(
    teamTemplate({
      topologySpreadConstraints: [{ ...TEAM_TERM, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }],
    }),
  ),
  'one huge Job': (n) => ({
    load: [{ create: { kind: 'Job', replicas: n, completionMode: 'Indexed', template: BRIEF } }],
  }),
  'many small Jobs': (n) => ({
    load: [{ create: { kind: 'Job', copies: n / 2, ttlSecondsAfterFinished: 1, template: BRIEF } }],
  }),
  'one huge Deployment': (n) => ({
    objects: [{ kind: 'Deployment', name: 'web', replicas: n, service: 'ClusterIP' }],
    load: [{ rollout: { target: 'web' } }],
  }),
  'a DaemonSet': () => ({ load: [{ create: { kind: 'DaemonSet', name: 'agent' } }] }),
  'unschedulable pods': (n) => ({
    load: [
      { create: { kind: 'Pod', name: 'large', copies: n / 5, template: { cpu: 64 } } },
      { churn: { pods: `${n / 250}/s`, replicas: 1, lifetime: '3s' } },
    ],
  }),
  preemption: (n) => ({
    objects: [{ kind: 'Pod', name: 'low', copies: 4 * n, template: { cpu: '900m' } }],
    load: [{ create: { kind: 'Pod', copies: n / 10, template: { cpu: 3, priority: 10 } } }],
  }),
  namespaces: (n) => ({
    objects: [{ kind: 'Deployment', name: 'old', copies: 2 * n, namespaces: 2 * n }],
    load: [
      { rate: `${n / 50}/s`, create: { kind: 'Namespace', name: 'team', copies: n / 5 } },
      { churn: { pods: `${n / 100}/s`, replicas: 1, lifetime: '5s', namespaces: n / 5 } },
    ],
  }),
  Services: (n) => ({
    objects: [{ ...SERVED, copies: 2 * n }],
    load: [{ create: { ...SERVED, name: 'new', copies: n / 5 } }],
  }),
  CRDs: (n) => ({
    crds: [{ count: n / 10 }],
    objects: [{ kind: 'CustomResource', name: 'old', copies: 10 * n, namespaces: 50 }],
    agents: [{ name: 'operator', kind: 'deployment', lists: ['customresources'], crds: n / 10 }],
    load: [{ create: { kind: 'CustomResource', name: 'new', copies: n } }],
  }),
  volumes: (n) => {
    const set = { kind: 'StatefulSet', replicas: 2, claims: [{ name: 'data' }] };
    return {
      cloudControllerManager: { routes: false, apiQps: n / 5, attachQps: n / 5 },
      objects: [
        { kind: 'StorageClass', name: 'standard' },
        { ...set, name: 'old', copies: n },
      ],
      load: [{ create: { ...set, name: 'new', copies: n / 10, podManagementPolicy: 'Parallel' } }],
    };
  },
  'Secrets and ConfigMaps': deployments({ secrets: 1, configMaps: 1 }),
};

/** Returns a shape's scenario as YAML. Hosts and rate limits are large, to allow much work. */
export function shapeScenario(name: string, n: number): string {
  const { load, ...fields } = SHAPES[name](n);
  const limits = { 'kube-api-qps': '5000', 'kube-api-burst': '5000' };
  return stringify({
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: 'shape' },
    horizon: '20s',
    warmup: '1s',
    replications: 1,
    fidelity: 'exact',
    cpuSpeed: 'reference',
    etcd: {
      compactionAt: 'never',
      members: 1,
      disk: { fsync: '100us' },
      extraArgs: { 'quota-backend-bytes': `${8 * 2 ** 30}` },
    },
    kubernetes: {
      controlPlane: { cores: 64, memory: '256GiB' },
      kubeControllerManager: { extraArgs: limits },
      kubeScheduler: { config: { clientConnection: { qps: 5000, burst: 5000 } } },
      nodeGroups: [{ name: 'node', count: n, cpu: 4, zones: ['a', 'b', 'c'] }],
      ...fields,
      load: load.map((one, i) => ({
        name: `load-${i}`,
        start: '2s',
        user: 'kubernetes-super-admin',
        ...one,
      })),
    },
  });
}
