/** The interface of passive observers of a run. No component's behaviour may depend on one. */

import type { KubeObject, Pod } from './types.ts';

/** Stages of pod start-up, in causal order. Each has one timestamp per pod. */
export const podStages = [
  /** The pod's workload (Deployment, Job, ...) was created, if known. */
  'requested',
  /** The pod's creation was committed in etcd. */
  'created',
  /** The scheduler's informer received the pod. */
  'queued',
  /** Its (last) scheduling cycle began. */
  'popped',
  /** A node was chosen. */
  'scheduled',
  /** The binding was committed. */
  'bound',
  /** The kubelet's watch received the pod. */
  'received',
  /** Its pod worker began. */
  'started',
  'volumesMounted',
  'sandboxReady',
  /** The last image was pulled. Pulls start after the sandbox (kuberuntime SyncPod). */
  'imagesPulled',
  'containersStarted',
  /** The kubelet knows that all containers are ready. */
  'ready',
  /** Status Running and ready was committed. */
  'reported',
  /** The watch that measures the SLI received that status. */
  'observed',
] as const;
export type PodStage = (typeof podStages)[number];

export interface ClusterObserver {
  /** Called when the write that creates an object is committed. */
  created(object: KubeObject, atNs: number): void;
  /**
   * Called when a DaemonSet has a pod on each of its nodes. Later pods are not attributed to the
   * request for the DaemonSet.
   */
  fulfilled(uid: number): void;
  /**
   * Records a stage. The first timestamp counts, except for 'popped', where the last one does.
   * A watcher passes the pod that it has `seen`: its event can come before the call of `created`.
   */
  podStage(uid: number, stage: PodStage, atNs: number, seen?: Pod): void;
  /**
   * Records time spent on an image pull or init container, which is excluded from start-up time.
   */
  podExcused(uid: number, durationNs: number): void;
  /** Records a request or watch message about one object, for the sequence diagram. */
  message(from: string, to: string, text: string, atNs: number, aboutUid: number): void;
  /** True if messages about this object are recorded. Check it before building the text. */
  wantsMessages(aboutUid: number): boolean;
  /** Records the outcome of a scheduling attempt. Only each pod's last attempt is kept. */
  schedulingAttempt(uid: number, attempt: SchedulingAttempt): void;
}

/** Observes what is really running, regardless of API state. No model may depend on it. */
export interface ClusterWitness {
  /** Called when a machine crashes, with everything on it, or boots. */
  nodeLives(node: string, lives: boolean): void;
  /** Called when a machine freezes, with its pods, or resumes. Pauses can overlap. */
  nodePauses(node: string, isPaused: boolean): void;
  /** Reports whether a pod's containers are running and ready. Calls may repeat. */
  podServes(pod: Pod, serves: boolean): void;
  /** Reports a change in the number of nodes that see the pod as a ready service endpoint. */
  endpoint(podUid: number, nodes: number): void;
}

/** The prefix of `preemption` in a scheduling attempt that chose victims. */
export const NOMINATED = 'nominated to';

export interface SchedulingAttempt {
  readonly atNs: number;
  /** '' = unschedulable. */
  readonly nodeName: string;
  readonly nodesTotal: number;
  readonly nodesExamined: number;
  readonly nodesFeasible: number;
  /** Nodes removed, by filter plugin and reason. */
  readonly removed: readonly {
    readonly plugin: string;
    readonly reason: string;
    readonly nodes: number;
  }[];
  /** The highest-scoring nodes, best first. */
  readonly top: readonly { readonly nodeName: string; readonly score: number }[];
  readonly preemption: string;
}

export const silentWitness: ClusterWitness = {
  nodeLives: () => {},
  nodePauses: () => {},
  podServes: () => {},
  endpoint: () => {},
};

export const silentObserver: ClusterObserver = {
  created: () => {},
  fulfilled: () => {},
  podStage: () => {},
  podExcused: () => {},
  message: () => {},
  wantsMessages: () => false,
  schedulingAttempt: () => {},
};
