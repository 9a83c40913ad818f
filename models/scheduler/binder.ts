/**
 * Models the binding cycle, which runs for each assigned pod in parallel with the scheduling cycle:
 * volumes and ResourceClaims, then POST binding. On failure the assumed pod is forgotten.
 *
 * Not modelled: Permit plugins and waiting pods.
 *
 * Sources: kubernetes/pkg/scheduler/schedule_one.go `bindingCycle`, plugins/volumebinding (its
 * `checkBindings` polls once per second, for at most `bindTimeoutSeconds` 600).
 */
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ApiResult,
  CLAIM_FINALIZER,
  changedStatus,
  claimPathOf,
  isBeingDeleted,
  type KubeObject,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  podVersion,
  type ResourceClaim,
  withMeta,
} from '../../spec/objects/index.ts';
import { type ApiClient, type ComponentProcess, isSuccess } from '../client-go/index.ts';
import type { VolumeDecision } from './plugins/volumes.ts';
import type { QueuedPod } from './queue/scheduling-queue.ts';

const VOLUME_POLL_NS = 1e9;
const VOLUME_TIMEOUT_NS = 600e9;
/** A Binding object on the wire. */
const BINDING_BYTES = 300;

export interface PodBinding {
  readonly queued: QueuedPod;
  readonly nodeName: string;
  readonly volumes: readonly VolumeDecision[];
  /** When the pod's scheduling cycle began. */
  readonly startNs: number;
}

export interface BinderOwner {
  claimNow(path: string): PersistentVolumeClaim | undefined;
  /** Whether the informers still have the pod and the node. */
  hasPodAndNode(binding: PodBinding): boolean;
  /** Publishes nominatedNodeName before the slow binding of volumes or devices, if enabled. */
  announce(binding: PodBinding, then: () => void): void;
  /** Ends a binding. `result` is null if volumes did not bind. `postedNs` is the POST's time. */
  onBound(binding: PodBinding, result: ApiResult | null, postedNs: number): void;
}

export class Binder {
  readonly #sim: ModelContext['sim'];
  readonly #process: ComponentProcess;
  readonly #client: ApiClient;
  readonly #owner: BinderOwner;
  readonly #bindNs: number;
  readonly #bindingBytes: number;
  readonly #bindType: number;
  readonly #pollType: number;
  readonly #bindings: (PodBinding | null)[] = [];
  readonly #deadlines: number[] = [];
  readonly #postedNs: number[] = [];
  readonly #free: number[] = [];

  constructor(ctx: ModelContext, process: ComponentProcess, client: ApiClient, owner: BinderOwner) {
    this.#sim = ctx.sim;
    this.#process = process;
    this.#client = client;
    this.#owner = owner;
    this.#bindNs = ctx.constants.get('scheduler.bindNs');
    this.#bindingBytes = Math.round(ctx.constants.get('scheduler.bindingMemoryBytes'));
    this.#bindType = ctx.sim.eventType(`${process.name}/bind`, (slot, life) => {
      if (life === process.life) this.#account(1);
      // That memory can get the process killed.
      if (life === process.life) this.#prepare(slot);
    });
    this.#pollType = ctx.sim.eventType(`${process.name}/bind/poll`, (slot, life) => {
      if (life === process.life) this.#poll(slot);
    });
    process.onStop(() => {
      this.#bindings.length = 0;
      this.#free.length = 0;
    });
  }

  bind(binding: PodBinding): void {
    const slot = this.#free.pop() ?? this.#bindings.length;
    this.#bindings[slot] = binding;
    this.#process.execute(this.#bindNs, this.#bindType, slot, this.#process.life);
  }

  #account(bindings: number): void {
    const account = this.#process.demand.memory('requests');
    account.add(0, bindings);
    this.#process.addMemory(bindings * this.#bindingBytes, account);
  }

  #prepare(slot: number): void {
    const binding = this.#at(slot);
    const { deviceClaims = [] } = binding.queued.pod.spec;
    if (binding.volumes.length + deviceClaims.length === 0) this.#post(slot);
    else this.#owner.announce(binding, () => this.#bindVolumes(slot));
  }

  #bindVolumes(slot: number): void {
    const binding = this.#at(slot);
    if (binding.volumes.length === 0) {
      this.#allocate(slot, 0);
      return;
    }
    let left = binding.volumes.length;
    let failed: ApiResult | null = null;
    const { life } = this.#process;
    for (const decision of binding.volumes) {
      this.#writeDecision(decision, binding.nodeName, (result) => {
        if (life !== this.#process.life) return;
        if (!isSuccess(result)) failed = result;
        if (--left > 0) return;
        if (failed !== null) this.#end(slot, failed);
        else {
          this.#deadlines[slot] = this.#sim.nowNs + VOLUME_TIMEOUT_NS;
          this.#sim.schedule(VOLUME_POLL_NS, this.#pollType, slot, life);
        }
      });
    }
  }

  /** Binds an existing PV to the claim, or sets the claim's selected node for provisioning. */
  #writeDecision(
    { claim, volume }: VolumeDecision,
    nodeName: string,
    done: (result: ApiResult) => void,
  ): void {
    if (volume === null) {
      const mutate = (current: KubeObject): KubeObject => {
        const before = current as PersistentVolumeClaim;
        const after: PersistentVolumeClaim = {
          ...before,
          resourceVersion: 0,
          selectedNode: nodeName,
        };
        return after;
      };
      const { path } = claim.meta;
      const call = { verb: 'patch', resource: 'persistentvolumeclaims', path, mutate } as const;
      this.#client.call(call, done);
      return;
    }
    const mutate = (current: KubeObject): KubeObject | string => {
      const before = current as PersistentVolume;
      const { path } = claim.meta;
      if (before.spec.claim !== '' && before.spec.claim !== path) return 'volume is taken';
      const after: PersistentVolume = {
        ...before,
        resourceVersion: 0,
        spec: { ...before.spec, claim: path },
      };
      return after;
    };
    const { path } = volume.meta;
    this.#client.call({ verb: 'patch', resource: 'persistentvolumes', path, mutate }, done);
  }

  /**
   * Polls until the claims are bound (binder.go `checkBindings`). Fails if a pod, node or claim is
   * gone.
   */
  #poll(slot: number): void {
    const binding = this.#at(slot);
    const claims = binding.volumes.map(({ claim }) => this.#owner.claimNow(claim.meta.path));
    const bound = claims.every((now) => now?.phase === 'Bound' && now.spec.volumeName !== '');
    if (claims.includes(undefined) || !this.#owner.hasPodAndNode(binding)) this.#end(slot, null);
    else if (bound) this.#allocate(slot, 0);
    else if (this.#sim.nowNs >= this.#deadlines[slot]) this.#end(slot, null);
    else this.#sim.schedule(VOLUME_POLL_NS, this.#pollType, slot, this.#process.life);
  }

  /**
   * Binds ResourceClaims sequentially (dynamicresources.go `bindClaim`). Each takes two patches:
   * one adds a finalizer, and one records the allocation and reservation.
   */
  #allocate(slot: number, step: number): void {
    const { nodeName, queued } = this.#at(slot);
    const { deviceClaims = [] } = queued.pod.spec;
    if (step === 2 * deviceClaims.length) {
      this.#post(slot);
      return;
    }
    const isStatus = step % 2 === 1;
    const mutate = (current: KubeObject): KubeObject => {
      if (!isStatus) return withMeta(current, { finalizers: [CLAIM_FINALIZER] });
      const before = current as ResourceClaim;
      const after: ResourceClaim = { ...before, resourceVersion: 0, nodeName };
      return after;
    };
    const path = claimPathOf(queued.pod, deviceClaims[Math.floor(step / 2)]);
    const { life } = this.#process;
    const call = { verb: 'patch', resource: 'resourceclaims', path, mutate } as const;
    this.#client.call(isStatus ? { ...call, subresource: 'status' } : call, (result) => {
      if (life !== this.#process.life) return;
      if (isSuccess(result)) this.#allocate(slot, step + 1);
      else this.#end(slot, result);
    });
  }

  #post(slot: number): void {
    const { nodeName, queued } = this.#at(slot);
    const { path, uid } = queued.pod.meta;
    this.#postedNs[slot] = this.#sim.nowNs;
    const mutate = (current: KubeObject): KubeObject | string => {
      const before = current as Pod;
      if (before.nodeName !== '') return `pod is already assigned to node "${before.nodeName}"`;
      if (isBeingDeleted(before)) return 'pod is being deleted, cannot be assigned to a host';
      const status = changedStatus(before.status, { scheduled: 'True' });
      return podVersion(before, { nodeName, status });
    };
    this.#client.call(
      {
        verb: 'create',
        resource: 'pods',
        subresource: 'binding',
        path,
        uid,
        mutate,
        bodyBytes: BINDING_BYTES,
        aboutUid: uid,
      },
      (result) => this.#end(slot, result),
    );
  }

  #end(slot: number, result: ApiResult | null): void {
    const binding = this.#at(slot);
    this.#bindings[slot] = null;
    this.#free.push(slot);
    this.#account(-1);
    this.#owner.onBound(binding, result, this.#postedNs[slot]);
  }

  #at(slot: number): PodBinding {
    const binding = this.#bindings[slot];
    if (binding === null || binding === undefined) throw new Error(`no binding at ${slot}`);
    return binding;
  }
}
