/**
 * Runs one sync of a Deployment: splits its ReplicaSets into the new one and the old ones, and
 * updates them. The object lasts for one sync and keeps the results of its own writes.
 *
 * Follows kubernetes/pkg/controller/deployment/{sync.go,rolling.go}.
 */

import {
  changed,
  type Deployment,
  fenceposts,
  type LabelSelector,
  metaOf,
  ownedBy,
  type ReplicaSet,
  withLabel,
  withSpec,
} from '../../../spec/objects/index.ts';
import type { ApiClient, EventRecorder } from '../../client-go/index.ts';
import {
  type ControllerEnvironment,
  type ControllerSync,
  createCall,
  errorOf,
  type Steps,
  send,
  statusCall,
  updateCall,
  withStatus,
} from '../environment.ts';
import {
  isComplete,
  newSetReplicas,
  proportionalSizes,
  scaleDownOld,
  sumAvailable,
  sumReplicas,
  terminatingOf,
} from './rolling-update.ts';

export interface StepOutcome {
  readonly changed: boolean;
  readonly error: string;
}

export const HASH_LABEL = 'pod-template-hash';

/** The new ReplicaSet's selector: the Deployment's selector plus the template hash. */
export function hashedSelector(deployment: Deployment): LabelSelector {
  const { selector, template } = deployment.spec;
  const hashed = { key: HASH_LABEL, operator: 'In', values: [template.hash] } as const;
  return { requirements: selector.requirements.concat(hashed) };
}

export class Rollout {
  /** The latest known version, updated by this sync's status writes. */
  deployment: Deployment;
  /** The new ReplicaSet; null until it is found or created. */
  fresh: ReplicaSet | null = null;
  /** The old ReplicaSets, oldest first. */
  readonly old: ReplicaSet[] = [];
  /** Forces a status write because the Progressing condition changed. */
  reportsProgress = false;
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #recorder: EventRecorder;

  constructor(
    env: ControllerEnvironment,
    client: ApiClient,
    deployment: Deployment,
    sets: readonly ReplicaSet[],
  ) {
    this.#env = env;
    this.#client = client;
    this.#recorder = env.recorder(client);
    this.deployment = deployment;
    const byAge = [...sets].sort(
      (a, b) => a.meta.createdNs - b.meta.createdNs || a.meta.uid - b.meta.uid,
    );
    for (const set of byAge) {
      const { hash } = deployment.spec.template;
      if (this.fresh === null && set.spec.template.hash === hash) this.fresh = set;
      else this.old.push(set);
    }
  }

  /** All sets, the old ones first. */
  all(): ReplicaSet[] {
    return this.fresh === null ? [...this.old] : [...this.old, this.fresh];
  }

  /** isScalingEvent: some active set was sized for another number of replicas. */
  isScaling(): boolean {
    const { replicas } = this.deployment.spec;
    for (const set of this.all()) {
      const desired = set.rollout?.desiredReplicas;
      if (set.spec.replicas > 0 && desired !== undefined && desired !== replicas) return true;
    }
    return false;
  }

  /** Updates the new ReplicaSet's revision, or creates it (`getNewReplicaSet`). */
  *findNewSet(create: boolean): ControllerSync {
    let revision = 1;
    for (const set of this.old) revision = Math.max(revision, (set.rollout?.revision ?? 0) + 1);
    if (this.fresh !== null) {
      if ((this.fresh.rollout?.revision ?? 0) >= revision) return '';
      const rollout = { ...this.#annotations(), revision };
      const updated: ReplicaSet = { ...this.fresh, resourceVersion: 0, rollout };
      const result = yield* send(this.#client, updateCall(updated, this.fresh));
      // An existing ReplicaSet is reused, which the Progressing condition reports.
      if (errorOf(result) === '') this.fresh = result.object as ReplicaSet;
      this.reportsProgress = true;
      return errorOf(result);
    }
    return create ? yield* this.#createSet(revision) : '';
  }

  *#createSet(revision: number): ControllerSync {
    const { deployment } = this;
    const { template, minReadyNs } = deployment.spec;
    const { sim, uids } = this.#env;
    const labels = withLabel(template.labels, HASH_LABEL, template.hash);
    const replicas = newSetReplicas(deployment.spec, this.old, 0);
    const selector = hashedSelector(deployment);
    const set: ReplicaSet = {
      resource: 'replicasets',
      meta: metaOf(uids, sim.nowNs, {
        name: `${deployment.meta.name}-${template.hash}`,
        namespace: deployment.meta.namespace,
        labels,
        owners: [ownedBy(deployment)],
      }),
      bytes: deployment.bytes,
      resourceVersion: 0,
      spec: { replicas, selector, template: { ...template, labels }, minReadyNs },
      status: { observedGeneration: 0, replicas: 0, readyReplicas: 0, availableReplicas: 0 },
      rollout: { ...this.#annotations(), revision },
    };
    const result = yield* send(this.#client, createCall(set));
    const error = errorOf(result);
    // AlreadyExists means that the cache is stale, so retry later.
    if (error === 'AlreadyExists') return error;
    if (error === 'NamespaceTerminating') return '';
    if (error !== '') {
      this.#recorder.record(deployment, 'ReplicaSetCreateError', error, 'Warning');
      return error;
    }
    this.fresh = result.object as ReplicaSet;
    if (replicas > 0)
      this.#recorder.record(deployment, 'ScalingReplicaSet', `${set.meta.name} ${replicas}`);
    // The NewReplicaSetCreated condition takes an extra status write.
    const reported = withStatus(deployment, {
      progressedNs: this.#env.clock.wallNs(),
      isPastDeadline: false,
    });
    const status = yield* send(this.#client, statusCall(reported, deployment));
    if (errorOf(status) === '') this.deployment = status.object as Deployment;
    return errorOf(status);
  }

  /** Scales the new ReplicaSet towards the desired size (`reconcileNewReplicaSet`). */
  *growNewSet(): Steps<StepOutcome> {
    const { fresh, deployment } = this;
    if (fresh === null) return { changed: false, error: '' };
    const { replicas } = deployment.spec;
    const current = fresh.spec.replicas;
    if (current === replicas) return { changed: false, error: '' };
    const wanted = current > replicas ? replicas : this.#allowed(current);
    return yield* this.#resize(fresh, wanted);
  }

  #allowed(current: number): number {
    return newSetReplicas(this.deployment.spec, this.all(), current);
  }

  /** Scales down old ReplicaSets within maxUnavailable (`reconcileOldReplicaSets`). */
  *shrinkOldSets(): Steps<StepOutcome> {
    let changed = false;
    for (const step of scaleDownOld(this.deployment.spec, this.old, this.fresh)) {
      const outcome = yield* this.#resize(this.old[step.index], step.replicas);
      if (outcome.error !== '') return outcome;
      changed ||= outcome.changed;
    }
    return { changed, error: '' };
  }

  /** Scales all old ReplicaSets to 0 (`scaleDownOldReplicaSetsForRecreate`). */
  *removeOldReplicas(): Steps<StepOutcome> {
    let changed = false;
    for (const set of [...this.old]) {
      if (set.spec.replicas === 0) continue;
      const outcome = yield* this.#resize(set, 0);
      if (outcome.error !== '') return outcome;
      changed = true;
    }
    return { changed, error: '' };
  }

  /** scale(): the deployment's size was changed, in the middle of a rollout or not. */
  *scale(): ControllerSync {
    const { spec } = this.deployment;
    const active = this.all().filter((set) => set.spec.replicas > 0);
    if (active.length <= 1) {
      // activeOrLatest: the only active one, else the new one, else the youngest.
      const only = active[0] ?? this.fresh ?? this.old[this.old.length - 1];
      if (only === undefined) return '';
      return (yield* this.#resize(only, spec.replicas)).error;
    }
    if (this.#isSaturated()) return (yield* this.removeOldReplicas()).error;
    if (spec.strategy === 'Recreate') return '';
    const growing = spec.replicas + fenceposts(spec).maxSurge > sumReplicas(active);
    active.sort((a, b) => {
      const bySize = b.spec.replicas - a.spec.replicas;
      const byAge = a.meta.createdNs - b.meta.createdNs || a.meta.uid - b.meta.uid;
      return bySize || (growing ? -byAge : byAge);
    });
    const sizes = proportionalSizes(
      spec,
      active,
      active.map((s) => s.rollout?.maxReplicas ?? 0),
    );
    for (let i = 0; i < active.length; i++) {
      const { error } = yield* this.#resize(active[i], sizes[i]);
      if (error !== '') return error;
    }
    return '';
  }

  /** Whether the new ReplicaSet has all desired replicas available (`IsSaturated`). */
  #isSaturated(): boolean {
    const { fresh } = this;
    const { replicas } = this.deployment.spec;
    if (fresh === null) return false;
    const desired = fresh.rollout?.desiredReplicas ?? fresh.spec.replicas;
    const whole = fresh.spec.replicas === replicas && desired === replicas;
    return whole && fresh.status.availableReplicas === replicas;
  }

  isComplete(): boolean {
    return isComplete(this.deployment, this.status());
  }

  /** Computes the Deployment's status from its ReplicaSets (`calculateStatus`). */
  status(): Deployment['status'] {
    const all = this.all();
    let replicas = 0;
    let readyReplicas = 0;
    let terminatingReplicas = 0;
    for (const set of all) {
      replicas += set.status.replicas;
      readyReplicas += set.status.readyReplicas;
      terminatingReplicas += terminatingOf(set.status);
    }
    const status = {
      observedGeneration: this.deployment.meta.generation,
      replicas,
      updatedReplicas: this.fresh?.status.replicas ?? 0,
      readyReplicas,
      availableReplicas: sumAvailable(all),
      terminatingReplicas,
      progressedNs: undefined as number | undefined,
      isPastDeadline: false,
    };
    status.progressedNs = this.#progressedNs(status);
    status.isPastDeadline = this.#isPastDeadline(status.progressedNs);
    return status;
  }

  /** Once set, the condition stays until there is progress (`DeploymentTimedOut`). */
  #isPastDeadline(progressedNs: number | undefined): boolean {
    const { spec, status: old } = this.deployment;
    if (progressedNs === undefined || progressedNs !== old.progressedNs) return false;
    const idleNs = this.#env.clock.wallNs() - progressedNs;
    return old.isPastDeadline === true || idleNs > spec.progressDeadlineNs;
  }

  /** Time of the last progress; undefined outside a rollout (`DeploymentProgressing`). */
  #progressedNs(status: Deployment['status']): number | undefined {
    const { spec, status: old } = this.deployment;
    const outdated = status.replicas - status.updatedReplicas;
    if (spec.paused || isComplete(this.deployment, status)) return undefined;
    const nowNs = this.#env.clock.wallNs();
    if (old.progressedNs === undefined) {
      return outdated > 0 || old.observedGeneration === 0 ? nowNs : undefined;
    }
    const isFurther =
      status.updatedReplicas > old.updatedReplicas ||
      outdated < old.replicas - old.updatedReplicas ||
      status.readyReplicas > old.readyReplicas ||
      status.availableReplicas > old.availableReplicas;
    return isFurther ? nowNs : old.progressedNs;
  }

  #annotations(): { revision: number; desiredReplicas: number; maxReplicas: number } {
    const { spec } = this.deployment;
    const maxReplicas = spec.replicas + fenceposts(spec).maxSurge;
    return {
      revision: this.fresh?.rollout?.revision ?? 1,
      desiredReplicas: spec.replicas,
      maxReplicas,
    };
  }

  /** scaleReplicaSet: writes the size, or only the annotations, where they differ. */
  *#resize(set: ReplicaSet, replicas: number): Steps<StepOutcome> {
    const { deployment } = this;
    const wanted = this.#annotations();
    const sizeDiffers = set.spec.replicas !== replicas;
    const annotated =
      set.rollout?.desiredReplicas === wanted.desiredReplicas &&
      set.rollout.maxReplicas === wanted.maxReplicas;
    if (!sizeDiffers && annotated) return { changed: false, error: '' };
    const rollout = { ...wanted, revision: set.rollout?.revision ?? wanted.revision };
    const base = sizeDiffers ? withSpec(set, { replicas }) : set;
    const updated: ReplicaSet = changed(base, { resourceVersion: 0, rollout });
    const result = yield* send(this.#client, updateCall(updated, set));
    const error = errorOf(result);
    if (error !== '') return { changed: false, error };
    this.#replace(set, result.object as ReplicaSet);
    if (sizeDiffers) {
      this.#recorder.record(deployment, 'ScalingReplicaSet', `${set.meta.name} ${replicas}`);
    }
    return { changed: sizeDiffers, error: '' };
  }

  #replace(set: ReplicaSet, latest: ReplicaSet): void {
    if (this.fresh === set) this.fresh = latest;
    else this.old[this.old.indexOf(set)] = latest;
  }
}
