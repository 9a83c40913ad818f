/**
 * Draws a cluster of 1,000 to 5,000 nodes. The number that ends the seed picks its kind, so twelve
 * draws in a row have each kind once. Sizes, speeds and loads are random.
 */
import { Dice, type Plain } from '../../../scripts/fuzz-draw.ts';
import { STORED_BYTES } from './objects.ts';

export interface Cluster {
  readonly nodes: number;
  readonly podsPerNode: number;
  readonly replicas: number;
  readonly cpuSpeed: number;
  readonly fsync: string;
  readonly horizonS: number;
}

type Kind = readonly [
  event: 'steady' | 'burst' | 'restart',
  nodes: [number, number],
  hosts: number,
];

const KINDS: readonly Kind[] = [
  ['restart', [1000, 1300], 1],
  ['burst', [1000, 1500], 1],
  ['steady', [1000, 1500], 3],
  ['restart', [1000, 1300], 3],
  ['steady', [4000, 5000], 1],
  ['restart', [1000, 1500], 1],
  ['burst', [3000, 3500], 1],
  ['burst', [1000, 1200], 3],
  ['restart', [1300, 2000], 1],
  ['steady', [1500, 2500], 1],
  ['burst', [1500, 2000], 1],
  ['restart', [3000, 3300], 1],
];
const HORIZONS_S = { steady: 25, burst: 30, restart: 65 };
const START_S = 5;
const REPLICAS = 25;
const SIZES = { size: STORED_BYTES.deployment, template: { size: STORED_BYTES.pod } };

export const CRASH = { name: 'crash', kill: 'kube-apiserver/0', at: `${START_S}s`, for: '5s' };

/** A cluster as the rig runs it, with one Service for each 25 nodes. */
export function clusterOf(cluster: Cluster, more: Plain = {}): Plain {
  const { nodes, podsPerNode, replicas, cpuSpeed, fsync, horizonS } = cluster;
  const [served, all] = [1, podsPerNode].map((pods) => Math.ceil((pods * nodes) / REPLICAS));
  return {
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: 'large' },
    horizon: `${horizonS}s`,
    warmup: `${START_S}s`,
    network: { peerRtt: '25us', clientRtt: '25us', bandwidth: 'unlimited' },
    etcd: { version: '3.4.16', members: replicas, tls: false, disk: { fsync } },
    kubernetes: {
      version: '1.34',
      controlPlane: { replicas, cores: 2, cpuSpeed, memory: '64GiB', supervisor: 'systemd' },
      nodeGroups: [{ name: 'node', count: nodes, objectSize: STORED_BYTES.node }],
      objects: [
        { name: 'served', copies: served, replicas: REPLICAS, service: 'ClusterIP', ...SIZES },
        { name: 'app', copies: all - served, replicas: REPLICAS, ...SIZES },
      ],
      ...more,
    },
  };
}

function burstOf(dice: Dice): Plain {
  const qps = dice.pick([100, 200, 500]);
  const web = {
    name: 'web',
    namespace: 'burst',
    copies: dice.int(4, 8),
    replicas: dice.int(50, 90),
  };
  const service = dice.pick(['ClusterIP', 'ClusterIP', 'none']);
  return {
    kubeControllerManager: { extraArgs: { 'kube-api-qps': `${qps}`, 'kube-api-burst': `${qps}` } },
    kubeScheduler: { config: { clientConnection: { qps, burst: qps } } },
    load: [{ name: 'burst', start: `${START_S}s`, create: { ...web, service, ...SIZES } }],
  };
}

export function draw(seed: string): Plain {
  const dice = new Dice(seed);
  const [event, [fewest, most], replicas] = KINDS[Number(/\d*$/.exec(seed)?.[0]) % KINDS.length];
  const nodes = 50 * dice.int(fewest / 50, most / 50);
  // At 1,000 nodes, a restart is a storm at a speed of 0.5, and is none at 2.
  const speedPerThousand = (event === 'restart' ? dice.int(60, 130) : dice.int(45, 90)) / 100;
  const cluster = {
    nodes,
    podsPerNode: dice.int(3, nodes < 3000 ? 10 : 5),
    replicas,
    cpuSpeed: Number(((speedPerThousand * nodes * (replicas > 1 ? 1.5 : 1)) / 1000).toFixed(1)),
    fsync: `${dice.pick(replicas > 1 ? [2, 5, 10] : [0.5, 1, 2])}ms`,
    horizonS: HORIZONS_S[event],
  };
  const scenario = clusterOf(cluster, event === 'burst' ? burstOf(dice) : {});
  return { ...scenario, metadata: { name: seed }, faults: event === 'restart' ? [CRASH] : [] };
}
