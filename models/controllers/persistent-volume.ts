/**
 * Models the PV controller. It binds claims to volumes, at once or after the scheduler has chosen a
 * node, and requests provisioning if no volume exists.
 *
 * Follows kubernetes/pkg/controller/volume/persistentvolume/{pv_controller.go,
 * pv_controller_base.go}. Binding a volume provisioned for the claim takes three writes (volume
 * status, claim, claim status); a pre-existing volume takes four. A claim that waits for a
 * provisioner gets whichever volume names it: from a CSI provisioner through the API, or from the
 * in-tree `VolumeProvisioner`. Asking for a volume takes a claim update and an event, so a new
 * claim costs five requests of one rate-limited client (validation/own-cluster/claims.md).
 *
 * Not modelled: recycling, claim label selectors, expansion, the protection finalizer of volumes.
 */

import {
  type ApiCall,
  type ApiResult,
  isBeingDeleted,
  metaOf,
  NO_PROVISIONER,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
  type Uids,
} from '../../spec/objects/index.ts';
import type { ApiClient, EventRecorder, Informer, WorkQueue } from '../client-go/index.ts';
import { ClaimProtection } from './claim-protection.ts';
import { cost } from './constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  createCall,
  deleteCall,
  errorOf,
  perform,
  type Steps,
  send,
  statusCall,
  updateCall,
} from './environment.ts';

/** syncPeriod of claims and volumes. */
const RESYNC_NS = 15e9;
const VOLUME_BYTES = 2000;
const INDEX_CLAIM = 'claim';

/** An in-tree provisioner, modelled as the time needed to create a volume. */
export interface VolumeProvisioner {
  latencyNs(claim: PersistentVolumeClaim): number;
}

export class PersistentVolumeController implements Controller {
  readonly name = 'persistentvolume-binder';
  readonly #env: ControllerEnvironment;
  readonly #client: ApiClient;
  readonly #recorder: EventRecorder;
  readonly #claims: Informer<'persistentvolumeclaims'>;
  readonly #volumes: Informer<'persistentvolumes'>;
  readonly #classes: Informer<'storageclasses'>;
  readonly #claimQueue: WorkQueue;
  readonly #volumeQueue: WorkQueue;
  /** The controller's own writes, until the informer has them (`storeClaimUpdate`). */
  readonly #written = new Map<string, PersistentVolumeClaim>();
  /** Claims with a running provisioning operation, or whose in-tree volume has been made. */
  readonly #provisioning = new Set<string>();
  readonly #provisioner: VolumeProvisioner | null;

  constructor(env: ControllerEnvironment, provisioner: VolumeProvisioner | null) {
    this.#env = env;
    this.#provisioner = provisioner;
    this.#client = env.client('persistent-volume-binder');
    this.#recorder = env.recorder(this.#client);
    this.#claims = env.informer('persistentvolumeclaims');
    this.#volumes = env.informer('persistentvolumes');
    this.#volumes.addIndex(INDEX_CLAIM, (volume) => volume.spec.claim);
    this.#classes = env.informer('storageclasses');
    const syncNs = cost(env, 'controllers.syncNs');
    const queue = (name: string, sync: (key: string) => ControllerSync) =>
      env.queue({ name, workers: 1, syncNs, sync });
    this.#claimQueue = queue('claims', (key) => this.#syncClaim(key));
    this.#volumeQueue = queue('volumes', (key) => this.#syncVolume(key));
    const protection = new ClaimProtection(env);
    const ofClaim = (claim: PersistentVolumeClaim) => {
      protection.see(claim);
      this.#claimQueue.add(claim.meta.path);
    };
    this.#claims.addHandlers({
      onAdd: ofClaim,
      onUpdate: ofClaim,
      onDelete: (claim) => {
        this.#provisioning.delete(claim.meta.path);
        this.#written.delete(claim.meta.path);
        if (claim.spec.volumeName !== '') this.#volumeQueue.add(claim.spec.volumeName);
      },
    });
    const ofVolume = (volume: PersistentVolume) => {
      this.#volumeQueue.add(volume.meta.name);
      const claim = this.#claims.get(volume.spec.claim);
      if (claim !== undefined && claim.phase !== 'Bound') ofClaim(claim);
    };
    this.#volumes.addHandlers({ onAdd: ofVolume, onUpdate: ofVolume });
    env.every('persistentvolume/resync', RESYNC_NS, () => this.#resync());
  }

  /** Requeues all pending claims. */
  *#resync(): Steps {
    yield this.#env.work(0);
    for (const claim of this.#claims.values()) {
      if (claim.phase === 'Pending') this.#claimQueue.add(claim.meta.path);
    }
  }

  #latest(key: string): PersistentVolumeClaim | undefined {
    const cached = this.#claims.get(key);
    const written = this.#written.get(key);
    if (cached && written && written.resourceVersion > cached.resourceVersion) return written;
    this.#written.delete(key);
    return cached;
  }

  *#writeClaim(call: ApiCall): Steps<ApiResult> {
    const result = yield* send(this.#client, call);
    const claim = result.object as PersistentVolumeClaim; // The call names a claim.
    if (errorOf(result) === '') this.#written.set(claim.meta.path, claim);
    return result;
  }

  /** Binds a PVC to a volume, or has one provisioned (`syncUnboundClaim`, `syncBoundClaim`). */
  *#syncClaim(key: string): ControllerSync {
    const claim = this.#latest(key);
    if (claim === undefined || isBeingDeleted(claim) || claim.phase === 'Bound') return '';
    const volume = this.#volumeFor(claim);
    if (volume !== null) return yield* this.#bind(claim, volume);
    const storage = this.#classes.get(claim.spec.storageClass);
    if (storage === undefined) {
      this.#recorder.record(claim, 'FailedBinding');
      return '';
    }
    if (storage.bindingMode === 'WaitForFirstConsumer' && claim.selectedNode === '') {
      this.#recorder.record(claim, 'WaitForFirstConsumer');
      return '';
    }
    if (storage.provisioner === NO_PROVISIONER) {
      this.#recorder.record(claim, 'ProvisioningFailed', '', 'Warning');
    } else if (!this.#provisioning.has(key)) {
      this.#provisioning.add(key);
      this.#env.go('provision', this.#provision(claim, storage));
    }
    return '';
  }

  /** Returns the volume pre-bound to the claim, or the smallest available one that fits. */
  #volumeFor(claim: PersistentVolumeClaim): PersistentVolume | null {
    for (const volume of this.#volumes.byIndex(INDEX_CLAIM, claim.meta.path)) return volume;
    // With delayed binding the scheduler chooses among free volumes, and writes its choice there.
    const storage = this.#classes.get(claim.spec.storageClass);
    if (storage?.bindingMode === 'WaitForFirstConsumer') return null;
    let best: PersistentVolume | null = null;
    for (const volume of this.#volumes.byIndex(INDEX_CLAIM, '')) {
      const { storageClass, bytes } = volume.spec;
      if (volume.phase !== 'Available' || storageClass !== claim.spec.storageClass) continue;
      if (bytes < claim.spec.bytes || (best !== null && best.spec.bytes <= bytes)) continue;
      best = volume;
    }
    return best;
  }

  /** Binds by writing the PV, its status, the PVC and its status (pv_controller.go `bind`). */
  *#bind(claim: PersistentVolumeClaim, volume: PersistentVolume): ControllerSync {
    let current = volume;
    if (current.spec.claim !== claim.meta.path) {
      const spec = { ...current.spec, claim: claim.meta.path };
      const result = yield* send(
        this.#client,
        updateCall({ ...current, resourceVersion: 0, spec } as PersistentVolume, current),
      );
      if (errorOf(result) !== '') return errorOf(result);
      current = result.object as PersistentVolume;
    }
    if (current.phase !== 'Bound') {
      const bound: PersistentVolume = { ...current, resourceVersion: 0, phase: 'Bound' };
      const error = yield* perform(this.#client, statusCall(bound, current));
      if (error !== '') return error;
    }
    const spec = { ...claim.spec, volumeName: volume.meta.name };
    const named: PersistentVolumeClaim = { ...claim, resourceVersion: 0, spec };
    const result = yield* this.#writeClaim(updateCall(named, claim));
    if (errorOf(result) !== '') return errorOf(result);
    const latest = result.object as PersistentVolumeClaim;
    const bound: PersistentVolumeClaim = { ...latest, resourceVersion: 0, phase: 'Bound' };
    this.#provisioning.delete(claim.meta.path);
    return errorOf(yield* this.#writeClaim(statusCall(bound, latest)));
  }

  /** Annotates the claim for its provisioner (`provisionClaim`). A resync retries an error. */
  *#provision(claim: PersistentVolumeClaim, storage: StorageClass): Steps {
    const { provisioner } = storage;
    const annotated: PersistentVolumeClaim = { ...claim, resourceVersion: 0, provisioner };
    const isAnnotated =
      claim.provisioner === provisioner ||
      errorOf(yield* this.#writeClaim(updateCall(annotated, claim))) === '';
    if (isAnnotated && this.#provisioner !== null) {
      yield* this.#provisionInTree(claim, storage, this.#provisioner.latencyNs(claim));
      return;
    }
    if (isAnnotated) this.#recorder.record(claim, 'ExternalProvisioning');
    this.#provisioning.delete(claim.meta.path);
  }

  *#provisionInTree(claim: PersistentVolumeClaim, storage: StorageClass, latencyNs: number): Steps {
    yield latencyNs;
    const { uids, sim } = this.#env;
    const volume = volumeOf(uids, sim.nowNs, claim, storage.provisioner);
    const error = yield* perform(this.#client, createCall(volume));
    if (error === '') this.#recorder.record(claim, 'ProvisioningSucceeded');
    else this.#recorder.record(claim, 'ProvisioningFailed', '', 'Warning');
    if (error !== '') this.#provisioning.delete(claim.meta.path);
  }

  /** Updates a volume's phase, and reclaims it once its claim is deleted (`syncVolume`). */
  *#syncVolume(name: string): ControllerSync {
    const volume = this.#volumes.get(name);
    if (volume === undefined || isBeingDeleted(volume)) return '';
    const { claim, driver } = volume.spec;
    if (claim === '' && volume.phase !== 'Available') {
      const available: PersistentVolume = { ...volume, resourceVersion: 0, phase: 'Available' };
      return yield* perform(this.#client, statusCall(available, volume));
    }
    if (claim === '' || volume.phase === 'Available') return '';
    if (this.#claims.get(claim) !== undefined) return '';
    if (volume.phase === 'Bound') {
      const released: PersistentVolume = { ...volume, resourceVersion: 0, phase: 'Released' };
      return yield* perform(this.#client, statusCall(released, volume));
    }
    // Reclaim policy Delete: a CSI driver's volume is deleted by its provisioner.
    if (this.#provisioner === null && driver !== '') return '';
    const error = yield* perform(this.#client, deleteCall(volume));
    return error === 'NotFound' ? '' : error;
  }
}

/** A volume made for a claim. */
export function volumeOf(
  uids: Uids,
  nowNs: number,
  claim: PersistentVolumeClaim,
  driver: string,
): PersistentVolume {
  return {
    resource: 'persistentvolumes',
    meta: metaOf(uids, nowNs, { name: `pvc-${claim.meta.uid}` }),
    bytes: VOLUME_BYTES,
    resourceVersion: 0,
    spec: {
      storageClass: claim.spec.storageClass,
      bytes: claim.spec.bytes,
      claim: claim.meta.path,
      nodeAffinity: null,
      driver,
    },
    phase: 'Available',
  };
}
