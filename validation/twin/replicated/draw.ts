/**
 * Draws three hosts behind HAProxy, with one fault. The number that ends the seed picks the kind of
 * fault, so a batch has each kind in turn. Targets, times and settings are random.
 */
import { Dice, type Plain } from '../../../scripts/fuzz-draw.ts';
import { MACHINE } from '../kubernetes/draw-slow-storage.ts';

const LEASE_HOLDERS = 6;

function faultsOf(dice: Dice): Plain[] {
  // Host 0 has all leaders.
  const index = dice.pick([0, 0, 1, 2]);
  const [host, server, member] = ['control-plane', 'kube-apiserver', 'etcd'].map(
    (name) => `${name}/${index}`,
  );
  const peers = ['etcd/0', 'etcd/1', 'etcd/2'].filter((name) => name !== member);
  // A long fault outlasts the nodes' grace period of 50 s.
  const lasting = { for: `${dice.chance(0.7) ? dice.int(56, 62) : dice.int(15, 35)}s` };
  return [
    { restart: 'control-plane/all', strategy: 'inPlace' },
    { kill: host, ...lasting },
    { kill: member, ...lasting },
    { pause: host, ...lasting },
    { restart: 'kube-apiserver/all', rolling: true },
    { partition: dice.pick([host, [[server], ['loadBalancer']]]), ...lasting },
    { pause: dice.pick([server, member]), ...lasting },
    { partition: [[member], peers], ...lasting },
    dice.pick([{ restart: host }, { restart: member }, { kill: server, ...lasting }]),
    { partition: 'nodes/far', ...lasting },
  ];
}

function apiServerOf(dice: Dice): Plain {
  const delay = { 'shutdown-delay-duration': `${dice.int(5, 15)}s` };
  const grace = { 'shutdown-watch-termination-grace-period': `${dice.int(2, 5)}s` };
  return {
    healthCheck: dice.pick(['readyz', 'readyz', 'healthz', 'tcp']),
    healthInterval: dice.pick(['1s', '2s', '2s', '5s']),
    healthThreshold: dice.int(2, 3),
    healthyThreshold: 2,
    connectRetries: dice.int(1, 2),
    closeSessions: dice.chance(0.4),
    podPath: dice.pick(['service', 'loadBalancer']),
    extraArgs: {
      ...dice.pick([{}, delay, { ...delay, ...grace }]),
      ...(dice.chance(0.25) && { 'goaway-chance': dice.pick(['0.001', '0.02']) }),
    },
  };
}

export function draw(seed: string): Plain {
  const dice = new Dice(seed);
  const faults = faultsOf(dice);
  const fault = faults[Number(/\d+$/.exec(seed)?.[0] ?? 0) % faults.length];
  const requests = (name: string, verb: string, resource: string): Plain => ({
    name,
    client: { count: 12 },
    requests: { verb, resource, rate: `${dice.int(3, 5)}/s` },
  });
  const holders = Array.from({ length: LEASE_HOLDERS }, (_, i) => ({
    name: `operator-${i}`,
    kind: 'deployment',
    leaderElection: { leaseDuration: '15s' },
  }));
  return {
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: seed },
    horizon: 'restart' in fault ? '130s' : '100s',
    warmup: '0s',
    etcd: { version: '3.6.14', members: 3 },
    kubernetes: {
      version: '1.34',
      controlPlane: {
        ...MACHINE,
        replicas: 3,
        etcdEndpoints: dice.pick(['local', 'local', 'all']),
      },
      kubeAPIServer: apiServerOf(dice),
      kubeControllerManager: { replicas: 2 },
      kubeScheduler: { replicas: 2 },
      nodeGroups: [
        { name: 'near', count: dice.int(8, 14) },
        { name: 'far', count: dice.int(3, 6) },
      ],
      objects: [{ kind: 'Secret', name: 'token' }],
      load: [requests('writes', 'create', 'configmaps'), requests('reads', 'get', 'secrets')],
      agents: [
        { name: 'watcher', kind: 'deployment', count: 3, lists: ['configmaps'] },
        ...holders,
      ],
    },
    faults: [{ at: dice.ms(6000, 10_000), ...fault }],
  };
}
