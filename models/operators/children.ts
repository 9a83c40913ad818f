/** Builds the children of an operator's objects, during a run and for its initial state. */
import {
  isCustomResource,
  isJobSet,
  isRolloutComplete,
  type JobSet,
  type KubeObject,
  LABEL_COPY,
  type OperatedObject,
  type OperatedStatus,
  ownedBy,
  type Pod,
  type ResourceName,
  type Uids,
  withMeta,
} from '../../spec/objects/index.ts';
import type {
  ObjectSetScenario,
  OperatorScenario,
  ReconcileProgram,
} from '../../spec/scenario/index.ts';
import { copyName, isWorkload, objectsOf } from '../workload/index.ts';
import { runningJobSet } from './batch/jobset-objects.ts';
import { InitialAdmissions } from './batch/queued-jobs.ts';

/** One copy of one set of `owns`. */
export interface OwnedChild {
  readonly set: ObjectSetScenario;
  readonly name: string;
}

export function childrenOf({ owns }: ReconcileProgram, { meta }: KubeObject): OwnedChild[] {
  return owns.flatMap((set) =>
    Array.from({ length: set.copies }, (_, copy) => ({
      set,
      name: `${meta.name}-${copyName(set, copy)}`,
    })),
  );
}

/** The child, and the Service or volume that goes with it. They get the owner's labels. */
export function objectsOfChild(
  { set, name }: OwnedChild,
  owner: KubeObject,
  uids: Uids,
  nowNs: number,
): KubeObject[] {
  const labels = { ...owner.meta.labels, ...set.labels, [LABEL_COPY]: name };
  const one = { ...set, name, labels, copies: 1 };
  const owners = [ownedBy(owner)];
  return objectsOf(one, 0, uids, nowNs, childNamespace(owner)).map((object) =>
    withMeta(object, { owners }),
  );
}

/** The children of a cluster-scoped object are in `default`. */
export function childNamespace({ meta }: KubeObject): string {
  return meta.namespace || 'default';
}

/** `operated` has the resources whose status an operator writes. */
export function isReady(child: KubeObject, operated: ReadonlySet<ResourceName>): boolean {
  if (operated.has(child.resource)) return (child as OperatedObject).status?.state === 'Ready';
  if (child.resource === 'pods') {
    const { status } = child as Pod;
    return status.ready || status.phase === 'Succeeded';
  }
  if (!isWorkload(child)) return true;
  return child.resource === 'jobs'
    ? child.status.finished === 'Complete'
    : isRolloutComplete(child);
}

export function statusOf(owner: KubeObject, ready: number, all: number): OperatedStatus {
  const state = ready === all ? 'Ready' : 'Progressing';
  return { observedGeneration: owner.meta.generation, state, summary: `${ready}` };
}

/** Returns the initial objects as their operators would have left them, with all their children. */
export function withChildren(
  given: readonly KubeObject[],
  operators: readonly OperatorScenario[],
  uids: Uids,
): readonly KubeObject[] {
  if (operators.length === 0) return given;
  const programs = operators.map(({ program }) => program);
  const admissions = new InitialAdmissions(programs, uids);
  const settled = (object: KubeObject): KubeObject[] => {
    if (isJobSet(object)) {
      const [jobSet, ...workload] = admissions.admit(object as JobSet);
      return [...runningJobSet(jobSet as JobSet, uids), ...workload];
    }
    const own = programs.filter(
      (one): one is ReconcileProgram => one.kind === 'declared' && one.resource === object.resource,
    );
    const children = own.flatMap((program) => childrenOf(program, object));
    const made = children.flatMap((child) => objectsOfChild(child, object, uids, 0));
    // Jobs start with the run, and a JobSet is ready only when it is complete.
    const ready = children.filter(({ set }) => set.kind !== 'Job').length;
    const hasStatus = own.length > 0 && isCustomResource(object.resource);
    const status = hasStatus && { status: statusOf(object, ready, children.length) };
    return [status ? { ...object, ...status } : object, ...made.flatMap(settled)];
  };
  return [...given.flatMap(settled), ...admissions.queueObjects()];
}

export function isSameStatus(a: OperatedStatus | undefined, b: OperatedStatus): boolean {
  const { observedGeneration, state, summary } = b;
  return a?.observedGeneration === observedGeneration && a.state === state && a.summary === summary;
}
