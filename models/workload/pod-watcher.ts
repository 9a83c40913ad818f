/**
 * Models the watcher for the pod startup SLI: an informer on all pods, as in clusterloader2
 * (perf-tests clusterloader2/pkg/measurement/common/slos/pod_startup_latency.go). It also adds
 * load.
 */

import { isBeingDeleted, isTerminal, type Pod } from '../../spec/objects/index.ts';
import type { ClientLibrary, ClientOptions, InformerFactory } from '../client-go/index.ts';
import type { Timeline } from './timeline.ts';

/** Network host of the clients outside the cluster. */
export const loadHost = 'operators';
/** The name of a network host that one operator or agent has to itself. */
export const ADD_ON_HOST = /^(operator|agent)\/[^/]+/;

/** A client without a rate limit that uses a service account of its own. */
export function outsideClient(
  name: string,
  namespace: string,
  servers: readonly string[],
): ClientOptions {
  return {
    name,
    user: {
      name: `system:serviceaccount:${namespace}:${name}`,
      groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
      agent: name,
      authentication: 'serviceAccountToken',
    },
    networkHost: loadHost,
    qps: Infinity,
    burst: 1,
    timeoutNs: Infinity,
    servers,
  };
}

export class PodWatcher {
  readonly #factory: InformerFactory;

  constructor(library: ClientLibrary, timeline: Timeline, servers: readonly string[]) {
    const client = library.client(outsideClient('slo-monitor', 'monitoring', servers));
    this.#factory = library.informers(client, null);
    const { sim } = library.ctx;
    const seen = (pod: Pod, old?: Pod) => {
      if (pod.nodeName !== (old?.nodeName ?? '')) timeline.podBound(pod);
      if (isNews(pod, old)) timeline.podTroubled(pod, reasonOf(pod));
      // Every pod that is deleted ends in one of these phases, whether it had started or not.
      if (isBeingDeleted(pod) && isTerminal(pod)) return;
      const hasFailed = pod.status.phase === 'Failed' && old?.status.phase !== 'Failed';
      if (hasFailed) timeline.podFailed(pod.meta.uid);
      if (pod.status.phase !== 'Running' && pod.status.phase !== 'Succeeded') return;
      timeline.podRunning(pod);
      if (!pod.status.ready && pod.status.phase === 'Running') return;
      timeline.podStage(pod.meta.uid, 'observed', sim.nowNs);
    };
    this.#factory.informer('pods').addHandlers({
      onAdd: (pod) => seen(pod),
      onUpdate: seen,
      onDelete: (pod) => timeline.podDeleted(pod.meta.uid),
    });
  }

  start(): void {
    this.#factory.start(true);
  }
}

/** Whether the status reason or restart count changed for a pod that was not yet terminal. */
function isNews(pod: Pod, old: Pod | undefined): boolean {
  if (old === undefined) return pod.status.restarts > 0 || reasonOf(pod) !== '';
  if (isTerminal(old)) return false;
  return pod.status.restarts !== old.status.restarts || reasonOf(pod) !== reasonOf(old);
}

/** Returns the pod's status reason; '' if it is pending or running normally. */
function reasonOf(pod: Pod): string {
  const { isPreempted, phase, reason, scheduled } = pod.status;
  if (isPreempted) return 'PreemptionByScheduler';
  if (scheduled === 'SchedulingGated' && pod.spec.schedulingGates.length > 0) return scheduled;
  // A deleted pod can reach phase Succeeded without completing its work.
  return phase === 'Succeeded' && !isBeingDeleted(pod) ? 'Completed' : reason;
}
