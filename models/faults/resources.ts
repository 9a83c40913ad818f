/**
 * Injects host resource faults: noisy neighbours, memory leaks and the kernel's OOM killer.
 *
 * A neighbour has its own cgroup, so it competes with the host's processes by weight. Its writes
 * share the disk queue. When memory runs out, the kernel kills it before node-critical processes. A
 * leaking process is killed when it reaches its limit or the host is full, and restarts without the
 * leaked memory.
 *
 * Not modelled: pods scheduled on control plane hosts, which are neighbours of a known size here.
 */
import { log, NS_PER_S } from '../../engine/core/index.ts';
import { raiseOmission } from '../../spec/limits/index.ts';
import type { DisasterAction } from '../../spec/scenario/index.ts';
import type { Disk, Host } from '../machine/index.ts';
import { type FaultHandlers, type Undo, undoAll } from './handler.ts';
import { hostsOf, type MemberOf, resolveTargets, type Target } from './targets.ts';
import type { FaultWorld } from './world.ts';

/** A busy thread is simulated as consecutive CPU jobs of one time slice each. */
const SLICE_NS = 10e6;
/** Assumed default of `writesInFlight`. Like a database, a neighbour waits for its fsyncs. */
export const NEIGHBOUR_WRITES_IN_FLIGHT = 32;
const LEAK_STEP_NS = NS_PER_S;
/** Time for the kubelet to detect an exited container and restart it. */
const RESTART_NS = 2 * NS_PER_S;

type Kinds = 'noisyNeighbour' | 'leakMemory' | 'oomKill';
type Neighbour = Extract<DisasterAction, { readonly kind: 'noisyNeighbour' }>;

export const resourceFaults: FaultHandlers<Kinds> = {
  noisyNeighbour: (action, world) => {
    // The target is a host, even if a member has the same name.
    const host = world.hosts.get(action.target);
    const hosts = host ? [host] : hostsOf(resolveTargets(action.target, world), world);
    return undoAll(hosts.flatMap((one) => neighbour(one, action, world)));
  },

  leakMemory: ({ target, bytesPerSecond }, world) => {
    const stepBytes = Math.round((bytesPerSecond * LEAK_STEP_NS) / NS_PER_S);
    const leaks = resolveTargets(target, world).map((one) => leakOf(one, world));
    let isOver = false;
    const step = (): void => {
      if (isOver) return;
      for (const leak of leaks) leak(stepBytes);
      world.after(LEAK_STEP_NS, step);
    };
    step();
    // Leaked memory stays allocated until the process exits.
    return () => {
      isOver = true;
    };
  },

  oomKill: ({ target }, world) => {
    for (const one of resolveTargets(target, world)) oomKill(one, world);
    return null;
  },
};

// --- Neighbours ---------------------------------------------------------------------------------

function neighbour(host: Host, action: Neighbour, world: FaultWorld): Undo[] {
  const number = world.neighbours.length;
  const name = `neighbour/${number}`;
  world.neighbours.push(name);
  const ends: Undo[] = [];
  if (action.cores > 0) ends.push(burn(host, name, action, world));
  if (action.memoryBytes > 0) ends.push(occupy(host, name, action.memoryBytes));
  const { syncsPerSecond: syncs, bytesPerSecond } = action;
  if (syncs > 0 || bytesPerSecond > 0) {
    const disk = action.disk === '' ? host.disks[0] : host.disk(action.disk);
    if (syncs > 0) ends.push(write(disk, name, action, world));
    else ends.push(host.writeBuffered(disk, bytesPerSecond));
  }
  return ends;
}

/** Runs always-busy threads on the host. A CFS quota enforces a fractional core count. */
function burn(host: Host, name: string, { cores, weight }: Neighbour, world: FaultWorld): Undo {
  const { sim } = world.ctx;
  raiseOmission(world.ctx.metrics, 'neighbour-caches');
  const id = host.cpu.process(`${host.name}/${name}`, { weight, quotaCores: cores });
  let isOver = false;
  let isRunning = false;
  const type = sim.eventType(`${host.name}/${name}/slice`, () => {
    if (!isOver) host.cpu.execute(id, SLICE_NS, type, 0, 0);
  });
  const begin = (): void => {
    isRunning = true;
    for (let i = 0; i < Math.ceil(cores); i++) host.cpu.execute(id, SLICE_NS, type, 0, 0);
  };
  host.onState((state) => {
    if (isOver) return;
    if (state === 'up' && !isRunning) begin();
    if (state !== 'down') return;
    isRunning = false;
    host.cpu.drop(id);
  });
  begin();
  return () => {
    isOver = true;
    host.cpu.drop(id);
  };
}

function occupy(host: Host, name: string, bytes: number): Undo {
  // User pods are not node-critical, so the OOM killer picks them first.
  const id = host.memory.process(`${host.name}/${name}`, { isExpendable: true });
  host.memory.set(id, bytes);
  return () => host.memory.set(id, 0);
}

/** Issues fsyncs at Poisson times, and skips those beyond the limit of writes in flight. */
function write(disk: Disk, name: string, action: Neighbour, world: FaultWorld): Undo {
  const { syncsPerSecond, bytesPerSecond, writesInFlight } = action;
  const bytes = Math.round(bytesPerSecond / syncsPerSecond);
  const { sim } = world.ctx;
  let isOver = false;
  let underWay = 0;
  const doneType = sim.eventType(`${disk.name}/${name}/synced`, () => {
    underWay--;
    disk.neighbourSyncs--;
    disk.neighbourBytes -= bytes;
  });
  const nextType = sim.eventType(`${disk.name}/${name}/next`, () => next());
  const next = (): void => {
    if (isOver) return;
    const hasRoom = underWay < (writesInFlight ?? NEIGHBOUR_WRITES_IN_FLIGHT);
    if (!hasRoom && writesInFlight === undefined) disk.hasCappedNeighbour = true;
    if (hasRoom && disk.fsync(bytes, doneType, 0, 0)) {
      underWay++;
      disk.neighbourSyncs++;
      disk.neighbourBytes += bytes;
    }
    const gapNs = (-log(1 - world.draw()) * NS_PER_S) / syncsPerSecond;
    sim.schedule(Math.max(1, Math.round(gapNs)), nextType, 0, 0);
  };
  next();
  return () => {
    isOver = true;
  };
}

// --- Memory -------------------------------------------------------------------------------------

type Leak = (bytes: number) => void;

function leakOf(target: Target, world: FaultWorld): Leak {
  switch (target.kind) {
    case 'apiServer':
      return (bytes) => target.server.process.leak(bytes);
    case 'component':
      return (bytes) => target.component.process.addMemory(bytes);
    case 'member':
      return memberLeak(target, world);
    default:
      return () => {};
  }
}

/** An etcd member's leak is tracked as a separate process in the host's memory. */
function memberLeak(target: MemberOf, world: FaultWorld): Leak {
  const { member } = target;
  const { memory } = member.host;
  const id = memory.process(`${member.name}/leak`, { onOomKill: () => killMember(target, world) });
  let { incarnation } = member.process;
  return (bytes) => {
    if (incarnation !== member.process.incarnation) memory.set(id, 0);
    incarnation = member.process.incarnation;
    if (member.isUp) memory.add(id, bytes);
  };
}

function killMember({ cluster, member }: MemberOf, world: FaultWorld): void {
  cluster.kill(member.index, false);
  world.after(RESTART_NS, () => cluster.revive(member.index));
}

function oomKill(target: Target, world: FaultWorld): void {
  switch (target.kind) {
    case 'apiServer':
      world.event('oomKill', target.server.name, 'by the fault');
      target.server.kill();
      return;
    case 'component':
      target.component.process.exit('out of memory');
      return;
    case 'member':
      world.event('oomKill', target.member.name, 'by the fault');
      killMember(target, world);
      return;
    default:
  }
}
