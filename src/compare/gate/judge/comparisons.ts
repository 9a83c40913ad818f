/** Runs one exercise on the baseline and on a version of the change, and checks the difference. */

import type { Scenario } from '../../../../spec/scenario/index.ts';
import type { RunVariant } from '../../../cases/conditions/condition.ts';
import { simulateUndisturbed } from '../../../cases/drills/drill.ts';
import { pendingPods } from '../../../judge/verdicts/headroom-changes.ts';
import type { Study } from '../../../run/study.ts';
import { type ComparisonCheck, changeCheck, stepDurations } from '../../sides/checks.ts';
import { type SimulatedSide, summarizedSide } from '../../sides/side.ts';
import type { Exercise, ScenarioSource } from '../exercises/exercise.ts';
import type { ManifestClient } from '../proposal/clients.ts';
import type { ManifestChange, Proposal } from '../proposal/types.ts';
import {
  checkExercise,
  comparesFigures,
  type ExerciseChecks,
  failsHost,
} from './exercise-checks.ts';
import type { GateOptions } from './side-checks.ts';

/** It must not simulate a run twice: the baseline is asked for often. */
export interface ChangeStudy extends ScenarioSource, Study {
  /** Unlike `read`, it reports nothing if the scenario is invalid. */
  parse(text: string, file: string): { readonly scenario: Scenario | null };
}

/** One version of the change, under one exercise. */
export interface ComparisonPlan {
  readonly exercise: Exercise;
  readonly applied: readonly ManifestChange[];
  readonly bounded: readonly ManifestClient[];
  readonly seeds: number;
  /** A case that decides beside the scenario, such as another leader. Both sides have it. */
  readonly variant?: RunVariant;
}

export interface ChangeComparison extends ExerciseChecks {
  readonly trial: ComparisonPlan;
  /** Absent if the change shows no harm at all, so that the baseline did not have to run. */
  readonly before?: SimulatedSide;
  readonly after: SimulatedSide;
}

function showsNoHarm({ thresholds, inherited, changes }: ExerciseChecks): boolean {
  return (
    inherited.length === 0 &&
    thresholds.every(({ verdict }) => verdict === 'pass') &&
    changes.every(({ after }) => after === 0)
  );
}

export class Comparisons {
  readonly #proposal: Proposal;
  readonly #study: ChangeStudy;
  readonly #options: GateOptions;

  constructor(proposal: Proposal, study: ChangeStudy, options: GateOptions) {
    this.#proposal = proposal;
    this.#study = study;
    this.#options = options;
  }

  async of(trial: ComparisonPlan): Promise<ChangeComparison> {
    const { exercise, applied } = trial;
    if (!comparesFigures(exercise) && !failsHost(exercise)) {
      const alone = await this.alone(trial);
      if (alone !== undefined) return alone;
    }
    const unpaired = exercise.isNegligible ? await this.#withOneRun(trial) : undefined;
    if (unpaired !== undefined) return unpaired;
    const [before, after] = await this.#sides(trial, [[], applied]);
    return { ...checkExercise(exercise, before, after, this.#options), trial, before, after };
  }

  /** Runs only the change. Undefined if it shows harm, which the baseline may have too. */
  async alone(trial: ComparisonPlan): Promise<ChangeComparison | undefined> {
    const [after] = await this.#sides(trial, [trial.applied]);
    const checks = checkExercise(trial.exercise, after, after, this.#options);
    if (!showsNoHarm(checks)) return undefined;
    const changes = checks.changes.flatMap((one) =>
      one.kind === 'work' || one.kind === 'stall' ? { ...one, before: null } : [],
    );
    return { ...checks, changes, trial, after };
  }

  /** Runs only the change, and judges nothing. */
  async durations(trial: ComparisonPlan): Promise<ComparisonCheck[]> {
    const [after] = await this.#sides(trial, [trial.applied]);
    return stepDurations(after);
  }

  /**
   * Builds the cluster once. Headroom follows from the two scenarios, so it is still compared.
   * Undefined if the run has ill health or Pending pods, which the baseline may have too.
   */
  async #withOneRun(trial: ComparisonPlan): Promise<ChangeComparison | undefined> {
    const [after] = await this.#sides(trial, [trial.applied]);
    const isIll = after.point.diagnosis.health.some(({ state }) => state !== 'healthy');
    if (isIll || pendingPods(after.point) > 0) return undefined;
    const before = { ...after, scenario: this.#scenarioOf(trial, []) };
    const checks = checkExercise(trial.exercise, before, after, this.#options);
    const changes = checks.changes.filter(({ kind }) => kind === 'headroom');
    return { ...checks, changes, trial, before, after };
  }

  #scenarioOf(
    { exercise, bounded, seeds, variant }: ComparisonPlan,
    changes: ComparisonPlan['applied'],
  ): Scenario {
    const value = exercise.apply(this.#proposal.scenarioWith(changes, bounded));
    const read = this.#study.read({ ...value, replications: seeds }, exercise.kind === 'standard');
    return variant?.apply(read) ?? read;
  }

  async #sides(
    trial: ComparisonPlan,
    versions: readonly ComparisonPlan['applied'][],
  ): Promise<SimulatedSide[]> {
    const { exercise } = trial;
    const scenarios = versions.map((changes) => this.#scenarioOf(trial, changes));
    const all = await simulateUndisturbed(this.#study, scenarios, `gate, ${exercise.kind}`);
    const axes: SimulatedSide['axes'] = comparesFigures(exercise)
      ? { ...trial.variant?.axes }
      : { exercise: exercise.kind };
    return scenarios.map((scenario, i) =>
      summarizedSide({ axes, scenario, runs: all[i] }, { isTrial: true }),
    );
  }
}

export function checksOf({ thresholds, changes }: ChangeComparison): ComparisonCheck[] {
  return [...thresholds, ...changes.map(changeCheck)];
}

export const fails = (comparison: ChangeComparison): boolean =>
  checksOf(comparison).some(({ verdict }) => verdict === 'fail');
export const passes = (comparison: ChangeComparison): boolean =>
  checksOf(comparison).every(({ verdict }) => verdict === 'pass');
