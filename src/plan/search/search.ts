/**
 * The one search for the limit of a range. It assumes that every value passes that is easier than
 * one that does. Inconclusive values can lie between the last pass and the first failure.
 *
 * Short probes measure the service demands, which predict the next value to try. Predictions and
 * probes only choose what to simulate. Full runs decide the direction, the safe end of the range
 * and the two values that bracket the limit. A search over a delay has no probes, and predicts from
 * the latencies of its full runs. Without a prediction, or after a wrong one, it bisects.
 */

import { exp, log } from '../../../engine/core/index.ts';
import type { OverallVerdict } from '../../../spec/scenario/index.ts';
import type { RunLength } from '../../cases/study/judge.ts';
import { driven } from '../../run/study.ts';
import { between, type Capacity, type CapacityRange, interiorValues } from './range.ts';
import { type Demand, demandsOf, predictLimit, type Usage, usedAt } from './service-demands.ts';

export interface SearchStep {
  readonly value: number;
  readonly length: RunLength;
}

export interface TrialResult extends Pick<Usage, 'headroom'> {
  readonly verdict: OverallVerdict;
  /** True if no longer run is needed: this one had full length or ran out of memory. */
  readonly final: boolean;
  /** True if the budget is spent. The search then only confirms values that it has tried. */
  readonly isOverBudget?: boolean;
  /** If work piles up: the share of the load that is too much. It is negative below the limit. */
  readonly excess?: number;
  /** The highest latency as a share of its limit. */
  readonly strain?: number;
}

type Steps<T> = Generator<SearchStep, T, TrialResult>;
type Known = TrialResult & Usage;

const STEPS_MAX = 80;
const INCONCLUSIVE_STEPS_MAX = 5;
/** If this many runs with a backlog have not found the limit, something else sets it. */
const BACKLOG_STEPS_MAX = 4;
/** After each wrong prediction the step doubles, so that closing it takes only one more run. */
const STEP_GROWTH = 2;
/** A prediction above this multiple of a failing value is ignored. */
const MISS_RATIO = 1.5;
/** A range whose bounds differ by more than this factor is split at the geometric mean. */
const WIDE_RATIO = 4;
const SECOND_PROBE_SHARE = 1 / 16;
/** A climbing search tries at most this many times the last passing value. */
const CLIMB_RATIO = 4;
/** If this many latencies have not found the limit, something else sets it. */
const STRAIN_STEPS_MAX = 4;
/** One latency predicts the next value up to this factor away. */
const STRAIN_RATIO_MAX = 8;
const DIGITS = 4;

/** An estimate of the limit, and of the use at the low end of the range. */
export interface SearchHint {
  readonly limit: number;
  /** Set if the limit can be anywhere from here to `limit`, and probes are too short to find it. */
  readonly from?: number;
  /** Set if memory is the limit: a value just below it, at which to measure the memory first. */
  readonly measureAt?: number;
  readonly headroomAtLow: Usage['headroom'];
}

export function searchByPrediction(range: CapacityRange, hint?: SearchHint): Steps<Capacity> {
  return new LimitSearch(range, true).run(hint);
}

/** The search without probes. */
export function byFullRuns(
  range: CapacityRange,
  resultAt: (value: number) => Promise<Pick<TrialResult, 'verdict' | 'strain'>>,
): Promise<Capacity> {
  const steps = new LimitSearch({ ...range, climbs: false }, false).run();
  return driven(steps, async ({ value }) => ({
    ...(await resultAt(value)),
    final: true,
    headroom: [],
  }));
}

/** The search without probes and predictions. */
export function bisected(
  range: CapacityRange,
  verdictAt: (value: number) => Promise<OverallVerdict>,
): Promise<Capacity> {
  return byFullRuns(range, async (value) => ({ verdict: await verdictAt(value) }));
}

class LimitSearch {
  readonly #range: CapacityRange;
  readonly #predicts: boolean;
  readonly #known = new Map<number, Known>();
  #descending = false;
  /** Start of the search. Lower values fail for another reason, such as too few nodes. */
  #from: number;
  /** The trial length. It becomes `full` once a full run has contradicted a probe. */
  #length: SearchStep['length'];
  #isOverBudget = false;
  #stepsUp = 0;
  #stepsDown = 0;

  constructor(range: CapacityRange, predicts: boolean) {
    this.#range = range;
    this.#predicts = predicts;
    this.#length = predicts ? 'probe' : 'full';
    this.#from = range.low;
  }

  *run(hint?: SearchHint): Steps<Capacity> {
    if (hint !== undefined) yield* this.#startAt(hint);
    for (let step = 0; step < STEPS_MAX; step++) {
      if (this.#sides().passing.length === 0 && !(yield* this.#findStart())) break;
      const { passing, bad } = this.#sides();
      const last = passing[passing.length - 1];
      const trusted = this.#length === 'probe' || (last.final && bad?.final !== false);
      const value = trusted && !this.#isOverBudget ? this.#next(passing, bad) : null;
      const most = this.#range.climbs ? last.value * CLIMB_RATIO : Infinity;
      if (value !== null) yield* this.#explore(Math.min(value, most), passing);
      else if (!last.final) yield* this.#try(last.value, 'full');
      else if (bad !== null && !bad.final) yield* this.#try(bad.value, 'full');
      // A cluster that passes when it has grown as a whole also passes before.
      else if (!passing[0].final && !this.#range.climbs) yield* this.#try(passing[0].value, 'full');
      else break;
    }
    yield* this.#leaveInconclusive();
    const { passing, bad } = this.#sides();
    const good = passing.filter(({ verdict, final }) => final && verdict === 'pass').at(-1);
    const finals = [...this.#known.values()].filter(({ final }) => final);
    return {
      good: good?.value ?? null,
      bad: bad?.value ?? null,
      descending: this.#descending,
      tested: new Map(finals.map(({ value, verdict }) => [value, verdict])),
    };
  }

  /** The estimate stands in for the probes. Like them, it is confirmed before it is reported. */
  *#startAt({ limit, from, measureAt = 0, headroomAtLow: headroom }: SearchHint): Steps<void> {
    const { low, high } = this.#range;
    let first = this.#justBelow(limit);
    if (first <= low) return;
    this.#known.set(low, { value: low, headroom, verdict: 'pass', final: false });
    if (from !== undefined && from < first) return yield* this.#bisect(Math.max(low, from), first);
    if (measureAt > low && measureAt < high) first = (yield* this.#byMemory(measureAt)) ?? first;
    const found = yield* this.#try(first, 'full');
    const below = this.#rounded(first / this.#stepRatio(this.#stepsDown));
    if (found.verdict === 'fail' && below > low) yield* this.#try(below, this.#length);
  }

  #justBelow(limit: number): number {
    const { high, tolerance } = this.#range;
    return Math.min(high, this.#rounded(limit / (1 + tolerance / 2)));
  }

  /**
   * Chooses the first full run from the first seconds at `value`. They show an OOM kill, or how
   * much memory is left. Null if they show neither.
   */
  *#byMemory(value: number): Steps<number | null> {
    const { verdict, final } = yield* this.#try(value, 'start');
    if (verdict !== 'fail') {
      const demands = this.#demands(this.#sides().passing);
      const limit = predictLimit(demands.filter(({ kind }) => kind === 'memory'));
      return limit === null ? null : Math.max(value, this.#justBelow(limit));
    }
    if (final) return Math.max(this.#range.low, this.#rounded(value / this.#stepRatio(0)));
    this.#known.delete(value);
    return null;
  }

  *#bisect(from: number, to: number): Steps<void> {
    this.#length = 'full';
    if (this.#isOverBudget) return;
    const middle = this.#middle(from, to);
    if (middle === null) {
      for (const end of [from, to]) yield* this.#try(end, 'full');
      return;
    }
    const value = this.#byBacklog(from, to) ?? middle;
    const { verdict } = yield* this.#try(value, 'full');
    yield* verdict === 'pass' ? this.#bisect(value, to) : this.#bisect(from, value);
  }

  /** The value between `from` and `to` that the latest backlogs point to; null if there is none. */
  #byBacklog(from: number, to: number): number | null {
    const runs = [...this.#known.values()].flatMap(({ value, excess }) =>
      excess === undefined ? [] : { value, surplus: value * excess },
    );
    // A few pods wait in any run, so only a run that is past the limit shows a trend.
    if (runs.length > BACKLOG_STEPS_MAX || !runs.some(({ surplus }) => surplus > 0)) return null;
    const [last, before] = runs.reverse();
    // Until two runs give a slope, all further load is assumed to pile up.
    const slope = before ? (last.surplus - before.surplus) / (last.value - before.value) : 1;
    const limit = last.value - last.surplus / slope;
    const ratio = this.#stepRatio(0);
    if (!(limit > from / ratio && limit < to * ratio)) return null;
    // A step of one tolerance from an end can close the bracket. If it fails, a second one can, so
    // it never takes more runs than the two on either side of a limit that is within both steps.
    const below = this.#justBelow(limit);
    const aim = below > to / (ratio * ratio) ? to / ratio : Math.max(from * ratio, below);
    const value = this.#rounded(aim);
    return value > from && value < to ? value : null;
  }

  *#try(value: number, length: SearchStep['length']): Steps<Known> {
    const before = this.#known.get(value);
    if (before !== undefined && (before.final || length !== 'full')) return before;
    const known = { ...(yield { value, length }), value };
    if (before !== undefined && (before.verdict === 'fail') !== (known.verdict === 'fail')) {
      this.#length = 'full';
    }
    this.#known.set(value, known);
    this.#isOverBudget = known.isOverBudget ?? false;
    return known;
  }

  /**
   * Tries a value. The first seconds can suffice for an OOM kill, or to measure demand after a big
   * step.
   */
  *#explore(value: number, passing: readonly Known[]): Steps<Known> {
    const full = this.#demands(passing).some((d) => d.kind === 'memory' && usedAt(d, value) >= 1);
    const far = value > MISS_RATIO * (passing.at(-1)?.value ?? 0) && this.#length === 'probe';
    if ((full || far) && !this.#known.has(value)) {
      const start = yield* this.#try(value, 'start');
      if (start.final || (far && start.verdict !== 'fail')) return start;
      this.#known.delete(value);
    }
    return yield* this.#try(value, this.#length);
  }

  /** Finds a value that does not fail and sets the search direction. False if all fail. */
  *#findStart(): Steps<boolean> {
    const { low, high, climbs, worsens } = this.#range;
    if (worsens) return yield* this.#startBetween();
    const proven = [...this.#known.values()]
      .filter(({ verdict, final }) => final && verdict === 'pass')
      .map(({ value }) => value)
      .sort((a, b) => a - b);
    const fails = [...this.#known.values()].some(
      ({ value, verdict, final }) => final && verdict === 'fail' && value > proven[0],
    );
    const others = fails ? proven : [high, ...interiorValues(this.#range)];
    for (const value of climbs ? [low] : [low, ...others]) {
      let found = yield* this.#explore(value, []);
      const isEnd = value === low || value === high;
      if (climbs ? found.verdict === 'fail' : isEnd) found = yield* this.#try(value, 'full');
      if (found.verdict === 'fail') continue;
      this.#descending = value === high;
      this.#from = value === high ? low : value;
      return true;
    }
    this.#descending = false;
    this.#from = low;
    return false;
  }

  /** The ends of the range get a run only if the limit is near them. */
  *#startBetween(): Steps<boolean> {
    const { low, high } = this.#range;
    let value = this.#middle(low, high) ?? low;
    for (;;) {
      const { verdict, strain = 0 } = yield* this.#try(value, 'full');
      if (verdict === 'pass' || value === low) return this.#sides().passing.length > 0;
      const easier = this.#rounded(value / Math.max(2, Math.min(STRAIN_RATIO_MAX, strain)));
      value = easier > low && this.#known.size < STRAIN_STEPS_MAX ? easier : low;
    }
  }

  /** Aims just below the value at which a latency reaches its limit; null if none predicts that. */
  #byStrain({ value, strain = 0 }: Known, bad: Known | null): number | null {
    if (strain <= 0 || strain >= 1 || this.#known.size > STRAIN_STEPS_MAX) return null;
    const step = this.#stepRatio(0);
    if (bad === null) {
      const factor = Math.max(step, Math.min(STRAIN_RATIO_MAX, 1 / strain));
      return Math.min(this.#range.high, this.#rounded(value * factor));
    }
    if ((bad.strain ?? 0) <= 1) return null;
    const share = log(strain) / log(strain / (bad.strain ?? 1));
    const limit = value * exp(share * log(bad.value / value));
    const aim = this.#rounded(
      Math.min(bad.value / step, Math.max(value * step, this.#justBelow(limit))),
    );
    return aim > value && aim < bad.value ? aim : null;
  }

  /** Returns the first failing value in search order, and the values before it. */
  #sides(): { passing: Known[]; bad: Known | null } {
    const ordered = [...this.#known.values()]
      .filter(({ value }) => value >= this.#from)
      .sort((a, b) => (this.#descending ? b.value - a.value : a.value - b.value));
    const index = ordered.findIndex(({ verdict }) => verdict === 'fail');
    if (index < 0) return { passing: ordered, bad: null };
    return { passing: ordered.slice(0, index), bad: ordered[index] };
  }

  /** Estimates demands from the last passing value and an earlier one far enough for a slope. */
  #demands(passing: readonly Known[]): Demand[] {
    if (this.#descending || passing.length < 2) return [];
    const last = passing[passing.length - 1];
    const apart = passing.filter(({ value }) => value * MISS_RATIO <= last.value);
    return demandsOf(apart.at(-1) ?? passing[0], last);
  }

  /** Picks the next value to try; null once the limit is bracketed or the whole range passes. */
  #next(passing: readonly Known[], bad: Known | null): number | null {
    const { low, high, tolerance } = this.#range;
    const last = passing[passing.length - 1].value;
    const middle = bad === null ? high : this.#middle(last, bad.value);
    if (middle === null || middle === last) return null;
    if (this.#range.worsens) return this.#byStrain(passing[passing.length - 1], bad) ?? middle;
    if (this.#descending || !this.#predicts) return middle;
    const end = bad?.value ?? high;
    const inside = (x: number): number => {
      const value = this.#rounded(x);
      return value > last && value < end ? value : middle;
    };
    if (bad === null && passing.length === 1) {
      return inside(last > 0 ? Math.sqrt(last * high) : low + (high - low) * SECOND_PROBE_SHARE);
    }
    const predicted = predictLimit(this.#demands(passing));
    if (predicted === null || last <= 0) return middle;
    const aim = predicted / (1 + tolerance / 2);
    if (aim <= last * (1 + tolerance / 2)) {
      return inside(Math.min(middle, last * this.#stepRatio(this.#stepsUp++)));
    }
    if (bad === null || aim * (1 + tolerance / 2) < end) return inside(aim);
    if (aim > end * MISS_RATIO) return middle;
    return inside(Math.max(middle, end / this.#stepRatio(this.#stepsDown++)));
  }

  /**
   * Returns the next step's ratio. The first is just below the tolerance, to allow for rounding.
   */
  #stepRatio(steps: number): number {
    let share = 0.95 * this.#range.tolerance;
    for (let i = 0; i < steps; i++) share *= STEP_GROWTH;
    return 1 + share;
  }

  #middle(a: number, b: number): number | null {
    const wide = Math.min(a, b) > 0 && Math.max(a, b) > WIDE_RATIO * Math.min(a, b);
    return between(wide && this.#predicts ? { ...this.#range, scale: 'log' } : this.#range, a, b);
  }

  #rounded(x: number): number {
    const { climbs, digits = climbs ? DIGITS - 1 : DIGITS } = this.#range;
    const value = Number(x.toPrecision(digits));
    return this.#range.whole ? Math.round(value) : value;
  }

  /** If the value next to the limit stays inconclusive, steps back to one that passes. */
  *#leaveInconclusive(): Steps<void> {
    for (let step = 0; step < (this.#predicts ? INCONCLUSIVE_STEPS_MAX : STEPS_MAX); step++) {
      const { passing } = this.#sides();
      const good = passing.filter(({ verdict, final }) => final && verdict === 'pass').at(-1);
      const beyond = passing.slice(good === undefined ? 0 : passing.indexOf(good) + 1);
      const open = beyond.find(({ final }) => final);
      if (open === undefined) return;
      const from = (good ?? passing[0]).value;
      const middle = this.#isOverBudget ? null : this.#middle(from, open.value);
      if (middle === null && good !== undefined) return;
      const ratio = this.#stepRatio(step);
      const near = this.#rounded(this.#descending ? open.value * ratio : open.value / ratio);
      const nearer = this.#predicts && middle !== null && (near - middle) * (open.value - near) > 0;
      yield* this.#try(nearer ? near : (middle ?? from), 'full');
    }
  }
}
