/**
 * Holds the kubelet's view of one pod: its containers' history, its status, and how much of that
 * the API has. This is plain state; `pod-workers.ts` updates it.
 */

import {
  type Container,
  changedStatus,
  type Pod,
  type PodStatus,
} from '../../spec/objects/index.ts';
import type { Backoff } from '../machine/index.ts';

/**
 * starting: volumes, sandbox. syncing: containers are being started. running: nothing is under way.
 * terminating: containers are being stopped. finished: none will run again; its sandbox may.
 */
export type WorkerState = 'starting' | 'running' | 'terminating' | 'finished';

export interface ContainerRun {
  readonly container: Container;
  readonly isInit: boolean;
  state: 'waiting' | 'running' | 'exited';
  /** Unique number of this life of the container; events of others are void. */
  serial: number;
  startNs: number;
  /** The kubelet's PLEG has shown it to run; NaN before. */
  seenNs: number;
  exitedNs: number;
  exitCode: number;
  restarts: number;
  ready: boolean;
  /** It was seen to run and its startup probe has passed; looked at where it is a sidecar. */
  started: boolean;
  /** Null until it failed once. */
  backoff: Backoff | null;
  /** Null until a pull for it failed. */
  pullBackoff: Backoff | null;
  pullFailedNs: number;
  /** Why it waits, where it is not the first start. */
  waiting:
    | ''
    | 'CrashLoopBackOff'
    | 'ErrImagePull'
    | 'ImagePullBackOff'
    | 'ErrImageNeverPull'
    | 'CreateContainerError'
    | 'RunContainerError';
}

/** Which containers crash, and how soon after they started, ns. */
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
  /** Null for a pod that has been running since before the start, until something happens. */
  runs: ContainerRun[] | null = null;
  /** A sync is under way; what it is doing belongs to this number. */
  step = 0;
  busy = false;
  /** Something was seen while the worker was busy. */
  resync = false;
  /** Something failed in the sync under way, or may not start yet. */
  retry = false;
  /** Index of the run that is being pulled or started. */
  starting = -1;
  /** Volumes that are not there yet. */
  volumesMissing = 0;
  /** Its ConfigMaps and Secrets are being watched. */
  watches = false;
  /** Failed requests for a token. */
  tokenTries = 0;
  hasSandbox = false;
  /** Counts against the node's resources. */
  admitted = false;
  readonly receivedNs: number;
  beganNs: number;
  /** Time spent in pulls, of one pod's start-up. */
  pullSinceNs: number;
  pulledUntilNs: number;
  /** Since when it waits for an image, failed pulls and their back-offs included; else NaN. */
  pullingSinceNs: number;
  /** Those waits together, as far as they have ended. */
  pullsNs: number;
  startedNs: number;
  /** Restarts of its containers that `runs` do not count: those before this kubelet's time. */
  restartsBefore: number;
  /** Its containers run and are ready. */
  serves = false;
  /** It is one of the running pods. */
  counted = false;
  /** Its start-up was measured. */
  measured = false;
  /** Why it ends by the kubelet's own decision: 'Evicted', 'OutOfcpu', ...; '' otherwise. */
  verdict = '';
  /** Gone from the API: nothing is reported any more. */
  removed = false;
  /** Its volumes and cgroups are gone as well. */
  torn = false;
  /** The runtime has stopped its containers and sandbox. */
  stopped = false;
  /** Grace of the termination under way. */
  graceNs: number;
  /** When the operation of the runtime that is under way was asked for. */
  operationNs: number;
  /** Containers that the runtime is stopping. */
  stopping = 0;

  /** What the kubelet wants the status to be; `version` counts its changes. */
  status: PodStatus;
  version = 0;
  /** Version that the API has, and when the first one that it has not was made. */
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
    // Set here, all workers share these numbers; as first values of fields each would have its own.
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

/** In the order in which they start: sidecars have their places among the init containers. */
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

/** Its process runs from now on; the kubelet has not seen it yet. */
export function beginRun(run: ContainerRun, nowNs: number): void {
  run.state = 'running';
  run.waiting = '';
  run.startNs = nowNs;
  run.seenNs = Number.NaN;
  run.ready = false;
  run.started = false;
}

/** It has been running since its pod started, or ended well then. */
export function resumeRun(run: ContainerRun, { startNs, ready }: PodStatus): void {
  run.startNs = Number.isNaN(startNs) ? 0 : startNs;
  run.seenNs = run.startNs;
  run.state = isFinalInit(run) ? 'exited' : 'running';
  run.ready = ready;
  run.started = true;
}

/** kuberuntime_container.go `killContainer`: minimumGracePeriodInSeconds. */
const GRACE_NS_MIN = 2e9;

/** From SIGTERM until it has ended, by itself or by SIGKILL. */
export function stopNs({ behaviour }: Container, graceNs: number): number {
  return Math.min(behaviour.stopsAfterNs, Math.max(graceNs, GRACE_NS_MIN));
}

export function endsByItself({ behaviour }: Container): boolean {
  return behaviour.runsForNs < Number.POSITIVE_INFINITY;
}

/** Ends by itself and must have done so before the next may start. */
export function isFinalInit(run: ContainerRun): boolean {
  return run.isInit && run.container.behaviour.runsForNs < Number.POSITIVE_INFINITY;
}

export function isSidecar({ container }: ContainerRun): boolean {
  return container.sidecarAfter !== undefined;
}

/**
 * What comes after this one waits: for an init container to end well, for a sidecar to be started
 * when a sync begins (kuberuntime_container.go `computeInitContainerActions`).
 */
export function holdsUpNext(runs: readonly ContainerRun[], index: number): boolean {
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

/** Of a pod that is new to its kubelet: what ran before the boot may not (`computePodActions`). */
export function rebootVerdict({ spec, status }: Pod): string {
  return status.phase === 'Running' && spec.restartPolicy === 'Never' ? 'Unknown' : '';
}

/** pkg/kubelet getPhase, and what else a status says of the containers. */
export function statusOf(
  worker: PodWorker,
  runs: readonly ContainerRun[],
  nowNs: number,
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
    // status_manager.go `updateLastTransitionTime`: of either change.
    readySinceNs: ready === status.ready ? status.readySinceNs : nowNs,
    hasIP: worker.hasSandbox || status.hasIP,
    restarts: restartCount,
    reason: worker.verdict !== '' ? worker.verdict : reason,
  });
}

/** Whether the API must hear of it. */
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

/** An init container failed for good, or all others but sidecars have ended and stay so. */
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
