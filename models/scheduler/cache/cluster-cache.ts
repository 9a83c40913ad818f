/**
 * Models the scheduler's cache: nodes, their pods (bound, or assumed while binding is in progress),
 * and the indexes that plugins use.
 *
 * Not modelled: expiry of assumed pods (by default they never expire).
 *
 * Source: kubernetes/pkg/scheduler/backend/cache/cache.go.
 */
import { assert } from '../../../engine/core/index.ts';
import {
  isBeingDeleted,
  type LabelSelector,
  type Labels,
  matches,
  type Node,
  type OwnerReference,
  type Pod,
  type PodDisruptionBudget,
  type PodSpec,
  type Service,
  UidMap,
} from '../../../spec/objects/index.ts';
import { ImageTable } from './images.ts';
import { BySelector } from './label-indexes.ts';
import { NodeTable } from './node-table.ts';
import { type PodEntry, type PodRequest, requestOf } from './pod-entry.ts';
import { PodGroups } from './pod-groups.ts';
import { VolumeCache } from './volumes.ts';

export class ClusterCache {
  readonly table = new NodeTable();
  readonly groups = new PodGroups();
  readonly images = new ImageTable();
  readonly volumes = new VolumeCache();
  readonly budgets = new Map<string, PodDisruptionBudget>();
  readonly #pods = new UidMap<PodEntry>();
  readonly #requests = new WeakMap<PodSpec, PodRequest>();
  readonly #namespaces = new Map<string, Labels>();
  readonly #services = new Map<string, Service>();
  readonly #servicePaths = new BySelector<string>();
  namespaceVersion = 1;
  /** Incremented when a Service is added or removed, or its selector changes. */
  serviceVersion = 1;
  /** No pod on any node has a lower priority. */
  priorityMin = Number.POSITIVE_INFINITY;
  /** Whether a node gained its first or lost its last pod with affinity since the last cycle. */
  termsChanged = false;
  /** Whether a pod with PVCs was added to or removed from a node since the last cycle. */
  claimsChanged = false;
  /** Returns the label selector of a pod's controller, or null if it is unknown. */
  ownerSelector: (owner: OwnerReference) => LabelSelector | null = () => null;

  get podCount(): number {
    return this.#pods.size;
  }

  podOf(uid: number): PodEntry | undefined {
    return this.#pods.get(uid);
  }

  setNode(node: Node): boolean {
    const changed = this.table.setNode(node);
    const row = this.table.rowFor(node.meta.name);
    this.images.set(row, node.status.images);
    return changed;
  }

  removeNode(name: string): void {
    const row = this.table.rowOf.get(name);
    if (row === undefined) return;
    this.table.removeNode(name);
    this.images.set(row, null);
  }

  /** Assumes a pod: it uses the node's resources before its binding completes. */
  assume(pod: Pod, row: number): PodEntry {
    assert(!this.#pods.has(pod.meta.uid), 'a pod is assumed once');
    return this.#noted(this.#insert(pod, row, true));
  }

  /** Removes an assumed pod after a failed binding. Returns false if it is not assumed. */
  forget(uid: number): boolean {
    const entry = this.#pods.get(uid);
    if (entry === undefined || !entry.assumed) return false;
    this.#remove(this.#noted(entry));
    return true;
  }

  /** Adds or updates a pod that the API reports as bound to a node. */
  addPod(pod: Pod): void {
    const row = this.table.rowFor(pod.nodeName);
    const known = this.#pods.get(pod.meta.uid);
    if (known !== undefined && known.row === row) {
      known.assumed = false;
      this.#update(known, pod);
      return;
    }
    if (known !== undefined) this.#remove(this.#noted(known));
    this.#noted(this.#insert(pod, row, false));
  }

  removePod(uid: number): boolean {
    const entry = this.#pods.get(uid);
    if (entry === undefined) return false;
    this.#remove(this.#noted(entry));
    return true;
  }

  /** Clears the change flags when a scheduling cycle takes its snapshot. */
  snapshot(): void {
    this.termsChanged = false;
    this.claimsChanged = false;
  }

  requestOf(spec: PodSpec): PodRequest {
    let request = this.#requests.get(spec);
    if (request === undefined) {
      request = requestOf(spec, this.table);
      this.#requests.set(spec, request);
    }
    return request;
  }

  /** Removes a pod from its node for a dry run. `putBack` restores it. */
  lift(entry: PodEntry): void {
    this.#remove(entry);
  }

  putBack(entry: PodEntry): void {
    this.#place(entry);
  }

  /** Adds a pod to a node for a dry run. `lift` removes it. */
  place(pod: Pod, row: number): PodEntry {
    return this.#insert(pod, row, true);
  }

  setNamespace(name: string, labels: Labels | null): void {
    if (this.#namespaces.get(name) === (labels ?? undefined)) return;
    if (labels === null) this.#namespaces.delete(name);
    else this.#namespaces.set(name, labels);
    this.namespaceVersion++;
  }

  namespaceLabels(name: string): Labels | undefined {
    return this.#namespaces.get(name);
  }

  setService(service: Service): void {
    const { namespace, path } = service.meta;
    const { selector } = service.spec;
    const before = this.#services.get(path);
    this.#services.set(path, service);
    if (before !== undefined && before.spec.selector === selector) return;
    this.serviceVersion++;
    this.#servicePaths.delete(path);
    if (selector?.requirements.length) this.#servicePaths.add(path, namespace, selector);
  }

  removeService({ meta }: Service): void {
    this.#services.delete(meta.path);
    this.#servicePaths.delete(meta.path);
    this.serviceVersion++;
  }

  /** Returns the selectors of the Services that select this pod. */
  serviceSelectors({ meta: { namespace, labels } }: Pod): LabelSelector[] {
    return [...this.#servicePaths.candidates(namespace, labels)]
      .flatMap((path) => this.#services.get(path)?.spec.selector ?? [])
      .filter((selector) => matches(selector, labels));
  }

  /** Flags changes to claims and affinity for `UpdateSnapshot`. The pod must be in the cache. */
  #noted(entry: PodEntry): PodEntry {
    const { affinity, request, row } = entry;
    if (request.claims.length > 0) this.claimsChanged = true;
    if (affinity !== null) {
      const alike = affinity.hasRequiredAnti
        ? this.table.antiAffinityPods
        : this.table.affinityPods;
      if (alike[row] === 1) this.termsChanged = true;
    }
    return entry;
  }

  #insert(pod: Pod, row: number, assumed: boolean): PodEntry {
    const { affinity, priority } = pod.spec;
    this.priorityMin = Math.min(this.priorityMin, priority);
    const { namespace } = pod.meta;
    const entry: PodEntry = {
      pod,
      row,
      slot: -1,
      group: null,
      affinity: affinity === null ? null : this.groups.internAffinity(namespace, affinity),
      request: this.requestOf(pod.spec),
      assumed,
    };
    this.#place(entry);
    return entry;
  }

  #place(entry: PodEntry): void {
    const { affinity, request, row } = entry;
    this.#pods.set(entry.pod.meta.uid, entry);
    const pods = this.table.pods[row];
    entry.slot = pods.length;
    pods.push(entry);
    this.table.count(row, request, 1);
    this.groups.add(entry);
    if (affinity !== null) {
      affinity.add(row, 1);
      this.table.countAffinity(row, affinity.hasRequiredAnti, 1);
    }
    for (const name of request.claims) this.volumes.use(`${entry.pod.meta.namespace}/${name}`, 1);
  }

  #remove(entry: PodEntry): void {
    const { affinity, request, row } = entry;
    this.#pods.delete(entry.pod.meta.uid);
    const pods = this.table.pods[row];
    const last = pods[pods.length - 1];
    pods[entry.slot] = last;
    last.slot = entry.slot;
    pods.pop();
    this.table.count(row, request, -1);
    this.groups.remove(entry);
    if (affinity !== null) {
      affinity.add(row, -1);
      this.table.countAffinity(row, affinity.hasRequiredAnti, -1);
    }
    for (const name of request.claims) this.volumes.use(`${entry.pod.meta.namespace}/${name}`, -1);
  }

  #update(entry: PodEntry, pod: Pod): void {
    const before = this.groups.groupOf(entry);
    entry.pod = pod;
    const group = this.groups.intern(pod.meta.namespace, pod.meta.labels, isBeingDeleted(pod));
    if (group === before) return;
    before.add(entry.row, -1);
    entry.group = group;
    group.add(entry.row, 1);
  }
}
