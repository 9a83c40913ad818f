/**
 * Creates new versions of objects, before they have a resourceVersion.
 *
 * Pods and their statuses are copied field by field. V8 gives each spread copy a new hidden class,
 * which slows every read of such objects (docs/dev/performance.md).
 */
import { Meta } from './meta.ts';
import type { KubeObject, Labels, ObjectMeta, Pod, PodStatus } from './types.ts';

type PodChange = Partial<Pick<Pod, 'meta' | 'spec' | 'nodeName' | 'status'>>;

export function podVersion(pod: Pod, change: PodChange): Pod {
  return {
    resource: 'pods',
    meta: change.meta ?? pod.meta,
    bytes: pod.bytes,
    resourceVersion: 0,
    spec: change.spec ?? pod.spec,
    nodeName: change.nodeName ?? pod.nodeName,
    status: change.status ?? pod.status,
  };
}

export function changedStatus(status: PodStatus, change: Partial<PodStatus>): PodStatus {
  return {
    phase: change.phase ?? status.phase,
    scheduled: change.scheduled ?? status.scheduled,
    scheduledMessage: change.scheduledMessage ?? status.scheduledMessage,
    ready: change.ready ?? status.ready,
    readySinceNs: change.readySinceNs ?? status.readySinceNs,
    hasIP: change.hasIP ?? status.hasIP,
    startNs: change.startNs ?? status.startNs,
    nominatedNodeName: change.nominatedNodeName ?? status.nominatedNodeName,
    isPreempted: change.isPreempted ?? status.isPreempted,
    restarts: change.restarts ?? status.restarts,
    reason: change.reason ?? status.reason,
    hasClaims: change.hasClaims ?? status.hasClaims,
    clockErrorNs: change.clockErrorNs ?? status.clockErrorNs,
  };
}

export function withPodStatus(pod: Pod, change: Partial<PodStatus>): Pod {
  return podVersion(pod, { status: changedStatus(pod.status, change) });
}

/** Like `{ ...object, ...change }`, but copies of copies share a V8 hidden class. */
export function changed<T extends object, C extends object>(object: T, change: C): T & C {
  return Object.assign({}, object, change);
}

export function withLabel(labels: Labels, key: string, value: string): Labels {
  const copy: Record<string, string> = Object.assign({}, labels);
  copy[key] = value;
  return copy;
}

export function withMeta<T extends KubeObject>(object: T, change: Partial<ObjectMeta>): T {
  const meta = new Meta(object.meta, change);
  if (!isPod(object)) return changed(object, { resourceVersion: 0, meta });
  return podVersion(object, { meta }) as T & Pod; // The cast is safe, because T is Pod here.
}

/** Returns a copy with a changed spec and an incremented generation. */
export function withSpec<T extends KubeObject & { readonly spec: object }>(
  object: T,
  spec: Partial<T['spec']>,
): T {
  const next = withMeta(object, { generation: object.meta.generation + 1 });
  return changed(next, { spec: changed(object.spec, spec) });
}

function isPod(object: KubeObject): object is Pod {
  return object.resource === 'pods';
}
