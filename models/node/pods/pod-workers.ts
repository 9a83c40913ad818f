/**
 * Models the pod workers of a pool of kubelets, from the watch event that delivers a pod to its
 * final DELETE (pkg/kubelet: kubelet.go SyncPod, pod_workers.go; kuberuntime SyncPod). A worker
 * does one thing at a time. Updates during a sync (PLEG, probes) wait until it ends and trigger the
 * next one.
 *
 * Not modelled: static pods, ephemeral containers, in-place resize, postStart hooks, the workers'
 * periodic resync (it changes nothing), the node's cores.
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import {
  changedStatus,
  isBeingDeleted,
  isTerminal,
  type Pod,
} from '../../../spec/objects/index.ts';
import { admissionVerdict } from '../node-usage.ts';
import type { PoolLinks } from '../pool-links.ts';
import { ContainerStarter } from './container-starter.ts';
import { FirstProbes } from './first-probes.ts';
import type { PodMetrics } from './pod-metrics.ts';
import { PodStopper } from './pod-stopper.ts';
import {
  beginRun,
  blocksNextContainer,
  type ContainerRun,
  type CrashLoops,
  hasEnded,
  isFinalInit,
  isSidecar,
  makeRuns,
  type PodWorker,
  rebootVerdict,
  restarts,
  resumeRun,
  sameStatus,
  statusOf,
  stopNs,
} from './pod-worker.ts';
import { failuresAtNs, killedAtNs, readyAtNs, startedAtNs } from './probes.ts';
import { isOverwritten } from './status-manager.ts';
import {
  isIdle,
  ORPHAN_GRACE_NS,
  readmit,
  resume,
  resumeIdle,
  type SurvivingPod,
  SurvivingPods,
} from './surviving-pods.ts';
import { WorkerTable } from './worker-table.ts';

const [BEGIN, RETRY] = [0, 1];
const [EXIT, READY, KILL, OOM, KILLED, CRASH, STARTED, UNHEALTHY] = [0, 1, 2, 3, 4, 5, 6, 7];
/** An event argument is encoded as serial * KINDS + kind. */
const KINDS = 8;
/** A container that uses more memory than its limit is killed this soon after its start. */
const OOM_AFTER_NS = 1e9;

export class PodWorkers {
  readonly links: PoolLinks;
  readonly metrics: PodMetrics;
  readonly starter: ContainerStarter;
  readonly stopper: PodStopper;
  readonly firstProbes: FirstProbes;
  readonly table = new WorkerTable();
  readonly #sim: ModelContext['sim'];
  readonly #left = new SurvivingPods();
  readonly #stepType: number;
  readonly #containerType: number;
  readonly #syncPodNs: number;
  #serial = 0;
  /** Active crash-loop faults. */
  #crashes: readonly CrashLoops[] = [];

  constructor(ctx: ModelContext, name: string, links: PoolLinks, metrics: PodMetrics) {
    this.links = links;
    this.metrics = metrics;
    this.#sim = ctx.sim;
    this.#syncPodNs = ctx.constants.get('kubelet.syncPodNs');
    this.starter = new ContainerStarter(ctx, name, this);
    this.stopper = new PodStopper(ctx, name, this);
    this.firstProbes = new FirstProbes(ctx, name, this);
    this.#stepType = ctx.sim.eventType(`${name}/podStep`, (slot, code) => this.#step(slot, code));
    this.#containerType = ctx.sim.eventType(`${name}/container`, (slot, code) =>
      this.#container(slot, code),
    );
  }

  /** Number of worker slots, including free ones. */
  get slots(): number {
    return this.table.slots;
  }

  workerOf(slot: number): PodWorker | null {
    return this.table.at(slot);
  }

  /** Picks a worker with a random number in (0, 1). Returns null if that slot is free. */
  atRandom(draw: number): PodWorker | null {
    return this.table.at(Math.floor(draw * this.slots));
  }

  ofMember(member: number): readonly PodWorker[] {
    return this.table.on(member);
  }

  nextSerial(): number {
    this.#serial = (this.#serial + 1) % 2 ** 27;
    return this.#serial;
  }

  // --- Pod watch events ---

  /** Handles an added or updated pod on the node. */
  onPod(member: number, pod: Pod): void {
    const worker = this.table.find(member, pod.meta.uid);
    if (worker === null) {
      this.#add(member, pod);
      return;
    }
    worker.pod = pod;
    this.metrics.observed(worker, this.#sim.nowNs);
    if (isOverwritten(worker)) this.links.status.disagrees(worker);
    if (isBeingDeleted(pod) && !worker.removed)
      this.stopper.terminate(worker, pod.meta.deletionGraceNs);
  }

  /** Handles a pod deleted from the API. Admission stops counting it (kubernetes#104824). */
  onGone(member: number, uid: number, graceNs?: number): void {
    const worker = this.table.find(member, uid);
    if (worker === null) return;
    const { requests, terminationGraceNs } = worker.pod.spec;
    if (worker.admitted && !worker.removed) this.links.usage.leave(worker.member, requests);
    worker.removed = true;
    this.starter.order.forget(uid);
    if (worker.torn) this.release(worker);
    else this.stopper.terminate(worker, graceNs ?? terminationGraceNs);
  }

  /** Applies a full list, removals first (config.go `Merge`). `resumed`: adopt running pods. */
  replace(member: number, pods: readonly Pod[], resumed: boolean): void {
    const seen = new Set(pods.map(({ meta }) => meta.uid));
    for (const worker of this.ofMember(member)) {
      if (!seen.has(worker.pod.meta.uid)) this.onGone(member, worker.pod.meta.uid);
    }
    const left = this.#left.take(member);
    const isInitial = resumed && this.#sim.nowNs === 0 && left.size + this.#crashes.length === 0;
    for (const pod of pods) {
      const { uid } = pod.meta;
      const runs = pod.status.phase === 'Running' && (!isBeingDeleted(pod) || left.has(uid));
      if (isInitial && runs && isIdle(pod)) resumeIdle(this, member, pod);
      else if (resumed && runs) readmit(this, this.#resume(member, pod, left.get(uid)));
      if (!resumed || !runs || isBeingDeleted(pod)) this.onPod(member, pod);
    }
    for (const [uid, orphan] of left) {
      if (seen.has(uid)) continue;
      this.#resume(member, orphan.pod, orphan);
      this.onGone(member, uid, ORPHAN_GRACE_NS);
    }
  }

  /** Handles a node crash or, if `keeps`, a kubelet crash that leaves containers running. */
  crash(member: number, keeps = false): void {
    if (!keeps) this.#left.take(member);
    this.starter.plugin?.clear(member, keeps);
    for (const worker of this.ofMember(member)) {
      if (keeps) this.#left.keep(worker);
      this.release(worker, keeps);
    }
    const { status, volumes, images, runtime, usage } = this.links;
    for (const part of [status, volumes, images, runtime, usage]) part.clear(member);
  }

  /** Evicts a pod for node pressure, with a grace period of 0. */
  evict(worker: PodWorker): void {
    if (worker.verdict !== '' || worker.state === 'finished') return;
    worker.verdict = 'Evicted';
    this.links.record(worker, 'Evicted', '', 'Warning');
    this.stopper.terminate(worker, 0);
  }

  /** Makes the selected pods crash-loop, including those already running. */
  addCrashes(crashes: CrashLoops): void {
    this.#crashes = [...this.#crashes, crashes];
    for (let slot = 0; slot < this.slots; slot++) {
      const worker = this.table.at(slot);
      if (worker?.state === 'running') this.#crashRunning(worker, crashes);
    }
  }

  #crashRunning(worker: PodWorker, crashes: CrashLoops): void {
    const runsNs = crashes.runsNs(worker.pod);
    if (runsNs === null) return;
    for (const run of this.runsOf(worker)) {
      if (run.state === 'running') this.#containerAt(worker, run, CRASH, this.#sim.nowNs + runsNs);
    }
  }

  /** Ends a crash-loop fault for containers that start from now on. */
  removeCrashes(crashes: CrashLoops): void {
    this.#crashes = this.#crashes.filter((other) => other !== crashes);
  }

  #add(member: number, pod: Pod): void {
    const { nowNs } = this.#sim;
    const worker = this.#make(member, pod);
    this.links.observer.podStage(pod.meta.uid, 'received', nowNs, pod);
    if (isTerminal(pod) || isBeingDeleted(pod)) {
      // The pod has no containers here, but its deletion still needs the kubelet's final DELETE.
      worker.state = 'finished';
      worker.torn = true;
      this.metrics.neverServes(worker);
      if (isBeingDeleted(pod)) this.links.status.update(worker);
      return;
    }
    const verdict =
      rebootVerdict(pod) ||
      this.links.evictionVerdict(member, pod) ||
      admissionVerdict(this.links.usage, this.links.group, member, pod);
    if (verdict !== '') {
      worker.verdict = verdict;
      worker.state = 'finished';
      worker.torn = true;
      this.links.record(worker, verdict, '', 'Warning');
      this.setStatus(worker);
      return;
    }
    this.links.usage.admit(member, pod.spec.requests);
    worker.admitted = true;
    worker.runs = makeRuns(pod);
    if (pod.status.phase === 'Running') {
      // The pod ran before a reboot, so each container counts one restart.
      worker.restartsBefore += worker.runs.length;
      this.starter.order.foundDead(worker);
    }
    worker.step = this.nextSerial();
    this.#sim.schedule(this.#syncPodNs, this.#stepType, worker.slot, worker.step * KINDS + BEGIN);
  }

  #resume(member: number, pod: Pod, left: SurvivingPod | undefined): PodWorker {
    const worker = this.#make(member, pod);
    resume(this, worker, left, this.#sim.nowNs);
    for (const crashes of this.#crashes) this.#crashRunning(worker, crashes);
    return worker;
  }

  /** Returns a pod's container states, creating them on first use for an adopted pod. */
  runsOf(worker: PodWorker): ContainerRun[] {
    if (worker.runs !== null) return worker.runs;
    worker.runs = makeRuns(worker.pod);
    for (const run of worker.runs) {
      resumeRun(run, worker.status);
      this.goesOn(worker, run);
    }
    return worker.runs;
  }

  /** Schedules the exit of an adopted container that has a finite run time. */
  goesOn(worker: PodWorker, run: ContainerRun): void {
    run.serial = this.nextSerial();
    const endNs = run.startNs + run.container.behaviour.runsForNs;
    if (run.state !== 'running' || endNs === Number.POSITIVE_INFINITY) return;
    this.#containerAt(worker, run, EXIT, Math.max(this.#sim.nowNs, endNs));
  }

  #make(member: number, pod: Pod): PodWorker {
    return this.table.add(member, this.nextSerial(), pod, this.#sim.nowNs);
  }

  /** Frees the pod's worker. If `keeps`, its containers keep running. */
  release(worker: PodWorker, keeps = false): void {
    if (this.table.at(worker.slot) !== worker) return;
    if (keeps) worker.serves = false;
    else this.metrics.serves(worker, false);
    this.metrics.ended(worker);
    this.leaveNode(worker);
    this.links.forgetEvents(worker);
    this.table.remove(worker);
  }

  /** Frees the node resources that the pod holds. */
  leaveNode(worker: PodWorker): void {
    if (!worker.admitted) return;
    worker.admitted = false;
    if (!worker.removed) this.links.usage.leave(worker.member, worker.pod.spec.requests);
    this.links.volumes.end(worker);
    const runs = worker.runs;
    if (runs === null) {
      // An adopted pod may have no container states yet.
      for (const container of worker.pod.spec.containers) {
        this.links.usage.use(worker.member, -container.behaviour.memoryUseBytes);
        this.links.pleg.containers(worker.member, -1);
      }
      return;
    }
    for (const run of runs) if (run.state === 'running') this.exited(worker, run, 137);
  }

  // --- syncs ------------------------------------------------------------------------------------

  #step(slot: number, code: number): void {
    const worker = this.workerOf(slot);
    if (worker === null || worker.step !== Math.floor(code / KINDS)) return;
    if (code % KINDS === RETRY) {
      this.sync(worker);
      return;
    }
    worker.beganNs = this.#sim.nowNs;
    worker.busy = true;
    this.links.observer.podStage(worker.pod.meta.uid, 'started', worker.beganNs);
    this.metrics.began(worker);
    worker.status = changedStatus(worker.status, { startNs: worker.beganNs });
    worker.version++;
    this.links.status.update(worker);
    this.links.volumes.begin(worker);
  }

  /** Handles a PLEG event: schedules probe results for new containers and syncs the pod. */
  seen(slot: number): void {
    const worker = this.workerOf(slot);
    if (worker === null || worker.runs === null) return;
    if (worker.state === 'terminating') {
      this.stopper.seen(worker);
      return;
    }
    const { nowNs } = this.#sim;
    for (const run of worker.runs) {
      if (run.state !== 'running' || !Number.isNaN(run.seenNs)) continue;
      run.seenNs = nowNs;
      const times = { workersNs: worker.beganNs, startNs: run.startNs, seenNs: nowNs };
      const { shiftsReadiness } = this.links.group.kubelet;
      const readyNs = readyAtNs(run.container, times, shiftsReadiness);
      const killNs = killedAtNs(run.container, times);
      for (const atNs of failuresAtNs(run.container, times, shiftsReadiness)) {
        if (atNs <= killNs) this.#containerAt(worker, run, UNHEALTHY, atNs);
      }
      if (readyNs <= nowNs) run.ready = true;
      else if (readyNs < killNs && !run.ready) this.#containerAt(worker, run, READY, readyNs);
      if (killNs < Number.POSITIVE_INFINITY) this.#containerAt(worker, run, KILL, killNs);
      const startedNs = isSidecar(run) ? startedAtNs(run.container, times) : nowNs;
      if (startedNs <= nowNs) run.started = true;
      else if (startedNs < killNs) this.#containerAt(worker, run, STARTED, startedNs);
    }
    this.sync(worker);
  }

  /** Syncs the pod, or queues another sync if one is in progress. */
  sync(worker: PodWorker): void {
    if (worker.busy) {
      worker.resync = true;
      return;
    }
    if (worker.state !== 'running') return;
    const runs = this.runsOf(worker);
    if (hasEnded(worker, runs)) {
      this.stopper.finish(worker);
      return;
    }
    this.setStatus(worker);
    this.next(worker, 0);
  }

  /** Starts the first startable container at index `from` or later, or ends the sync. */
  next(worker: PodWorker, from: number): void {
    const runs = this.runsOf(worker);
    for (let i = from; i < runs.length; i++) {
      const run = runs[i];
      const wanted =
        run.state === 'waiting' || (run.state === 'exited' && restarts(run, worker.pod));
      if (wanted) {
        if (this.starter.mayStart(worker, run)) {
          this.starter.start(worker, i);
          return;
        }
        worker.retry = true;
        this.starter.recordBackoff(worker, run);
      }
      if (blocksNextContainer(runs, i)) break;
    }
    this.endSync(worker);
  }

  /** Ends the sync. Schedules a retry if a container failed or is in back-off. */
  endSync(worker: PodWorker): void {
    if (worker.busy && !worker.retry) this.links.pleg.requestRelist(worker.member, worker.slot);
    worker.busy = false;
    if (worker.retry) {
      worker.retry = false;
      this.setStatus(worker);
      this.retryLater(worker);
    }
    if (worker.resync) {
      worker.resync = false;
      this.sync(worker);
    }
  }

  /** pod_workers.go: a sync that failed is repeated after 10 to 15 s, or by its back-off. */
  retryLater(worker: PodWorker): void {
    worker.step = this.nextSerial();
    const delayNs = this.starter.syncAgainNs(worker);
    this.#sim.schedule(delayNs, this.#stepType, worker.slot, worker.step * KINDS + RETRY);
  }

  /** Recomputes the pod status and queues an API update if it changed. */
  setStatus(worker: PodWorker): void {
    const { nowNs } = this.#sim;
    const before = worker.status;
    const status = statusOf(
      worker,
      worker.runs ?? [],
      nowNs,
      this.links.clockErrorNs(worker.member),
    );
    // Record this even if the status is unchanged, as for a pod revived by an etcd restore.
    this.metrics.serves(worker, status.ready && worker.state !== 'terminating');
    if (sameStatus(before, status)) return;
    worker.status = status;
    worker.version++;
    // After a reboot, the phase in the API is still Running.
    const isNew = before.phase !== 'Running' || (!worker.counted && worker.state === 'running');
    if (status.phase === 'Running' && isNew) this.metrics.started(worker);
    if (status.ready) this.links.observer.podStage(worker.pod.meta.uid, 'ready', nowNs);
    this.links.status.update(worker);
  }

  // --- containers -------------------------------------------------------------------------------

  /** Marks a container as running and schedules any exit, OOM kill or crash. */
  running(worker: PodWorker, run: ContainerRun): void {
    const { nowNs } = this.#sim;
    const { behaviour, limits } = run.container;
    beginRun(run, nowNs);
    run.serial = this.nextSerial();
    this.links.pleg.containers(worker.member, 1);
    this.links.usage.use(worker.member, behaviour.memoryUseBytes);
    this.links.memoryChanged(worker.member);
    const isLimited = limits !== null && limits.memoryBytes > 0;
    if (isLimited && behaviour.memoryUseBytes > limits.memoryBytes) {
      this.#containerAt(worker, run, OOM, nowNs + OOM_AFTER_NS);
    } else if (behaviour.runsForNs < Number.POSITIVE_INFINITY) {
      this.#containerAt(worker, run, EXIT, nowNs + behaviour.runsForNs);
    }
    for (const crashes of this.#crashes) {
      const crashNs = crashes.runsNs(worker.pod);
      if (crashNs !== null) this.#containerAt(worker, run, CRASH, nowNs + crashNs);
    }
    this.links.pleg.changed(worker.member, worker.slot);
  }

  exited(worker: PodWorker, run: ContainerRun, exitCode: number): void {
    run.state = 'exited';
    run.serial = 0;
    run.ready = false;
    run.exitCode = exitCode;
    run.exitedNs = this.#sim.nowNs;
    if (!isFinalInit(run)) this.metrics.serves(worker, false);
    this.links.pleg.containers(worker.member, -1);
    this.links.usage.use(worker.member, -run.container.behaviour.memoryUseBytes);
  }

  #containerAt(worker: PodWorker, run: ContainerRun, kind: number, atNs: number): void {
    this.#sim.scheduleAt(atNs, this.#containerType, worker.slot, run.serial * KINDS + kind);
  }

  #container(slot: number, code: number): void {
    const worker = this.workerOf(slot);
    const serial = Math.floor(code / KINDS);
    const run = worker?.runs?.find((r) => r.serial === serial && r.state === 'running');
    if (worker === null || run === undefined) return;
    switch (code % KINDS) {
      case READY:
        run.ready = true;
        if (worker.state === 'running') this.setStatus(worker);
        return;
      case STARTED:
        run.started = true;
        this.sync(worker);
        return;
      case UNHEALTHY:
        this.links.record(worker, 'Unhealthy', run.container.name, 'Warning');
        return;
      case KILL: {
        this.links.record(worker, 'Killing', run.container.name);
        const waitNs = stopNs(run.container, worker.pod.spec.terminationGraceNs);
        this.#containerAt(worker, run, KILLED, this.#sim.nowNs + waitNs);
        return;
      }
      default: {
        this.exited(worker, run, exitCodeOf(run, code % KINDS));
        this.links.pleg.changed(worker.member, slot);
      }
    }
  }
}

function exitCodeOf({ container }: ContainerRun, kind: number): number {
  if (kind === EXIT) return container.behaviour.exitCode;
  return kind === CRASH ? 1 : 137;
}
