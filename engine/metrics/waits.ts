/**
 * Records where work spends its time, for the diagnosis. Nothing here affects a run.
 *
 * A place is where work can wait: a rate limiter, a priority level, a webhook, a process. A profile
 * covers one kind of work, such as the pod creations of one client. It has one row for each octave
 * of total latency, and each row sums the time by place. So the diagnosis can read only the work
 * that missed a limit, however rare it was.
 *
 * Rows are kept by period. A period ends with each metric segment and when a fault begins. Work
 * belongs to the period in which it ends; work that is open at the end of the run, to the last one.
 */
import { DOUBLE_ZERO } from '../core/index.ts';
import type { Labels, Segment } from './result.ts';

/** Latencies below 2^16 ns share the first row. */
const FIRST_OCTAVE_NS = 65_536;
const OCTAVES = 32;
/** Later faults do not start a new period. */
const PERIODS_MAX = 64;
export const NO_PLACE = -1;

export interface WaitPlace {
  readonly kind: string;
  readonly name: string;
}

export interface WaitRow {
  readonly period: number;
  /** Units of work. */
  readonly count: number;
  /** Indexes of places. The next two arrays have the time there and the units that were there. */
  readonly places: readonly number[];
  readonly ns: readonly number[];
  readonly visits: readonly number[];
}

export interface Refusals {
  readonly period: number;
  readonly place: number;
  readonly count: number;
}

export interface WaitProfileResult {
  readonly kind: string;
  readonly labels: Labels;
  readonly rows: readonly WaitRow[];
  /** Work that failed, by the place that refused it. */
  readonly refusals: readonly Refusals[];
}

/** A limit that stopped a process or a database, such as an OOM kill. */
export interface Stop extends WaitPlace {
  /** When it first happened. */
  readonly atNs: number;
  readonly count: number;
}

export interface WaitsResult {
  readonly periods: readonly Segment[];
  readonly places: readonly WaitPlace[];
  readonly profiles: readonly WaitProfileResult[];
  readonly stops: readonly Stop[];
}

/** The time that one unit of work has spent at each place. It is reused after `reset`. */
export class WaitTrail {
  readonly places: number[] = [];
  readonly ns: number[] = [];
  length = 0;
  /** Where the work is now. */
  place = NO_PLACE;
  /** The place that made the work fail, if any. */
  refusedBy = NO_PLACE;
  #sinceNs = DOUBLE_ZERO;

  reset(): void {
    this.length = 0;
    this.place = NO_PLACE;
    this.refusedBy = NO_PLACE;
  }

  /** Moves the work to another place. */
  enter(place: number, nowNs: number): void {
    if (this.place !== NO_PLACE) this.add(this.place, nowNs - this.#sinceNs);
    this.place = place;
    this.#sinceNs = nowNs;
  }

  add(place: number, ns: number): void {
    if (!(ns > 0)) return;
    for (let i = 0; i < this.length; i++) {
      if (this.places[i] !== place) continue;
      this.ns[i] += ns;
      return;
    }
    this.places[this.length] = place;
    this.ns[this.length++] = ns;
  }
}

class Row implements WaitRow {
  readonly period: number;
  count = 0;
  readonly places: number[] = [];
  readonly ns: number[] = [];
  readonly visits: number[] = [];

  constructor(period: number) {
    this.period = period;
  }

  add(place: number, ns: number, units: number): void {
    const { places } = this;
    let at = 0;
    while (at < places.length && places[at] !== place) at++;
    if (at === places.length) {
      places.push(place);
      this.ns.push(0);
      this.visits.push(0);
    }
    this.ns[at] += ns * units;
    this.visits[at] += units;
  }
}

export class WaitProfile {
  readonly kind: string;
  readonly labels: Labels;
  readonly #waits: Waits;
  readonly #rows: Row[] = [];
  /** The latest row of each octave. */
  readonly #latest = new Array<Row | null>(OCTAVES + 1).fill(null);
  readonly #refusals: { period: number; place: number; count: number }[] = [];

  constructor(waits: Waits, kind: string, labels: Labels) {
    this.#waits = waits;
    this.kind = kind;
    this.labels = labels;
  }

  /** Records `units` identical units of work. */
  record(trail: WaitTrail, units = 1): void {
    if (this.#waits.period < 0) return;
    const { places, ns, length } = trail;
    let totalNs = 0;
    for (let i = 0; i < length; i++) totalNs += ns[i];
    const row = this.#row(totalNs, units);
    for (let i = 0; i < length; i++) row.add(places[i], ns[i], units);
    if (trail.refusedBy !== NO_PLACE) this.#refused(trail.refusedBy, units);
  }

  /** Records work that spent all its time at one place. */
  recordAt(place: number, ns: number, units = 1): void {
    if (this.#waits.period >= 0) this.#row(ns, units).add(place, ns, units);
  }

  #row(totalNs: number, units: number): Row {
    const { period } = this.#waits;
    const octave = OCTAVES - Math.clz32(Math.min(totalNs / FIRST_OCTAVE_NS, 0x7fffffff));
    let row = this.#latest[octave];
    if (row === null || row.period !== period) {
      row = new Row(period);
      this.#latest[octave] = row;
      this.#rows.push(row);
    }
    row.count += units;
    return row;
  }

  #refused(place: number, count: number): void {
    const { period } = this.#waits;
    const known = this.#refusals.find((one) => one.period === period && one.place === place);
    if (known === undefined) this.#refusals.push({ period, place, count });
    else known.count += count;
  }

  /** @internal */
  result(): WaitProfileResult {
    const rows = this.#rows.map((row) => ({ ...row }));
    return { kind: this.kind, labels: this.labels, rows, refusals: this.#refusals };
  }
}

export class Waits {
  /** Index of the current period; -1 during the warm-up. */
  period = -1;
  readonly #startsNs: number[] = [];
  readonly #places: WaitPlace[] = [];
  readonly #placeIndex = new Map<string, number>();
  readonly #profiles = new Map<string, WaitProfile>();
  readonly #stops = new Map<number, Stop>();
  readonly #reporters: ((nowNs: number) => void)[] = [];

  /** Returns the index of a place. Keep it, because the lookup allocates. */
  place(kind: string, name = ''): number {
    const key = `${kind} ${name}`;
    if (!this.#placeIndex.has(key)) {
      this.#placeIndex.set(key, this.#places.push({ kind, name }) - 1);
    }
    return this.#placeIndex.get(key)!;
  }

  /** Registers a profile, or returns the one that has this kind and these labels. */
  profile(kind: string, labels: Labels): WaitProfile {
    const key = `${kind} ${Object.values(labels).join(' ')}`;
    const profile = this.#profiles.get(key) ?? new WaitProfile(this, kind, labels);
    this.#profiles.set(key, profile);
    return profile;
  }

  stop(kind: string, name: string, nowNs: number): void {
    const place = this.place(kind, name);
    const { atNs = nowNs, count = 0 } = this.#stops.get(place) ?? {};
    this.#stops.set(place, { kind, name, atNs, count: count + 1 });
  }

  /** Calls `report` at the end of the run, to record the work that is still open. */
  onFinish(report: (nowNs: number) => void): void {
    this.#reporters.push(report);
  }

  /** Starts a period when a fault begins, so that earlier misses are not blamed on it. */
  faultBegins(nowNs: number): void {
    if (this.period >= 0 && this.period < PERIODS_MAX) this.startPeriod(nowNs);
  }

  /** @internal */
  startPeriod(nowNs: number): void {
    if (this.#startsNs.at(-1) !== nowNs) this.period = this.#startsNs.push(nowNs) - 1;
  }

  /** @internal */
  finish(nowNs: number): WaitsResult {
    for (const report of this.#reporters) report(nowNs);
    const startsNs = this.#startsNs;
    return {
      periods: startsNs.map((fromNs, i) => ({ fromNs, toNs: startsNs[i + 1] ?? nowNs })),
      places: this.#places,
      profiles: [...this.#profiles.values()]
        .map((profile) => profile.result())
        .filter(({ rows }) => rows.length > 0),
      stops: [...this.#stops.values()],
    };
  }
}
