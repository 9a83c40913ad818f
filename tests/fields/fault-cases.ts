/** Cases for the fields of faults. See cases.ts. */
import {
  BALANCER,
  CLOUD,
  CLUSTER,
  fault,
  load,
  OBJECTS,
  PULLS,
  type Table,
  THREE_SERVERS,
  under,
  WEBHOOK,
} from './scenes.ts';

const BALANCED = `${CLUSTER}; ${THREE_SERVERS}; ${load('kubectl: get pods, every: 300ms')}`;
const EVENTS = `${CLUSTER}; horizon=1s`;

/** For each verb: its target and parameters, and the settings that it needs. */
const VERBS: Readonly<Record<string, readonly [body: string, settings?: string]>> = {
  kill: ['etcd/1'],
  restart: ['etcd/0'],
  pause: ['etcd/1'],
  stallDisk: ['etcd/1'],
  slowDisk: ['etcd/1, factor: 2'],
  fullDisk: ['etcd/1'],
  partition: ['[[etcd/0], [etcd/1, etcd/2]]'],
  flap: ['[[etcd/0], [etcd/1, etcd/2]], down: 100ms, up: 100ms'],
  delay: ['[etcd/0, etcd/1], add: 5ms'],
  loss: ['[etcd/0, etcd/1], probability: 50%'],
  clockStep: ['etcd/1, by: 1s', 'etcd.timers=wall'],
  clockDrift: ['etcd/1, rate: 900ppm'],
  ntp: [
    'etcd/1, offset: 2s',
    'etcd.timers=wall; hosts=[{name: etcd/1, clock: {ntp: step, ntpPoll: 1s}}]; horizon=2s',
  ],
  expireCertificate: ['kube-apiserver/0', `${CLUSTER}; ${load('kubectl: get pods, every: 300ms')}`],
  fillQuota: ['50%'],
  compact: ['1'],
  defrag: ['etcd/0'],
  disarm: ['true', 'faults[1]={at: 0s, fillQuota: 100%}'],
  snapshotSave: ['etcd/0'],
  moveLeader: ['etcd/1'],
  addMember: ['etcd/3', 'horizon=7s'],
  promoteMember: ['etcd/3', 'etcd.learners=1'],
  removeMember: ['etcd/2', 'horizon=7s'],
  webhook: ['policy, outage: refused', `${CLUSTER}; ${WEBHOOK}; kubernetes.load[0].start=1s`],
  registry: ['down', `${CLUSTER}; ${PULLS}`],
  cloudApi: ['down', `${CLUSTER}; ${CLOUD}; ${BALANCER}; kubernetes.load[0].start=1s`],
  metricsServer: ['down', `${CLUSTER}; ${load('kubectl: top pods, every: 1s')}`],
  dns: ['unknown', BALANCED],
  deadBackend: ['kube-apiserver/1', BALANCED],
  hangRuntime: ['nodes/worker', CLUSTER],
  cniDown: ['nodes/worker', `${CLUSTER}; kubernetes.load[0].start=1s`],
  pressure: ['nodes/worker, takes: 100%', `${CLUSTER}; horizon=15s`],
  crashLoop: ['web', `${CLUSTER}; horizon=6s`],
  eventStorm: ['nodes/worker', EVENTS],
  cordon: ['nodes/worker', EVENTS],
  uncordon: ['nodes/worker', EVENTS],
  drain: ['nodes/worker', CLUSTER],
  restoreSnapshot: ['etcd/all, age: 100ms', 'horizon=4s'],
  replaceMember: ['etcd/2', 'horizon=8s'],
  upgradeEtcd: ['"3.7"', 'horizon=7s'],
  noisyNeighbour: ['etcd/0, cores: 8'],
  leakMemory: ['etcd/0'],
  oomKill: ['etcd/0'],
};

/** A scenario with one fault of this verb. */
function of(verb: string): string {
  const [body, settings = ''] = VERBS[verb];
  return `${fault(`${verb}: ${body}`)}; ${settings}`;
}

/** Each verb replaces a fault that does nothing, so that the event of a fault is no difference. */
const OF_VERBS = Object.entries(VERBS).map(([verb, [body, settings = '']]) => [
  verb,
  `.={name: f, at: 200ms, ${verb}: ${body}}; ${fault('name: f, slowDisk: etcd/0, factor: 1')}; ${settings}`,
]);

const NEIGHBOUR = of('noisyNeighbour');
const distribution = (form: string) => `; ..=${form}`;

export const FAULT_CASES: Table = {
  ...under('faults', {
    ...Object.fromEntries(OF_VERBS),
    name: `; ${of('kill')}`,
    at: `300ms; ${of('kill')}`,
    for: `100ms; ${of('pause')}`,
    every: `100ms; ${of('defrag')}`,
    times: `2; ${of('defrag')}; .every=100ms`,
    part: `50%; ${of('cordon')}`,
    restartAfter: `100ms; ${of('kill')}`,
    loseData: `; ${of('kill')}; .for=100ms; horizon=3s`,
    graceful: `; ${of('restart')}`,
    rolling: `; ${fault('restart: etcd/all')}`,
    factor: `; ${of('slowDisk')}`,
    fsync: `; ${of('slowDisk')}`,
    oneWay: `; ${of('partition')}; horizon=3s`,
    mode: `; ${of('partition')}; .for=100ms`,
    down: `; ${of('flap')}`,
    up: `; ${of('flap')}`,
    add: `; ${of('delay')}`,
    probability: `; ${of('loss')}`,
    by: `; ${of('clockStep')}`,
    rate: `; ${of('clockDrift')}`,
    offset: `-1s; ${of('ntp')}`,
    certificate: `; ${of('expireCertificate')}`,
    superseded: `; ${of('fillQuota')}; faults[1]={at: 300ms, compact: 0}`,
    learner: `; ${of('addMember')}`,
    outage: `; ${of('webhook')}`,
    latency: `; ${of('webhook')}; ${fault('webhook: policy, latency: 1s')}`,
    group: `; ${of('registry')}; kubernetes.nodeGroups[1]={name: other, count: 2}`,
    bandwidth: `; ${of('registry')}; ${fault('registry: slow, bandwidth: 1MB/s')}; horizon=10s`,
    qps: `50; ${of('cloudApi')}; ${fault('cloudApi: throttled, qps: 0.1')}; kubernetes.load[0].create.copies=4; kubernetes.cloudControllerManager.loadBalancer=100ms`,
    hangs: `; ${of('hangRuntime')}; kubernetes.load=[]; horizon=50s`,
    of: `; ${of('pressure')}`,
    takes: `10%; ${of('pressure')}`,
    runs: `; ${of('crashLoop')}`,
    eventRate: `; ${of('eventStorm')}`,
    about: `; ${of('eventStorm')}`,
    parallel: `; ${of('drain')}`,
    grace: `0s; ${of('drain')}`,
    force: `; ${of('drain')}; ${OBJECTS}[1]={kind: Pod, name: bare, copies: 2}`,
    ignoreDaemonSets: `; ${of('drain')}; ${OBJECTS}[1]={kind: DaemonSet}`,
    disableEviction: `; ${of('drain')}`,
    age: `0s; ${of('restoreSnapshot')}`,
    speed: `1MB/s; ${of('restoreSnapshot')}; etcd.preload.keys=1000`,
    bumpRevision: `; ${of('restoreSnapshot')}; ${CLUSTER}; .restarts=none; horizon=10s`,
    restarts: `; ${of('restoreSnapshot')}; ${CLUSTER}`,
    stoppedFor: `1s; ${of('upgradeEtcd')}`,
    cores: `1; ${NEIGHBOUR}`,
    weight: `; ${NEIGHBOUR}`,
    memory: `; ${NEIGHBOUR}`,
    disk: `spare; ${NEIGHBOUR}; .fsyncRate=100/s; hosts=[{name: etcd/0, disks: [{name: data}, {name: spare}]}]; etcd.overrides.etcd/0.disk=data`,
    fsyncRate: `; ${NEIGHBOUR}`,
    diskBandwidth: `; ${NEIGHBOUR}; horizon=4s`,
    writesInFlight: `1; ${NEIGHBOUR}; .fsyncRate=2000/s`,
    growth: `; ${of('leakMemory')}`,
  }),
  ...under('randomFaults', {
    commonCause: '90%',
    kill: 'etcd/all',
    'mtbf.constant': '100ms',
    'mtbf.exponential.mean': '100ms',
    'mtbf.uniform.min': `10ms${distribution('{uniform: {min: 100ms, max: 200ms}}')}`,
    'mtbf.uniform.max': `300ms${distribution('{uniform: {min: 100ms, max: 200ms}}')}`,
    'mtbf.lognormal.p50': `50ms${distribution('{lognormal: {p50: 100ms, p99: 400ms}}')}`,
    'mtbf.lognormal.mean': `100ms${distribution('{lognormal: {p50: 100ms, p99: 400ms}}')}`,
    'mtbf.lognormal.p99': `200ms${distribution('{lognormal: {p50: 100ms, p99: 400ms}}')}`,
    'mtbf.gamma.mean': `200ms${distribution('{gamma: {mean: 100ms, shape: 2}}')}`,
    'mtbf.gamma.shape': distribution('{gamma: {mean: 100ms, shape: 2}}'),
    'mttr.constant': '100ms',
  }),
};

export const FAULT_IDLE = under('faults', {
  factor: ['.fsync=5ms'],
  weight: ['.cores=0; .memory=1GB'],
  writesInFlight: ['.fsyncRate=0/s'],
  disk: ['.fsyncRate=0/s'],
});
