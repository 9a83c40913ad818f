/** Clusters that pass their thresholds. Each makes other settings matter. */
import { etcdCluster, kubernetesCluster, type Pick } from './clusters.ts';

export interface Scene {
  /** The paths of the settings that get a harmful value in this scene. */
  readonly settings: RegExp;
  cluster(pick: Pick): { horizon: string; faults?: object[]; kubernetes?: object };
}

const startsWithin = (seconds: number) => ({
  metric: 'wavetank_pod_startup_duration_seconds',
  expect: `max < ${seconds}s`,
});

/** Rollouts, a burst of pods with image pulls, a webhook and an operator. */
function busy(pick: Pick) {
  const cluster = kubernetesCluster(pick);
  const { kubernetes, thresholds } = cluster;
  const template = { imagePresent: false, image: { name: 'app', size: '5MB', layers: 1 } };
  return {
    ...cluster,
    horizon: '30s',
    slos: ['healthy'],
    kubernetes: {
      ...kubernetes,
      kubeAPIServer: { webhooks: [{ name: 'policy', resources: ['pods'] }] },
      agents: [{ name: 'operator', kind: 'deployment', lists: ['pods'], start: '3s' }],
      objects: [{ ...kubernetes.objects[0], service: 'ClusterIP' }],
      load: [
        ...kubernetes.load,
        { name: 'deploy', rollouts: { pods: '0.5/s' } },
        { name: 'burst', start: '3s', create: { kind: 'Deployment', replicas: 40, template } },
      ],
    },
    thresholds: [
      thresholds[0],
      startsWithin(8),
      { metric: 'kubeproxy_network_programming_duration_seconds', expect: 'max < 6s' },
      thresholds[2],
    ],
  };
}

/** More pods than a client's burst, behind a slow webhook, so that workers and seats matter. */
function crowded(pick: Pick) {
  const cluster = kubernetesCluster(pick);
  const template = { cpu: '10m', memory: '10Mi' };
  const kinds = ['Deployment', 'StatefulSet', 'Job'];
  return {
    ...cluster,
    kubernetes: {
      ...cluster.kubernetes,
      nodeGroups: [{ name: 'worker', count: 8 }],
      kubeAPIServer: {
        webhooks: [{ name: 'policy', resources: ['pods', 'replicasets'], latency: '400ms' }],
      },
      load: kinds.map((kind) => {
        const name = kind.toLowerCase();
        return { name, start: '2s', create: { kind, name, copies: 45, template } };
      }),
    },
    thresholds: [startsWithin(8), cluster.thresholds[2]],
  };
}

/** An idle cluster, for as long as the node controller takes to miss a heartbeat. */
function quiet(pick: Pick) {
  const { kubernetes, thresholds, ...rest } = kubernetesCluster(pick);
  const load = [{ name: 'writes', requests: { verb: 'update', resource: 'secrets', rate: '2/s' } }];
  return {
    ...rest,
    horizon: '150s',
    slos: ['healthy'],
    kubernetes: { ...kubernetes, load },
    thresholds: [thresholds[0]],
  };
}

/** Pods that need new nodes from the cloud. */
function growing(pick: Pick) {
  const cluster = kubernetesCluster(pick);
  const create = { kind: 'Deployment', replicas: 14, template: { cpu: 5 } };
  return {
    ...cluster,
    horizon: '70s',
    kubernetes: {
      ...cluster.kubernetes,
      cloudControllerManager: { boot: '5s' },
      clusterAutoscaler: { groups: [{ group: 'worker', max: 30 }] },
      load: [{ name: 'burst', start: '3s', create }],
    },
    thresholds: [startsWithin(60)],
  };
}

/** The leaders crash. With the defaults, the failover is within the thresholds. */
function failover(pick: Pick) {
  const cluster = kubernetesCluster(pick);
  return {
    ...cluster,
    horizon: '70s',
    etcd: { ...cluster.etcd, members: 3 },
    kubernetes: {
      ...cluster.kubernetes,
      controlPlane: { ...cluster.kubernetes.controlPlane, replicas: 3 },
      load: [{ name: 'churn', churn: { pods: '0.5/s', replicas: 1, lifetime: '90s' } }],
    },
    faults: ['kube-scheduler', 'kube-controller-manager'].map((name) => ({
      name,
      at: '3s',
      kill: `${name}/leader`,
    })),
    thresholds: [
      startsWithin(30),
      { metric: 'wavetank_offered_work', expect: 'availability > 80%' },
    ],
  };
}

function etcd(pick: Pick) {
  return { ...etcdCluster(pick), slos: ['healthy'] };
}

function etcdFailover(pick: Pick) {
  return {
    ...etcdCluster(pick),
    horizon: '20s',
    workload: [{ name: 'writers', op: 'put', rate: '40/s', target: 'leader', deadline: '1s' }],
    faults: [{ name: 'crash', at: '3s', kill: 'etcd/leader' }],
    thresholds: [{ metric: 'wavetank_offered_work', expect: 'availability > 70%' }],
  };
}

export const SCENES: Record<string, Scene> = {
  busy: { settings: /^kubernetes|^etcd\.disk|^etcd\.\w+$|bytes$|^network/, cluster: busy },
  crowded: { settings: /concurrent-(dep|rep|sta|job)|qps|inflight|timeout$/, cluster: crowded },
  quiet: { settings: /\.node[-LS]|leader-elect-/, cluster: quiet },
  growing: { settings: /\.(cloudControllerManager|clusterAutoscaler)\.\w+$/, cluster: growing },
  failover: { settings: /leader-elect/, cluster: failover },
  etcd: { settings: /^(etcd|network)/, cluster: etcd },
  etcdFailover: { settings: /election|heartbeat|vote/, cluster: etcdFailover },
};
