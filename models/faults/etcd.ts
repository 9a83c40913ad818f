/** Injects operator actions on etcd: etcdctl commands and membership changes. */
import type { EtcdAction } from '../../spec/scenario/index.ts';
import type { FaultHandlers } from './handler.ts';
import { maintenanceStep } from './maintenance-step.ts';
import { clusterOf, type MemberOf, resolveTargets } from './targets.ts';
import type { FaultWorld } from './world.ts';

export const etcdFaults: FaultHandlers<EtcdAction['kind']> = {
  fillQuota: ({ toFraction, superseded }, { etcd }) => {
    etcd.fillQuota(toFraction, superseded === true);
    return null;
  },
  compact: ({ keepRevisions }, { etcd }) => {
    etcd.compact(keepRevisions);
    return null;
  },
  defrag: ({ target, rolling }, world, _, fault) => {
    const members = membersOf(target, world).map(({ member }) => member);
    if (rolling)
      maintenanceStep(fault, world, [clusterOf(target, world).operations.defragment(members)]);
    else {
      for (const { maintenance } of members) maintenance.defrag();
      world.ends.set(fault, () => members.every(({ maintenance }) => !maintenance.isDefragmenting));
    }
    return null;
  },
  disarm: (_, { etcd }) => {
    etcd.disarm();
    return null;
  },
  snapshotSave: ({ target }, world) => {
    for (const { cluster, member } of membersOf(target, world)) cluster.saveSnapshot(member.index);
    return null;
  },
  moveLeader: ({ target }, world) => {
    for (const { cluster, member } of firstOf(target, world)) {
      cluster.moveLeader(member.index);
    }
    return null;
  },
  addMember: ({ target, learner }, world, _, fault) => {
    const operations = firstOf(target, world).map(({ cluster, member }) =>
      cluster.operations.addMember(member.index, learner),
    );
    maintenanceStep(fault, world, operations);
    return null;
  },
  promoteMember: ({ target }, world) => {
    for (const { cluster, member } of firstOf(target, world)) {
      cluster.changeMember(member.index, 'promote');
    }
    return null;
  },
  removeMember: ({ target }, world) => {
    for (const { cluster, member } of firstOf(target, world)) {
      cluster.changeMember(member.index, 'removeNode');
    }
    return null;
  },
};

/** Returns the first matching member, or none, such as for the followers of a single member. */
function firstOf(target: string, world: FaultWorld): MemberOf[] {
  return membersOf(target, world).slice(0, 1);
}

function membersOf(target: string, world: FaultWorld): MemberOf[] {
  return resolveTargets(target, world).flatMap((t) => (t.kind === 'member' ? [t] : []));
}
