/**
 * Models one etcd (or client) process on a host: its CPU share, its lifecycle and its clock.
 *
 * Work costs more after the process was idle, because of cold caches, the TLB and the Go
 * scheduler's parked threads. After an idle time t, the first job costs an extra `coldNs x (t / 1
 * ms)^(3/4)`, plus the time to wake a thread if one is parked (exponential, mean `wakeNs`). In a
 * real etcd this appears as an overhead that grows with the sync time. Other running processes cool
 * the caches as much as idleness does. Under load goroutines run sequentially, not in time slices,
 * so the responses to a burst leave gradually.
 */

import { DOUBLE_ZERO, type Simulation, type Stream } from '../../engine/core/index.ts';
import { SpanHistory } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type Account,
  type CpuWaits,
  coldWorkNs,
  type Host,
  type ProcessDemand,
} from '../machine/index.ts';

export type MemberProcessState = 'up' | 'down' | 'paused';

/** Deferred background CPU time is charged once it reaches this amount. */
const OWED_NS = 200_000;

export class EtcdProcess {
  readonly name: string;
  readonly host: Host;
  readonly demand: ProcessDemand;
  readonly waits: CpuWaits;
  /** When the process was down. */
  readonly outages = new SpanHistory();
  readonly #sim: Simulation;
  readonly #coldNs: number;
  readonly #coldIdleMaxNs: number;
  readonly #eviction: number;
  /** `Cpu.serverWorkNs` at the last job. */
  #serverWorkNs = 0;
  readonly #backlogNs: number;
  readonly #wakeNs: number;
  readonly #wakes: Stream;
  readonly #spinNs: number;
  readonly #handOffNs: number;
  readonly #speed: number;
  readonly #id: number;
  readonly #besideType: number;
  state: MemberProcessState = 'up';
  /** Incremented on every exit, so that events from before a restart are ignored. */
  incarnation = 1;
  #busyUntilNs = DOUBLE_ZERO;
  #owedNs = 0;
  #deferredType: number[] = [];
  #deferredA: number[] = [];

  constructor(
    ctx: ModelContext,
    name: string,
    host: Host,
    options: { weight: number; quotaCores: number },
  ) {
    this.name = name;
    this.host = host;
    this.demand = host.addDemand(name);
    this.#sim = ctx.sim;
    this.#speed = host.cpu.speedOf(name);
    this.#coldNs = ctx.constants.get('etcd.coldNs');
    this.#coldIdleMaxNs = ctx.constants.get('etcd.coldIdleMaxNs');
    this.#eviction = ctx.constants.get('etcd.evictionRatio');
    this.#backlogNs = ctx.constants.get('etcd.backlogNs');
    this.#wakeNs = ctx.constants.get('etcd.wakeNs');
    this.#wakes = ctx.sim.stream(`${name}/wake`);
    this.#spinNs = Math.round(ctx.constants.get('etcd.spinNs'));
    this.#handOffNs = Math.round(ctx.constants.get('etcd.handOffNs'));
    this.#besideType = ctx.sim.eventType(`${name}/beside`, () => {});
    const { weight, quotaCores } = options;
    this.#id = host.cpu.process(name, { weight, quotaCores, inOrder: true, demand: this.demand });
    this.waits = host.cpu.waitsOf(this.#id);
  }

  /** Runs `workNs` of CPU time, then fires event (doneType, a, b), unless the process is killed. */
  execute(workNs: number, doneType: number, a: number, b: number): void {
    const { cpu } = this.host;
    if (cpu.isHeld(this.#id)) {
      // A paused process is cold only once when it resumes, so queued jobs pay no cold start.
      this.demand.charge(workNs, workNs + this.#backlogNs, doneType);
      cpu.execute(this.#id, workNs + this.#backlogNs, doneType, a, b);
      return;
    }
    cpu.execute(this.#id, this.#wakeFor(workNs, doneType), doneType, a, b);
  }

  /** Whether `skip` may be called. */
  get hasSpareCore(): boolean {
    return this.host.cpu.hasSpareCores(this.#id);
  }

  /** Charges a job on an idle core without simulating it. Returns its duration. */
  skip(workNs: number, doneType: number): number {
    const totalNs = this.#wakeFor(workNs, doneType);
    this.host.cpu.spin(this.#id, totalNs, 'accounted');
    return Math.round(totalNs / this.#speed);
  }

  /** Work that follows skipped jobs at `untilNs` needs no wake-up. */
  stayAwake(untilNs: number): void {
    this.#busyUntilNs = Math.max(this.#busyUntilNs, untilNs);
  }

  /** Accounts for a job that arrives now, and returns its CPU time with the wake-up. */
  #wakeFor(workNs: number, doneType: number): number {
    const { cpu } = this.host;
    const now = this.#sim.nowNs;
    let work = workNs;
    const idleNs = now - this.#busyUntilNs;
    cpu.spin(this.#id, this.lookingNs(idleNs));
    if (idleNs > 0) {
      // There is no thread to wake while all are busy (runtime/proc.go `wakep`).
      const wakes = cpu.hasIdleThread(this.#id);
      if (wakes) work += this.#wakeNs * this.#wakes.exponential();
      const evictedNs = (this.#eviction * (cpu.serverWorkNs - this.#serverWorkNs)) / cpu.cores;
      work += coldWorkNs(Math.max(idleNs, evictedNs), this.#coldNs, this.#coldIdleMaxNs);
    }
    this.#serverWorkNs = cpu.serverWorkNs;
    work = Math.round(work);
    // Assume one core. With more, the work ends sooner, but the threads keep spinning.
    this.#busyUntilNs = Math.max(this.#busyUntilNs, now) + work / this.#speed;
    this.demand.charge(workNs, work, doneType);
    return work;
  }

  /** Runs background work, which no request waits for and which does not warm the CPU caches. */
  executeBeside(workNs: number, account?: Account): void {
    if (!(workNs > 0 && this.state === 'up')) return;
    this.demand.charge(workNs, workNs, this.#besideType, account);
    this.host.cpu.executeBeside(this.#id, workNs, this.#besideType);
  }

  /** Returns the CPU time that Go threads spend spinning for a job that follows `idleNs` idle. */
  lookingNs(idleNs: number): number {
    return this.#handOffNs + Math.min(Math.max(idleNs, 0), this.#spinNs);
  }

  /** Records thread spinning time for jobs that are not simulated individually. */
  spin(ns: number): void {
    this.host.cpu.spin(this.#id, Math.round(ns));
  }

  /** Accumulates small amounts of background work, such as GC, and runs them in batches. */
  owe(workNs: number): void {
    this.#owedNs += workNs;
    if (this.#owedNs < OWED_NS) return;
    this.executeBeside(Math.round(this.#owedNs));
    this.#owedNs = 0;
  }

  /** Returns the mean wake-up and cold-cache overhead after `idleNs` idle. */
  wakingNs(idleNs: number): number {
    return this.#wakeNs + coldWorkNs(idleNs, this.#coldNs, this.#coldIdleMaxNs);
  }

  /** Whether the process has finished its foreground work, ignoring CPU contention. */
  get isIdle(): boolean {
    return this.#sim.nowNs > this.#busyUntilNs;
  }

  isCurrent(incarnation: number): boolean {
    return incarnation === this.incarnation && this.state !== 'down';
  }

  /** If the process is paused, queues the event for when it resumes and returns true. */
  deferWhilePaused(type: number, a: number): boolean {
    if (this.state !== 'paused') return false;
    this.#deferredType.push(type);
    this.#deferredA.push(a);
    return true;
  }

  /** A delay on this host's monotonic clock, in simulated time. */
  localDelay(delayNs: number): number {
    return this.host.clock.toSimDelay(delayNs);
  }

  pause(): void {
    if (this.state !== 'up') return;
    this.state = 'paused';
    this.host.cpu.pause(this.#id);
  }

  resume(): void {
    if (this.state !== 'paused') return;
    this.state = 'up';
    this.host.cpu.resume(this.#id);
    const types = this.#deferredType;
    const as = this.#deferredA;
    this.#deferredType = [];
    this.#deferredA = [];
    for (let i = 0; i < types.length; i++) this.#sim.schedule(0, types[i], as[i], this.incarnation);
  }

  kill(): void {
    if (this.state === 'paused') this.host.cpu.resume(this.#id);
    this.state = 'down';
    this.outages.begin(this.#sim.nowNs);
    this.incarnation++;
    this.#deferredType = [];
    this.#deferredA = [];
    this.host.cpu.drop(this.#id);
  }

  start(): void {
    this.outages.end(this.#sim.nowNs);
    this.state = 'up';
  }
}
