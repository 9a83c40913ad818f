/**
 * Holds the scheduler's view of storage: claims, volumes, classes, attachments, and bindings that
 * it has assumed but not yet seen.
 *
 * Sources: kubernetes/pkg/scheduler/framework/plugins/volumebinding/assume_cache.go.
 */
import {
  NO_PROVISIONER,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
  type VolumeAttachment,
} from '../../../spec/objects/index.ts';

export class VolumeCache {
  readonly claims = new Map<string, PersistentVolumeClaim>();
  readonly volumes = new Map<string, PersistentVolume>();
  readonly classes = new Map<string, StorageClass>();
  /** Paths of all VolumeAttachments. Empty unless NodeVolumeLimits uses them. */
  readonly attachments = new Set<string>();
  /** Names of the attached volumes, by node. */
  readonly attachedTo = new Map<string, Set<string>>();
  /** Pods on nodes that use a claim, by its path. */
  readonly users = new Map<string, number>();
  /** Maps each assumed PV to its claim, until the API shows the binding. */
  readonly assumed = new Map<string, string>();

  use(path: string, delta: 1 | -1): void {
    const count = (this.users.get(path) ?? 0) + delta;
    if (count === 0) this.users.delete(path);
    else this.users.set(path, count);
  }

  attach({ meta, spec }: VolumeAttachment): void {
    this.attachments.add(meta.path);
    const volumes = this.attachedTo.get(spec.nodeName) ?? new Set();
    this.attachedTo.set(spec.nodeName, volumes.add(spec.volumeName));
  }

  detach({ meta, spec }: VolumeAttachment): void {
    this.attachments.delete(meta.path);
    this.attachedTo.get(spec.nodeName)?.delete(spec.volumeName);
  }

  /** Whether a PV is available and has no claim, real or assumed. */
  isFree(volume: PersistentVolume): boolean {
    return (
      volume.phase === 'Available' &&
      volume.spec.claim === '' &&
      !this.assumed.has(volume.meta.path)
    );
  }

  /** Returns a claim's volume and CSI driver. An unbound claim stands in for its future volume. */
  attachmentOf(path: string): { readonly volume: string; readonly driver: string } | null {
    const claim = this.claims.get(path);
    if (claim === undefined) return null;
    const volume = this.volumes.get(claim.spec.volumeName);
    if (volume !== undefined) {
      return volume.spec.driver === ''
        ? null
        : { volume: volume.meta.path, driver: volume.spec.driver };
    }
    const driver = this.classes.get(claim.spec.storageClass)?.provisioner ?? '';
    return driver === '' || driver === NO_PROVISIONER ? null : { volume: path, driver };
  }
}
