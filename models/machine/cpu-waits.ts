/** Remembers why the jobs of one process took their time: work, busy cores, a quota or a pause. */
import {
  instantOf,
  instantsIn,
  NO_PLACE,
  PASSES_MAX,
  SpanHistory,
  type WaitSource,
  type Waits,
  type WaitTrail,
} from '../../engine/metrics/index.ts';

export class CpuWaits implements WaitSource {
  /** When the process had a job. */
  readonly working = new SpanHistory();
  /** When jobs waited for a core, or for the quota. The value is their share of its jobs. */
  readonly queued = new SpanHistory();
  readonly throttled = new SpanHistory();
  readonly paused = new SpanHistory();
  /** The waits of threads for a lock of the process. The value is the lock's place. */
  readonly blocked = new SpanHistory();
  readonly #waits: Waits;
  readonly #work: number;
  readonly #cores: number;
  readonly #quota: number;

  constructor(waits: Waits, process: string) {
    this.#waits = waits;
    this.#work = waits.place('cpu-speed', process);
    this.#cores = waits.place('cpu', process);
    this.#quota = waits.place('cpu-quota', process);
    waits.explain(waits.place('process', process), this);
  }

  /** Adds `ns` for a job that the process had at an instant. */
  addJob(atNs: number, ns: number, into: WaitTrail): void {
    if (this.paused.has(atNs)) {
      into.add(this.#waits.unavailable, ns);
      return;
    }
    const throttledNs = ns * this.throttled.valueAt(atNs, 0);
    const queuedNs = (ns - throttledNs) * this.queued.valueAt(atNs, 0);
    into.add(this.#quota, throttledNs);
    into.add(this.#cores, queuedNs);
    into.add(this.#work, ns - throttledNs - queuedNs);
  }

  /** Time in which the process had no job stays unexplained. */
  divide(fromNs: number, toNs: number, into: WaitTrail): void {
    const instants = instantsIn(toNs - fromNs);
    const partNs = (toNs - fromNs) / instants;
    for (let i = 0; i < instants; i++) {
      const atNs = instantOf(fromNs, partNs, i);
      const lockNs = Math.min(partNs, (PASSES_MAX * this.blocked.lengthAt(atNs, toNs)) / instants);
      into.add(this.blocked.valueAt(atNs, NO_PLACE), lockNs);
      if (this.working.has(atNs) || this.paused.has(atNs)) this.addJob(atNs, partNs - lockNs, into);
      else into.add(this.#waits.unexplained, partNs - lockNs);
    }
  }
}
