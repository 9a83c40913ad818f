/** Runs the drills for the settings that matter only while a host stops or fails. */
import { type DrillKind, drillsOf } from '../../analyze/index.ts';
import type { JsonMap } from '../../import/index.ts';
import { type Exercise, type ScenarioSource, shortRun, WARMUP_SECONDS } from './exercise.ts';

/** A drill is followed for this long after its last timeout. */
const AFTER_SECONDS = 20;

/** Each side loses its own first host and its own worst zone, and both run equally long. */
export function drillExercise(
  kind: DrillKind,
  sides: readonly JsonMap[],
  source: ScenarioSource,
): Exercise {
  const drillOf = (scenario: JsonMap) =>
    drillsOf(source.read(scenario)).find((one) => one.kind === kind)!;
  const seconds = AFTER_SECONDS + Math.max(...sides.map((side) => drillOf(side).quietSeconds));
  const apply = (scenario: JsonMap): JsonMap => {
    const faults = [{ name: kind, at: `${WARMUP_SECONDS}s`, ...drillOf(scenario).fault }];
    return shortRun(scenario, seconds, { faults, kubernetes: { canaries: true } });
  };
  return { kind, apply, workloads: [], rules: [] };
}
