/**
 * Builds the steady state of a running cluster's workloads: ReplicaSets, running pods, bound
 * volumes and statuses, such that no controller has any work.
 *
 * Objects that select pods (services, budgets) or count them are built last: settled-policies.ts.
 *
 * Not modelled: old ReplicaSets, and Jobs without a start time, which start with the run.
 */

import type { Simulation } from '../../../engine/core/index.ts';
import {
  changedStatus,
  claimOf,
  type DaemonSet,
  type Deployment,
  fenceposts,
  type Job,
  type KubeObject,
  metaOf,
  type ObjectMeta,
  ownedBy,
  PENDING,
  type Pod,
  type PodSpec,
  type PodStatus,
  podVersion,
  type ReplicaSet,
  type ResourceQuota,
  type ResourceWithout,
  type StatefulSet,
  type Uids,
  withLabel,
} from '../../../spec/objects/index.ts';
import { withStatus } from '../environment.ts';
import { daemonPods } from '../workloads/daemonset.ts';
import { daemonSpec } from '../workloads/daemonset-nodes.ts';
import { INDEX_LABEL, JOB_FINALIZER } from '../workloads/job-pods.ts';
import { podOf } from '../workloads/pod-control.ts';
import { HASH_LABEL, hashedSelector } from '../workloads/rollout.ts';
import { claimsOf, statefulPod } from '../workloads/statefulset.ts';
import { settledPolicies } from './settled-policies.ts';
import { SettledStorage } from './settled-storage.ts';

/** Status of a pod that has been ready since time 0. */
export const RUNNING: PodStatus = changedStatus(PENDING, {
  phase: 'Running',
  scheduled: 'True',
  ready: true,
  readySinceNs: 0,
  hasIP: true,
  startNs: 0,
});

const TRACKED = [JOB_FINALIZER];

export interface SettleOptions {
  /** The simulation, at time 0. */
  readonly sim: Simulation;
  readonly uids: Uids;
  /**
   * Name of a node that takes the pod; '' = none has room: the pod stays Pending. `spec` is that of
   * the template, which all pods of a workload share.
   */
  place(spec: PodSpec, pod: ObjectMeta): string;
  /** Places a DaemonSet's pod on every eligible node and returns their names. */
  placeOnEach(spec: PodSpec): readonly string[];
  readonly maxEndpointsPerSlice: number;
  /** Whether to create legacy Endpoints as well as EndpointSlices. Default true. */
  readonly endpoints?: boolean;
  /** All namespaces. Defaults to the system namespaces and those of the given objects. */
  readonly namespaces?: readonly string[];
  /** Paths of claims that have no volume yet. */
  readonly unbound?: ReadonlySet<string>;
}

/** Returns the given objects in steady state, with all derived objects, in storage order. */
export function settledObjects(given: readonly KubeObject[], o: SettleOptions): KubeObject[] {
  const settler = new Settler(o);
  const rest = given.filter((object) => !settler.storage.take(object));
  // DaemonSets go first, so that other pods cannot take their room on the nodes.
  for (const object of rest) if (object.resource === 'daemonsets') settler.add(object);
  for (const object of rest) if (object.resource !== 'daemonsets') settler.add(object);
  for (const object of settler.storage.objects(o)) settler.objects.push(object);
  for (const object of settledPolicies(given, settler, o)) settler.objects.push(object);
  return settler.objects.map((object) => withCounts(object, settler.objects));
}

/** A quota's counts of objects include those that the other steps derive. */
function withCounts(object: KubeObject, all: readonly KubeObject[]): KubeObject {
  const quota = object as ResourceQuota;
  if (object.resource !== 'resourcequotas' || quota.hardObjects === undefined) return object;
  const objects = Object.fromEntries(Object.keys(quota.hardObjects).map((name) => [name, 0]));
  for (const { resource, meta } of all)
    if (meta.namespace === quota.meta.namespace && resource in objects) objects[resource]++;
  const settled: ResourceQuota = { ...quota, used: { ...quota.used, objects } };
  return settled;
}

class Settler {
  readonly objects: KubeObject[] = [];
  /** Running pods by namespace. */
  readonly podsIn = new Map<string, Pod[]>();
  /** Pods that fit on no node. */
  readonly pending: Pod[] = [];
  readonly #o: SettleOptions;
  readonly storage = new SettledStorage();

  constructor(o: SettleOptions) {
    this.#o = o;
  }

  add(object: KubeObject): void {
    // The casts are safe, because `resource` determines an object's type.
    switch (object.resource) {
      case 'deployments':
        this.#deployment(object as Deployment);
        return;
      case 'replicasets':
      case 'replicationcontrollers':
        this.#replicaSet(object as ReplicaSet);
        return;
      case 'statefulsets':
        this.#statefulSet(object as StatefulSet);
        return;
      case 'daemonsets':
        this.#daemonSet(object as DaemonSet);
        return;
      case 'jobs':
        this.#job(object as Job);
        return;
      case 'pods':
        this.#run(object as Pod, this.#o.place((object as Pod).spec, object.meta));
        return;
      case 'customresourcedefinitions':
        this.objects.push(Object.assign({ condition: 'Established' }, object));
        return;
      case 'services':
      case 'poddisruptionbudgets':
      case 'resourcequotas':
      case 'horizontalpodautoscalers':
        return;
      default:
        object.resource satisfies ResourceWithout<'workload'> | 'cronjobs';
        this.objects.push(object);
    }
  }

  #deployment(given: Deployment): void {
    const { spec, meta } = given;
    const labels = withLabel(spec.template.labels, HASH_LABEL, spec.template.hash);
    const maxReplicas = spec.replicas + fenceposts(spec).maxSurge;
    const ready = this.#replicaSet({
      resource: 'replicasets',
      meta: metaOf(this.#o.uids, 0, {
        name: `${meta.name}-${spec.template.hash}`,
        namespace: meta.namespace,
        labels,
        owners: [ownedBy(given)],
      }),
      bytes: given.bytes,
      resourceVersion: 0,
      spec: {
        replicas: spec.replicas,
        selector: hashedSelector(given),
        template: { ...spec.template, labels },
        minReadyNs: spec.minReadyNs,
      },
      status: { observedGeneration: 0, replicas: 0, readyReplicas: 0, availableReplicas: 0 },
      rollout: { revision: 1, desiredReplicas: spec.replicas, maxReplicas },
    });
    const settled: Deployment = {
      ...given,
      status: {
        observedGeneration: meta.generation,
        replicas: spec.replicas,
        updatedReplicas: spec.replicas,
        readyReplicas: ready,
        availableReplicas: ready,
        // With pods that fit on no node it has never been complete, so its deadline runs.
        ...(ready < spec.replicas && { progressedNs: 0 }),
      },
    };
    this.objects.push(settled);
  }

  /** Adds a ReplicaSet and its pods. Returns the number of running pods. */
  #replicaSet(given: ReplicaSet): number {
    const { replicas, template } = given.spec;
    let ready = 0;
    const owners = [ownedBy(given)];
    for (let i = 0; i < replicas; i++) {
      const pod = podOf(this.#o.uids, 0, given, template, { owners });
      if (this.#run(pod, this.#o.place(template.spec, pod.meta))) ready++;
    }
    const settled: ReplicaSet = {
      ...given,
      status: {
        observedGeneration: given.meta.generation,
        replicas,
        readyReplicas: ready,
        availableReplicas: ready,
      },
    };
    this.objects.push(settled);
    return ready;
  }

  #statefulSet(given: StatefulSet): void {
    const { replicas, template } = given.spec;
    let ready = 0;
    for (let i = 0; i < replicas; i++) {
      const pod = statefulPod(this.#o, given, i);
      const nodeName = this.#o.place(template.spec, pod.meta);
      for (const claim of claimsOf(this.#o, given, i)) this.storage.take(claim);
      if (this.#run(pod, nodeName)) ready++;
    }
    const settled: StatefulSet = {
      ...given,
      status: {
        observedGeneration: given.meta.generation,
        replicas,
        readyReplicas: ready,
        availableReplicas: ready,
        currentReplicas: replicas,
        updatedReplicas: replicas,
        current: template,
        updateHash: template.hash,
      },
    };
    this.objects.push(settled);
  }

  #job(given: Job): void {
    const { template, indexed } = given.spec;
    const owners = [ownedBy(given)];
    let ready = 0;
    for (let i = 0; i < given.status.active; i++) {
      const labels = indexed ? withLabel(template.labels, INDEX_LABEL, `${i}`) : undefined;
      const pod = podOf(this.#o.uids, 0, given, template, { owners, labels, finalizers: TRACKED });
      if (this.#run(pod, this.#o.place(template.spec, pod.meta))) ready++;
    }
    this.objects.push(ready === given.status.ready ? given : withStatus(given, { ready }));
  }

  #daemonSet(given: DaemonSet): void {
    const nodes = this.#o.placeOnEach(daemonSpec(given.spec.template.spec));
    const podOn = daemonPods(this.#o, given);
    for (const node of nodes) this.#run(podOn(node), node);
    const count = nodes.length;
    const settled: DaemonSet = {
      ...given,
      status: {
        observedGeneration: given.meta.generation,
        desired: count,
        current: count,
        ready: count,
        available: count,
        updated: count,
      },
    };
    this.objects.push(settled);
  }

  /** Adds a pod as running, or as pending if it has no node. Returns true if it runs. */
  #run(pod: Pod, nodeName: string): boolean {
    if (nodeName === '') {
      this.objects.push(pod);
      this.pending.push(pod);
      return false;
    }
    const { deviceClaims = [] } = pod.spec;
    const status = deviceClaims.length > 0 ? changedStatus(RUNNING, { hasClaims: true }) : RUNNING;
    const running = podVersion(pod, { status, nodeName });
    this.objects.push(running);
    this.storage.mount(running);
    for (const name of deviceClaims) {
      this.objects.push(claimOf(this.#o.uids, 0, running, name, nodeName));
    }
    const { namespace } = pod.meta;
    const known = this.podsIn.get(namespace);
    if (known === undefined) this.podsIn.set(namespace, [running]);
    else known.push(running);
    return true;
  }
}
