/** The checks of `wavetank gate`: thresholds, and changes from a baseline. */
import {
  BASELINE_ZONE,
  causesOfChange,
  DEFAULT_TOLERANCES,
  type ExitStatus,
  evaluateGate,
  evaluateThreshold,
  exitStatusOf,
  findOverload,
  type HealthChange,
  hasHealth,
  healthChanges,
  logfmt,
  NO_OVERLOAD,
  pairBySeed,
  parseGate,
  type RunPair,
  STEP_METRIC,
  STEP_SLACK_SECONDS,
  type StepChange,
  stepChanges,
  stepSelector,
  stepsOf,
  type Tolerances,
  type UseChange,
  useChanges,
  WHOLE_RUN,
  workChanges,
} from '../analyze/index.ts';
import {
  type Checked,
  type CheckedChange,
  type CheckReport,
  formatValue,
  harmText,
  inWindow,
  obstacleOf,
} from '../output/index.ts';
import {
  ALL_WORK_DONE,
  drainSteps,
  isHealthThreshold,
  type Scenario,
  sloTitle,
  stepName,
  type ThresholdScenario,
  type WindowScenario,
} from '../scenario/index.ts';
import { STUDY_DEFAULTS } from './defaults.ts';
import type { ResultPoint, ResultSet } from './result-set.ts';

/** `--seeds` is a flag of `run`, not of `gate`. */
const MORE_RUNS = 'raise `replications` in the scenario';
const NO_PAIRS = 'the baseline has no run with this point and seed';

export interface GateOptions {
  /** Replaces the thresholds of the results. */
  readonly thresholds?: readonly ThresholdScenario[];
  /** The baseline, or the reason why it cannot be compared. */
  readonly baseline?: ResultSet | string;
  /** Allowed regression of a threshold's statistic, in percent. */
  readonly maxChange?: number;
  readonly tolerances?: Tolerances;
  /** Latencies whose mean is compared without a threshold. Each may also grow by its slack. */
  readonly latencies?: readonly { readonly metric: string; readonly slackSeconds: number }[];
  /** Steps that may take longer by other amounts than the default, by their names. */
  readonly stepSlackSeconds?: ReadonlyMap<string, number>;
}

interface Figure extends Pick<ThresholdScenario, 'metric' | 'expect' | 'window'> {
  readonly slackSeconds?: number;
}

/** One point, and its runs paired with those of the baseline. */
interface Paired {
  readonly point: ResultPoint;
  readonly other: ResultPoint | undefined;
  readonly pairs: readonly RunPair[];
}

type Change = Omit<CheckedChange, 'axes'>;

function checkedThresholds(set: ResultSet, given?: readonly ThresholdScenario[]): Checked[] {
  return set.points.flatMap(({ axes, scenario, runs }) => {
    const overload = findOverload(runs);
    return (given ?? scenario.thresholds).map((threshold) => ({
      axes: logfmt(axes),
      threshold: evaluateThreshold(threshold, runs, overload, MORE_RUNS),
    }));
  });
}

function checkedDurations({ points }: ResultSet): Checked[] {
  return points.flatMap(({ axes, scenario: { warmupNs, horizonNs }, runs }) =>
    stepsOf(runs).map((load) => {
      const window = { text: WHOLE_RUN, fromNs: warmupNs, toNs: horizonNs };
      const limit = { metric: stepSelector(load), expect: `mean <= ${horizonNs}ns`, window };
      return { axes: logfmt(axes), threshold: evaluateThreshold(limit, runs, NO_OVERLOAD) };
    }),
  );
}

/** Finds the matching window. Runs store separate metrics only for their thresholds' windows. */
function windowIn(scenario: Scenario, window: WindowScenario): WindowScenario | undefined {
  if (window.text === WHOLE_RUN) return window;
  return scenario.thresholds.find((t) => t.window.text === window.text)?.window;
}

/** Compares the statistic of each threshold. */
function figureChanges(
  { point, other, pairs }: Paired,
  maxChange: number,
  latencies: GateOptions['latencies'] = [],
): Change[] {
  const { thresholds, warmupNs, horizonNs } = point.scenario;
  const whole = { text: WHOLE_RUN, fromNs: warmupNs, toNs: horizonNs };
  const means = latencies.map((latency) => ({ ...latency, expect: 'mean <', window: whole }));
  return [...thresholds, ...means].flatMap((figure: Figure): Change[] => {
    const { metric, expect, window, slackSeconds: slack } = figure;
    // Health, work and steps have their own comparisons.
    const isStep = metric.startsWith(STEP_METRIC) && pairs.length > 0;
    if (isHealthThreshold({ metric }) || isStep) return [];
    const [, statistic, operator] = /^\s*([\w.]+)\s*([<>]=?)/.exec(expect) ?? [];
    if (operator === undefined || (metric.startsWith(ALL_WORK_DONE.metric) && pairs.length > 0))
      return [];
    const relative = operator.startsWith('<') ? `<= +${maxChange}%` : `>= -${maxChange}%`;
    const gate = parseGate(`${metric} ${statistic} ${relative}`);
    if (gate === null) return [];
    const limit = slack === undefined ? relative : `${relative} or +${formatValue(slack, 's')}`;
    const text = `${sloTitle(metric)} ${statistic} ${limit}${inWindow(window.text)}`;
    const earlier = other === undefined ? undefined : windowIn(other.scenario, window);
    const { verdict, before, after, unit, note } = evaluateGate(
      gate,
      earlier === undefined ? [] : pairs,
      { before: earlier, after: window },
      { moreRuns: `${MORE_RUNS}, also for the baseline`, zone: BASELINE_ZONE, slack },
    );
    let why = note;
    if (pairs.length === 0) why = NO_PAIRS;
    else if (earlier === undefined) why = 'no baseline threshold uses this window';
    const isSlower = verdict === 'fail' && unit === 's' && operator.startsWith('<');
    const [baselineRuns, runs] = [
      pairs.map((pair) => pair.before),
      pairs.map((pair) => pair.after),
    ];
    const causes = isSlower ? causesOfChange(baselineRuns, runs, point.scenario, metric) : [];
    const facts = {
      kind: 'figure',
      metric,
      statistic,
      window: window.text,
      limit,
      causes,
    } as const;
    return [{ text, verdict, before, after, unit, note: why, facts }];
  });
}

/** Whether the scenario makes the step count: by `after`, by a threshold or as a drain fault. */
function isJudged({ scenario }: ResultPoint, { load }: StepChange): boolean {
  if (drainSteps(scenario).has(load)) return true;
  return scenario.kubernetes?.load.some((one) => one.mustFinish && stepName(one) === load) ?? false;
}

/** Compares the duration of each step. One that no longer finishes is among the lost work. */
function durationChanges(
  { point, pairs }: Paired,
  maxChange: number,
  slacks: GateOptions['stepSlackSeconds'],
): Change[] {
  const slackOf = (load: string): number => slacks?.get(load) ?? STEP_SLACK_SECONDS;
  const [earlier, runs] = [pairs.map(({ before }) => before), pairs.map(({ after }) => after)];
  return stepChanges(pairs, maxChange, slackOf)
    .filter((change) => isJudged(point, change) && change.after !== null && change.before !== null)
    .map(({ load, verdict, before, after }): Change => {
      const metric = stepSelector(load);
      const limit = `<= +${maxChange}% or +${slackOf(load)} s`;
      const causes =
        verdict === 'fail' ? causesOfChange(earlier, runs, point.scenario, metric) : [];
      const figure = { metric, statistic: 'mean', window: WHOLE_RUN, limit, causes };
      const note =
        verdict === 'inconclusive' ? `the interval includes the limit; ${MORE_RUNS}` : '';
      const text = `${metric} mean ${limit}`;
      return {
        text,
        verdict,
        before,
        after,
        unit: 's',
        note,
        facts: { kind: 'figure', ...figure },
      };
    });
}

function unjudgedSteps({ point, pairs }: Paired, maxChange: number): string[] {
  return stepChanges(pairs, maxChange)
    .filter((change) => change.verdict === 'fail' && !isJudged(point, change))
    .map(({ load, before, after, unfinished }) => {
      const times = `takes ${formatValue(after, 's')} instead of ${formatValue(before, 's')}`;
      const found = `The load "${load}" ${unfinished > 0 ? 'no longer finishes' : times}.`;
      return `${found} To fail on this, add a threshold on ${stepSelector(load)}.`;
    });
}

function harmChange(facts: UseChange | HealthChange): Change {
  const { verdict, before, after } = facts;
  const { name, limit } = harmText(facts);
  const units = {
    outage: 's',
    ill: 's',
    missing: 'ratio',
    spare: '1',
    cpu: '1',
    memory: 'bytes',
  } as const;
  const unit = units[facts.kind === 'health' ? facts.measure : facts.kind];
  return { text: `${name} ${limit}`, verdict, before, after, unit, note: '', facts };
}

function changesOf(paired: Paired, options: GateOptions): Change[] {
  const { maxChange = STUDY_DEFAULTS.maxChange, tolerances = DEFAULT_TOLERANCES } = options;
  const { pairs } = paired;
  const figures = figureChanges(paired, maxChange, options.latencies);
  if (pairs.length === 0) {
    const unknown = { verdict: 'no-data', before: null, after: null, unit: '1' } as const;
    return [...figures, { ...unknown, text: 'the use of CPU and memory', note: NO_PAIRS }];
  }
  return [
    ...figures,
    ...durationChanges(paired, maxChange, options.stepSlackSeconds),
    ...workChanges(pairs, maxChange).map(({ name, limit, lostKind, ...change }): Change => {
      return {
        ...change,
        text: `${name} ${limit}`,
        facts: { kind: 'work', name, limit, lostKind },
      };
    }),
    ...[...healthChanges(pairs, tolerances), ...useChanges(pairs, tolerances)].map(harmChange),
  ];
}

function compared(set: ResultSet, baseline: ResultSet, options: GateOptions) {
  const others = new Map(baseline.points.map((point) => [logfmt(point.axes), point]));
  const all = set.points.map((point): Paired => {
    const other = others.get(logfmt(point.axes));
    return { point, other, pairs: pairBySeed(other?.runs ?? [], point.runs) };
  });
  const changes = all.flatMap((paired) =>
    changesOf(paired, options).map((change) => ({ axes: logfmt(paired.point.axes), ...change })),
  );
  const skipped = all.every(({ pairs }) => hasHealth(pairs))
    ? []
    : ['Health and redundancy were not compared: an earlier version did not record them.'];
  const { maxChange = STUDY_DEFAULTS.maxChange } = options;
  return { changes, skipped: [...all.flatMap((one) => unjudgedSteps(one, maxChange)), ...skipped] };
}

export function checkResults(set: ResultSet, options: GateOptions): CheckReport {
  const { baseline } = options;
  const report = {
    name: set.name,
    thresholds: checkedThresholds(set, options.thresholds),
    changes: [],
    durations: checkedDurations(set),
    incomplete: set.incomplete ? [set.incomplete] : [],
  };
  if (baseline === undefined) return report;
  if (typeof baseline === 'string') {
    return { ...report, uncompared: `${baseline}, so nothing was compared` };
  }
  if (baseline.incomplete) report.incomplete.push(`Baseline: ${baseline.incomplete}`);
  return { ...report, ...compared(set, baseline, options) };
}

export function gateStatus(report: CheckReport): ExitStatus {
  const checks = [...report.thresholds.map(({ threshold }) => threshold), ...report.changes];
  const verdicts = checks.map(({ verdict }) => verdict);
  return exitStatusOf(obstacleOf(report) === '' ? verdicts : [...verdicts, 'inconclusive']);
}
