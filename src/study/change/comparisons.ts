/** Runs one exercise on the baseline and on a version of the change, and checks the difference. */
import {
  DEFAULT_TOLERANCES,
  type HeadroomChange,
  headroomChanges,
  logfmt,
  type PointSummary,
  summarize,
} from '../../analyze/index.ts';
import {
  type Change,
  type Client,
  type Exercise,
  type JsonMap,
  type Proposal,
  STANDARD_STEPS,
} from '../../import/index.ts';
import { type Checked, type CheckedChange, headroomText } from '../../output/index.ts';
import { MODEL_REVISION, type RunResult, VERSION } from '../../run/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { checkResults, type GateOptions } from '../baseline.ts';
import type { ResultPoint, ResultSet } from '../result-set.ts';

export interface ChangeStudy {
  /**
   * Parses a scenario that is given as data, and throws if it is invalid. `isOwnRun` is false for a
   * run that replaces the user's times, loads, faults and thresholds.
   */
  read(value: JsonMap, isOwnRun?: boolean): Scenario;
  /** It must not simulate a run twice: the baseline is asked for often. */
  simulate(scenarios: readonly Scenario[], label: string): Promise<RunResult[][]>;
}

/** One version of the change, under one exercise. */
export interface Trial {
  readonly exercise: Exercise;
  readonly applied: readonly Change[];
  readonly bounded: readonly Client[];
  readonly seeds: number;
}

export interface Side extends ResultPoint {
  readonly point: PointSummary;
}

export interface Comparison {
  readonly trial: Trial;
  readonly before: Side;
  readonly after: Side;
  readonly thresholds: readonly Checked[];
  /** Thresholds that the baseline does not pass either. */
  readonly inherited: readonly Checked[];
  readonly changes: readonly CheckedChange[];
  readonly durations: readonly Checked[];
}

export const ABOUT = { version: VERSION, modelRevision: MODEL_REVISION, command: '' };

/** A smaller growth than its slack is one that nobody would reject a change for. */
const LATENCIES = [
  {
    metric: 'apiserver_request_duration_seconds{verb=~"POST|PUT|PATCH|DELETE"}',
    slackSeconds: 0.003,
  },
  { metric: 'wavetank_pod_startup_duration_seconds', slackSeconds: 1 },
];
const STEP_SLACKS = new Map(STANDARD_STEPS.map((name) => [name, 5]));
/** While a webhook that fails closed is down, the calls that it covers fail by design. */
const HARM_IN_OUTAGE = ['etcd', 'nodes', 'leaders', 'processes'];

/**
 * A large rollout makes all new pods queue for a while, so late pods are no harm there. One that
 * is stuck shows as a rollout without progress, or as pods that fit on no node.
 */
function isJudged({ kind }: Exercise, { facts }: CheckedChange): boolean {
  if (kind === 'standard') return true;
  if (facts?.kind === 'health') {
    const { kind: signal, reason, state } = facts.signal;
    if (kind === 'outage') return HARM_IN_OUTAGE.includes(signal);
    if (signal === 'pods') return state === 'outage' || reason === 'stopped';
    return signal !== 'redundancy';
  }
  if (kind === 'outage') return false;
  if (facts?.kind === 'work') return facts.lostKind !== undefined && facts.lostKind !== 'pods';
  return facts?.kind === 'headroom' && facts.of === 'pending';
}

function checkedHeadroom(facts: HeadroomChange, axes: string): CheckedChange {
  const { verdict, before, after, of } = facts;
  const { name, limit } = headroomText(facts);
  const unit = of === 'etcd' ? 's' : of === 'pending' ? '1' : 'ratio';
  return { axes, text: `${name} ${limit}`, verdict, before, after, unit, note: '', facts };
}

export class Comparisons {
  readonly #proposal: Proposal;
  readonly #study: ChangeStudy;
  readonly #options: GateOptions;

  constructor(proposal: Proposal, study: ChangeStudy, options: GateOptions) {
    this.#proposal = proposal;
    this.#study = study;
    this.#options = { ...options, latencies: LATENCIES, stepSlackSeconds: STEP_SLACKS };
  }

  async of(trial: Trial): Promise<Comparison> {
    const [before, after] = await this.#sides(trial);
    const [baseline, set] = [before, after].map(
      (side): ResultSet => ({ ...ABOUT, name: '', points: [side] }),
    );
    const report = checkResults(set, { ...this.#options, baseline });
    const earlier = checkResults(baseline, {}).thresholds;
    const { headroom } = this.#options.tolerances ?? DEFAULT_TOLERANCES;
    const room = headroomChanges(before, after, headroom).map((facts) =>
      checkedHeadroom(facts, logfmt(after.axes)),
    );
    const isInherited = ({ threshold }: Checked): boolean =>
      threshold.verdict === 'fail' &&
      earlier.some(
        ({ threshold: { metric, expect, verdict } }) =>
          metric === threshold.metric && expect === threshold.expect && verdict === 'fail',
      );
    return {
      trial,
      before,
      after,
      thresholds: report.thresholds.filter((one) => !isInherited(one)),
      inherited: report.thresholds.filter(isInherited),
      changes: [...report.changes, ...room].filter((one) => isJudged(trial.exercise, one)),
      durations: trial.exercise.kind === 'standard' ? (report.durations ?? []) : [],
    };
  }

  async #sides({ exercise, applied, bounded, seeds }: Trial): Promise<Side[]> {
    const values = [[], applied].map((changes) => ({
      ...exercise.apply(this.#proposal.scenarioWith(changes, bounded)),
      replications: seeds,
    }));
    const scenarios = values.map((value) => this.#study.read(value, exercise.kind === 'standard'));
    const all = await this.#study.simulate(scenarios, `gate, ${exercise.kind}`);
    const axes: Side['axes'] = exercise.kind === 'standard' ? {} : { exercise: exercise.kind };
    return scenarios.map((scenario, i) => {
      const runs = all[i].map((run) => ({ ...run, point: 0 }));
      const [point] = summarize(runs, [{ scenario, axes }], ABOUT).points;
      return { axes, scenario, runs, point };
    });
  }
}

export function checksOf({ thresholds, changes }: Comparison): { name: string; verdict: string }[] {
  return [
    ...thresholds.map(({ threshold: { metric, expect, verdict } }) => ({
      name: `${metric} ${expect}`,
      verdict,
    })),
    ...changes.map(({ text, verdict }) => ({ name: text, verdict })),
  ];
}

export const fails = (comparison: Comparison): boolean =>
  checksOf(comparison).some(({ verdict }) => verdict === 'fail');
export const passes = (comparison: Comparison): boolean =>
  checksOf(comparison).every(({ verdict }) => verdict === 'pass');
