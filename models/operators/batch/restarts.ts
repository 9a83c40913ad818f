/**
 * Measures how long a JobSet is without all its pods: from the first failure until all run again.
 * It follows the writes in etcd, and does not affect the run.
 *
 * The stages overlap in a real restart. Each one here ends with its last object, and begins where
 * the one before it ends, so they add up to the whole.
 */
import { type Tally, WORK_DEADLINE_NS, type WorkAccount } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import {
  isBeingDeleted,
  isJobSet,
  isTerminal,
  JOB_SET,
  type JobSet,
  type KubeObject,
  LABEL_JOB_SET,
  type Pod,
  pathOf,
} from '../../../spec/objects/index.ts';
import { attemptOf, podsOf } from './jobset-objects.ts';

export const RESTART_METRIC = 'wavetank_jobset_restart_duration_seconds';
export const RESTART_STAGE_METRIC = 'wavetank_jobset_restart_stage_duration_seconds';
export const RESTART_WORK = 'restarts';

/** Each stage, and what a restart that is in it waits for. */
const STAGES = {
  detection: 'waiting for a Job to fail',
  deletion: 'deleting the old pods',
  creation: 'creating pods',
  scheduling: 'scheduling pods',
  start: 'starting pods',
} as const;
export type RestartStage = keyof typeof STAGES;
export const RESTART_STAGES = Object.keys(STAGES) as RestartStage[];

/** The pods of one attempt that exist, have a node, and run or have succeeded. */
type Counts = [created: number, bound: number, running: number];

interface Followed {
  jobSet: JobSet;
  readonly attempts: Map<number, Counts>;
  /** The attempt that last had all its pods running; -1 before the first. */
  whole: number;
  /** The time of the failure, and the end of each stage so far. Empty outside a restart. */
  timesNs: number[];
}

const runs = (pod: Pod): boolean =>
  (pod.status.ready && !isBeingDeleted(pod)) || pod.status.phase === 'Succeeded';

export class Restarts {
  readonly #ctx: ModelContext;
  readonly #followed = new Map<string, Followed>();
  readonly #whole: Tally;
  readonly #stages: readonly Tally[];
  readonly #account: WorkAccount;

  constructor(ctx: ModelContext) {
    const { metrics } = ctx;
    this.#ctx = ctx;
    this.#whole = metrics.tally(
      RESTART_METRIC,
      {},
      {
        help: 'Time from the failure of a pod or its node until all pods of its JobSet run again.',
      },
    );
    const help = { help: 'The part of a restart that one stage took.', series: false };
    this.#stages = RESTART_STAGES.map((stage) =>
      metrics.tally(RESTART_STAGE_METRIC, { stage }, help),
    );
    this.#account = metrics.work({
      labels: { kind: RESTART_WORK, load: '' },
      deadlineNs: WORK_DEADLINE_NS,
      series: [{ name: RESTART_METRIC, labels: {} }],
    });
    metrics.onOpenWork((nowNs) => {
      for (const { timesNs } of this.#followed.values()) {
        const stage = RESTART_STAGES[timesNs.length - 1];
        if (stage) this.#account.open.add('waiting', `still ${STAGES[stage]}`, nowNs - timesNs[0]);
      }
    });
    metrics.waits.onFinish((nowNs) => {
      for (const { timesNs } of this.#followed.values()) this.#recordWaits([...timesNs, nowNs]);
    });
  }

  /** For the diagnosis, which also needs the stages of a restart that has not ended. */
  #recordWaits(timesNs: readonly number[]): void {
    const { waits } = this.#ctx.metrics;
    for (let i = 1; i < timesNs.length; i++) {
      const place = waits.place('restart stage', RESTART_STAGES[i - 1]);
      waits.profile(RESTART_WORK, {}).recordAt(place, timesNs[i] - timesNs[i - 1]);
    }
  }

  changed(before: KubeObject | null, after: KubeObject | null): void {
    const { resource, meta } = (after ?? before)!;
    if (resource === JOB_SET.resource)
      this.#jobSetChanged(meta.path, isJobSet(after) ? after : null);
    const name = resource === 'pods' ? meta.labels[LABEL_JOB_SET] : undefined;
    const followed = name && this.#followed.get(pathOf(meta.namespace, name));
    if (followed) this.#podChanged(followed, before as Pod | null, after as Pod | null);
  }

  #jobSetChanged(path: string, jobSet: JobSet | null): void {
    const followed = this.#followed.get(path);
    const { state = 'Progressing' } = jobSet?.status ?? {};
    if (jobSet === null || isBeingDeleted(jobSet) || state !== 'Progressing') {
      const waitedNs = this.#ctx.sim.nowNs - (followed?.timesNs[0] ?? this.#ctx.sim.nowNs);
      if (followed && state === 'Failed')
        this.#account.ended.add('failed', 'failed (no restart is left)', waitedNs);
      this.#followed.delete(path);
    } else if (followed === undefined) {
      this.#followed.set(path, { jobSet, attempts: new Map(), whole: -1, timesNs: [] });
    } else {
      // A further failure during a restart leads back to the deletion.
      if (jobSet.restarts > followed.jobSet.restarts) followed.timesNs.splice(2);
      followed.jobSet = jobSet;
      this.#advance(followed);
    }
  }

  #podChanged(followed: Followed, before: Pod | null, after: Pod | null): void {
    const attempt = attemptOf((after ?? before)!);
    const counts = followed.attempts.get(attempt) ?? [0, 0, 0];
    followed.attempts.set(attempt, counts);
    for (const [pod, sign] of [
      [before, -1],
      [after, 1],
    ] as const) {
      if (pod === null) continue;
      counts[0] += sign;
      if (pod.nodeName !== '') counts[1] += sign;
      if (runs(pod)) counts[2] += sign;
    }
    if (counts[0] === 0) followed.attempts.delete(attempt);
    const isLost = before !== null && runs(before) && (after === null || !runs(after));
    const isDone = before !== null && isTerminal(before);
    const isRunning = followed.whole === attempt && !followed.jobSet.spec.suspend;
    if (isLost && !isDone && isRunning && followed.timesNs.length === 0)
      followed.timesNs.push(this.#failedAtNs(before));
    this.#advance(followed);
  }

  /** The API shows the failure of a node long after it. */
  #failedAtNs({ nodeName, status }: Pod): number {
    const { metrics, sim } = this.#ctx;
    const crash = metrics.eventRows.find(
      ({ kind, subject, timeNs }) =>
        kind === 'nodeCrash' && subject === nodeName && timeNs >= status.readySinceNs,
    );
    return crash?.timeNs ?? sim.nowNs;
  }

  #advance(followed: Followed): void {
    const { jobSet, attempts, timesNs, whole } = followed;
    const { nowNs } = this.#ctx.sim;
    const [created, bound, running] = attempts.get(jobSet.restarts) ?? [0, 0, 0];
    const wanted = podsOf(jobSet);
    const isWhole = running >= wanted;
    const hasOld = [...attempts.keys()].some((attempt) => attempt < jobSet.restarts);
    const ended = [jobSet.restarts > whole, !hasOld, created >= wanted, bound >= wanted, false];
    // Without a restart, the Job replaces the pod, or its node returns.
    while (timesNs.length > 0 && timesNs.length <= ended.length) {
      if (!isWhole && !ended[timesNs.length - 1]) break;
      timesNs.push(nowNs);
    }
    if (!isWhole) return;
    followed.whole = jobSet.restarts;
    if (timesNs.length === 0) return;
    this.#whole.record(nowNs - timesNs[0]);
    for (const [i, stage] of this.#stages.entries()) stage.record(timesNs[i + 1] - timesNs[i]);
    this.#recordWaits(timesNs);
    this.#account.succeeded();
    followed.timesNs = [];
  }
}
