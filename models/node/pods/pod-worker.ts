/**
 * Holds the kubelet's view of one pod: its containers' history, its status, and how much of that
 * the API has. This is plain state; `pod-workers.ts` updates it.
 */

import {
  type Container,
  changedStatus,
  type Pod,
  type PodStatus,
} from '../../../spec/objects/index.ts';
import type { Backoff } from '../../machine/index.ts';

/**
 * starting: volumes and sandbox are being set up. running: the sandbox exists. terminating:
 * containers are being stopped. finished: no container will run again; the sandbox may remain.
 */
export type WorkerState = 'starting' | 'running' | 'terminating' | 'finished';

export interface ContainerRun {
  readonly container: Container;
  readonly isInit: boolean;
  state: 'waiting' | 'running' | 'exited';
  /** Unique id of this run of the container. Events of earlier runs are ignored. */
  serial: number;
  startNs: number;
  /** When the PLEG first reported the container as running; NaN until then. */
  seenNs: number;
  exitedNs: number;
  exitCode: number;
  restarts: number;
  ready: boolean;
  /** Whether a sidecar was seen running and has passed its startup probe. */
  started: boolean;
  /** Crash back-off; null until the first restart. */
  backoff: Backoff | null;
  /** Image pull back-off; null until a pull fails. */
  pullBackoff: Backoff | null;
  pullFailedNs: number;
  /** The container's waiting reason after a failure; otherwise ''. */
  waiting:
    | ''
    | 'CrashLoopBackOff'
    | 'ErrImagePull'
    | 'ImagePullBackOff'
    | 'ErrImageNeverPull'
    | 'CreateContainerError'
    | 'RunContainerError';
}

/** Selects crash-looping pods: `runsNs` is the time from start to crash, or null for no crash. */
export interface CrashLoops {
  runsNs(pod: Pod): number | null;
}

const NOT_YET = Number.NaN;

export class PodWorker {
  readonly slot: number;
  readonly member: number;
  /** Unique among all workers of the run. */
  readonly serial: number;
  /** Last version that the kubelet's watch showed. */
  pod: Pod;
  state: WorkerState = 'starting';
  /** Container states. Created lazily for pods that are already running at time 0. */
  runs: ContainerRun[] | null = null;
  /** Id of the current sync step. Events with another id are stale. */
  step = 0;
  busy = false;
  /** Whether another sync was requested during the current one. */
  resync = false;
  /** Whether the current sync needs a retry because of a failure or back-off. */
  retry = false;
  /** Index of the container whose image is being pulled or that is being started. */
  starting = -1;
  /** Number of volume dependencies that are not ready yet. */
  volumesMissing = 0;
  /** Whether the kubelet watches the pod's ConfigMaps and Secrets. */
  watches = false;
  /** Failed requests for a token. */
  tokenTries = 0;
  hasSandbox = false;
  /** Counts against the node's resources. */
  admitted = false;
  readonly receivedNs: number;
  beganNs: number;
  /** When the pod's first image pull began. `pulledUntilNs` is when its last pull ended. */
  pullSinceNs: number;
  pulledUntilNs: number;
  /** Start of the current wait for an image, including failed pulls and back-offs; else NaN. */
  pullingSinceNs: number;
  /** Total duration of the completed waits for images. */
  pullsNs: number;
  startedNs: number;
  /** Container restarts from before this kubelet started, which `runs` does not count. */
  restartsBefore: number;
  /** Whether the pod's containers are running and ready. */
  serves = false;
  /** Whether the pod is counted in `kubelet_running_pods`. */
  counted = false;
  /** Whether the pod's startup latency has been recorded. */
  measured = false;
  /** Why the kubelet failed the pod: 'Evicted', 'OutOfcpu', ...; '' otherwise. */
  verdict = '';
  /** Whether the pod was deleted from the API, which ends status updates. */
  removed = false;
  /** Whether the pod's volumes and cgroups have been torn down. */
  torn = false;
  /** The runtime has stopped its containers and sandbox. */
  stopped = false;
  /** Grace period of the current termination. */
  graceNs: number;
  /** When the current runtime operation was requested. */
  operationNs: number;
  /** Containers that the runtime is stopping. */
  stopping = 0;

  /** The kubelet's local pod status; `version` counts its changes. */
  status: PodStatus;
  version = 0;
  /** Status version that the API has. `dirtySinceNs` is the time of the oldest unsent change. */
  sentVersion = 0;
  dirtySinceNs: number;
  queued = false;

  constructor(slot: number, member: number, serial: number, pod: Pod, nowNs: number) {
    this.slot = slot;
    this.member = member;
    this.serial = serial;
    this.pod = pod;
    this.status = pod.status;
    this.receivedNs = nowNs;
    this.restartsBefore = pod.status.restarts;
    // Assigned here so that workers share these values; field initializers would allocate each.
    this.beganNs = NOT_YET;
    this.pullSinceNs = NOT_YET;
    this.pulledUntilNs = NOT_YET;
    this.pullingSinceNs = NOT_YET;
    this.pullsNs = 0;
    this.startedNs = NOT_YET;
    this.operationNs = NOT_YET;
    this.dirtySinceNs = NOT_YET;
    this.graceNs = Number.POSITIVE_INFINITY;
  }
}

/** Sets the state of a worker whose pod is already running. */
export function markAdopted(worker: PodWorker): void {
  worker.state = 'running';
  worker.hasSandbox = true;
  worker.admitted = true;
  worker.measured = true;
  worker.beganNs = Math.max(0, worker.pod.status.startNs) || 0;
  worker.counted = true;
}

/** Builds container states in start order, with sidecars placed among the init containers. */
export function makeRuns(pod: Pod): ContainerRun[] {
  const { initContainers, containers } = pod.spec;
  const runs = initContainers.map((container) => makeRun(container, true));
  let sidecars = 0;
  for (const container of containers) {
    const run = makeRun(container, false);
    if (container.sidecarAfter === undefined) runs.push(run);
    else runs.splice(container.sidecarAfter + sidecars++, 0, run);
  }
  return runs;
}

function makeRun(container: Container, isInit: boolean): ContainerRun {
  return {
    container,
    isInit,
    state: 'waiting',
    serial: 0,
    startNs: Number.NaN,
    seenNs: Number.NaN,
    exitedNs: Number.NaN,
    exitCode: 0,
    restarts: 0,
    ready: false,
    started: false,
    backoff: null,
    pullBackoff: null,
    pullFailedNs: Number.NaN,
    waiting: '',
  };
}

/** Marks a container as running but not yet seen by the kubelet. */
export function beginRun(run: ContainerRun, nowNs: number): void {
  run.state = 'running';
  run.waiting = '';
  run.startNs = nowNs;
  run.seenNs = Number.NaN;
  run.ready = false;
  run.started = false;
}

/** Marks a container as running since its pod started, or an init container as completed. */
export function resumeRun(run: ContainerRun, { startNs, ready }: PodStatus): void {
  run.startNs = Number.isNaN(startNs) ? 0 : startNs;
  run.seenNs = run.startNs;
  run.state = isFinalInit(run) ? 'exited' : 'running';
  run.ready = ready;
  run.started = true;
}

/** kuberuntime_container.go `killContainer`: minimumGracePeriodInSeconds. */
const GRACE_NS_MIN = 2e9;

/** Time from SIGTERM until the container exits or gets SIGKILL. */
export function stopNs({ behaviour }: Container, graceNs: number): number {
  return Math.min(behaviour.stopsAfterNs, Math.max(graceNs, GRACE_NS_MIN));
}

export function endsByItself({ behaviour }: Container): boolean {
  return behaviour.runsForNs < Number.POSITIVE_INFINITY;
}

/** Whether this is an init container that must complete before the next container starts. */
export function isFinalInit(run: ContainerRun): boolean {
  return run.isInit && run.container.behaviour.runsForNs < Number.POSITIVE_INFINITY;
}

export function isSidecar({ container }: ContainerRun): boolean {
  return container.sidecarAfter !== undefined;
}

/**
 * Whether this container blocks later ones. An init container must have succeeded, and a sidecar
 * must have started before the sync (kuberuntime_container.go `computeInitContainerActions`).
 */
export function blocksNextContainer(runs: readonly ContainerRun[], index: number): boolean {
  const run = runs[index];
  if (isFinalInit(run)) return run.state !== 'exited' || run.exitCode !== 0;
  const isStarted = run.started && run.state === 'running';
  if (isSidecar(run)) return !isStarted && runs[index + 1]?.state === 'waiting';
  return run.isInit && run.state !== 'running';
}

/** kuberuntime ShouldContainerBeRestarted, for a container that has exited. */
export function restarts(run: ContainerRun, pod: Pod): boolean {
  const { restartPolicy } = pod.spec;
  if (isFinalInit(run)) return run.exitCode !== 0 && restartPolicy !== 'Never';
  if (isSidecar(run)) return true;
  return restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && run.exitCode !== 0);
}

/** After a reboot, a Running pod with restartPolicy Never fails (`computePodActions`). */
export function rebootVerdict({ spec, status }: Pod): string {
  return status.phase === 'Running' && spec.restartPolicy === 'Never' ? 'Unknown' : '';
}

/** Computes the pod status from its containers (pkg/kubelet getPhase). */
export function statusOf(
  worker: PodWorker,
  runs: readonly ContainerRun[],
  nowNs: number,
  clockErrorNs = 0,
): PodStatus {
  const { pod, status } = worker;
  let running = 0;
  let waiting = 0;
  let unready = 0;
  let unfinished = 0;
  let restartCount = worker.restartsBefore;
  let reason = '';
  let initPending = false;
  for (const run of runs) {
    restartCount += run.restarts;
    if (run.waiting !== '' && reason === '') reason = run.waiting;
    if (run.isInit) {
      if (isFinalInit(run) && !(run.state === 'exited' && run.exitCode === 0)) {
        initPending ||= run.state !== 'exited' || restarts(run, pod);
      }
      continue;
    }
    if (!run.ready) unready++;
    if (!isSidecar(run) && (run.state !== 'exited' || run.exitCode !== 0)) unfinished++;
    if (run.state === 'running' && !Number.isNaN(run.seenNs)) running++;
    else if (run.restarts === 0 && run.state !== 'exited') waiting++;
    else if (run.state !== 'exited' || restarts(run, pod)) running++;
  }
  const ended = worker.state === 'finished' || worker.stopped;
  const phase = ended
    ? unfinished > 0 || worker.verdict !== ''
      ? 'Failed'
      : 'Succeeded'
    : initPending || waiting > 0
      ? 'Pending'
      : running > 0
        ? 'Running'
        : status.phase;
  const ready = !ended && phase === 'Running' && unready === 0;
  return changedStatus(status, {
    phase,
    ready,
    // Updated on a change in either direction (status_manager.go `updateLastTransitionTime`).
    readySinceNs: ready === status.ready ? status.readySinceNs : nowNs,
    clockErrorNs: ready === status.ready && phase === status.phase ? undefined : clockErrorNs,
    hasIP: worker.hasSandbox || status.hasIP,
    restarts: restartCount,
    reason: worker.verdict !== '' ? worker.verdict : reason,
  });
}

/** Whether two statuses are equal in all fields that trigger an API update. */
export function sameStatus(a: PodStatus, b: PodStatus): boolean {
  return (
    a.phase === b.phase &&
    a.ready === b.ready &&
    a.hasIP === b.hasIP &&
    a.restarts === b.restarts &&
    a.reason === b.reason &&
    (a.startNs === b.startNs || (Number.isNaN(a.startNs) && Number.isNaN(b.startNs)))
  );
}

/** Whether an init container failed permanently, or all main containers exited permanently. */
export function hasEnded(worker: PodWorker, runs: readonly ContainerRun[]): boolean {
  let left = 0;
  for (const run of runs) {
    const isOver = run.state === 'exited' && !restarts(run, worker.pod);
    if (isFinalInit(run)) {
      if (isOver && run.exitCode !== 0) return true;
      if (run.state !== 'exited') left++;
    } else if (!run.isInit && !isSidecar(run) && !isOver) left++;
  }
  return left === 0;
}
