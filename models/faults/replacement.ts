/**
 * Replaces a control-plane machine and its etcd member, as Cluster API does. The old API server
 * keeps its clients, without etcd, until its machine stops (cluster-api#10934).
 */
import type { FaultAction, ProcessAction } from '../../spec/scenario/index.ts';
import type { ProcedureState } from '../etcd/index.ts';
import type { Host } from '../machine/index.ts';
import { undoAll } from './handler.ts';
import { bootHost, membersOn, processesOn } from './machines.ts';
import { holdDown, powerOff, REBOOT_NS } from './process.ts';
import { awaitHost, TARGET_NS_MAX } from './readiness.ts';
import { type FaultScript, sleep, waitUntil } from './script.ts';
import { kubernetesOf, type MemberOf, nameOf } from './targets.ts';
import type { FaultWorld } from './world.ts';

export type Restart = Extract<ProcessAction, { readonly kind: 'restart' }>;

export function replaceHost(host: Host, action: Restart, world: FaultWorld): FaultScript {
  return (action.maxSurge === 1 ? addThenRemove : removeThenAdd)(host, action, world);
}

/** The action, aimed at the machines and processes that have replaced those which it names. */
export function onSuccessors(action: FaultAction, { successors }: FaultWorld): FaultAction {
  const next = (name: string): string => successors.get(name) ?? name;
  if (successors.size === 0) return action;
  if ('groups' in action) return { ...action, groups: action.groups.map((one) => one.map(next)) };
  if ('between' in action)
    return { ...action, between: [next(action.between[0]), next(action.between[1])] };
  const isReplaced = 'target' in action && successors.has(action.target);
  return isReplaced ? { ...action, target: next(action.target) } : action;
}

function* addThenRemove(old: Host, action: Restart, world: FaultWorld): FaultScript {
  const added = world.hosts.get(otherName(old.name, world))!;
  yield* sleep(REBOOT_NS, `${added.name} is booting`);
  if (added.presence !== 'absent') return `another roll replaces ${old.name}`;
  const members = activeMembers(old, world);
  const failure = yield* join(added, members, world);
  if (failure !== '') return failure;
  added.presence = 'present';
  old.presence = 'surplus';
  for (const name of [old.name, ...processesOn(old, world).map(nameOf)]) {
    world.successors.set(name, otherName(name, world));
    world.successors.delete(otherName(name, world));
  }
  yield* awaitAll(members.map(({ cluster, member }) => cluster.operations.leave(member.index)));
  yield* sleep(action.deleteAfterNs ?? 0, `${old.name} is being deleted`);
  const release = yield* powerOff(old, action.graceful, world);
  old.presence = 'absent';
  release();
  return '';
}

/** A learner serves no API server, so that starts after the promotion, and its clients last. */
function* join(host: Host, replaced: readonly MemberOf[], world: FaultWorld): FaultScript {
  const servers = processesOn(host, world).filter((one) => one.kind === 'apiServer');
  const startServers = undoAll(servers.map((one) => holdDown(one, world, false)));
  const clients = kubernetesOf(world).components.filter(({ process }) => process.host === host);
  for (const { process } of clients) process.stop();
  host.presence = 'surplus';
  bootHost(host, world);
  const failure = yield* awaitAll(
    replaced.map(({ cluster, member }) =>
      cluster.operations.join(cluster.indexOf(otherName(member.name, world))),
    ),
  );
  startServers();
  const serves = (): boolean => servers.every(({ server }) => server.isReady);
  if (failure === '') yield* waitUntil(serves, TARGET_NS_MAX, `${host.name} is not ready`);
  for (const { process } of clients) process.start();
  return failure || (yield* awaitHost(host, world)) || (yield* awaitBalancer(host, world));
}

function awaitBalancer({ name }: Host, world: FaultWorld): FaultScript {
  const { ports } = kubernetesOf(world).library.transport.connections;
  const isIn = (): boolean =>
    ports.every((one) => one.isHealthy || one.endpoint.networkHost !== name);
  return waitUntil(isIn, TARGET_NS_MAX, `${name} fails the checks of the load balancer`);
}

/** A machine that is replaced twice gets its first name again. */
function otherName(name: string, { surgeNames }: FaultWorld): string {
  const [first, second] = [...surgeNames!].find((pair) => pair.includes(name))!;
  return name === first ? second : first;
}

/** The new machine takes the name of the old one. */
function* removeThenAdd(host: Host, action: Restart, world: FaultWorld): FaultScript {
  const members = activeMembers(host, world);
  let hasMachine = false;
  const changes = members.map(({ cluster, member }) =>
    cluster.operations.replaceMachine(member.index, () => hasMachine),
  );
  while (members.some(({ member }) => member.inCluster)) yield changes[0].obstacle;
  yield* sleep(action.deleteAfterNs ?? 0, `${host.name} is being deleted`);
  const powerOn = yield* powerOff(host, action.graceful, world);
  yield* sleep(REBOOT_NS, `${host.name} is booting`);
  powerOn();
  while (host.state !== 'up') yield `${host.name} is down`;
  hasMachine = true;
  return (yield* awaitAll(changes)) || (yield* awaitHost(host, world));
}

function activeMembers(host: Host, world: FaultWorld): MemberOf[] {
  return membersOn(host, world).filter(({ member }) => member.inCluster);
}

function* awaitAll(changes: readonly ProcedureState[]): FaultScript {
  for (const change of changes) {
    while (change.failure === null) yield change.obstacle;
    if (change.failure !== '') return change.failure;
  }
  return '';
}
