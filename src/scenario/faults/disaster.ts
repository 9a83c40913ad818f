/** Fault verbs for memory, noisy neighbours, and etcd restores, replacements and upgrades. */
import type { DisasterAction } from '../../../spec/scenario/index.ts';
import { formatUnit } from '../../../spec/units/index.ts';
import type { CheckContext, TargetClass, VerbSpecs } from './verb.ts';

const MEMBERS: readonly TargetClass[] = ['member', 'members'];
const PROCESSES: readonly TargetClass[] = [...MEMBERS, 'apiServer', 'component'];

export const disasterSpecs: VerbSpecs<DisasterAction> = {
  restoreSnapshot: {
    targets: ['members'],
    read: (fault) => ({
      kind: 'restoreSnapshot',
      target: fault.restoreSnapshot ?? '',
      ageNs: fault.age ?? Number.NaN,
      bytesPerSecond: fault.speed ?? Number.NaN,
      bumpRevision: fault.bumpRevision,
      restarts: fault.restarts,
    }),
    check: ({ target }, { path, checker }) => {
      if (target.endsWith('/all')) return;
      checker.at(`${path}.restoreSnapshot`, 'WT1006', 'a restore always applies to all members', {
        expected: 'etcd/all',
      });
    },
    print: ({ ageNs, bytesPerSecond, bumpRevision, restarts }) => ({
      ...(Number.isNaN(ageNs) ? {} : { age: formatUnit('duration', ageNs) }),
      ...(Number.isNaN(bytesPerSecond) ? {} : { speed: formatUnit('bandwidth', bytesPerSecond) }),
      bumpRevision,
      restarts,
    }),
  },
  replaceMember: {
    targets: MEMBERS,
    read: ({ replaceMember, learner }) => ({
      kind: 'replaceMember',
      target: replaceMember ?? '',
      learner,
    }),
    print: ({ learner }) => ({ learner }),
  },
  upgradeEtcd: {
    targets: [],
    read: (fault) => ({
      kind: 'upgradeEtcd',
      version: fault.upgradeEtcd ?? '',
      stoppedForNs: fault.stoppedFor,
    }),
    check: ({ version }, { path, checker }) => {
      if (/^v?3\.[4-9](\.\d+)?$/.test(version)) return;
      checker.at(`${path}.upgradeEtcd`, 'WT1006', `${version} is not an etcd version`, {
        expected: 'a version such as 3.6 or 3.5.21',
      });
    },
    print: ({ version, stoppedForNs }) => ({
      upgradeEtcd: version,
      stoppedFor: formatUnit('duration', stoppedForNs),
    }),
  },
  noisyNeighbour: {
    targets: ['host'],
    read: (fault) => ({
      kind: 'noisyNeighbour',
      target: fault.noisyNeighbour ?? '',
      cores: fault.cores,
      weight: fault.weight,
      memoryBytes: fault.memory,
      disk: fault.disk ?? '',
      syncsPerSecond: fault.fsyncRate,
      bytesPerSecond: fault.diskBandwidth,
      ...(fault.writesInFlight !== undefined && { writesInFlight: fault.writesInFlight }),
    }),
    check: (action, context) => checkNeighbour(action, context),
    print: (action) => ({
      cores: action.cores,
      weight: action.weight,
      memory: formatUnit('bytes', action.memoryBytes),
      ...(action.disk === '' ? {} : { disk: action.disk }),
      fsyncRate: formatUnit('rate', action.syncsPerSecond),
      diskBandwidth: formatUnit('bandwidth', action.bytesPerSecond),
      ...(action.writesInFlight !== undefined && { writesInFlight: action.writesInFlight }),
    }),
  },
  leakMemory: {
    targets: PROCESSES,
    read: (fault) => ({
      kind: 'leakMemory',
      target: fault.leakMemory ?? '',
      bytesPerSecond: fault.growth,
    }),
    print: ({ bytesPerSecond }) => ({ growth: formatUnit('bandwidth', bytesPerSecond) }),
  },
  oomKill: {
    targets: PROCESSES,
    read: (fault) => ({ kind: 'oomKill', target: fault.oomKill ?? '' }),
  },
};

type Neighbour = Extract<DisasterAction, { kind: 'noisyNeighbour' }>;

function checkNeighbour(action: Neighbour, { names, path, checker }: CheckContext): void {
  const { cores, memoryBytes, syncsPerSecond, bytesPerSecond, disk } = action;
  if (cores + memoryBytes + syncsPerSecond + bytesPerSecond === 0) {
    checker.at(path, 'WT1009', 'this neighbour uses no resources', {
      hint: 'set cores, memory, fsyncRate or diskBandwidth',
    });
  }
  const host = names.hosts.find(({ name }) => name === action.target);
  if (host === undefined) return;
  if (host.disks.length === 0 && (disk !== '' || syncsPerSecond + bytesPerSecond > 0)) {
    checker.at(path, 'WT1006', `${action.target} has no disk to write to`, {
      hint: 'target the host of an etcd member, or remove disk, fsyncRate and diskBandwidth',
    });
    return;
  }
  if (disk === '' || host.disks.some(({ name }) => name === disk)) return;
  checker.at(`${path}.disk`, 'WT1006', `${action.target} has no disk ${disk}`, {
    expected: host.disks.map(({ name }) => name).join(' or '),
  });
}
