/** Follows the objects that a step writes, until each has the state that the step waits for. */
import {
  isRolloutComplete,
  type KubeObject,
  type OperatedObject,
  type Pod,
  type ResourceName,
} from '../../../spec/objects/index.ts';
import { isIdlePod } from '../idle-objects.ts';
import { isWorkload } from './desired-state.ts';
import type { WorkloadProgress } from './workload-progress.ts';

/** ready: its pods are available, or its Job is complete. scaled: and its surplus pods are gone. */
export type GoalKind = 'ready' | 'scaled' | 'gone' | 'answered';

export interface ObjectGoal {
  readonly kind: GoalKind;
  readonly resource: ResourceName;
  readonly path: string;
  /** `failure` is '' if the goal is reached. */
  readonly ended: (failure: string) => void;
  /** Until the step's write is answered, the object may still have its earlier state. */
  isAnswered: boolean;
  /** Null once it is removed; undefined before its first write. */
  object?: KubeObject | null;
  workload?: WorkloadProgress;
}

/** Returns '' if the goal is reached, why it never can be, or null while it is open. */
function outcomeOf({ kind, object, workload }: ObjectGoal, isOperated: boolean): string | null {
  if (kind === 'answered') return '';
  if (object === undefined) return null;
  if (kind === 'gone') return object === null && (workload?.isGone ?? true) ? '' : null;
  if (object === null) return 'was deleted';
  if (object.resource === 'pods') {
    const { spec, status } = object as Pod;
    if (status.phase === 'Failed') return 'failed';
    return status.ready || status.phase === 'Succeeded' || isIdlePod(spec) ? '' : null;
  }
  if (isOperated) {
    const { status, meta } = object as OperatedObject;
    if (status?.observedGeneration !== meta.generation) return null;
    return { Ready: '', Failed: 'failed', Progressing: null }[status.state];
  }
  if (!isWorkload(object)) return '';
  const isScaled = workload?.isScaled ?? true;
  if (object.resource !== 'jobs') {
    return isRolloutComplete(object) && (kind === 'ready' || isScaled) ? '' : null;
  }
  const { finished, failing = 'Failed' } = object.status;
  if (finished === 'Failed') return `failed (${failing})`;
  return finished === 'Complete' || (kind === 'scaled' && isScaled) ? '' : null;
}

export class ObjectGoals {
  /** By the object's path, which objects of several resources can share. */
  readonly #open = new Map<string, Set<ObjectGoal>>();
  readonly #operated: ReadonlySet<ResourceName>;

  /** `operated` has the resources whose status an operator writes. */
  constructor(operated: ReadonlySet<ResourceName>) {
    this.#operated = operated;
  }

  /** Call it before the write is sent, so that it sees the write. */
  follow(goal: ObjectGoal): void {
    this.#open.set(goal.path, (this.#open.get(goal.path) ?? new Set()).add(goal));
  }

  /** `object` is that of the response. It stands in if the request wrote nothing. */
  answered(goal: ObjectGoal, object: KubeObject | null): void {
    goal.isAnswered = true;
    if (goal.object === undefined) goal.object = object;
    this.#check(goal);
  }

  end(goal: ObjectGoal, failure: string): void {
    const goals = this.#open.get(goal.path);
    goals?.delete(goal);
    if (goals?.size === 0) this.#open.delete(goal.path);
    goal.ended(failure);
  }

  written(object: KubeObject, isRemoved: boolean, workload: WorkloadProgress | undefined): void {
    if (this.#open.size === 0) return;
    for (const goal of this.#open.get(object.meta.path) ?? []) {
      if (goal.resource !== object.resource) continue;
      goal.object = isRemoved ? null : object;
      goal.workload = workload ?? goal.workload;
      this.#check(goal);
    }
  }

  podsChanged(workload: WorkloadProgress | undefined): void {
    if (workload === undefined || this.#open.size === 0) return;
    for (const goal of this.#open.get(workload.path) ?? []) this.#check(goal);
  }

  #check(goal: ObjectGoal): void {
    const outcome = goal.isAnswered ? outcomeOf(goal, this.#operated.has(goal.resource)) : null;
    if (outcome !== null) this.end(goal, outcome);
  }
}
