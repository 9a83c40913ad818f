/**
 * Injects the loss or pause of a control plane host, with everything that runs on it.
 *
 * A lost host is disconnected first, so nothing that its processes send while exiting leaves it.
 * After it boots, it responds to traffic on old connections with resets.
 */
import type { Host } from '../machine/index.ts';
import { machineEnd } from './network.ts';
import type { MemberOf, Target } from './targets.ts';
import type { FaultWorld } from './world.ts';

export function crashHost(host: Host, world: FaultWorld, loseData: boolean): void {
  world.event('hostCrash', host.name, loseData ? 'data lost' : '');
  const ids = machineEnd(host.name, world).map((id) => world.network.isolate(id));
  world.cuts.set(host.name, ids);
  for (const { cluster, member } of membersOn(host, world)) cluster.kill(member.index, loseData);
  host.crash();
}

/** Boots a host and its etcd members, except members that another fault keeps down. */
export function bootHost(host: Host, world: FaultWorld): void {
  if (host.presence === 'absent') return;
  world.event('hostBoot', host.name, '');
  for (const id of world.cuts.get(host.name) ?? []) world.network.heal(id);
  world.cuts.delete(host.name);
  host.boot();
  for (const { cluster, member } of membersOn(host, world)) {
    if (!world.holds.isHeld(`${member.name}/down`)) cluster.boot(member.index);
  }
}

export function pauseHost(host: Host, world: FaultWorld): void {
  for (const { cluster, member } of membersOn(host, world)) cluster.pause(member.index);
  host.pause();
}

export function resumeHost(host: Host, world: FaultWorld): void {
  host.resume();
  for (const { member } of membersOn(host, world)) {
    if (!world.holds.isHeld(`${member.name}/paused`)) member.resume();
  }
}

export function membersOn(host: Host, { etcd, eventsEtcd }: FaultWorld): MemberOf[] {
  return [etcd, eventsEtcd].flatMap((cluster) =>
    cluster === null
      ? []
      : cluster.members.filter((m) => m.host === host).map((member) => ({ cluster, member })),
  );
}

/** The control plane's processes on a host, in the order in which kubeadm upgrades them. */
export function processesOn(host: Host, world: FaultWorld): Target[] {
  const isHere = ({ process }: { process: { host: Host } }): boolean => process.host === host;
  const members = membersOn(host, world).filter(({ member }) => member.inCluster);
  const servers = world.kubernetes?.servers.replicas.filter(isHere) ?? [];
  const components = world.kubernetes?.components.filter(isHere) ?? [];
  components.sort((a, b) => (a.name < b.name ? -1 : 1));
  return [
    ...members.map((one): Target => ({ kind: 'member', ...one })),
    ...servers.map((server): Target => ({ kind: 'apiServer', server })),
    ...components.map((component): Target => ({ kind: 'component', component })),
  ];
}
