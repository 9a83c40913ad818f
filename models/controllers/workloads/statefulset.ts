/**
 * Models the StatefulSet controller. Pods have stable names and volumes. Each is created once the
 * previous one is ready or, with Parallel, without waiting, in batches that double.
 *
 * Follows kubernetes/pkg/controller/statefulset/{stateful_set.go,stateful_set_control.go,
 * stateful_pod_control.go}.
 *
 * Not modelled: ControllerRevisions (one write per template), claim retention policy, start
 * ordinals, maxUnavailable.
 */

import {
  controllerOf,
  isBeingDeleted,
  isTerminal,
  LABEL_REVISION,
  metaOf,
  type PersistentVolumeClaim,
  type Pod,
  type StatefulSet,
} from '../../../spec/objects/index.ts';
import {
  type ApiClient,
  type EventRecorder,
  type Informer,
  WaitGroup,
  type WorkQueue,
} from '../../client-go/index.ts';
import { type ConflictBackoff, retryOnConflict } from '../conflict-retry.ts';
import { ConsistencyStore } from '../consistency-store.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  createCall,
  deleteCall,
  INDEX_OWNER,
  perform,
  type Steps,
  siblingPath,
  statusCall,
  withStatus,
} from '../environment.ts';
import { ownerScanNs } from '../scan-costs.ts';
import { adopt, orphansOf } from './adoption.ts';
import { podOf, slowStartBatches } from './pod-control.ts';
import { awaitsAvailable, isAvailable } from './pod-ranking.ts';

const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index';
const CLAIM_BYTES = 1500;
/** Retries of a status update after a conflict (client-go `retry.DefaultRetry`). */
const STATUS_BACKOFF: ConflictBackoff = { tries: 5, sleepNs: 10e6, jitter: 0.1 };

export class StatefulSetController implements Controller {
  readonly name = 'statefulset';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #recorder: EventRecorder;
  readonly #sets: Informer<'statefulsets'>;
  readonly #claims: Informer<'persistentvolumeclaims'>;
  readonly #queue: WorkQueue;

  constructor(env: ControllerEnvironment) {
    this.#env = env;
    const writes = new ConsistencyStore(env, this.name, 'statefulsets');
    this.#client = writes.client;
    this.#recorder = env.recorder(this.#client);
    this.#sets = env.informer('statefulsets');
    this.#claims = env.informer('persistentvolumeclaims');
    this.#queue = env.queue({
      name: this.name,
      workers: env.workers(this.name, 5),
      syncNs: cost(env, 'controllers.syncNs'),
      scanCostNs: (key) => ownerScanNs(env, 'statefulset', this.#sets.get(key)),
      sync: (key) => writes.ifSeen(key, this.#sync(key)),
    });
    const enqueue = (set: StatefulSet) => this.#queue.add(set.meta.path);
    this.#sets.addHandlers({ onAdd: enqueue, onUpdate: enqueue, onDelete: enqueue });
    const ofPod = (pod: Pod) => {
      const owner = controllerOf(pod);
      if (owner !== null && owner.resource === 'statefulsets') this.#queue.add(owner.path);
    };
    env.pods.addHandlers({ onAdd: ofPod, onUpdate: ofPod, onDelete: ofPod });
  }

  *#sync(key: string): ControllerSync {
    const set = this.#sets.get(key);
    if (set === undefined || isBeingDeleted(set)) return '';
    const isMember = (pod: Pod): boolean => pod.meta.name === `${set.meta.name}-${ordinalOf(pod)}`;
    const orphans = orphansOf(set, this.#env.pods).filter(isMember);
    if (orphans.length > 0) return yield* adopt(this.#client, set, orphans);
    const { replicas, minReadyNs } = set.spec;
    const pods: (Pod | undefined)[] = new Array(replicas).fill(undefined);
    const condemned: Pod[] = [];
    const own = [...this.#env.pods.byIndex(INDEX_OWNER, String(set.meta.uid))];
    if (awaitsAvailable(own, minReadyNs, this.#env.clock.wallNs()))
      this.#queue.addAfter(key, minReadyNs);
    for (const pod of own) {
      const ordinal = ordinalOf(pod);
      if (ordinal < replicas) pods[ordinal] = pod;
      else condemned.push(pod);
    }
    condemned.sort((a, b) => ordinalOf(b) - ordinalOf(a));
    const status = statusOf(set, pods, own, this.#env.clock.wallNs());
    const error = yield* this.#act(set, pods, condemned);
    // The status is written even if pod calls failed (`performUpdate`).
    const written = yield* this.#writeStatus(set, status);
    return error || written;
  }

  /** Creates, deletes and updates pods until it has to wait for one (`updateStatefulSet`). */
  *#act(
    set: StatefulSet,
    pods: readonly (Pod | undefined)[],
    condemned: readonly Pod[],
  ): ControllerSync {
    const monotonic = set.spec.podManagementPolicy === 'OrderedReady';
    if (monotonic) {
      const ordinal = pods.findIndex((pod) => pod === undefined || !this.#isHealthy(set, pod));
      if (ordinal >= 0) return yield* this.#replica(set, ordinal, pods[ordinal]);
    } else {
      const error = yield* this.#inBatches(pods, (pod, ordinal) =>
        pod === undefined || isTerminal(pod) ? this.#replica(set, ordinal, pod) : null,
      );
      if (error !== '') return error;
    }
    const down = yield* this.#scaleDown(set, condemned, monotonic);
    if (down !== 'done') return down;
    return set.spec.strategy === 'OnDelete' ? '' : yield* this.#rollOver(set, pods);
  }

  /** Creates a missing pod or deletes a finished one (`processReplica`). */
  *#replica(set: StatefulSet, ordinal: number, pod: Pod | undefined): ControllerSync {
    if (pod === undefined) return yield* this.#create(set, ordinal);
    return isTerminal(pod) && !isBeingDeleted(pod) ? yield* this.#remove(set, pod) : '';
  }

  /**
   * Processes items in batches of 1, 2, 4, ... and stops after a batch with an error
   * (`slowStartBatch`). Items with no work (null) count towards the batch size.
   */
  *#inBatches<T>(
    items: readonly T[],
    stepsOf: (item: T, index: number) => ControllerSync | null,
  ): ControllerSync {
    let error = '';
    let next = 0;
    function* run(steps: ControllerSync, group: WaitGroup): Steps {
      const own = yield* steps;
      error ||= own;
      group.done();
    }
    for (const size of slowStartBatches(items.length)) {
      let group: WaitGroup | null = null;
      for (const end = next + size; next < end; next++) {
        const steps = stepsOf(items[next], next);
        if (steps === null) continue;
        group ??= new WaitGroup();
        group.add();
        this.#env.go('statefulset/pod', run(steps, group));
      }
      if (group !== null) yield group;
      if (error !== '') break;
    }
    return error;
  }

  /** Deletes excess pods, highest ordinal first. 'done': the sync goes on (`processCondemned`). */
  *#scaleDown(set: StatefulSet, condemned: readonly Pod[], monotonic: boolean): ControllerSync {
    if (condemned.length === 0) return 'done';
    const remove = (pod: Pod) => (isBeingDeleted(pod) ? null : this.#remove(set, pod));
    if (!monotonic) return (yield* this.#inBatches(condemned, remove)) || 'done';
    const steps = remove(condemned[0]);
    return steps === null ? '' : yield* steps;
  }

  /** Rolling update: from the highest ordinal down to the partition, one at a time. */
  *#rollOver(set: StatefulSet, pods: readonly (Pod | undefined)[]): ControllerSync {
    for (let ordinal = pods.length - 1; ordinal >= set.spec.partition; ordinal--) {
      const pod = pods[ordinal];
      if (pod === undefined) return '';
      const outdated = pod.meta.labels[LABEL_REVISION] !== set.spec.template.hash;
      if (outdated && !isBeingDeleted(pod)) return yield* this.#remove(set, pod);
      if (!this.#isHealthy(set, pod)) return '';
    }
    return '';
  }

  #isHealthy(set: StatefulSet, pod: Pod): boolean {
    if (isBeingDeleted(pod) || pod.status.phase !== 'Running') return false;
    return isAvailable(pod, set.spec.minReadyNs, this.#env.clock.wallNs());
  }

  /** Creates a pod's missing claims, then the pod (`CreateStatefulPod`). */
  *#create(set: StatefulSet, ordinal: number): ControllerSync {
    for (const claim of claimsOf(this.#env, set, ordinal)) {
      const known = this.#claims.get(claim.meta.path);
      if (known !== undefined && isBeingDeleted(known)) return 'ClaimIsBeingDeleted';
      if (known !== undefined) continue;
      const error = yield* perform(this.#client, createCall(claim));
      if (error === 'NamespaceTerminating') return '';
      if (error === 'AlreadyExists') continue;
      this.#record(set, 'Create', claim.meta.name, error);
      if (error === '') continue;
      this.#record(set, 'Create', `${set.meta.name}-${ordinal}`, error);
      return error;
    }
    const pod = statefulPod(this.#env, set, ordinal);
    const error = yield* perform(this.#client, createCall(pod));
    // AlreadyExists: our cache is behind, or the old pod of that name is still there.
    if (error === 'AlreadyExists' || error === 'NamespaceTerminating') return '';
    this.#record(set, 'Create', pod.meta.name, error);
    return error;
  }

  *#remove(set: StatefulSet, pod: Pod): ControllerSync {
    const error = yield* perform(this.#client, { ...deleteCall(pod), uid: pod.meta.uid });
    this.#record(set, 'Delete', pod.meta.name, error);
    return error === 'NotFound' ? '' : error;
  }

  /** Records an Event for a pod or PVC operation (`recordPodEvent`, `recordClaimEvent`). */
  #record(set: StatefulSet, verb: 'Create' | 'Delete', name: string, error: string): void {
    if (error === '') this.#recorder.record(set, `Successful${verb}`, name);
    else this.#recorder.record(set, `Failed${verb}`, name, 'Warning');
  }

  /** Writes the status, retrying conflicts on the cached version (`UpdateStatefulSetStatus`). */
  *#writeStatus(set: StatefulSet, status: StatefulSet['status']): ControllerSync {
    const old = set.status;
    const same =
      old.observedGeneration === status.observedGeneration &&
      old.replicas === status.replicas &&
      old.readyReplicas === status.readyReplicas &&
      (old.availableReplicas ?? 0) === status.availableReplicas &&
      (old.currentReplicas ?? 0) === status.currentReplicas &&
      (old.updatedReplicas ?? 0) === status.updatedReplicas &&
      old.current?.hash === status.current?.hash &&
      old.updateHash === status.updateHash;
    if (same) return '';
    const client = this.#client;
    const sets = this.#sets;
    let latest = set;
    return yield* retryOnConflict(STATUS_BACKOFF, this.#env.jitter, function* () {
      const error = yield* perform(client, statusCall(withStatus(latest, status), latest));
      latest = sets.get(set.meta.path) ?? latest;
      return error;
    });
  }
}

/** Computes the status (`computeReplicaStatus`). `pods` holds the desired pods by ordinal. */
function statusOf(
  set: StatefulSet,
  pods: readonly (Pod | undefined)[],
  own: readonly Pod[],
  nowNs: number,
): StatefulSet['status'] {
  const { template, minReadyNs } = set.spec;
  const all = pods.every((pod) => pod?.meta.labels[LABEL_REVISION] === template.hash);
  const current = all ? template : (set.status.current ?? template);
  let readyReplicas = 0;
  let availableReplicas = 0;
  let currentReplicas = 0;
  let updatedReplicas = 0;
  for (const pod of own) {
    if (pod.status.ready) readyReplicas++;
    if (isAvailable(pod, minReadyNs, nowNs)) availableReplicas++;
    if (isBeingDeleted(pod)) continue;
    const hash = pod.meta.labels[LABEL_REVISION];
    if (hash === current.hash) currentReplicas++;
    if (hash === template.hash) updatedReplicas++;
  }
  return {
    observedGeneration: set.meta.generation,
    replicas: own.length,
    readyReplicas,
    availableReplicas,
    currentReplicas,
    updatedReplicas,
    current,
    updateHash: template.hash,
  };
}

function ordinalOf(pod: Pod): number {
  return Number(pod.meta.labels[POD_INDEX_LABEL] ?? -1);
}

/** Builds the pod for an ordinal, honouring the partition (`newVersionedStatefulSetPod`). */
export function statefulPod(
  env: Pick<ControllerEnvironment, 'uids' | 'sim'>,
  set: StatefulSet,
  ordinal: number,
): Pod {
  const { partition, volumeClaimTemplates } = set.spec;
  const template = (ordinal < partition ? set.status.current : null) ?? set.spec.template;
  const name = `${set.meta.name}-${ordinal}`;
  const labels = {
    ...template.labels,
    [POD_NAME_LABEL]: name,
    [POD_INDEX_LABEL]: `${ordinal}`,
    [LABEL_REVISION]: template.hash,
  };
  const claimed = volumeClaimTemplates.map(
    (claim) =>
      ({
        kind: 'persistentVolumeClaim',
        claimName: `${claim.name}-${name}`,
        readOnly: false,
      }) as const,
  );
  const spec =
    claimed.length === 0
      ? template.spec
      : { ...template.spec, volumes: [...template.spec.volumes, ...claimed] };
  return podOf(env.uids, env.sim.nowNs, set, template, { name, labels, spec });
}

export function claimsOf(
  env: Pick<ControllerEnvironment, 'uids' | 'sim'>,
  set: StatefulSet,
  ordinal: number,
): PersistentVolumeClaim[] {
  return set.spec.volumeClaimTemplates.map((template) => {
    const name = `${template.name}-${set.meta.name}-${ordinal}`;
    const { namespace } = set.meta;
    const { labels } = set.spec.template;
    const meta = metaOf(env.uids, env.sim.nowNs, { name, namespace, labels });
    return {
      resource: 'persistentvolumeclaims',
      meta: { ...meta, path: siblingPath(set, name) },
      bytes: CLAIM_BYTES,
      resourceVersion: 0,
      spec: {
        storageClass: template.storageClass,
        bytes: template.bytes,
        volumeName: '',
        accessMode: 'ReadWriteOnce',
      },
      selectedNode: '',
      phase: 'Pending',
    };
  });
}
