/**
 * Lets a new workload adopt the objects that match its selector and have no controller, as after
 * `kubectl delete --cascade=orphan`. Follows kubernetes/pkg/controller/controller_ref_manager.go.
 *
 * Not modelled: adoption after the workload's first status, and release after a change of labels.
 */
import {
  controllerOf,
  isBeingDeleted,
  type KubeObject,
  type LabelSelector,
  matches,
  ownedBy,
  withMeta,
} from '../../../spec/objects/index.ts';
import type { ApiClient } from '../../client-go/index.ts';
import {
  type ControllerSync,
  errorOf,
  getCall,
  INDEX_OWNER,
  orphansKey,
  patchCall,
  perform,
  send,
} from '../environment.ts';

const PATCH_BYTES = 300;

interface Adopter extends KubeObject {
  readonly spec: { readonly selector: LabelSelector };
  readonly status: { readonly observedGeneration: number };
}

export function orphansOf<T extends KubeObject>(
  owner: Adopter,
  cache: { byIndex(name: string, key: string): Iterable<T> },
): T[] {
  if (owner.status.observedGeneration > 0 || isBeingDeleted(owner)) return [];
  return [...cache.byIndex(INDEX_OWNER, orphansKey(owner.meta.namespace))].filter(
    (orphan) => !isBeingDeleted(orphan) && matches(owner.spec.selector, orphan.meta.labels),
  );
}

/** Ends the sync. The watch events of the adopted objects start the next one. */
export function* adopt(
  client: ApiClient,
  owner: Adopter,
  orphans: readonly KubeObject[],
): ControllerSync {
  // The cache can still have an owner that is deleted (`RecheckDeletionTimestamp`).
  const fresh = yield* send(client, getCall(owner.resource, owner.meta.path));
  if (fresh.object?.meta.uid !== owner.meta.uid || isBeingDeleted(fresh.object))
    return errorOf(fresh);
  const claim = (current: KubeObject): KubeObject | null => {
    const controller = controllerOf(current);
    if (controller !== null) return controller.uid === owner.meta.uid ? current : null;
    return withMeta(current, { owners: [...current.meta.owners, ownedBy(owner)] });
  };
  for (const orphan of orphans) {
    const error = yield* perform(client, patchCall(orphan, PATCH_BYTES, claim));
    if (error !== '') return error;
  }
  return '';
}
