/** Applies faults to real hosts and replicas. `RealFaults` has those of members and links. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { FaultScenario, ProcessAction } from '../../../spec/scenario/index.ts';
import { downNs, RealFaults, sleepNs } from '../etcd/faults.ts';
import { restart as restartMember } from '../etcd/operator.ts';
import { RELIST_MS } from '../kubernetes/component.ts';
import { onComponent } from '../kubernetes/faults.ts';
import type { RealHosts, RealReplica } from './hosts.ts';

/** The model's time for a reboot. */
const REBOOT_NS = 60e9;

function isNamed(name: string, target: string): boolean {
  return target === name || target === name.replace(/\d+$/, 'all');
}

async function onReplica(
  hosts: RealHosts,
  replica: RealReplica,
  action: ProcessAction,
  forNs: number,
): Promise<void> {
  if (action.kind !== 'restart') return onComponent(replica.component, action, forNs);
  await replica.component.stop(action.graceful ? 'SIGTERM' : 'SIGKILL');
  await sleep(RELIST_MS);
  await hosts.start(replica);
}

async function onHost(
  hosts: RealHosts,
  host: number,
  action: ProcessAction,
  forNs: number,
): Promise<void> {
  const member = hosts.etcd.members[host];
  const replicas = hosts.replicas.filter((replica) => replica.host === host);
  if (action.kind === 'pause') {
    member.setFaults([action]);
    await Promise.all(replicas.map((replica) => onReplica(hosts, replica, action, forNs)));
    member.setFaults([]);
    return;
  }
  if (action.kind === 'restart' && action.strategy === 'inPlace') {
    await restartMember(member, action.graceful);
    for (const replica of replicas) await onReplica(hosts, replica, action, forNs);
    return;
  }
  const programs = [member, ...replicas.map(({ component }) => component)];
  if (action.kind === 'restart' && action.graceful)
    await Promise.all(programs.map((program) => program.stop('SIGTERM')));
  // A host without power closes no connection, so its links go first.
  const { network } = hosts.etcd;
  const own = [network.hosts[host + 1]];
  const reconnect = network.disturb([
    { from: own, to: network.hosts, addNs: Infinity },
    { from: network.hosts, to: own, addNs: Infinity },
  ]);
  await Promise.all(programs.map((program) => program.stop('SIGKILL')));
  await sleepNs(action.kind === 'kill' ? downNs(action, forNs) : REBOOT_NS);
  reconnect();
  member.start();
  await Promise.all(replicas.map((replica) => hosts.start(replica)));
}

/** Call it at time zero. */
export async function applyFault(hosts: RealHosts, fault: FaultScenario): Promise<void> {
  const { action, forNs } = fault;
  await sleepNs(fault.atNs);
  const isOfProcess =
    action.kind === 'kill' || action.kind === 'pause' || action.kind === 'restart';
  if (!isOfProcess || action.target.startsWith('etcd/'))
    return new RealFaults(hosts.etcd).apply(fault);
  const steps = [
    ...hosts.servers
      .filter(({ host }) => isNamed(`control-plane/${host}`, action.target))
      .map(
        ({ host }) =>
          () =>
            onHost(hosts, host, action, forNs),
      ),
    ...hosts.replicas
      .filter(({ name }) => isNamed(name, action.target))
      .map((replica) => () => onReplica(hosts, replica, action, forNs)),
  ];
  if (action.kind === 'restart' && (action.rolling || action.strategy !== undefined)) {
    for (const step of steps) await step();
  } else await Promise.all(steps.map((step) => step()));
}
