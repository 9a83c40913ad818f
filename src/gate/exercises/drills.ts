/** Runs the drills for the settings that matter only while a host stops or fails. */
import { type DrillKind, drillsOf } from '../../analyze/index.ts';
import type { JsonMap } from '../../import/index.ts';
import { type Exercise, type ScenarioSource, shortRun, WARMUP_SECONDS } from './exercise.ts';

/** A drill is followed for this long after its last timeout. */
const AFTER_SECONDS = 20;

/** An installer skips unchanged manifests. The harm of etcd's restart would hide that of a flag. */
const SERVER_ROLL = { restart: 'kube-apiserver/all', rolling: true };

/** Each side loses its own first host and its own worst zone, and both run equally long. */
export function drillExercise(
  kind: DrillKind,
  sides: readonly JsonMap[],
  source: ScenarioSource,
  rollsOnlyServers: boolean,
): Exercise {
  const drillOf = (scenario: JsonMap) =>
    drillsOf(source.read(scenario)).find((one) => one.kind === kind)!;
  const seconds = AFTER_SECONDS + Math.max(...sides.map((side) => drillOf(side).quietSeconds));
  const apply = (scenario: JsonMap): JsonMap => {
    const fault = kind === 'roll' && rollsOnlyServers ? SERVER_ROLL : drillOf(scenario).fault;
    const faults = [{ name: kind, at: `${WARMUP_SECONDS}s`, ...fault }];
    return shortRun(scenario, seconds, { faults, kubernetes: { canaries: true } });
  };
  return { kind, apply, workloads: [], rules: [] };
}
