/**
 * Models the part of kube-apiserver's Go runtime that more cores do not speed up.
 *
 * A goroutine that blocks or wakes passes structures that all threads share: the global run queue
 * under `sched.lock`, and the one network poller (Go runtime/proc.go `findRunnable`).
 * With --contention-profiling it also takes `profBlockLock` (runtime/mprof.go). They are one queue
 * here. A write to a watch is a chain of wake-ups, so a fan-out fills the queue. A request, and a
 * reply from etcd, then wait behind it once for each of their own chains. A thread that sleeps on a
 * runtime lock keeps its processor, so the host looks idle meanwhile.
 *
 * Not modelled: goroutines that run next on their waker's thread; the CPU time of spinning threads;
 * the poller's delay while all threads are busy.
 *
 * Evidence: validation/load-test/README.md.
 */
import { type Constants, DOUBLE_ZERO, type Simulation } from '../../../engine/core/index.ts';
import type { Metrics, ResourceProbe } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import { raiseOmission } from '../../../spec/limits/index.ts';

/** A shorter wait is left out, which saves an event for nearly every request. */
export const WAIT_NS_MIN = 500_000;
/** Blocking operations in the chain of one watch event; a real server made 6.1 to 6.8. */
const BLOCKS_PER_CHAIN = 6.3;

export interface RuntimeQueueOptions {
  readonly name: string;
  readonly threads: number;
  readonly speed: number;
  readonly isProfiled: boolean;
}

/** Calls `then` after a delay, unless the process exits first. */
export type Delay = (delayNs: number, then: () => void) => void;

/**
 * The serial time of one chain of wake-ups, at CPU speed 1. Returns null for a server with so few
 * cores that they are always the longer queue.
 */
export function serialChainNs(
  constants: Pick<Constants, 'get'>,
  threads: number,
  isProfiled: boolean,
): number | null {
  const profilingNs = isProfiled ? constants.get('apiserver.profilingSerialNs') : 0;
  const chainNs = constants.get('apiserver.serialNs') + profilingNs;
  return threads * chainNs > constants.get('cacher.watcherNs') ? chainNs : null;
}

export class RuntimeQueue {
  readonly after: Delay;
  readonly #sim: Simulation;
  readonly #metrics: Metrics;
  readonly #isProfiled: boolean;
  readonly #probe: ResourceProbe;
  /** The serial time of one chain of wake-ups. */
  readonly #chainNs: number;
  readonly #threads: number;
  #freeAtNs = DOUBLE_ZERO;

  static of(ctx: ModelContext, o: RuntimeQueueOptions, delay: () => Delay): RuntimeQueue | null {
    const chainNs = serialChainNs(ctx.constants, o.threads, o.isProfiled);
    return chainNs === null ? null : new RuntimeQueue(ctx, o, chainNs / o.speed, delay());
  }

  private constructor(ctx: ModelContext, o: RuntimeQueueOptions, chainNs: number, after: Delay) {
    this.after = after;
    this.#sim = ctx.sim;
    this.#metrics = ctx.metrics;
    this.#isProfiled = o.isProfiled;
    this.#chainNs = chainNs;
    this.#threads = o.threads;
    const limit = { kind: 'go-runtime', name: o.name };
    this.#probe = ctx.metrics.resource(`${o.name}/runtime`, 'lock', 1, limit);
  }

  get isBusy(): boolean {
    return this.#freeAtNs - this.#sim.nowNs >= WAIT_NS_MIN;
  }

  /** What one blocking operation costs a thread that holds a mutex: a turn of every thread. */
  get stallNs(): number {
    return (this.#threads * this.#chainNs) / BLOCKS_PER_CHAIN;
  }

  /** Adds chains of wake-ups. Returns the time until the last has passed, or 0 if that is short. */
  pass(chains: number): number {
    const { nowNs } = this.#sim;
    const waitNs = Math.max(0, this.#freeAtNs - nowNs);
    const serviceNs = Math.round(chains * this.#chainNs);
    this.#probe.served(1, serviceNs, waitNs);
    this.#freeAtNs = nowNs + waitNs + serviceNs;
    return this.isBusy ? waitNs + serviceNs : 0;
  }

  /** Calls `then` after `chains` chains of one goroutine, each of which queues again. */
  wake(chains: number, then: () => void): void {
    if (chains <= 0 || !this.isBusy) {
      if (chains > 0) this.pass(chains);
      then();
      return;
    }
    if (this.#isProfiled) raiseOmission(this.#metrics, 'contention-profiling');
    const share = Math.min(1, chains);
    this.after(share * this.pass(share), () => this.wake(chains - 1, then));
  }

  reset(): void {
    this.#freeAtNs = 0;
  }
}
