/** kube-burner's waits, which list the objects once a second (pkg/burner/waiters.go). */

import { NS_PER_S, type Process } from '../../../../engine/core/index.ts';
import type { KubeObject, ObjectOf, ResourceWith } from '../../../../spec/objects/index.ts';
import type { BurnerObject, ObjectSelection } from '../../../../spec/scenario/index.ts';
import type { Task } from '../driver.ts';
import { awaitObjects, reportWait } from '../object-wait.ts';
import type { Clientset } from '../tool.ts';
import { type Executor, LABEL, select } from './executor.ts';

const POD_PAGE = 1000;

function isPending(listed: KubeObject): boolean {
  // The cast is safe: the reader of the configuration drops the waits for other kinds.
  const object = listed as ObjectOf<ResourceWith<'awaited'>>;
  switch (object.resource) {
    case 'pods':
      return object.status.phase !== 'Running' || !object.status.ready;
    case 'jobs':
      return object.status.finished !== 'Complete';
    case 'persistentvolumeclaims':
      return object.phase !== 'Bound';
    case 'customresourcedefinitions':
      return object.condition !== 'Established';
    case 'daemonsets':
      return object.status.desired !== object.status.ready;
    default:
      return object.spec.replicas !== object.status.readyReplicas;
  }
}

interface Wait {
  readonly state: 'ready' | 'deleted';
  readonly intervalNs: number;
  readonly timeoutNs: number;
  /** The objects that are not in that state; null after an error. */
  pending(): Task<readonly KubeObject[] | null>;
}

function* waitUntil(ex: Executor, { kind }: ObjectSelection, wait: Wait): Process {
  const { tool } = ex;
  const failed = yield* awaitObjects(tool, {
    intervalNs: wait.intervalNs,
    timeoutNs: wait.timeoutNs,
    timeoutName: 'maxWaitTimeout',
    isImmediate: true,
    *obstacle() {
      const pending = yield* wait.pending();
      if (pending === null)
        return { text: `no list of ${kind.kind} objects succeeded`, count: 0, endsByItself: true };
      if (pending.length === 0) return null;
      const more = pending.length > 1 ? ` (and ${pending.length - 1} more)` : '';
      return {
        text: `${kind.kind} ${pending[0].meta.path} is not ${wait.state}${more}`,
        count: pending.length,
        endsByItself: wait.state === 'deleted',
      };
    },
  });
  yield* reportWait(tool, ex.report, failed);
}

export function waitForDeletion(
  ex: Executor,
  client: Clientset,
  selection: ObjectSelection,
  intervalNs = NS_PER_S,
): Process {
  const pending: Wait['pending'] = () => ex.tool.list(client, selection);
  return waitUntil(ex, selection, { state: 'deleted', intervalNs, timeoutNs: Infinity, pending });
}

function waitForReadiness(ex: Executor, selection: ObjectSelection): Process {
  const { resource } = selection.kind;
  const isTyped = resource === 'pods' || resource === 'persistentvolumeclaims';
  const limiter = isTyped || resource === 'jobs' ? ex.limiter : ex.waitLimiter;
  const options = {
    limit: resource === 'pods' ? POD_PAGE : undefined,
    isEnough: (page: readonly KubeObject[]) => page.some(isPending),
  };
  return waitUntil(ex, selection, {
    state: 'ready',
    intervalNs: NS_PER_S,
    timeoutNs: ex.job.maxWaitNs,
    *pending() {
      yield* limiter.wait();
      const items = yield* ex.tool.list(isTyped ? ex.typed : ex.dynamic, selection, options);
      return items?.filter(isPending) ?? null;
    },
  });
}

/** Waits for one object after the other. '' stands for all namespaces. */
export function* waitForObjects(
  ex: Executor,
  namespace: string,
  objects: readonly BurnerObject[] = ex.job.objects,
): Process {
  for (const object of objects) {
    const { wait, hasNamespace, runOnce } = object;
    if (wait === null || ex.ready.has(object)) continue;
    const labels = { [LABEL.run]: ex.plan.uuid, ...wait.labels };
    const named = ex.namedNamespaces.get(object) ?? [namespace];
    for (const name of wait.isEverywhere ? [''] : named) {
      yield* waitForReadiness(ex, select(wait.kind, labels, name));
    }
    if (hasNamespace || runOnce) ex.ready.add(object);
  }
}

/** Waits in as many namespaces at a time as the job has QPS. */
export function waitInNamespaces(ex: Executor, namespaces: readonly string[]): Process {
  const pace = { kind: 'workers', count: Math.max(1, Math.floor(ex.job.qps)) } as const;
  return ex.tool.driver.paced(pace, namespaces.length, (i) => waitForObjects(ex, namespaces[i]));
}
