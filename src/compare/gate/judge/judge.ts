/** Judges a proposed change: exercises it on both sides, and finds the objects that do harm. */

import { drainSteps } from '../../../../spec/objects/index.ts';
import { slowPeriodVariant, spentCredits } from '../../../cases/conditions/condition.ts';
import { leaderVariants } from '../../../cases/conditions/leader.ts';
import { seedSteps, withEnoughSeeds } from '../../../cases/study/seeds.ts';
import { type Blame, blame } from '../../../explain/reruns/blame.ts';
import type { CheckedChange } from '../../../report/changes/checked-change.ts';
import { totalNodes } from '../../../scenario/derived/counts.ts';
import { type ComparisonCheck, thresholdCheck } from '../../sides/checks.ts';
import { PAIRS, PAIRS_MAX, pairsForVerdict } from '../../sides/pairs.ts';
import type { SimulatedSide } from '../../sides/side.ts';
import { type Exercise, isRoutine, type Preview } from '../exercises/exercise.ts';
import { exercisesOf } from '../exercises/selection.ts';
import type { ManifestChange, Proposal } from '../proposal/types.ts';
import type { ClusterResult, GateResult, HarmNote } from '../result.ts';
import { checkName } from '../text/check-text.ts';
import {
  type ChangeComparison,
  type ChangeStudy,
  type ComparisonPlan,
  Comparisons,
  checksOf,
  fails,
  passes,
} from './comparisons.ts';
import { costOf } from './cost.ts';
import { comparesFigures, failsHost } from './exercise-checks.ts';
import { exerciseFindings } from './findings.ts';
import { boundNote, claimNote, HARM_NOTES } from './harm-notes.ts';
import { proposalReport } from './report.ts';
import {
  isSettled,
  needsOwnPort,
  nodesIn,
  outcomesOf,
  stepSeconds,
  unplacedPods,
} from './run-objects.ts';
import type { GateOptions } from './side-checks.ts';
import { dependsOnNodes } from './stalls.ts';
import { isAmong } from './subject.ts';

export interface ChangeOptions extends Pick<GateOptions, 'maxChange' | 'tolerances'> {
  /** The paired runs of each exercise. By default they are added until the result is clear. */
  readonly seeds?: number;
  /** Whether the report must have the durations of the standard load, for a benchmark file. */
  readonly needsFigures?: boolean;
}

export interface JudgedProposal extends Pick<GateResult, 'assumptions' | 'cautions'> {
  /** It has no names and no ticks yet. */
  readonly cluster: ClusterResult;
  /** Those of the proposal and of the runs. */
  readonly omissions: Proposal['omissions'];
  /** The runs of the standard load, or of the steady cluster; absent if nothing was simulated. */
  readonly standard?: { readonly before: SimulatedSide; readonly after: SimulatedSide };
}

/** In a larger cluster, one run has enough samples, and takes long. */
const SMALL_NODES_MAX = 100;
const FEW_SEEDS = 3;
const RERUNS_MAX = 12;

/** The result of one exercise. */
interface Finding {
  readonly comparison: ChangeComparison;
  /** Why its harm is no proof. */
  readonly note?: HarmNote;
}
type Accused = Pick<Blame<ManifestChange>, 'guilty' | 'undecided'>;
type Guilt = Map<ManifestChange, 'guilty' | 'suspect'>;

const isProof = ({ comparison, note }: Finding): boolean => fails(comparison) && !note;

/** The harm that is no proof becomes inconclusive. */
function doubted(comparison: ChangeComparison): ChangeComparison {
  const open = <T extends { verdict: string }>(check: T): T =>
    check.verdict === 'fail' ? { ...check, verdict: 'inconclusive' } : check;
  const { thresholds, changes } = comparison;
  return {
    ...comparison,
    thresholds: thresholds.map(({ axes, threshold }) => thresholdCheck(axes, open(threshold!))),
    changes: changes.map(open),
  };
}

/** The requests of the pods are known without a run, so this is never chance. */
const overfillsNodes = (change: CheckedChange): boolean =>
  change.verdict === 'fail' &&
  change.kind === 'headroom' &&
  'quota' in change &&
  change.quota === '';

const waitsForVolume = (change: CheckedChange): boolean =>
  change.verdict === 'fail' && change.kind === 'stall' && change.obstacle?.kind === 'volume';

/** Harm after which nobody needs to know what else a change does. */
function isSevere(change: CheckedChange): boolean {
  if (change.verdict !== 'fail') return false;
  if (change.kind === 'stall') return true;
  if (change.kind === 'headroom') return change.of === 'pending' || overfillsNodes(change);
  return change.kind === 'health' ? change.measure === 'outage' : change.kind === 'work';
}

function hasFinished({ trial: { exercise }, after }: ChangeComparison): boolean {
  const hasEnded = (step: string): boolean => stepSeconds(step, after) !== undefined;
  if (!isRoutine(exercise)) return exercise.workloads.every(({ load }) => hasEnded(load));
  const outcomes = exercise.workloads.flatMap(({ set }) =>
    after.runs.flatMap((run) => outcomesOf(set, run)),
  );
  return outcomes.every(isSettled) && [...drainSteps(after.scenario).keys()].every(hasEnded);
}

/** Whether the harm may be gone on other nodes. */
function lacksRoom({ trial, before, after, changes }: ChangeComparison): boolean {
  if (before === undefined) return false;
  if (isRoutine(trial.exercise)) {
    return changes.every(
      (change) => change.verdict !== 'fail' || (change.kind === 'stall' && dependsOnNodes(change)),
    );
  }
  const pending = ({ runs }: SimulatedSide): number =>
    runs.flatMap((run) => unplacedPods(run).filter((pod) => !needsOwnPort(pod, run))).length;
  const preempted = (after.point.pods?.victims ?? 0) > (before.point.pods?.victims ?? 0);
  return preempted || changes.some(overfillsNodes) || pending(after) > pending(before);
}

class Judge {
  reruns = 0;
  readonly #proposal: Proposal;
  readonly #comparisons: Comparisons;
  readonly #study: ChangeStudy;
  readonly #seeds: number | undefined;

  constructor(proposal: Proposal, study: ChangeStudy, options: ChangeOptions) {
    this.#proposal = proposal;
    this.#study = study;
    this.#comparisons = new Comparisons(proposal, study, options);
    this.#seeds = options.seeds;
  }

  /** Undefined if the shorter run does not decide. */
  async #previewed(
    { exercise, passDecides }: Preview,
    { applied, variant }: Omit<ComparisonPlan, 'seeds'>,
  ): Promise<ChangeComparison | undefined> {
    const trial = { exercise, applied, variant, bounded: [], seeds: this.#seeds ?? 1 };
    if (!comparesFigures(exercise)) {
      const found = await this.#comparisons.alone(trial);
      return found && (passDecides === 'always' || hasFinished(found)) ? found : undefined;
    }
    const found = await this.#comparisons.of(trial);
    if (found.changes.some(overfillsNodes)) {
      // The rest of so short a run shows only how the scheduler starts on the Pending pods.
      const changes = found.changes.filter(overfillsNodes);
      return { ...found, thresholds: [], changes };
    }
    return passDecides === 'always' && passes(found) && found.inherited.length === 0
      ? found
      : undefined;
  }

  /** Adds time and paired runs while a result may be chance. After a failure, it adds no runs. */
  async #settled(
    trial: Omit<ComparisonPlan, 'seeds'>,
    isDecided: boolean,
  ): Promise<ChangeComparison> {
    const { exercise } = trial;
    for (const preview of exercise.previews ?? []) {
      const found = await this.#previewed(preview, trial);
      if (found !== undefined) return found;
    }
    const withSeeds = (seeds: number): Promise<ChangeComparison> =>
      this.#comparisons.of({ ...trial, seeds });
    if (this.#seeds !== undefined) return withSeeds(this.#seeds);
    // A workload that is stuck stays stuck, so one run shows it.
    if (isRoutine(exercise)) return withSeeds(1);
    const own = this.#study.read(this.#proposal.scenarioWith([]));
    const isSmall = totalNodes(own.kubernetes?.nodeGroups ?? []) <= SMALL_NODES_MAX;
    // With few nodes, chance decides whether a stall delays a heartbeat for long enough.
    const first = ['standard', 'stall'].includes(exercise.kind) && isSmall ? FEW_SEEDS : 1;
    const hasThresholds = exercise.kind === 'standard' && own.thresholds.length > 0;
    const least = Math.max(first, hasThresholds && !own.addsSeeds ? own.replications : 1);
    const ofLarge = failsHost(exercise) ? PAIRS.hostFailure : PAIRS.largeCluster;
    const needed = isSmall ? PAIRS.smallCluster : ofLarge;
    return withEnoughSeeds(
      seedSteps(least, PAIRS_MAX),
      withSeeds,
      (found, seeds) =>
        (isDecided && !failsHost(exercise)) || seeds >= pairsForVerdict(checksOf(found), needed),
    );
  }

  /** A change that passes still fails if it is worse in a case that decides beside the scenario. */
  async #inAllCases(
    trial: Omit<ComparisonPlan, 'seeds'>,
    isDecided: boolean,
  ): Promise<ChangeComparison> {
    const found = await this.#settled(trial, isDecided);
    const { before, after } = found;
    if (isDecided || fails(found) || !before || !comparesFigures(trial.exercise)) return found;
    const spent = await spentCredits(after, this.#study);
    const credits = spent?.names.length ? [spent] : [];
    const slow = slowPeriodVariant(after.scenario) ?? [];
    for (const variant of [credits, slow, leaderVariants(before.scenario, after.scenario)].flat()) {
      const other = await this.#settled({ ...trial, variant }, false);
      if (fails(other)) return other;
    }
    return found;
  }

  async #run(
    exercise: Exercise,
    applied: readonly ManifestChange[],
    isDecided: boolean,
  ): Promise<Finding> {
    const { clients } = this.#proposal;
    const bounded =
      exercise.kind === 'standard' ? clients.filter((one) => one.source === 'bound') : [];
    let found = await this.#inAllCases({ exercise, applied, bounded }, isDecided);
    if (!passes(found) && bounded.length > 0) {
      const certain = await this.#inAllCases({ exercise, applied, bounded: [] }, isDecided);
      if (passes(certain)) {
        const { guilty, undecided } = await this.#blame(found, bounded, (some) => ({
          bounded: some,
        }));
        const named = [guilty, undecided, bounded].find(({ length }) => length > 0) ?? [];
        return { comparison: found, note: boundNote(named) };
      }
      found = certain;
    }
    return { comparison: found, note: fails(found) ? this.#noteOn(found) : undefined };
  }

  #noteOn(harm: ChangeComparison): HarmNote | undefined {
    const { nodes, selectiveWebhooks } = this.#proposal;
    const { exercise } = harm.trial;
    if (comparesFigures(exercise) || exercise.kind === 'rollout' || isRoutine(exercise)) {
      if (!lacksRoom(harm)) return undefined;
      const ofClaims = claimNote(harm, this.#proposal);
      if (ofClaims || nodes !== 'assumed') return ofClaims;
      return HARM_NOTES[harm.changes.some(waitsForVolume) ? 'volume' : 'nodes'];
    }
    const covering = exercise.rules.filter(({ hasLeases }) => hasLeases);
    const isSelective =
      covering.length > 0 && covering.every((rule) => isAmong(rule, selectiveWebhooks));
    return isSelective ? HARM_NOTES.selector : undefined;
  }

  /**
   * Finds the suspects without which a failing check passes. If several cause the same harm,
   * leaving one out does not help, so those are then tried alone.
   */
  async #blame<Suspect>(
    harm: ChangeComparison,
    suspects: readonly Suspect[],
    trialWith: (kept: readonly Suspect[]) => Partial<ComparisonPlan>,
  ): Promise<Blame<Suspect>> {
    const failing = (comparison: ChangeComparison): string[] =>
      checksOf(comparison).flatMap((one) => (one.verdict === 'fail' ? checkName(one) : []));
    const names = failing(harm);
    const remaining = async (kept: readonly Suspect[]): Promise<number | null> => {
      if (kept.length === 0 || kept.length === suspects.length) return kept.length && names.length;
      if (this.reruns >= RERUNS_MAX) return null;
      this.reruns++;
      const found = await this.#comparisons.of({ ...harm.trial, ...trialWith(kept), seeds: 1 });
      return failing(found).filter((name) => names.includes(name)).length;
    };
    const needed = await blame(suspects, async (without) => {
      const left = await remaining(suspects.filter((one) => !without.includes(one)));
      if (left === null) return 'unknown';
      return left === 0 ? 'shrinks' : 'stays';
    });
    if (needed.guilty.length > 0) return needed;
    const enough = await blame(needed.undecided, async (alone) => {
      const left = await remaining(alone);
      if (left === null) return 'unknown';
      return left > 0 ? 'shrinks' : 'stays';
    });
    return enough.guilty.length > 0 ? enough : needed;
  }

  async #guiltOf({ comparison: harm, note }: Finding): Promise<Accused> {
    const { applied } = harm.trial;
    if (!note?.clients) return this.#blame(harm, applied, (kept) => ({ applied: kept }));
    const named = note.clients.map(({ object }) => object);
    return { guilty: [], undecided: applied.filter(({ object }) => named.includes(object)) };
  }

  /** For a change that was decided without the standard load. The verdict does not use them. */
  standardDurations(): Promise<ComparisonCheck[]> {
    const [exercise] = exercisesOf(this.#proposal, this.#study);
    return this.#comparisons.durations({
      exercise,
      applied: this.#proposal.changes,
      bounded: [],
      seeds: this.#seeds ?? 1,
    });
  }

  /**
   * Runs the exercises. A change is decided once it does severe harm. The other changes go on
   * without it, so that its harm does not hide theirs.
   */
  async all(): Promise<{ found: Finding[]; guilt: Guilt }> {
    const found: Finding[] = [];
    const blamed = new Map<Finding, Accused>();
    const done = new Set<Exercise['kind']>();
    let open = this.#proposal.changes;
    const remaining = (): Exercise[] =>
      open.length === 0
        ? []
        : exercisesOf(this.#proposal, this.#study, open).filter(({ kind }) => !done.has(kind));
    let queue = remaining();
    for (let exercise = queue.shift(); exercise; exercise = queue.shift()) {
      const finding = await this.#run(exercise, open, found.some(isProof));
      const { comparison, note } = finding;
      found.push(finding);
      // A steady run that lacks room says nothing about what the others do to the standard load.
      done.add(
        comparison.trial.exercise.kind === 'steady' && fails(comparison) ? 'steady' : exercise.kind,
      );
      if (!fails(comparison) && !note) continue;
      const { guilty, undecided } = await this.#guiltOf(finding);
      blamed.set(finding, { guilty, undecided });
      if (
        !comparison.changes.some(isSevere) ||
        (note && !['nodes', 'volume', 'claim'].includes(note.code)) ||
        guilty.length === 0
      )
        continue;
      open = open.filter((one) => !guilty.includes(one));
      queue = remaining();
    }
    const guilt: Guilt = new Map();
    for (const [finding, { guilty, undecided }] of blamed) {
      for (const one of [...guilty, ...undecided]) guilt.set(one, guilt.get(one) ?? 'suspect');
      if (isProof(finding) || !found.some(isProof))
        for (const one of guilty) guilt.set(one, 'guilty');
    }
    return { found, guilt };
  }
}

export async function judgeProposal(
  proposal: Proposal,
  study: ChangeStudy,
  options: ChangeOptions,
): Promise<JudgedProposal> {
  const judge = new Judge(proposal, study, options);
  const { found, guilt } = await judge.all();
  const harmful = found.find(isProof) ?? found.find(({ note }) => note);
  const all = found.map(({ comparison, note }) => (note ? doubted(comparison) : comparison));
  const inherited = all.flatMap((one) => doubted({ ...one, thresholds: one.inherited }).thresholds);
  const note = harmful?.note ?? (inherited.length > 0 ? HARM_NOTES.baseline : undefined);
  const durations = all.flatMap((one) => one.durations);
  const lacksDurations = options.needsFigures && all.length > 0 && durations.length === 0;
  const { omissions, assumptions, cautions, ...described } = await proposalReport(
    proposal,
    study,
    all,
    guilt,
  );
  const { findings, cautions: ofModels } = await exerciseFindings(all, study);
  const compared = {
    ...findings,
    checks: [...inherited, ...all.flatMap(checksOf)],
    unlimited: lacksDurations ? await judge.standardDurations() : durations,
  };
  const cost = (await costOf(proposal, study, all)) ?? null;
  const nodes = all.length > 0 ? nodesIn(all[0]) : 0;
  const { before, after } = all[0] ?? {};
  return {
    cluster: { names: [], nodes, ...described, cost, note, reruns: judge.reruns, compared },
    omissions,
    assumptions,
    cautions: [...ofModels, ...cautions],
    standard: before && { before, after },
  };
}
