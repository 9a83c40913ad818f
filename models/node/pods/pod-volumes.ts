/**
 * Models the API reads needed before a pod's volumes can be mounted. A service account needs a
 * token (one call) and the cluster CA ConfigMap. The kubelet lists and watches each ConfigMap and
 * Secret while a pod on the node uses it (pkg/kubelet/util/manager watch_based_manager.go), or GETs
 * it every time. It ends the watch of an immutable one. A claim is read and its volume must be
 * attached (attached-volumes.ts); both are read again while the pod runs (claim-rereads.ts).
 *
 * A pod does not start while an object that it needs is deleted, unless its source is optional.
 *
 * The volume manager polls every 100 ms and the pod worker every 300 ms, so a few milliseconds of
 * work take 300 ms.
 *
 * Not modelled: undeclared objects (treated as present), device paths, resizing, the disk
 * cost of mounting, the back-off shared by token and CA, the event for an unreadable claim. Mounts
 * that timed out waiting for a list are recorded when it arrives. The initial nodes share one watch
 * per object, on the first node's connection. It ends with that kubelet and is charged for the
 * others until then.
 */
import { mixUniform, type Stream } from '../../../engine/core/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import {
  type ApiCall,
  type ApiResult,
  claimPathOf,
  type KubeObject,
  mountsClaims,
  type OpaqueObject,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  pathOf,
  type ResourceName,
  type WatchEvent,
} from '../../../spec/objects/index.ts';
import type { KubeletScenario } from '../../../spec/scenario/index.ts';
import { isSuccess, type Reflector, type ReflectorSink } from '../../client-go/index.ts';
import { AttachedVolumes, volumeRetryNs } from '../attached-volumes.ts';
import type { Op, OpTable } from '../op-table.ts';
import { ClaimRereads, REREAD } from './claim-rereads.ts';
import { InitialMounts, type ObjectName, objectsOf, usesToken } from './mounted-objects.ts';
import type { PodWorker } from './pod-worker.ts';

/** Bytes of a TokenRequest. */
const TOKEN_BYTES = 400;
/** How long a mount waits for its object's first list (watch_based_manager.go `Get`). */
const LIST_WAIT_NS = 1e9;

export interface VolumesOptions {
  readonly name: string;
  readonly strategy: KubeletScenario['configMapStrategy'];
  readonly syncFrequencyNs: number;
  readonly ops: OpTable;
  readonly send: (member: number, call: ApiCall, op: number) => void;
  readonly workerOf: (slot: number) => PodWorker | null;
  /** Lists and watches one object with a member's client. */
  readonly watch: (
    member: number,
    resource: ResourceName,
    namespace: string,
    name: string,
    members: number,
    sink: ReflectorSink,
  ) => Reflector;
  /** Returns the object if it exists at time 0. */
  readonly initial?: (
    resource: ResourceName,
    namespace: string,
    name: string,
  ) => KubeObject | undefined;
  /** Called when the node's set of volumes in use changes. */
  readonly inUseChanged: (member: number) => void;
  /** Records an Event per failed mount (operation_generator.go `GenerateMountVolumeFunc`). */
  readonly mountFailed: (worker: PodWorker, volume: string) => void;
  /** All volumes are mounted. */
  readonly mounted: (worker: PodWorker) => void;
}

/** A ConfigMap or Secret in use on a node. */
interface Watched {
  /** Pods of the node that use it. */
  users: number;
  ready: boolean;
  /** Pod workers that wait for this object, as pairs of slot and serial number. */
  waiting: number[];
  reflector: Reflector | null;
}

export class PodVolumes {
  readonly attached: AttachedVolumes;
  readonly #rereads: ClaimRereads;
  readonly #o: VolumesOptions;
  readonly #sim: ModelContext['sim'];
  readonly #stream: number;
  /** By member, then `resource/path`. */
  readonly #watched = new Map<number, Map<string, Watched>>();
  readonly #initial = new InitialMounts();
  /** Watches shared by several nodes, keyed by the node whose client runs them. */
  readonly #shared = new Map<number, Reflector[]>();
  /** The objects of time 0 that a watch of any node has found to be deleted, by `watchKey`. */
  readonly #deleted = new Set<string>();
  /** Failed reads that await a retry, by id. */
  readonly #unread = new Map<number, Op>();
  readonly #rereadType: number;
  readonly #mountedType: number;
  readonly #retryType: number;
  readonly #foundType: number;
  readonly #mountNs: number;
  readonly #reconcileNs: number;
  readonly #pollNs: number;
  #draws = 0;
  #unreadIds = 0;

  constructor(ctx: ModelContext, stream: Stream, options: VolumesOptions) {
    const { sim, constants } = ctx;
    this.#o = options;
    this.#sim = sim;
    this.#stream = stream.u32();
    this.#rereads = new ClaimRereads(ctx, stream.u32(), options);
    this.#mountNs = constants.get('kubelet.mountNs');
    this.#reconcileNs = constants.get('kubelet.volumeReconcileNs');
    this.#pollNs = constants.get('kubelet.volumePollNs');
    this.attached = new AttachedVolumes(ctx, {
      ...options,
      waiting: (slot, serial) => this.#worker(slot, serial),
      attached: (worker) => this.#here(worker),
    });
    this.#mountedType = sim.eventType(`${options.name}/mounted`, (slot, serial) => {
      const worker = this.#worker(slot, serial);
      if (worker === null) return;
      this.#rereads.follow(worker, 'now');
      options.mounted(worker);
    });
    this.#rereadType = sim.eventType(`${options.name}/claimRetry`, (id) => this.#reread(id));
    this.#retryType = sim.eventType(`${options.name}/volumeRetry`, (slot, serial) => {
      const worker = this.#worker(slot, serial);
      if (worker !== null) this.#token(worker);
    });
    this.#foundType = sim.eventType(`${options.name}/volumeFound`, (slot, serial) => {
      const worker = this.#worker(slot, serial);
      if (worker !== null) this.#here(worker);
    });
  }

  /** Asks for everything that the pod's volumes need. */
  begin(worker: PodWorker): void {
    const { spec } = worker.pod;
    worker.volumesMissing = 1;
    if (usesToken(spec)) {
      worker.volumesMissing++;
      this.#token(worker);
    }
    worker.watches = this.#o.strategy === 'Watch';
    const objects = objectsOf(worker.pod);
    for (let index = 0; index < objects.length; index++) {
      worker.volumesMissing++;
      if (this.#object(worker, objects[index], index)) this.#here(worker);
    }
    for (let index = 0; index < spec.volumes.length; index++) {
      if (spec.volumes[index].kind !== 'persistentVolumeClaim') continue;
      worker.volumesMissing++;
      this.#readClaim(worker, index);
    }
    // NodePrepareResources: each claim is read again before its driver is asked.
    for (let index = 0; index < (spec.deviceClaims?.length ?? 0); index++) {
      worker.volumesMissing++;
      this.#get(worker, objects.length + index);
    }
    this.#here(worker);
  }

  /** Releases the pod's ConfigMaps and Secrets, and stops watches that no other pod uses. */
  end(worker: PodWorker): void {
    if (!worker.watches) return;
    worker.watches = false;
    const watched = this.#watchedOf(worker.member, worker.pod.meta.namespace);
    for (const { resource, name } of objectsOf(worker.pod)) {
      const key = watchKey(resource, worker.pod.meta.namespace, name);
      const object = watched.get(key);
      if (object === undefined || --object.users > 0) continue;
      object.reflector?.end();
      watched.delete(key);
    }
  }

  /** Called when the pod's volumes have been unmounted. */
  unmounted({ member, pod }: PodWorker): void {
    const isAttached = mountsClaims(pod.spec);
    if (isAttached) this.#o.inUseChanged(member);
  }

  /** Registers the objects of a pod that is running at time 0. `flush` starts the watches. */
  resume(worker: PodWorker): void {
    this.#rereads.follow(worker, 'earlier');
    worker.watches = this.resumeWatches(worker.member, worker.pod);
  }

  /** Like `resume`, for a pod without claims. Returns whether its objects are watched. */
  resumeWatches(member: number, pod: Pod): boolean {
    if (this.#o.strategy !== 'Watch') return false;
    this.#initial.add(member, pod);
    return true;
  }

  /**
   * A new kubelet finds the pod running. Its caches are empty, and it sets up the volumes again
   * (volumemanager: reconstructed volumes are uncertain); the containers wait for none of it.
   */
  remount(worker: PodWorker): void {
    const { pod } = worker;
    this.#rereads.follow(worker, 'never');
    if (usesToken(pod.spec)) this.#token(worker);
    worker.watches = this.#o.strategy === 'Watch';
    for (const [index, object] of objectsOf(pod).entries()) this.#object(worker, object, index);
  }

  /** Starts one shared watch per object for all nodes that use it at time 0. */
  flush(): void {
    for (const cohort of this.#initial.takeCohorts()) {
      const { firstMember: member, resource, namespace, name, members } = cohort;
      if (isImmutable(this.#o.initial?.(resource, namespace, name))) continue;
      const sink = new Presence((exists) => this.#see(namespace, cohort, exists));
      const reflector = this.#o.watch(member, resource, namespace, name, members, sink);
      reflector.start(true);
      if (this.#shared.get(member)?.push(reflector) === undefined) {
        this.#shared.set(member, [reflector]);
      }
    }
  }

  /** Stops a node's watches when its kubelet exits. */
  clear(member: number): void {
    for (const { reflector } of this.#watched.get(member)?.values() ?? []) reflector?.end();
    this.#watched.delete(member);
    this.#initial.clear(member);
    for (const reflector of this.#shared.get(member) ?? []) reflector.end();
    this.#shared.delete(member);
    this.attached.clear(member);
  }

  onResult(op: Op, result: ApiResult): void {
    if (op.detail === REREAD) {
      this.#rereads.onResult(op, result);
      return;
    }
    const worker = this.#worker(op.slot, op.serial);
    if (worker === null) return;
    const ok = isSuccess(result);
    if (op.kind === 'token' && !ok && result.code !== 404) {
      worker.tokenTries++;
      this.#o.mountFailed(worker, 'token');
      this.#sim.schedule(volumeRetryNs(op.detail), this.#retryType, op.slot, op.serial);
    } else if (op.kind === 'claim' && ok && result.object !== null) {
      this.#claimed(worker, op.detail, result);
    } else if (op.kind === 'claim' && !ok && result.code !== 404) {
      // Retry in the next loop (desired_state_of_world_populator.go `processPodVolumes`).
      this.#rereadAfter(this.#reconcileNs, { ...op });
    } else if (op.kind === 'config' && !ok && (result.code !== 404 || this.#misses(worker, op))) {
      this.#notGot(worker, op);
    } else this.#here(worker);
  }

  /** For a GET that found nothing. A scenario need not declare what its pods mount. */
  #misses({ pod }: PodWorker, { detail }: Op): boolean {
    const object = objectsOf(pod).at(detail % getsOf(pod).length);
    if (object === undefined || object.isOptional) return false;
    return this.#o.initial?.(object.resource, pod.meta.namespace, object.name) !== undefined;
  }

  #see(namespace: string, { resource, name }: ObjectName, exists: boolean): void {
    if (exists && this.#deleted.size === 0) return;
    const key = watchKey(resource, namespace, name);
    if (exists) this.#deleted.delete(key);
    else if (this.#o.initial?.(resource, namespace, name)) this.#deleted.add(key);
  }

  /** Returns true if the pod needs a deleted object. It then tries again after the back-off. */
  #awaitsDeleted(worker: PodWorker): boolean {
    if (this.#deleted.size === 0) return false;
    const { pod, beganNs, slot, serial } = worker;
    const { namespace } = pod.meta;
    const missing = objectsOf(pod).find(
      ({ resource, name, isOptional }) =>
        !isOptional && this.#deleted.has(watchKey(resource, namespace, name)),
    );
    if (missing === undefined) return false;
    this.#o.mountFailed(worker, pathOf(namespace, missing.name));
    // A back-off that doubles is as long as the time waited so far, plus its first step.
    const delayNs = this.#sim.nowNs - beganNs + volumeRetryNs(0);
    this.#sim.schedule(Math.min(delayNs, volumeRetryNs(Infinity)), this.#foundType, slot, serial);
    return true;
  }

  #worker(slot: number, serial: number): PodWorker | null {
    const worker = this.#o.workerOf(slot);
    return worker !== null && worker.serial === serial && worker.volumesMissing > 0 ? worker : null;
  }

  /** Counts one dependency as ready. After the last, waits for the mount and the worker's poll. */
  #here(worker: PodWorker): void {
    worker.volumesMissing--;
    if (worker.volumesMissing > 0) return;
    worker.volumesMissing = 1;
    if (this.#awaitsDeleted(worker)) return;
    const { spec } = worker.pod;
    const none = spec.volumes.length === 0 && !usesToken(spec);
    let delayNs = 0;
    if (!none) {
      const phase = mixUniform(this.#stream, worker.serial, this.#draws++ & 0x7fffffff);
      const readyNs = this.#sim.nowNs + Math.floor(phase * this.#reconcileNs) + this.#mountNs;
      const polls = Math.ceil((readyNs - worker.beganNs) / this.#pollNs);
      delayNs = worker.beganNs + polls * this.#pollNs - this.#sim.nowNs;
    }
    this.#sim.schedule(delayNs, this.#mountedType, worker.slot, worker.serial);
  }

  #token(worker: PodWorker): void {
    const { member, slot, serial, pod, tokenTries } = worker;
    const op = this.#o.ops.begin('token', member, slot, serial, tokenTries);
    const path = pathOf(pod.meta.namespace, pod.spec.serviceAccount);
    this.#o.send(member, tokenCall(path, pod.meta.uid), op);
  }

  /** Requests a ConfigMap or Secret. Returns true if it is already cached. */
  #object(worker: PodWorker, { resource, name }: ObjectName, index: number): boolean {
    const { member, slot, serial, pod } = worker;
    const { namespace } = pod.meta;
    const path = pathOf(namespace, name);
    if (this.#o.strategy !== 'Watch') {
      this.#get(worker, index);
      return false;
    }
    const watched = this.#watchedOf(member, namespace);
    const key = watchKey(resource, namespace, name);
    let object = watched.get(key);
    if (object === undefined) {
      object = { users: 0, ready: false, waiting: [], reflector: null };
      watched.set(key, object);
      const see = (exists: boolean): void => this.#see(namespace, { resource, name }, exists);
      const sink = new FirstList(object, see, (first) => this.#listed(first, path));
      object.reflector = this.#o.watch(member, resource, namespace, name, 1, sink);
      object.reflector.start(false);
    }
    object.users++;
    if (!object.ready) object.waiting.push(slot, serial);
    return object.ready;
  }

  #listed(object: Watched, path: string): void {
    const { waiting } = object;
    object.waiting = [];
    for (let i = 0; i < waiting.length; i += 2) {
      const worker = this.#worker(waiting[i], waiting[i + 1]);
      if (worker === null) continue;
      const delayNs = this.#untilMountNs(worker, path);
      if (delayNs === 0) this.#here(worker);
      else this.#sim.schedule(delayNs, this.#foundType, worker.slot, worker.serial);
    }
  }

  /** Remaining back-off of a mount that timed out waiting for the list; 0 during an attempt. */
  #untilMountNs(worker: PodWorker, path: string): number {
    let tryNs = worker.beganNs;
    for (let failures = 0; tryNs + LIST_WAIT_NS < this.#sim.nowNs; failures++) {
      this.#o.mountFailed(worker, path);
      tryNs += LIST_WAIT_NS + volumeRetryNs(failures);
    }
    return Math.max(0, tryNs - this.#sim.nowNs);
  }

  /** `index` is a position in the pod's `spec.volumes`. */
  #readClaim(worker: PodWorker, index: number): void {
    const { meta, spec } = worker.pod;
    const volume = spec.volumes[index];
    if (volume.kind !== 'persistentVolumeClaim') return;
    this.#read(worker, index, 'persistentvolumeclaims', pathOf(meta.namespace, volume.claimName));
  }

  /** `detail` = index in `getsOf(pod)` + failures x length of that list. */
  #get({ member, slot, serial, pod }: PodWorker, detail: number): void {
    const gets = getsOf(pod);
    const op = this.#o.ops.begin('config', member, slot, serial, detail);
    this.#o.send(member, gets[detail % gets.length], op);
  }

  /**
   * Retries a failed GET. A mount backs off. A ResourceClaim waits for the next periodic sync,
   * because the failed sync returns no error (kuberuntime_manager.go `SyncPod`).
   */
  #notGot(worker: PodWorker, op: Op): void {
    const gets = getsOf(worker.pod);
    const { resource, path = '' } = gets[op.detail % gets.length];
    const isMount = resource !== 'resourceclaims';
    if (isMount) this.#o.mountFailed(worker, path);
    const failures = Math.floor(op.detail / gets.length);
    const delayNs = isMount ? volumeRetryNs(failures) : this.#rereads.periodNs();
    this.#rereadAfter(Math.round(delayNs), { ...op, detail: op.detail + gets.length });
  }

  #rereadAfter(delayNs: number, op: Op): void {
    this.#unreadIds = (this.#unreadIds + 1) % 2 ** 31;
    this.#unread.set(this.#unreadIds, op);
    this.#sim.schedule(delayNs, this.#rereadType, this.#unreadIds);
  }

  #reread(id: number): void {
    const { kind, slot, serial, detail } = this.#unread.get(id)!;
    this.#unread.delete(id);
    const worker = this.#worker(slot, serial);
    if (worker === null) return;
    if (kind === 'claim') this.#readClaim(worker, detail);
    else this.#get(worker, detail);
  }

  #read(worker: PodWorker, index: number, resource: ResourceName, path: string): void {
    const { member, slot, serial } = worker;
    const op = this.#o.ops.begin('claim', member, slot, serial, index);
    this.#o.send(member, { verb: 'get', resource, path }, op);
  }

  /** Reads a claim's volume, then waits for attachment if it needs one (`createVolumeSpec`). */
  #claimed(worker: PodWorker, index: number, result: ApiResult): void {
    const object = result.object as PersistentVolumeClaim | PersistentVolume;
    if (object.resource === 'persistentvolumeclaims' && object.spec.volumeName !== '') {
      this.#read(worker, index, 'persistentvolumes', object.spec.volumeName);
    } else if (object.resource === 'persistentvolumes' && object.spec.driver !== '') {
      this.attached.want(worker, object);
    } else this.#here(worker);
  }

  /** Returns a node's objects. Those of initial pods are added by namespace, on first use. */
  #watchedOf(member: number, namespace: string): Map<string, Watched> {
    let watched = this.#watched.get(member);
    if (watched === undefined) {
      watched = new Map();
      this.#watched.set(member, watched);
    }
    for (const pod of this.#initial.takePods(member, namespace)) {
      for (const { resource, name } of objectsOf(pod)) {
        const key = watchKey(resource, namespace, name);
        const object = watched.get(key) ?? { users: 0, ready: true, waiting: [], reflector: null };
        object.users++;
        watched.set(key, object);
      }
    }
    return watched;
  }
}

function watchKey(resource: string, namespace: string, name: string): string {
  return [resource, namespace, name].join('/');
}

function isImmutable(object: KubeObject | undefined): boolean {
  // The cast is safe, because kubelets mount only ConfigMaps and Secrets.
  return (object as OpaqueObject | undefined)?.isImmutable === true;
}

/** Reports whether the one object of a watch exists. */
class Presence implements ReflectorSink {
  readonly #see: (exists: boolean) => void;

  constructor(see: (exists: boolean) => void) {
    this.#see = see;
  }

  replace(items: readonly KubeObject[]): void {
    this.#see(items.length > 0);
  }

  events(events: readonly WatchEvent[]): void {
    for (const { type } of events) this.#see(type !== 'DELETED');
  }
}

class FirstList extends Presence {
  readonly #object: Watched;
  readonly #listed: (object: Watched) => void;

  constructor(object: Watched, see: (exists: boolean) => void, listed: (object: Watched) => void) {
    super(see);
    this.#object = object;
    this.#listed = listed;
  }

  override replace(items: readonly KubeObject[]): void {
    super.replace(items);
    if (isImmutable(items[0])) {
      this.#object.reflector?.end();
      this.#object.reflector = null;
    }
    if (this.#object.ready) return;
    this.#object.ready = true;
    this.#listed(this.#object);
  }
}

/** POST serviceaccounts/token: two or three reads of etcd, no write. */
export function tokenCall(path: string, aboutUid: number, members = 1): ApiCall {
  return {
    verb: 'create',
    resource: 'serviceaccounts',
    subresource: 'token',
    path,
    namespace: path.split('/')[0],
    bodyBytes: TOKEN_BYTES,
    aboutUid,
    members,
    isRoutine: members === 1,
  };
}

/** Builds the GETs for a pod's ConfigMaps and Secrets, then for its ResourceClaims. */
function getsOf(pod: Pod): ApiCall[] {
  const gets: ApiCall[] = [];
  for (const { resource, name } of objectsOf(pod)) {
    gets.push({ verb: 'get', resource, path: pathOf(pod.meta.namespace, name) });
  }
  for (const deviceClass of pod.spec.deviceClaims ?? []) {
    gets.push({ verb: 'get', resource: 'resourceclaims', path: claimPathOf(pod, deviceClass) });
  }
  return gets;
}
