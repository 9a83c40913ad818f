/** The places where one unit of work has waited, and how a model explains a stay at one. */
import { DOUBLE_ZERO } from '../core/index.ts';

export const NO_PLACE = -1;
/** The kind of a wait whose reason no model has recorded. */
export const UNEXPLAINED = 'unexplained';
/** The kind of a wait for something that is down, paused or partitioned. */
export const UNAVAILABLE = 'unavailable';
/** A request passes a loop or a link at most about this often, counting the turns of others. */
export const PASSES_MAX = 8;

const INSTANTS_MAX = 8;
const INSTANT_GAP_NS = 250_000;
/** Its multiples spread evenly over 0..1, and fall in step with no period. */
const GOLDEN_RATIO = 0.618_033_988_75;

/** Something that knows why work waited for it. */
export interface WaitSource {
  /** Adds the time from `fromNs` to `toNs` to the places that held the work up. */
  divide(fromNs: number, toNs: number, into: WaitTrail): void;
}

/** A source looks up its history at this many instants of a stay, like a sampling profiler. */
export function instantsIn(stayNs: number): number {
  return Math.min(INSTANTS_MAX, Math.ceil(stayNs / INSTANT_GAP_NS));
}

/** An instant in the part `index` of a stay that has parts of `partNs`. */
export function instantOf(fromNs: number, partNs: number, index: number): number {
  return fromNs + partNs * (index + (((fromNs + index + 1) * GOLDEN_RATIO) % 1));
}

/** The time that one unit of work has spent at each place. It is reused after `reset`. */
export class WaitTrail {
  readonly places: number[] = [];
  readonly ns: number[] = [];
  /** The start and the length of the longest stay at each place. */
  readonly stayFromNs: number[] = [];
  readonly stayNs: number[] = [];
  length = 0;
  /** Where the work is now. */
  place = NO_PLACE;
  /** The place that made the work fail, if any. */
  refusedBy = NO_PLACE;
  #sinceNs = DOUBLE_ZERO;

  get totalNs(): number {
    let totalNs = 0;
    for (let i = 0; i < this.length; i++) totalNs += this.ns[i];
    return totalNs;
  }

  reset(): void {
    this.length = 0;
    this.place = NO_PLACE;
    this.refusedBy = NO_PLACE;
  }

  /** Moves the work to another place. */
  enter(place: number, nowNs: number): void {
    if (this.place !== NO_PLACE) this.add(this.place, nowNs - this.#sinceNs, this.#sinceNs);
    this.place = place;
    this.#sinceNs = nowNs;
  }

  add(place: number, ns: number, fromNs = 0): void {
    if (!(ns > 0)) return;
    let at = 0;
    while (at < this.length && this.places[at] !== place) at++;
    if (at < this.length) {
      this.ns[at] += ns;
      if (ns <= this.stayNs[at]) return;
    } else {
      this.places[this.length++] = place;
      this.ns[at] = ns;
    }
    this.stayFromNs[at] = fromNs;
    this.stayNs[at] = ns;
  }

  /** Adds `ns` in the proportions of another trail. */
  addLike(other: WaitTrail, ns: number): void {
    const scale = ns / other.totalNs;
    for (let i = 0; i < other.length; i++) this.add(other.places[i], other.ns[i] * scale);
  }
}
