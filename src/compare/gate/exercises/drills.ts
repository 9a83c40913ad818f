/** Runs the drills for the settings that matter only while a host stops or fails. */

import type { Scenario } from '../../../../spec/scenario/index.ts';
import { drillFields, drillSeconds } from '../../../cases/drills/drill.ts';
import { uncheckedFacts } from '../../../judge/drills/client-impact.ts';
import {
  casesOf,
  type Drill,
  type DrillKind,
  drillsOf,
  needsRun,
} from '../../../judge/drills/drills.ts';
import type { JsonMap } from '../../../scenario/syntax/json-map.ts';
import {
  type DrillExerciseKind,
  type Exercise,
  type ScenarioSource,
  shortRun,
} from './exercise.ts';

/** An installer skips unchanged manifests. The harm of etcd's restart would hide that of a flag. */
const SERVER_ROLL = { restart: 'kube-apiserver/all', rolling: true };

/** The drill that each exercise repeats on a host that does not lead. */
const ON_STANDBY: Partial<Record<DrillExerciseKind, DrillKind>> = {
  standby: 'crash',
  'standby-freeze': 'freeze',
};

function drillOf(kind: DrillExerciseKind, scenario: Scenario): Drill | undefined {
  const repeated = ON_STANDBY[kind];
  const drill = drillsOf(scenario).find((one) => one.kind === (repeated ?? kind));
  if (repeated === undefined || drill === undefined) return drill;
  return casesOf(drill, scenario).find((one) => !one.leads && needsRun(one));
}

/**
 * Each side loses its own host and its own worst zone, and both run equally long. Returns nothing
 * if a side has no such host.
 */
export function drillExercises(
  kind: DrillExerciseKind,
  sides: readonly JsonMap[],
  source: ScenarioSource,
  rollsOnlyServers: boolean,
): Exercise[] {
  const scenarios = sides.map((side) => source.read(side));
  const drills = scenarios.flatMap((scenario) => drillOf(kind, scenario) ?? []);
  if (drills.length < sides.length) return [];
  const seconds = drillSeconds(Math.max(...drills.map(({ quietSeconds }) => quietSeconds)));
  const apply = (scenario: JsonMap): JsonMap => {
    const drill = drillOf(kind, source.read(scenario)) ?? drills[0];
    const fault = kind === 'roll' && rollsOnlyServers ? SERVER_ROLL : drill.fault;
    return shortRun(scenario, seconds, drillFields({ ...drill, fault }, seconds));
  };
  const drill = drills.at(-1)!;
  const unchecked = uncheckedFacts(drill, scenarios.at(-1)!);
  return [{ kind, apply, workloads: [], rules: [], drill, unchecked }];
}
