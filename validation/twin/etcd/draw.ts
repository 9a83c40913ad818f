/** Draws a short scenario of etcd alone: stored data, a light load, and one or two incidents. */
import { Dice, type Plain } from '../../../scripts/fuzz-draw.ts';

/** Faults by the seconds after the start of their incident. */
type Incident = Readonly<Record<number, Plain>>;

const INCIDENT_STARTS_S = [2, 11];

export function draw(seed: string): Plain {
  const dice = new Dice(seed);
  const members = dice.pick([1, 3, 3, 3, 3, 3, 3, 5]);
  const member = () => `etcd/${dice.int(0, members - 1)}`;
  const incidents = incidentsOf(dice, members, member);
  const starts = INCIDENT_STARTS_S.slice(0, dice.int(1, 2));
  const faults = starts.flatMap((startS) => {
    const [incident] = incidents.splice(dice.int(0, incidents.length - 1), 1);
    return Object.entries(incident).map(([afterS, fault]) => {
      const atS = startS + Number(afterS);
      return { name: `${Object.keys(fault)[0]}-${atS}`, at: `${atS}s`, ...fault };
    });
  });
  const isFilled = faults.some((fault) => 'fillQuota' in fault);
  const valueSize = dice.pick([200, 1000, 3000, 10_000]);
  const far = { between: ['etcd/0', 'etcd/2'], rtt: dice.ms(10, 60), bandwidth: '50Mbit/s' };
  return {
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: 'drawn' },
    horizon: starts.length === 1 ? '16s' : '25s',
    warmup: '1s',
    etcd: {
      version: '3.4',
      members,
      firstLeader: member(),
      tls: dice.chance(0.3),
      disk: { fsync: dice.ms(1, 20) },
      preload: { keys: Math.round((dice.int(2, 6) * 1e6) / (valueSize + 200)), valueSize },
      extraArgs: {
        'pre-vote': String(dice.chance(0.5)),
        'snapshot-count': dice.pick(['100', '100000']),
        'quota-backend-bytes': isFilled ? '16000000' : '2000000000',
      },
    },
    network: {
      peerRtt: dice.ms(1, 30),
      clientRtt: dice.ms(1, 20),
      bandwidth: dice.pick(['100Mbit/s', '1Gbit/s']),
      ...(members > 1 && dice.chance(0.2) ? { pairs: [far] } : {}),
    },
    workload: workloadOf(dice, members, member),
    faults,
  };
}

function incidentsOf(dice: Dice, members: number, member: () => string): Incident[] {
  const lasting = { for: dice.pick(['400ms', '3s', '4s']) };
  const some = () => dice.pick([member(), member(), 'etcd/all']);
  const joiner = `etcd/${members}`;
  const compact = { compact: dice.pick([0, 10]) };
  const fill = { fillQuota: '110%', superseded: dice.chance(0.7) };
  const anySize: Incident[] = [
    { 0: { kill: some(), ...lasting } },
    { 0: { restart: member(), graceful: dice.chance(0.5) } },
    { 0: { pause: member(), ...lasting } },
    { 0: { stallDisk: some(), ...lasting } },
    { 0: { slowDisk: some(), ...dice.pick<Plain>([{ factor: 5 }, { fsync: '80ms' }]), for: '5s' } },
    { 3: compact, 5: { defrag: some() } },
    { 0: fill, 3: compact, 5: { defrag: 'etcd/all' }, 7: { disarm: true } },
    { 0: { snapshotSave: member() }, 3: { restoreSnapshot: 'etcd/all' } },
    { 2: { restoreSnapshot: 'etcd/all', age: '2s' } },
    dice.pick<Incident>([
      { 0: { addMember: joiner, learner: dice.chance(0.3) } },
      { 0: { addMember: joiner, learner: true }, 5: { promoteMember: joiner } },
    ]),
  ];
  if (members === 1) return anySize;
  const isolated = [[member()], ['everything']];
  return [
    ...anySize,
    { 0: { replaceMember: member() } },
    { 0: { replaceMember: member(), learner: true } },
    { 0: { removeMember: member() } },
    { 0: { kill: 'etcd/1' }, 3: { [dice.pick(['removeMember', 'replaceMember'])]: 'etcd/1' } },
    { 0: { kill: member(), loseData: true, restartAfter: '3s' } },
    { 0: { restart: 'etcd/all', rolling: true, graceful: dice.chance(0.5) } },
    { 0: { moveLeader: member() } },
    { 0: { partition: isolated, oneWay: dice.chance(0.2), ...lasting } },
    { 0: { flap: isolated, down: '300ms', up: '1s', for: '5s' } },
    { 0: { delay: ['etcd/leader', 'etcd/followers'], add: dice.ms(20, 200), for: '5s' } },
  ];
}

function workloadOf(dice: Dice, members: number, member: () => string): Plain[] {
  const load = (op: string, fields: Plain) => {
    const target = dice.pick(['leader', 'all', 'all', members > 1 ? 'follower' : 'all', member()]);
    return { name: op, op, target, ...fields };
  };
  const rate = (perSecond: number) => ({ rate: `${perSecond}/s`, arrivals: 'constant' });
  const keys = {
    prefix: '/k',
    keySpace: dice.pick([50, 1000]),
    deadline: dice.pick(['2s', '10s']),
  };
  const valueSize = dice.pick([100, 1000, 5000]);
  const consistency = dice.pick(['linearizable', 'serializable']);
  const second = dice.pick([
    load('range', { ...keys, ...rate(10), consistency }),
    load('txn', { ...keys, ...rate(8), keysPerRequest: 3, compareFailure: '20%' }),
    load('delete', { ...keys, ...rate(10) }),
    load('watch', { prefix: '/k', clients: 2 }),
    load('watch', { prefix: '/k', clients: 1 }),
    load('lease-keepalive', { clients: 5, thinkTime: '500ms', ttl: '5s' }),
    load(dice.pick(['lease-grant', 'lease-revoke']), { ...rate(8), ttl: '5s' }),
    load('compact', rate(0.3)),
  ]);
  return [load('put', { ...keys, ...rate(dice.int(10, 20)), valueSize }), second];
}
