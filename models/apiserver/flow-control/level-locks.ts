/**
 * Models the one mutex of each priority level (kubernetes/apiserver
 * pkg/util/flowcontrol/fairqueuing/queueset/queueset.go). A request takes it when it arrives, twice
 * after its dispatch (`request.wait`, `OnRequestDispatched`), and when it has finished. Its seats
 * are held through the last three, so a level can be full while few of its requests execute.
 *
 * The holder wakes other goroutines. While the runtime's queue is busy, that takes far longer than
 * its own work. So it does once the mutex starves: the next waiter then owns it while it wakes up
 * and records its wait in the block profile (runtime/sema.go `semacquire1`). A convoy thus lasts.
 *
 * Not modelled: an arriving request's own wait, which holds no seat; goroutines that overtake.
 */
import type { Simulation } from '../../../engine/core/index.ts';
import { type RuntimeQueue, WAIT_NS_MIN } from '../process/runtime-queue.ts';

type Runtime = Pick<RuntimeQueue, 'isBusy' | 'stallNs'>;

/** After such a wait, a mutex is handed to its next waiter (Go sync/mutex.go). */
const STARVATION_NS = 1e6;

export class LevelLocks {
  readonly #sim: Simulation;
  readonly #runtime: Runtime;
  readonly #holdNs: number;
  readonly #freeAtNs: Float64Array;

  constructor(sim: Simulation, runtime: Runtime, levels: number, holdNs: number) {
    this.#sim = sim;
    this.#runtime = runtime;
    this.#holdNs = holdNs;
    this.#freeAtNs = new Float64Array(levels);
  }

  /** Each of `requests` takes the lock `times` in a row. Returns their wait; 0 if it is short. */
  take(level: number, requests: number, times = 1): number {
    const { nowNs } = this.#sim;
    const waitNs = Math.max(0, this.#freeAtNs[level] - nowNs);
    const isStalled = this.#runtime.isBusy || waitNs >= STARVATION_NS;
    const turnNs = this.#holdNs + (isStalled ? this.#runtime.stallNs : 0);
    const heldNs = Math.round(requests * times * turnNs);
    this.#freeAtNs[level] = nowNs + waitNs + heldNs;
    return waitNs < WAIT_NS_MIN ? 0 : times * waitNs;
  }

  reset(): void {
    this.#freeAtNs.fill(0);
  }
}
