/** The sides of a gate that are stored results, or scenarios with their own load. */

import { isAntitheticSeed } from '../../../engine/core/index.ts';
import type { Scenario, ThresholdScenario } from '../../../spec/scenario/index.ts';
import { explainPoints } from '../../cases/conditions/compaction.ts';
import { type AskedSide, decidedSides, isStored, simulatedSet } from '../../cases/sides.ts';
import { type ResultPoint, type ResultSet, summarizeSet } from '../../cases/store/result-set.ts';
import { changeLimits } from '../../cases/study/change-limits.ts';
import type { Messages } from '../../host/messages.ts';
import { logfmt } from '../../judge/runs/labels.ts';
import { judgeSides } from '../../judge/verdicts/judge-sides.ts';
import type { ChangeLimits } from '../../judge/verdicts/tolerances.ts';
import { clusterLine } from '../../report/cluster-description.ts';
import { prominentNotes } from '../../report/text/note-text.ts';
import type { RunResult } from '../../run/result.ts';
import type { Study } from '../../run/study.ts';
import { MODEL_REVISION, VERSION } from '../../run/version.ts';
import { benchmarkOf } from '../../scenario/derived/open-ended.ts';
import { comparisonNotes } from '../sides/answer.ts';
import { type ComparedSets, compareSettings } from '../sides/ask.ts';
import {
  type ComparisonCheck,
  changeCheck,
  gatedChanges,
  pointChecks,
  stepDurations,
} from '../sides/checks.ts';
import type { GateLimits } from '../sides/point.ts';
import {
  type Compared,
  type ComparisonFindings,
  joinedFindings,
  NO_FINDINGS,
} from '../sides/result.ts';
import { restChecks } from './rest.ts';
import { type GateResult, SIDE_NAMES, writtenResult } from './result.ts';

export interface WrittenSides {
  readonly head: AskedSide;
  /** A text if the baseline is missing. */
  readonly base: AskedSide | string | undefined;
  /** They replace those of the sides. */
  readonly thresholds?: readonly ThresholdScenario[];
  /** What the sides lack or assume, one sentence each. */
  readonly remarks?: readonly string[];
  /** Present if the sides are derived from logs: what those do not show. */
  readonly unmeasured?: readonly string[];
}

export interface WrittenOptions
  extends Partial<Pick<GateLimits, 'maxChange' | 'tolerances' | 'strict'>> {
  /** Whether the result must have figures for a benchmark file, also without a baseline. */
  readonly needsFigures?: boolean;
  /** The paired runs. By default, a benchmark gets more until the result is clear. */
  readonly seeds?: number;
  /** Simulates a baseline of another version again. */
  readonly rerun: boolean;
}

export interface WrittenStudy extends Study {
  simulate(
    scenarios: readonly Scenario[],
    label: string,
    antithetic?: boolean,
  ): Promise<RunResult[][]>;
  /** Gets the runs of both sides, to store them. */
  keep(points: ResultSet['points'], baseline: ResultSet['points'], command: string): void;
}

/** The baseline as this model simulates it, or the reason why it cannot be compared. */
async function comparable(
  baseline: ResultSet,
  head: AskedSide,
  { rerun }: WrittenOptions,
  simulation: WrittenStudy,
  io: Messages,
): Promise<ResultSet | string> {
  const set = isStored(head) ? head : { version: VERSION, modelRevision: MODEL_REVISION };
  if (baseline.modelRevision === set.modelRevision && baseline.version === set.version) {
    return baseline;
  }
  if (!rerun || set.modelRevision !== MODEL_REVISION) {
    io.err(
      `wavetank: the baseline is from version ${baseline.version}, model revision ` +
        `${baseline.modelRevision}; the results are from ${set.version}, ${set.modelRevision}. ` +
        'A difference may come from the model, not from your change.\n  hint: --rerun ' +
        'simulates the baseline again with this version\n',
    );
    return 'the baseline is not comparable';
  }
  // A default that changed since would count as the user's change.
  const scenarios = baseline.withCurrentDefaults?.() ?? baseline.points.map((one) => one.scenario);
  if (scenarios.some((one) => benchmarkOf(one)?.lacksValues))
    return "the baseline's results do not store a value that its benchmark needs";
  const antithetic = baseline.points.some(({ runs }) =>
    runs.some(({ seed }) => isAntitheticSeed(seed)),
  );
  const runs = await simulation.simulate(scenarios, `${baseline.name} again`, antithetic);
  const points = baseline.points.map((one, i) => ({
    ...one,
    scenario: scenarios[i],
    runs: runs[i],
  }));
  return { ...baseline, points, version: set.version, modelRevision: set.modelRevision };
}

/** The figures that would be compared with a baseline. */
function figuresOf(point: ResultPoint): ComparisonCheck[] {
  const changes = judgeSides(point, point, changeLimits({ judgesCalls: true }));
  return [...gatedChanges(point, point, changes).map(changeCheck), ...stepDurations(point)];
}

/** A benchmark gets as many runs as its verdict needs. Its trend has the first, which all have. */
function trendOf(set: ResultSet, thresholds: WrittenSides['thresholds']): ComparisonCheck[] {
  const points = set.points.map((one) => ({ ...one, runs: one.runs.slice(0, 1) }));
  const summary = summarizeSet({ ...set, points }, thresholds, (one) => ({ ...one, metrics: [] }));
  return summary.points.flatMap((one) => [...pointChecks(one), ...figuresOf(points[one.point])]);
}

/** Equal inputs give equal runs, so their comparison would only count checks that cannot fail. */
function withoutChange(found: ComparisonFindings): ComparisonFindings {
  const note = { code: 'unchanged', message: 'no simulated input has changed' } as const;
  const { own = [], compared = [] } = Object.groupBy(found.checks, ({ change }) =>
    change ? 'compared' : 'own',
  );
  return {
    ...found,
    checks: [...own, { verdict: 'untested', axes: '', note }],
    unlimited: [...found.unlimited, ...compared],
  };
}

/** Adds the rest after each benchmark, and its figures for a trend. */
async function withBenchmarkParts(
  { sets, findings }: ComparedSets,
  { thresholds }: WrittenSides,
  { tolerances, needsFigures }: Pick<WrittenOptions, 'needsFigures'> & ChangeLimits,
  study: Study,
): Promise<ComparisonFindings> {
  const [own, earlier] = sets.toReversed();
  if (!own.points.some(({ scenario }) => benchmarkOf(scenario))) return findings;
  const rest: ComparisonCheck[] = [];
  const isCurrent = sets.every(({ modelRevision }) => modelRevision === MODEL_REVISION);
  for (const after of earlier || needsFigures ? own.points : []) {
    const before = earlier?.points.find(({ axes }) => logfmt(axes) === logfmt(after.axes));
    rest.push(...(await restChecks([before ?? after, after], tolerances, isCurrent, study)));
  }
  const trend = needsFigures ? trendOf(own, thresholds) : findings.unlimited;
  return earlier
    ? { ...findings, checks: [...findings.checks, ...rest], unlimited: trend }
    : { ...findings, unlimited: [...trend, ...rest.filter(({ change }) => change)] };
}

/** Without a baseline, thresholds and objections are all the checks. */
async function judgedAlone(
  head: AskedSide,
  { thresholds }: WrittenSides,
  flags: WrittenOptions,
  simulation: WrittenStudy,
): Promise<ComparedSets> {
  const [side] = await decidedSides([head], simulation);
  const set = await simulatedSet(side, simulation);
  const incomplete = set.incomplete ? [set.incomplete] : [];
  if (set.points.length === 0)
    return { sets: [set], findings: joinedFindings([set], [{ ...NO_FINDINGS, incomplete }]) };
  const plain = summarizeSet(set, thresholds, (point) => ({ ...point, metrics: [] }));
  const runsOf = (point: number) => {
    const { scenario, runs } = set.points[point];
    return { runs, scenario: { ...scenario, thresholds: thresholds ?? scenario.thresholds } };
  };
  // Stored results are judged with the conditions that they were stored with.
  const summary = isStored(head) ? plain : await explainPoints(plain, runsOf, simulation);
  const parts = summary.points.map((point): Compared => {
    const own = { ...set.points[point.point], point };
    const unlimited = flags.needsFigures ? figuresOf(own) : stepDurations(own);
    return { ...NO_FINDINGS, checks: pointChecks(point), unlimited, incomplete };
  });
  return { sets: [set], findings: { ...joinedFindings([set], parts), summary } };
}

export async function judgeAsWritten(
  sides: WrittenSides,
  flags: WrittenOptions,
  simulation: WrittenStudy,
  io: Messages,
): Promise<GateResult> {
  const { head, base, thresholds, remarks = [], unmeasured } = sides;
  const isStoredBase = typeof base === 'object' && isStored(base);
  const baseline = isStoredBase ? await comparable(base, head, flags, simulation, io) : base;
  const { maxChange, tolerances, strict, seeds } = flags;
  const limits = { ...changeLimits({ maxChange, tolerances, judgesCalls: true }), strict };
  const named = (side: AskedSide, i: number): AskedSide => ({ ...side, name: SIDE_NAMES[i] });
  const compared =
    typeof baseline === 'object'
      ? await compareSettings(
          [baseline, head].map(named),
          { limits, thresholds, seeds },
          simulation,
        )
      : await judgedAlone(head, sides, flags, simulation);
  const [own, earlier] = compared.sets.toReversed();
  if (!isStored(head)) simulation.keep(own.points, earlier?.points ?? [], own.command);
  const found = await withBenchmarkParts(compared, sides, { ...flags, ...limits }, simulation);
  const inputsOf = ({ points }: ResultSet): string => points.map(({ runs }) => runs[0]?.key).join();
  // Two logs that give the same operator are a measurement.
  const isUnchanged = earlier && !unmeasured && inputsOf(earlier) === inputsOf(own);
  const findings = isUnchanged ? withoutChange(found) : found;
  const written = {
    ...findings,
    skipped: [...remarks, ...findings.skipped],
    incomplete: [...(unmeasured ?? []), ...findings.incomplete],
  };
  const { summary } = findings;
  return {
    ...writtenResult(head.name, written, typeof baseline === 'string' ? baseline : undefined),
    cluster: own.points.length > 0 ? clusterLine(own.points.map(({ scenario }) => scenario)) : '',
    cautions: summary ? prominentNotes(summary) : comparisonNotes(findings).decisive,
  };
}
