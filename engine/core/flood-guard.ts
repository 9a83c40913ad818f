/**
 * Detects a run that handles events while simulated time stands still or barely advances. It checks
 * only at checkpoints, and counts events by type only after a run looks stuck.
 */
import { DOUBLE_ZERO } from './double.ts';
import { LimitError } from './errors.ts';

/** A run is aborted if it handles this many events within `FLOOD_SPAN_NS`. */
export const FLOOD_EVENTS_MAX = 2 ** 25;
/** 1 ms of simulated time, in which even the largest clusters have only thousands of events. */
export const FLOOD_SPAN_NS = 1_000_000;

export interface FloodLimit {
  /** Maximum number of events within `spanNs`. Checked every 2^16 events. */
  readonly events: number;
  /** The simulated time that must pass within that number of events. */
  readonly spanNs: number;
}

/** Formats the most frequent event types with their shares: 'etcd/0/raft/tick 61 %, ...'. */
export function topTypes(
  counts: readonly number[],
  nameOf: (type: number) => string,
  most = 5,
): string {
  const types = counts.map((_, type) => type).filter((type) => counts[type] > 0);
  types.sort((a, b) => counts[b] - counts[a] || a - b);
  const total = counts.reduce((sum, count) => sum + count, 0);
  return types
    .slice(0, most)
    .map((type) => `${nameOf(type)} ${Math.round((100 * counts[type]) / total)} %`)
    .join(', ');
}

export class FloodGuard {
  readonly #limit: FloodLimit;
  readonly #nameOf: (type: number) => string;
  #sinceNs = DOUBLE_ZERO;
  #sinceEvent = 0;
  /** Event counts by type since the run began to look stuck; null while it makes progress. */
  #counts: number[] | null = null;

  constructor(nameOf: (type: number) => string, limit: FloodLimit) {
    this.#nameOf = nameOf;
    this.#limit = limit;
  }

  /** Whether the event loop must call `count` for every event. */
  get counting(): boolean {
    return this.#counts !== null;
  }

  count(type: number): void {
    if (this.#counts === null) return;
    while (this.#counts.length <= type) this.#counts.push(0);
    this.#counts[type]++;
  }

  /** Throws if too many events ran since simulated time last advanced by `spanNs`. */
  check(nowNs: number, eventCount: number): void {
    const { events, spanNs } = this.#limit;
    if (nowNs - this.#sinceNs >= spanNs) {
      this.#sinceNs = nowNs;
      this.#sinceEvent = eventCount;
      this.#counts = null;
      return;
    }
    const handled = eventCount - this.#sinceEvent;
    if (handled * 2 >= events) this.#counts ??= [];
    if (handled < events) return;
    const stuck = nowNs === this.#sinceNs ? 'none' : `${nowNs - this.#sinceNs} ns`;
    throw new LimitError(
      'WT2003',
      `the run makes no progress: ${handled} events since ${this.#sinceNs} ns cover only ` +
        `${stuck} of simulated time. Most were ${this.#top()}. Reduce the load or the number ` +
        'of nodes. If both are small, this is a livelock: please report it',
    );
  }

  #top(): string {
    return topTypes(this.#counts ?? [], this.#nameOf);
  }
}
