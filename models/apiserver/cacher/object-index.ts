/**
 * Indexes a watch cache's objects by path, and by namespace or node once a list needs it.
 * Kubernetes uses a B-tree by key, with namespaces as prefixes, and an index of pods by node.
 */
import {
  type KubeObject,
  namespaceKey,
  nodeNameOf,
  ObjectCache,
  type ObjectTable,
} from '../../../spec/objects/index.ts';
import type { Scope } from './scope.ts';

export class ObjectIndex {
  byPath = new ObjectCache();
  bytes = 0;

  get(path: string): KubeObject | undefined {
    return this.byPath.get(path);
  }

  set(object: KubeObject): void {
    this.bytes += object.bytes - (this.byPath.put(object)?.bytes ?? 0);
  }

  delete(path: string): void {
    this.bytes -= this.byPath.take(path)?.bytes ?? 0;
  }

  /** Replaces the contents. `initial` is likely to have most of the objects. */
  fill(objects: readonly KubeObject[], initial: ObjectTable): void {
    const isSame = initial.equals(objects);
    this.byPath = new ObjectCache(initial, isSame);
    this.bytes = isSame ? initial.bytes : 0;
    if (!isSame) for (const object of objects) this.set(object);
  }

  clear(): void {
    this.byPath = new ObjectCache();
    this.bytes = 0;
  }

  /** Returns a superset of the objects in the scope. One name is one key (`MatchesSingle`). */
  candidates(scope: Scope, isNamespaced: boolean): Iterable<KubeObject> {
    const { fieldSelector, namespace } = scope;
    if (fieldSelector?.field === 'spec.nodeName') {
      return fieldSelector.value === '' ? [] : this.byPath.withKey(nodeNameOf, fieldSelector.value);
    }
    if (fieldSelector?.field === 'metadata.name' && (namespace !== '' || !isNamespaced)) {
      const { value } = fieldSelector;
      const object = this.byPath.get(namespace === '' ? value : `${namespace}/${value}`);
      return object === undefined ? [] : [object];
    }
    if (namespace === '') return this.byPath.values();
    return this.byPath.withKey(namespaceKey, namespace);
  }
}
