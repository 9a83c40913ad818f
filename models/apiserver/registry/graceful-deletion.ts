/**
 * Decides whether a delete removes an object at once, or marks it until its grace period ends and
 * its finalizers are gone (kubernetes/apiserver pkg/registry/rest/delete.go,
 * registry/generic/registry/store.go; kubernetes pkg/registry/core/pod/strategy.go
 * CheckGracefulDelete).
 */

import type { ApiCall } from '../../../spec/objects/index.ts';
import {
  isBeingDeleted,
  isTerminal,
  type KubeObject,
  type Pod,
  withMeta,
} from '../../../spec/objects/index.ts';

/** Returned by an update function to remove the object instead of updating it. */
export const REMOVE = 'wavetank: remove';

export const CRD_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

/**
 * The first DELETE of a CRD adds a finalizer (apiextensions-apiserver pkg/registry
 * customresourcedefinition/etcd.go). A DELETE of the collection bypasses that code.
 */
export function withCrdFinalizer(object: KubeObject): KubeObject {
  if (object.resource !== 'customresourcedefinitions' || isBeingDeleted(object)) return object;
  return withMeta(object, { finalizers: [...object.meta.finalizers, CRD_FINALIZER] });
}

function graceOf(object: KubeObject, askedNs: number | undefined): number {
  if (object.resource !== 'pods') return 0;
  const pod = object as Pod;
  if (pod.nodeName === '' || isTerminal(pod)) return 0;
  return askedNs ?? pod.spec.terminationGraceNs;
}

/**
 * Returns the object marked for deletion, the same object if nothing changes, or REMOVE if nothing
 * delays removal. A pod is always marked first, even with a grace period of 0 (delete.go
 * `BeforeDelete` treats that as graceful).
 */
export function markDeleted(
  object: KubeObject,
  call: ApiCall,
  nowNs: number,
): KubeObject | typeof REMOVE {
  const { meta } = object;
  let graceNs = graceOf(object, call.graceNs);
  const finalizers = finalizersOf(meta.finalizers, call.propagation);
  const marked = !Number.isNaN(meta.deletedNs);
  const isGraceful = object.resource === 'pods' && !(marked && meta.deletionGraceNs === 0);
  if (!isGraceful && finalizers.length === 0) return REMOVE;
  // A grace period can only be shortened.
  if (marked) graceNs = Math.min(graceNs, meta.deletionGraceNs);
  if (marked && graceNs === meta.deletionGraceNs && finalizers.length === meta.finalizers.length) {
    return object;
  }
  const deletedNs = marked ? meta.deletedNs : nowNs;
  const after = withMeta(object, { finalizers, deletedNs, deletionGraceNs: graceNs });
  return object.resource === 'namespaces' ? Object.assign(after, { phase: 'Terminating' }) : after;
}

/** Whether an update removed a deleted object's last finalizer (`ShouldDeleteDuringUpdate`). */
export function isReleased(before: KubeObject, after: KubeObject): boolean {
  return before.meta.finalizers.length > 0 && isDue(after);
}

/** Whether the object is marked for deletion and has no grace period or finalizer. */
export function isDue({ meta }: KubeObject): boolean {
  return (
    !Number.isNaN(meta.deletedNs) && meta.finalizers.length === 0 && meta.deletionGraceNs === 0
  );
}

function finalizersOf(
  finalizers: readonly string[],
  propagation: ApiCall['propagation'],
): readonly string[] {
  let added = '';
  if (propagation === 'Foreground') added = 'foregroundDeletion';
  if (propagation === 'Orphan') added = 'orphan';
  return added === '' || finalizers.includes(added) ? finalizers : [...finalizers, added];
}
