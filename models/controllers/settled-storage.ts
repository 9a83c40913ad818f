/**
 * Builds a steady-state cluster's storage: claims are bound, and volumes are attached to their
 * pods' nodes.
 */
import {
  claimPaths,
  type KubeObject,
  NO_PROVISIONER,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type StorageClass,
  type VolumeAttachment,
} from '../../spec/objects/index.ts';
import { attachmentOf } from './attach-detach.ts';
import { volumeOf } from './persistent-volume.ts';
import type { SettleOptions } from './settled.ts';

export class SettledStorage {
  /** CSI driver by storage class. */
  readonly #drivers = new Map<string, string>();
  // All by path of the claim.
  readonly #claims = new Map<string, PersistentVolumeClaim>();
  readonly #volumes = new Map<string, PersistentVolume>();
  readonly #nodes = new Map<string, Set<string>>();

  /** True where the object is kept, to be given back by `objects`. */
  take(object: KubeObject): boolean {
    // Each object is of the type that its resource names: see ObjectTypes.
    if (object.resource === 'storageclasses') {
      const { meta, provisioner } = object as StorageClass;
      if (provisioner !== NO_PROVISIONER) this.#drivers.set(meta.name, provisioner);
    }
    if (object.resource === 'persistentvolumeclaims') {
      // A StatefulSet makes none that is there already.
      const { path } = object.meta;
      if (!this.#claims.has(path)) this.#claims.set(path, object as PersistentVolumeClaim);
      return true;
    }
    if (object.resource !== 'persistentvolumes') return false;
    const volume = object as PersistentVolume;
    if (volume.spec.claim !== '') this.#volumes.set(volume.spec.claim, volume);
    return volume.spec.claim !== '';
  }

  /** The pod runs. */
  mount(pod: Pod): void {
    for (const path of claimPaths(pod)) {
      this.#nodes.set(path, (this.#nodes.get(path) ?? new Set<string>()).add(pod.nodeName));
    }
  }

  *objects({ uids, unbound }: SettleOptions): Generator<KubeObject> {
    for (const [path, claim] of this.#claims) {
      const own = this.#volumes.get(path);
      if (unbound?.has(path)) {
        yield* own === undefined ? [claim] : [own, claim];
        continue;
      }
      const driver = this.#drivers.get(claim.spec.storageClass) ?? '';
      const made = own ?? volumeOf(uids, 0, claim, driver);
      const volume: PersistentVolume = { ...made, spec: { ...made.spec, driver }, phase: 'Bound' };
      const nodes = [...(this.#nodes.get(path) ?? [])];
      const bound: PersistentVolumeClaim = {
        ...claim,
        spec: { ...claim.spec, volumeName: volume.meta.name },
        selectedNode: own === undefined ? (nodes[0] ?? '') : '',
        phase: 'Bound',
      };
      yield* [volume, bound];
      for (const node of driver === '' ? [] : nodes) {
        const asked = attachmentOf(uids, 0, volume.meta.name, node);
        const attached: VolumeAttachment = { ...asked, attached: true };
        yield attached;
      }
    }
  }
}
