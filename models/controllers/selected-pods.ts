/**
 * Indexes the pods that each service or budget selects. The index is updated from both sides, so
 * that neither a pod event nor a selector sync scans a namespace.
 *
 * It replaces the service selector cache of
 * kubernetes/staging/src/k8s.io/endpointslice/util/controller_utils.go and the pod lister's scan.
 * The controllers still charge the scan's CPU time.
 */
import {
  type KubeObject,
  type LabelSelector,
  matches,
  NONE,
  type Pod,
} from '../../spec/objects/index.ts';
import { type ControllerEnvironment, INDEX_NAMESPACE } from './environment.ts';
import { LabelIndex } from './label-index.ts';

interface Selecting extends KubeObject {
  readonly spec: { readonly selector: LabelSelector | null };
}

/** An informer of objects that select pods. */
export interface SelectingInformer {
  get(path: string): Selecting | undefined;
  addHandlers(handlers: {
    onAdd?(object: Selecting): void;
    onUpdate?(object: Selecting, old: Selecting): void;
    onDelete?(object: Selecting): void;
  }): void;
}

interface NamespaceIndex {
  /** Owner paths by the key and the value of one label that their pods must have. */
  readonly owners: Map<string, Map<string, string[]>>;
  readonly pods: LabelIndex;
}

export class SelectedPods {
  readonly #env: ControllerEnvironment;
  readonly #owners: SelectingInformer;
  /** The namespaces that have owners. */
  readonly #namespaces = new Map<string, NamespaceIndex>();
  readonly #none = new Map<string, Pod>();
  /** The pods of each owner, from the first call of `of`. */
  readonly #members = new Map<string, Map<string, Pod>>();
  readonly #listeners: ((service: string) => void)[] = [];

  constructor(env: ControllerEnvironment, owners: SelectingInformer) {
    this.#env = env;
    this.#owners = owners;
    owners.addHandlers({
      onAdd: (object) => this.#addOwner(object),
      onUpdate: (object, old) => {
        if (object.spec.selector === old.spec.selector) return;
        this.#removeOwner(old);
        this.#addOwner(object);
      },
      onDelete: (object) => this.#removeOwner(object),
    });
    env.pods.addHandlers({
      onAdd: (pod) => this.#onPod(pod, null),
      onUpdate: (pod, old) => this.#onPod(pod, old),
      onDelete: (pod) => this.#onPodDelete(pod),
    });
  }

  /** Selected pods by path. */
  of(service: string): ReadonlyMap<string, Pod> {
    const known = this.#members.get(service);
    if (known !== undefined) return known;
    const owner = this.#owners.get(service);
    if (!owner?.spec.selector?.requirements.length) return this.#none;
    const members = new Map<string, Pod>();
    const { pods } = this.#namespace(owner.meta.namespace);
    for (const pod of pods.select(owner.spec.selector)) members.set(pod.meta.path, pod);
    this.#members.set(service, members);
    return members;
  }

  /** Listens for pod changes that affect a service's endpoints (`podEndpointsChanged`). */
  onChange(listener: (service: string) => void): void {
    this.#listeners.push(listener);
  }

  #namespace(name: string): NamespaceIndex {
    let index = this.#namespaces.get(name);
    if (index === undefined) {
      const pods = new LabelIndex(() => this.#env.pods.byIndex(INDEX_NAMESPACE, name));
      index = { owners: new Map(), pods };
      this.#namespaces.set(name, index);
    }
    return index;
  }

  #addOwner({ meta, spec }: Selecting): void {
    const first = spec.selector?.requirements[0];
    if (first === undefined) return;
    const { owners } = this.#namespace(meta.namespace);
    const byValue = owners.get(first.key) ?? new Map<string, string[]>();
    owners.set(first.key, byValue);
    const [value] = first.values;
    if (byValue.get(value)?.push(meta.path) === undefined) byValue.set(value, [meta.path]);
  }

  #removeOwner({ meta, spec }: Selecting): void {
    this.#members.delete(meta.path);
    const first = spec.selector?.requirements[0];
    if (first === undefined) return;
    const byValue = this.#namespace(meta.namespace).owners.get(first.key);
    const [value] = first.values;
    const others = byValue?.get(value)?.filter((path) => path !== meta.path) ?? [];
    if (others.length === 0) byValue?.delete(value);
    else byValue?.set(value, others);
  }

  #onPod(pod: Pod, old: Pod | null): void {
    const index = this.#namespaces.get(pod.meta.namespace);
    if (index === undefined) return;
    if (old !== null && old.meta.labels !== pod.meta.labels) this.#onPodDelete(old);
    index.pods.set(pod);
    const tell = old === null || podEndpointChanged(pod, old);
    for (const service of this.#selecting(index, pod)) {
      this.#members.get(service)?.set(pod.meta.path, pod);
      if (tell) for (const listener of this.#listeners) listener(service);
    }
  }

  #onPodDelete(pod: Pod): void {
    const index = this.#namespaces.get(pod.meta.namespace);
    if (index === undefined) return;
    index.pods.delete(pod);
    for (const service of this.#selecting(index, pod)) {
      if (this.#members.get(service)?.delete(pod.meta.path) === false) continue;
      for (const listener of this.#listeners) listener(service);
    }
  }

  #selecting({ owners }: NamespaceIndex, { meta: { labels } }: Pod): string[] {
    const found: string[] = [];
    for (const key in labels) {
      for (const path of owners.get(key)?.get(labels[key]) ?? NONE) {
        const selector = this.#owners.get(path)?.spec.selector;
        if (selector && matches(selector, labels)) found.push(path);
      }
    }
    return found;
  }
}

/** Whether a pod update affects its endpoints (`podEndpointsChanged`). */
function podEndpointChanged(pod: Pod, old: Pod): boolean {
  return (
    pod.status.ready !== old.status.ready ||
    pod.status.hasIP !== old.status.hasIP ||
    pod.status.phase !== old.status.phase ||
    pod.nodeName !== old.nodeName ||
    Number.isNaN(pod.meta.deletedNs) !== Number.isNaN(old.meta.deletedNs) ||
    pod.meta.labels !== old.meta.labels
  );
}
