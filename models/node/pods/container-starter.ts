/**
 * Starts a pod's containers: sandbox, network, then image, create and start for each container in
 * turn (kuberuntime_manager.go SyncPod, startContainer).
 *
 * A runtime call fails if it takes longer than runtimeRequestTimeout (twice that for a sandbox,
 * cri-client remote_runtime.go). The runtime rejects the kubelet's retries until it has finished
 * the call, so the model handles the failure when the call ends.
 */
import { createSampler, type Sampler } from '../../../engine/dist/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import { minorVersion } from '../../../spec/objects/index.ts';
import { Backoff, SyncRetries } from '../../machine/index.ts';
import type { PullOutcome } from '../runtime/image-puller.ts';
import { NetworkPlugin } from '../runtime/network-plugin.ts';
import { CreationOrder } from './creation-order.ts';
import {
  blocksNextContainer,
  type ContainerRun,
  isFinalInit,
  type PodWorker,
} from './pod-worker.ts';
import type { PodWorkers } from './pod-workers.ts';

const SANDBOX = 0;
const CNI = 1;
const CREATED = 2;
const STARTED = 3;
const AGAIN = 4;
const KINDS = 8;

export class ContainerStarter {
  /** Null if the scenario configures no network plugin. */
  readonly plugin: NetworkPlugin | null;
  readonly order: CreationOrder;
  readonly #pods: PodWorkers;
  readonly #sim: ModelContext['sim'];
  readonly #doneType: number;
  readonly #sandbox: Sampler;
  readonly #cni: Sampler;
  readonly #create: Sampler;
  readonly #start: Sampler;
  readonly #retries: SyncRetries;
  readonly #image: { readonly initialNs: number; readonly maxNs: number };
  readonly #timeoutNs: number;
  readonly #transientRetryNs: number;

  constructor(ctx: ModelContext, name: string, pods: PodWorkers) {
    const { sim, constants } = ctx;
    const { runtime } = pods.links.group;
    this.#pods = pods;
    this.#sim = sim;
    this.#timeoutNs = pods.links.group.kubelet.runtimeTimeoutNs;
    this.#sandbox = createSampler(runtime.sandbox, sim.stream(`${name}/sandbox`));
    this.#cni = createSampler(runtime.cni, sim.stream(`${name}/cni`));
    this.#create = createSampler(runtime.create, sim.stream(`${name}/create`));
    this.#start = createSampler(runtime.start, sim.stream(`${name}/start`));
    const { version, group } = pods.links;
    this.plugin = group.networkPlugin ? new NetworkPlugin(ctx, name, pods, this.#cni) : null;
    this.order = new CreationOrder(sim, pods.links);
    this.#retries = new SyncRetries(
      constants,
      minorVersion(version),
      group.kubelet.syncFrequencyNs,
    );
    this.#image = {
      initialNs: constants.get('kubelet.imageBackoffNs'),
      maxNs: constants.get('kubelet.imageBackoffMaxNs'),
    };
    this.#transientRetryNs = constants.get('kubelet.transientRetryNs');
    this.#doneType = sim.eventType(`${name}/runtimeDone`, (slot, code) => this.#done(slot, code));
  }

  /** Creates the sandbox. Called once the volumes are mounted. */
  sandbox(worker: PodWorker): void {
    const { links } = this.#pods;
    const needsNetwork = this.plugin?.serves(worker) ?? !worker.pod.spec.hostNetwork;
    if (needsNetwork && !links.hasNetwork(worker.member)) {
      this.#awaitNetwork(worker);
      return;
    }
    worker.volumesMissing = 0;
    links.observer.podStage(worker.pod.meta.uid, 'volumesMounted', this.#sim.nowNs);
    if (this.order.create('sandbox', worker)) {
      this.#run(worker, SANDBOX, this.#sandbox);
      return;
    }
    this.#pods.setStatus(worker);
    this.#sandboxFailed(worker);
  }

  /** NetworkNotReady is a transient error (kubelet.go SyncPod, pod_workers.go completeWork). */
  #awaitNetwork(worker: PodWorker): void {
    this.#pods.links.record(worker, 'NetworkNotReady', '', 'Warning');
    this.#sandboxLater(worker, this.#transientRetryNs);
  }

  /** The network plugin has set the sandbox up, or has failed to. */
  networkDone(worker: PodWorker, isUp: boolean): void {
    if (isUp) this.#sim.schedule(0, this.#doneType, worker.slot, worker.step * KINDS + CNI);
    else this.#sandboxFailed(worker);
  }

  #sandboxFailed(worker: PodWorker): void {
    this.#pods.links.record(worker, 'FailedCreatePodSandBox', '', 'Warning');
    this.#sandboxLater(worker);
  }

  #sandboxLater(worker: PodWorker, periodNs = this.#retries.periodNs()): void {
    worker.step = this.#pods.nextSerial();
    const delayNs = this.#retries.delayNs(periodNs, this.#pods.links.draw());
    this.#sim.schedule(delayNs, this.#doneType, worker.slot, worker.step * KINDS + AGAIN);
  }

  /** Whether the back-offs allow the container to start. If not, sets its waiting reason. */
  mayStart({ member }: PodWorker, run: ContainerRun): boolean {
    const { nowNs } = this.#sim;
    if (run.pullBackoff?.isWaiting(nowNs, run.pullFailedNs) && this.#needsPull(member, run)) {
      run.waiting = 'ImagePullBackOff';
      return false;
    }
    if (run.state === 'exited' && run.backoff?.isWaiting(nowNs, run.exitedNs)) {
      run.waiting = 'CrashLoopBackOff';
      return false;
    }
    return true;
  }

  mountFailed(worker: PodWorker, volume: string): void {
    this.#pods.links.record(worker, 'FailedMount', volume, 'Warning');
  }

  /** Records back-off events. An image pull back-off is also a `startContainer` error. */
  recordBackoff(worker: PodWorker, { container, waiting }: ContainerRun): void {
    const { links } = this.#pods;
    const isOfPull = waiting === 'ImagePullBackOff';
    links.record(worker, 'BackOff', container.name, isOfPull ? 'Normal' : 'Warning');
    if (isOfPull) links.record(worker, 'Failed', `${container.name}/${waiting}`, 'Warning');
  }

  /** Returns the retry delay after a failed sync. */
  syncAgainNs(worker: PodWorker): number {
    const periodNs = this.#retries.periodNs(this.#backoffLeftNs(worker));
    return this.#retries.delayNs(periodNs, this.#pods.links.draw());
  }

  /** Time until the earliest crash back-off ends. Pull back-offs do not report their end. */
  #backoffLeftNs(worker: PodWorker): number {
    let firstNs = Number.POSITIVE_INFINITY;
    for (const { waiting, backoff, exitedNs } of this.#pods.runsOf(worker)) {
      if (waiting !== 'CrashLoopBackOff') continue;
      const leftNs = exitedNs + (backoff?.waitNs(exitedNs) ?? 0) - this.#sim.nowNs;
      if (leftNs > 0) firstNs = Math.min(firstNs, leftNs);
    }
    return firstNs;
  }

  /** Overrides the back-off: another pod may have pulled the image (`EnsureImageExists`). */
  #needsPull(member: number, { container }: ContainerRun): boolean {
    const { image, imagePullPolicy } = container;
    return imagePullPolicy === 'Always' || !this.#pods.links.images.isPresent(member, image);
  }

  start(worker: PodWorker, index: number): void {
    const { links } = this.#pods;
    const run = this.#pods.runsOf(worker)[index];
    if (run.state === 'exited') {
      run.backoff ??= this.#retries.crashBackoff();
      run.backoff.next(run.exitedNs, this.#sim.nowNs);
    }
    worker.busy = true;
    worker.starting = index;
    const { image, imagePullPolicy } = run.container;
    const needsPull = this.#needsPull(worker.member, run);
    if (imagePullPolicy === 'Never' && needsPull) {
      this.#failed(worker, run, 'ErrImageNeverPull');
    } else if (needsPull) {
      links.record(worker, 'Pulling', run.container.name);
      if (Number.isNaN(worker.pullSinceNs)) worker.pullSinceNs = this.#sim.nowNs;
      if (Number.isNaN(worker.pullingSinceNs)) worker.pullingSinceNs = this.#sim.nowNs;
      worker.step = this.#pods.nextSerial();
      links.images.pull(worker.member, image, worker.slot, worker.step);
    } else {
      this.#createNext(worker);
    }
  }

  /** Handles the outcome of an image pull. */
  pulled(slot: number, step: number, outcome: PullOutcome): void {
    const worker = this.#pods.workerOf(slot);
    if (worker === null || worker.step !== step || worker.starting < 0) return;
    const run = this.#pods.runsOf(worker)[worker.starting];
    const { nowNs } = this.#sim;
    if (outcome === 'failed') {
      run.pullBackoff ??= new Backoff(this.#image);
      run.pullBackoff.next(nowNs);
      run.pullFailedNs = nowNs;
      // Both `pullImage` (image_manager.go) and `startContainer` record a Failed event.
      this.#pods.links.record(worker, 'Failed', `${run.container.name}/pull`, 'Warning');
      this.#failed(worker, run, 'ErrImagePull');
      return;
    }
    worker.pulledUntilNs = nowNs;
    this.#pods.links.pulledImage(worker.member, run.container.image);
    this.#createNext(worker);
  }

  #failed(worker: PodWorker, run: ContainerRun, reason: ContainerRun['waiting']): void {
    run.waiting = reason;
    this.#pods.links.record(worker, 'Failed', run.container.name, 'Warning');
    const index = worker.starting;
    worker.starting = -1;
    worker.retry = true;
    this.#pods.setStatus(worker);
    // A failed container blocks only the containers that must wait for it.
    if (blocksNextContainer(this.#pods.runsOf(worker), index)) this.#pods.endSync(worker);
    else this.#pods.next(worker, index + 1);
  }

  #createNext(worker: PodWorker): void {
    const runs = this.#pods.runsOf(worker);
    this.#pods.links.record(worker, 'Pulled', runs[worker.starting].container.name);
    if (!Number.isNaN(worker.pullingSinceNs)) this.#hasImage(worker, runs);
    if (worker.starting === runs.length - 1) {
      const { observer } = this.#pods.links;
      observer.podStage(worker.pod.meta.uid, 'imagesPulled', this.#sim.nowNs);
    }
    if (this.order.create('container', worker)) this.#run(worker, CREATED, this.#create);
    else this.#failed(worker, runs[worker.starting], 'CreateContainerError');
  }

  /**
   * Records pull time, from the first attempt until any pod has pulled the image. Timing continues
   * if another container is still retrying its pull (pod_startup_latency_tracker.go
   * `RecordImageFinishedPulling`).
   */
  #hasImage(worker: PodWorker, runs: readonly ContainerRun[]): void {
    const { nowNs } = this.#sim;
    const tookNs = nowNs - worker.pullingSinceNs;
    worker.pullsNs += tookNs;
    this.#pods.links.observer.podExcused(worker.pod.meta.uid, tookNs);
    const goesOn = runs.some(
      ({ state, pullBackoff }, i) =>
        i !== worker.starting && state === 'waiting' && pullBackoff !== null,
    );
    worker.pullingSinceNs = goesOn ? nowNs : Number.NaN;
  }

  /** Excludes the init container run that preceded this start from the pod's startup latency. */
  #excuseInit(worker: PodWorker, runs: readonly ContainerRun[], index: number): void {
    const before = runs[index].state === 'exited' ? index : index - 1;
    if (before < 0 || !isFinalInit(runs[before])) return;
    const ranNs = runs[before].exitedNs - runs[before].startNs;
    if (ranNs > 0) this.#pods.links.observer.podExcused(worker.pod.meta.uid, ranNs);
  }

  #run(worker: PodWorker, kind: number, sampler: Sampler): void {
    worker.step = this.#pods.nextSerial();
    worker.operationNs = this.#sim.nowNs;
    const serviceNs = sampler.next(this.#sim.nowNs);
    const code = worker.step * KINDS + kind;
    const { runtime } = this.#pods.links;
    runtime.request(worker.member, serviceNs, this.#doneType, worker.slot, code);
  }

  #done(slot: number, code: number): void {
    const worker = this.#pods.workerOf(slot);
    if (worker === null || worker.step !== Math.floor(code / KINDS)) return;
    const { nowNs } = this.#sim;
    const { metrics, links } = this.#pods;
    const kind = code % KINDS;
    if (kind !== AGAIN && this.#timedOut(worker, kind)) return;
    switch (kind) {
      case SANDBOX:
        if (this.plugin?.serves(worker)) {
          this.plugin.add(worker);
          return;
        }
        if (!worker.pod.spec.hostNetwork) {
          const sinceNs = worker.operationNs;
          this.#run(worker, CNI, this.#cni);
          worker.operationNs = sinceNs;
          return;
        }
        this.#hasSandbox(worker);
        return;
      case CNI:
        this.#hasSandbox(worker);
        return;
      case AGAIN:
        this.sandbox(worker);
        return;
      case CREATED:
        metrics.operation('create_container', nowNs - worker.operationNs);
        links.record(worker, 'Created', this.#nameOf(worker));
        this.#run(worker, STARTED, this.#start);
        return;
      default:
        metrics.operation('start_container', nowNs - worker.operationNs);
        links.record(worker, 'Started', this.#nameOf(worker));
        this.#started(worker);
    }
  }

  #timedOut(worker: PodWorker, kind: number): boolean {
    const ofSandbox = kind === SANDBOX || kind === CNI;
    const tookNs = this.#sim.nowNs - worker.operationNs;
    if (tookNs <= (ofSandbox ? 2 : 1) * this.#timeoutNs) return false;
    if (ofSandbox) {
      if (kind === CNI) this.plugin?.remove(worker);
      this.#sandboxFailed(worker);
      return true;
    }
    const run = this.#pods.runsOf(worker)[worker.starting];
    this.#failed(worker, run, kind === CREATED ? 'CreateContainerError' : 'RunContainerError');
    return true;
  }

  /** The container that is being started. */
  #nameOf(worker: PodWorker): string {
    return this.#pods.runsOf(worker)[worker.starting].container.name;
  }

  #hasSandbox(worker: PodWorker): void {
    const { metrics, links } = this.#pods;
    metrics.operation('run_podsandbox', this.#sim.nowNs - worker.operationNs);
    links.observer.podStage(worker.pod.meta.uid, 'sandboxReady', this.#sim.nowNs);
    worker.hasSandbox = true;
    worker.state = 'running';
    if (links.group.kubelet.reportsSandbox) {
      worker.version++;
      links.status.update(worker);
    }
    links.pleg.changed(worker.member, worker.slot);
    this.#pods.next(worker, 0);
  }

  #started(worker: PodWorker): void {
    const runs = this.#pods.runsOf(worker);
    const index = worker.starting;
    const run = runs[index];
    worker.starting = -1;
    this.#excuseInit(worker, runs, index);
    if (run.state === 'exited') run.restarts++;
    this.#pods.running(worker, run);
    this.plugin?.containerStarted(worker);
    if (index === runs.length - 1 && Number.isNaN(worker.startedNs)) {
      worker.startedNs = this.#sim.nowNs;
      const { observer } = this.#pods.links;
      observer.podStage(worker.pod.meta.uid, 'containersStarted', worker.startedNs);
    }
    // The same sync starts the next container, unless it must wait for this one.
    if (blocksNextContainer(runs, index)) this.#pods.endSync(worker);
    else this.#pods.next(worker, index + 1);
  }
}
