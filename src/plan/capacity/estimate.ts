/** Estimates at which value of the varied field a growing cluster reaches each limit. */

import { constantSamples } from '../../cases/study/constants.ts';
import type { ClusterDemand } from '../../explain/demand/demand.ts';
import { clusterOf } from '../../explain/demand/lookups.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import { SATURATED } from '../../judge/verdicts/headroom.ts';
import { probeHorizonNs } from '../../judge/verdicts/point-verdict.ts';
import { podCount } from '../../scenario/derived/counts.ts';
import { GROW_PATH } from '../../scenario/kubernetes/grow.ts';
import { type Range, valueText } from '../../scenario/syntax/quantity.ts';
import { NOISE } from '../confirm.ts';
import { type Decline, ESTIMATE_ERROR, whyNotShrunk } from '../demand/declines.ts';
import { diskSettings, SHRUNK_NODES, type SmallRuns, shrunkRuns } from '../demand/estimate.ts';
import { underConstants } from '../demand/prices.ts';
import { demandAt, type ScaleModel } from '../demand/scale-model.ts';
import { diskOf, FSYNC_P99_SECONDS_MAX } from '../limits/disk.ts';
import { distinct, GrowthModel, isAlike, peakOn, type Supply } from '../limits/growth.ts';
import { asHeadroom, holds, type PlanLimit } from '../limits/limits.ts';
import type { Capacity } from '../search/range.ts';
import type { SearchHint } from '../search/search.ts';
import { shrinkFactor } from '../size/question.ts';
import { type ConstantsInterval, NO_INTERVAL } from './interval.ts';
import { endsOfRange, type Question } from './question.ts';
import type { CapacityStep } from './result.ts';

/** The kubelet's default. */
const PODS_PER_NODE_MAX = 110;
/** A limit that is beyond both this size and the range is left out. */
const STEP_NODES_MAX = 20_000;

export function inRange({ low, high }: Range, value: number): number {
  return Math.max(low, Math.min(high, value));
}

export function rounded({ whole }: Range, value: number, round = Math.floor): number {
  return whole ? round(value) : Number(value.toPrecision(3));
}

/** The node count is linear in the varied field. */
function nodeLine({ range, scenarioAt }: Question): { atZero: number; slope: number } {
  const [low, high] = [range.low, range.high].map((value) => nodeCount(scenarioAt(value)));
  const slope = (high - low) / (range.high - range.low);
  return { atZero: low - slope * range.low, slope };
}

/** The same small runs as `size` makes, or the reason why there are none. */
export function shrunkRunsOf(question: Question): SmallRuns | Decline {
  const { path, range, scenarioAt, scaleWorkload } = question;
  const [lowest, highest] = endsOfRange(question);
  const decline = whyNotShrunk(highest);
  if (decline) return decline;
  const today = path === GROW_PATH ? scenarioAt(1) : undefined;
  const { slope } = nodeLine(question);
  const large = today ? shrinkFactor(today, SHRUNK_NODES[1]) : SHRUNK_NODES[1] / slope;
  const share = SHRUNK_NODES[0] / SHRUNK_NODES[1];
  const small = today ? shrinkFactor(today, SHRUNK_NODES[0]) : large * share;
  const values = (large > range.high ? [range.high * share, range.high] : [small, large]).map(
    (value) => (today ? value : Math.ceil(value)),
  );
  const [few, many] = [lowest, highest].map((one) => podCount(clusterOf(one)));
  const fewest = few - ((many - few) * (range.low - values[0])) / (range.high - range.low);
  const hasNames = clusterOf(lowest).nodeGroups.some(({ names }) => names.length > 0);
  const isCrowded =
    fewest > PODS_PER_NODE_MAX * (nodeCount(lowest) + slope * (values[0] - range.low));
  if (!today && (hasNames || (isCrowded && !scaleWorkload))) return { reason: 'fixed pods' };
  // A disk that is slower than any that `size` offers stays, because it changes the demand.
  const disk = diskOf(lowest).fsyncP99Seconds <= FSYNC_P99_SECONDS_MAX ? diskSettings('gp3') : [];
  return (set = []) =>
    shrunkRuns(values.map((value) => scenarioAt(value, [...disk, ...set, `${path}=${value}`])));
}

/** A busy disk batches its writes, so it slows a cluster down but does not stop it. */
const isWithin =
  (share: number) =>
  ({ kind, required, value }: PlanLimit): boolean =>
    kind === 'disk' || required <= share * value;

export class CapacityEstimate {
  readonly growth: GrowthModel;
  readonly #question: Question;
  readonly #line: ReturnType<typeof nodeLine>;

  constructor(question: Question, model: ScaleModel, supply: Supply, line = nodeLine(question)) {
    this.#question = question;
    this.#line = line;
    this.growth = new GrowthModel(model, supply, this.nodesAt(question.range.low));
  }

  nodesAt(value: number): number {
    return Math.max(1, Math.round(this.#line.atZero + this.#line.slope * value));
  }

  demandAt(value: number): ClusterDemand {
    return demandAt(this.growth.model, this.nodesAt(value));
  }

  /** The largest value, in three digits, that has no more nodes. */
  #valueAt(nodes: number): number {
    const { range } = this.#question;
    const exact = (nodes - this.#line.atZero) / this.#line.slope;
    let value = rounded(range, exact + 1e-9);
    for (let less = 0.999; value > 0 && this.nodesAt(value) > nodes; less -= 0.001)
      value = nodes === 0 ? 0 : rounded(range, exact * less);
    return value;
  }

  /** The value up to which every limit passes. It can be outside the range. */
  largest(passes: (limit: PlanLimit) => boolean): number {
    return this.#valueAt(this.growth.largest(passes));
  }

  /** The value up to which every limit holds with its margin, but without headroom. */
  get withMargin(): number {
    const { model, supply } = this.growth;
    const tight = new CapacityEstimate(
      this.#question,
      model,
      { ...supply, headroom: 0 },
      this.#line,
    );
    return tight.largest(holds);
  }

  /** The value at which the cluster fails. */
  get limit(): number {
    return this.largest(isWithin(1));
  }

  /** The value above which a client rate limit delays calls. */
  get unthrottled(): number {
    return this.largest(({ kind, demand, value }) => kind !== 'qps' || demand <= value);
  }

  get hint(): SearchHint {
    const { limit, unthrottled } = this;
    const atLow = this.growth.limitsAt(this.nodesAt(this.#question.range.low));
    // A throttled component fails somewhere between these two values. If another resource is full
    // in the lower half of that range, it is the more likely limit.
    const starved = this.largest((one) => one.kind !== 'qps' || isWithin(1)(one));
    const from = Math.sqrt(unthrottled * starved) < limit ? unthrottled : undefined;
    const memoryAt = (share: number): number =>
      this.largest((one) => one.kind !== 'memory' || isWithin(share)(one));
    const canProbe = probeHorizonNs(this.growth.supply.scenario) !== null;
    const measureAt =
      canProbe && memoryAt(1) <= limit ? memoryAt(1 - ESTIMATE_ERROR.memory) : undefined;
    return { limit, from, measureAt, headroomAtLow: asHeadroom(atLow, 'required') };
  }

  /** A full run replaces the larger small run if it needs more than the estimate did. */
  correctedBy(full: ClusterDemand): CapacityEstimate {
    const { model, supply } = this.growth;
    const [run, scaled] = [full, demandAt(model, full.nodes)].map(
      (one) => peakOn(one, supply).needed,
    );
    const isLow = run.cores > NOISE * scaled.cores || run.bytes > NOISE * scaled.bytes;
    if (!isLow || full.nodes < model.large.nodes) return this;
    return new CapacityEstimate(
      this.#question,
      { ...model, large: full, replaced: model.large },
      supply,
      this.#line,
    );
  }

  /** Where the margin is used up, and where each limit is reached. */
  steps(): CapacityStep[] {
    const { range } = this.#question;
    const step = (
      effect: CapacityStep['effect'],
      passes: (one: PlanLimit) => boolean,
      limitsAt = (nodes: number) => this.growth.limitsAt(nodes),
    ) => {
      const nodes = this.growth.largest(passes, limitsAt);
      if (nodes >= Math.max(STEP_NODES_MAX, this.nodesAt(range.high))) return [];
      const value = Math.max(0, this.#valueAt(nodes));
      const limit = limitsAt(nodes + 1).find((one) => !passes(one));
      const at = { value: valueText(range, value), nodes: value && this.nodesAt(value) };
      return limit === undefined ? [] : { ...at, effect, limit };
    };
    const each = distinct(this.growth.limitsAt(this.growth.model.large.nodes)).flatMap((limit) => {
      const slows = limit.kind === 'qps' || limit.kind === 'disk' || limit.isAdvice;
      const below = (use: 'demand' | 'required') => (one: PlanLimit) =>
        !isAlike(one, limit) || one[use] <= one.value;
      return [
        slows ? step('slows', below('demand')) : [],
        limit.kind === 'disk' ? [] : step('full', below('required')),
      ].flat();
    });
    const restart = step('restart', holds, (nodes) => this.growth.restartLimitsAt(nodes));
    const later = [...each, restart].flat().sort((a, b) => a.nodes - b.nodes);
    return [step('margin', holds), later].flat();
  }

  /** Finds the limit for each sample of the constants. Undefined if latency sets the limit. */
  intervalAround({ good, bad }: Pick<Capacity, 'good' | 'bad'>): ConstantsInterval | undefined {
    const { range, uncertainty } = this.#question;
    const { model, supply } = this.growth;
    if (good === null) return undefined;
    const limits = this.growth.limitsAt(this.nodesAt(good)).filter(({ kind }) => kind !== 'disk');
    const used = bad === null ? 1 : asHeadroom(limits, 'required')[0].used;
    // A rate limit is a setting, so runs with other constants would only add noise.
    if (used < SATURATED) return good > this.unthrottled ? NO_INTERVAL : undefined;
    const sampled = constantSamples([model.scenario], uncertainty).map((sample) => {
      const constants = { ...supply.scenario.constants, ...sample };
      const under = { ...supply, scenario: { ...supply.scenario, constants } };
      const growth = new GrowthModel(underConstants(model, sample), under, this.nodesAt(good));
      const value = Math.min(range.high, this.#valueAt(growth.largest(isWithin(used))));
      return value < range.low ? { good: null, bad: range.low } : { good: value, bad: value };
    });
    return { limits: sampled, decidedBy: null };
  }
}
