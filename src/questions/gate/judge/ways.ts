/** Names the exercises that tried a changed object. */

import { targetText } from '../../../output/drills/case-text.ts';
import { formatSeconds } from '../../../output/format.ts';
import type { AppliedWorkload, Exercise } from '../exercises/exercise.ts';
import type { ManifestClient } from '../proposal/clients.ts';
import type { ExerciseWay } from '../result.ts';
import type { ChangeComparison } from './comparisons.ts';
import { callsTo } from './counts.ts';
import { failsHost } from './exercise-checks.ts';
import { stepSeconds } from './run-objects.ts';
import type { SimulatedSide } from './side-checks.ts';
import type { ChangedObject } from './subject.ts';

export interface Way {
  readonly way: ExerciseWay;
  readonly text: string;
}

export const EXERCISE_NAMES: Readonly<Record<Exercise['kind'], string>> = {
  steady: 'a short run of the changed cluster',
  standard: 'the standard load',
  rollout: 'a rollout',
  restart: 'a restart',
  drain: 'a drain',
  loss: 'a loss of all pods',
  overlap: 'concurrent runs',
  outage: 'an outage',
  refusal: 'refused connections',
  roll: 'a rolling restart',
  crash: 'a host crash',
  standby: "a standby host's crash",
  freeze: 'a frozen host',
  'standby-freeze': 'a frozen standby host',
  zone: 'the loss of a zone',
  stall: 'a disk stall',
};
const SOURCES = {
  declared: 'the lists and watches that it declares',
  preset: 'the traffic of the known add-on',
  bound: 'every list and watch that its RBAC rules allow',
} as const;
/** Of the workloads that one change rolls out, this many are named. */
const ROLLOUTS_MAX = 3;

const wayOf = (kind: Exercise['kind']): Way => ({ way: kind, text: EXERCISE_NAMES[kind] });

/** A drill names its host, its zone or its kind of roll. */
function failureWay({ kind, drill }: Exercise): Way {
  const { way, text } = wayOf(kind);
  return { way, text: drill ? `${text} (${targetText(drill)})` : text };
}

function rolloutWay({ load, isScaled }: AppliedWorkload, side: SimulatedSide): Way {
  const seconds = stepSeconds(load, side);
  const way = isScaled ? 'scaling' : 'rollout';
  if (seconds) return { way, text: `a ${way} of ${formatSeconds(seconds)}` };
  return { way: `unfinished-${way}`, text: `a ${way} that outlasts the run` };
}

function waysIn(subject: ChangedObject, { trial: { exercise }, after }: ChangeComparison): Way[] {
  const { kind } = subject.change;
  if (kind === 'PodDisruptionBudget' && exercise.kind !== 'drain') return [];
  // A whole scenario is tried by everything.
  const rules = exercise.rules.filter(
    (rule) => kind === '' || subject.rules?.some(({ name }) => name === rule.name),
  );
  const workloads = exercise.workloads.filter(
    ({ key }) => kind === '' || subject.workloads?.includes(key),
  );
  if (exercise.kind !== 'rollout')
    return rules.length + workloads.length > 0 ? [wayOf(exercise.kind)] : [];
  const ways = workloads.slice(0, ROLLOUTS_MAX).map((one) => rolloutWay(one, after));
  if (rules.some((rule) => callsTo(rule, after) > 0))
    ways.push({ way: 'calls', text: 'matching calls' });
  return ways;
}

/** The exercises that were aimed at the object. `own` are the comparisons that have the change. */
export function ownWays(
  subject: ChangedObject,
  own: readonly ChangeComparison[],
  clients: readonly ManifestClient[],
): Way[] {
  const ways = own.flatMap((comparison) => waysIn(subject, comparison));
  const client = clients.find(({ object }) => object === subject.change.object);
  if (client && own.some(({ trial }) => trial.exercise.kind === 'standard')) {
    ways.push({ way: `${client.source}-client`, text: SOURCES[client.source] });
  }
  return ways;
}

/** The runs that try the whole cluster with the change in it, and not the change by name. */
export function generalWays(own: readonly ChangeComparison[]): Way[] {
  const exercises = own.map(({ trial }) => trial.exercise);
  const isLoaded = exercises.some(({ kind }) => kind === 'standard');
  return [wayOf(isLoaded ? 'standard' : 'steady'), ...exercises.filter(failsHost).map(failureWay)];
}
