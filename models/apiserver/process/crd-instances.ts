/**
 * Deletes the objects of a CRD that is being deleted (kubernetes/apiextensions-apiserver
 * pkg/controller/finalizer `deleteInstances`).
 *
 * Not modelled: that the real finalizer uses the storage directly, without a request.
 */
import { isBeingDeleted, isBundle, type ResourceName } from '../../../spec/objects/index.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import { callItself, type Loopback } from './loopback.ts';

const POLL_NS = 5e9;

interface InstanceLinks {
  readonly server: Loopback;
  /** Tasks that are cancelled when the process exits. */
  readonly tasks: CpuTasks;
  readonly resource: ResourceName;
}

/** Calls `done` once no object is left. Finalizers of the objects can delay that for ever. */
export function deleteInstances(links: InstanceLinks, done: () => void): void {
  const { server, tasks, resource } = links;
  const again = (afterNs: number): void => tasks.after(afterNs, () => deleteInstances(links, done));
  const deleteIn = (namespaces: string[]): void => {
    const namespace = namespaces.pop();
    if (namespace === undefined) again(0);
    else
      callItself(server, { verb: 'deletecollection', resource, namespace }, Infinity, ({ code }) =>
        code === 200 ? tasks.after(0, () => deleteIn(namespaces)) : again(POLL_NS),
      );
  };
  callItself(server, { verb: 'list', resource, wantItems: true }, Infinity, ({ code, items }) => {
    const left = (items ?? []).filter((one) => !isBundle(one));
    const namespaces = left.flatMap((one) => (isBeingDeleted(one) ? [] : one.meta.namespace));
    if (code === 200 && left.length === 0) tasks.after(0, done);
    else if (namespaces.length === 0) again(POLL_NS);
    else tasks.after(0, () => deleteIn([...new Set(namespaces)]));
  });
}
