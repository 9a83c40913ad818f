/**
 * Implements the storage filters: VolumeRestrictions (ReadWriteOncePod), NodeVolumeLimits (CSI),
 * VolumeBinding (bound, immediate, WaitForFirstConsumer), VolumeZone. They run only for pods with
 * claims.
 *
 * Not modelled: storage capacity (CSIStorageCapacity), ephemeral inline volumes, volume access
 * modes, in-tree drivers' own limits.
 *
 * Sources: kubernetes/pkg/scheduler/framework/plugins/{volumerestrictions,nodevolumelimits,
 * volumebinding,volumezone}.
 */
import {
  isBeingDeleted,
  LABEL_REGION,
  LABEL_ZONE,
  NO_PROVISIONER,
  type Node,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  termMatches,
} from '../../../spec/objects/index.ts';
import type { NodeTable } from '../cache/node-table.ts';
import type { PodRequest } from '../cache/pod-entry.ts';
import type { VolumeCache } from '../cache/volumes.ts';
import { hasFilter, type SchedulingProfile } from '../framework/profile.ts';
import {
  F_VOLUME_BINDING,
  F_VOLUME_LIMITS,
  F_VOLUME_RESTRICTIONS,
  F_VOLUME_ZONE,
  FEASIBLE,
  resolvable,
  unresolvable,
  volumeBindingDetail,
} from '../framework/verdict.ts';

/** How to satisfy one unbound PVC before the pod is bound. */
export interface VolumeDecision {
  readonly claim: PersistentVolumeClaim;
  /** A volume that exists; null = one is provisioned for the node. */
  readonly volume: PersistentVolume | null;
}

/** Counts the objects that the real volume filters would scan in this cycle, for the CPU cost. */
export interface VolumeVisits {
  /** PVCs of the existing pods on nodes that have a volume limit. */
  mounted: number;
  /** All VolumeAttachments, once per node that has a volume limit. */
  attachments: number;
  /** All PVs of the storage class, bound or not, once per unbound claim and node. */
  volumes: number;
}

export class VolumeState {
  visits: VolumeVisits = { mounted: 0, attachments: 0, volumes: 0 };
  readonly #volumes: VolumeCache;
  readonly #table: NodeTable;
  readonly #profile: SchedulingProfile;
  #claims: PersistentVolumeClaim[] = [];
  #unbound: PersistentVolumeClaim[] = [];
  #bound: PersistentVolume[] = [];
  #candidates: PersistentVolume[] = [];
  #isExclusive = false;
  #paths: string[] = [];
  /** Number of PVs in the claim's storage class, summed over the unbound claims. */
  #ofClasses = 0;

  constructor(volumes: VolumeCache, table: NodeTable, profile: SchedulingProfile) {
    this.#profile = profile;
    this.#volumes = volumes;
    this.#table = table;
  }

  /** Returns why the pod fits no node, or '' (volume_binding.go PreFilter). */
  preFilter(pod: Pod, request: PodRequest): string {
    this.visits = { mounted: 0, attachments: 0, volumes: 0 };
    this.#ofClasses = 0;
    this.#claims = [];
    this.#unbound = [];
    this.#bound = [];
    this.#isExclusive = false;
    this.#paths = request.claims.map((name) => `${pod.meta.namespace}/${name}`);
    let immediate = false;
    for (const [i, path] of this.#paths.entries()) {
      const claim = this.#volumes.claims.get(path);
      const name = request.claims[i];
      if (claim === undefined) return `persistentvolumeclaim "${name}" not found`;
      if (claim.phase === 'Lost')
        return `persistentvolumeclaim "${name}" bound to non-existent volume`;
      if (isBeingDeleted(claim)) return `persistentvolumeclaim "${name}" is being deleted`;
      this.#claims.push(claim);
      if (claim.spec.accessMode === 'ReadWriteOncePod' && this.#volumes.users.has(path)) {
        this.#isExclusive = true;
      }
      const volume = this.#volumes.volumes.get(claim.spec.volumeName);
      if (claim.spec.volumeName !== '') {
        if (volume !== undefined) this.#bound.push(volume);
        continue;
      }
      const storage = this.#volumes.classes.get(claim.spec.storageClass);
      if (storage?.bindingMode === 'WaitForFirstConsumer') this.#unbound.push(claim);
      else immediate = true;
    }
    if (immediate) return 'pod has unbound immediate PersistentVolumeClaims';
    this.#unbound.sort((a, b) => a.spec.bytes - b.spec.bytes);
    this.#candidates = [];
    if (this.#unbound.length > 0) {
      for (const volume of this.#volumes.volumes.values()) {
        if (this.#volumes.isFree(volume)) this.#candidates.push(volume);
        for (const { spec } of this.#unbound) {
          if (spec.storageClass === volume.spec.storageClass) this.#ofClasses++;
        }
      }
      this.#candidates.sort((a, b) => a.spec.bytes - b.spec.bytes);
    }
    return '';
  }

  get hasBindings(): boolean {
    return this.#unbound.length > 0;
  }

  filter(row: number): number {
    const node = this.#table.nodes[row];
    if (node === null) return FEASIBLE;
    const profile = this.#profile;
    if (this.#isExclusive && hasFilter(profile, F_VOLUME_RESTRICTIONS))
      return resolvable(F_VOLUME_RESTRICTIONS);
    if (hasFilter(profile, F_VOLUME_LIMITS) && this.#exceedsLimits(row, node))
      return resolvable(F_VOLUME_LIMITS);
    const binding = hasFilter(profile, F_VOLUME_BINDING) ? this.#bindingVerdict(node) : FEASIBLE;
    if (binding !== FEASIBLE || !hasFilter(profile, F_VOLUME_ZONE)) return binding;
    for (const volume of this.#bound) {
      if (!inZone(volume, node)) return unresolvable(F_VOLUME_ZONE);
    }
    return FEASIBLE;
  }

  #bindingVerdict(node: Node): number {
    for (const volume of this.#bound) {
      if (!admitsNode(volume, node)) {
        return unresolvable(F_VOLUME_BINDING, volumeBindingDetail.conflict);
      }
    }
    this.visits.volumes += this.#ofClasses;
    if (this.decide(node) !== null) return FEASIBLE;
    return unresolvable(F_VOLUME_BINDING, volumeBindingDetail.noVolume);
  }

  /** Picks the smallest fitting PV, or provisioning, per unbound claim. Null if that fails. */
  decide(node: Node): VolumeDecision[] | null {
    const decisions: VolumeDecision[] = [];
    const taken = new Set<string>();
    for (const claim of this.#unbound) {
      if (claim.selectedNode !== '' && claim.selectedNode !== node.meta.name) return null;
      const { bytes, storageClass } = claim.spec;
      const volume = this.#candidates.find(
        (v) =>
          v.spec.storageClass === storageClass &&
          v.spec.bytes >= bytes &&
          !taken.has(v.meta.path) &&
          admitsNode(v, node),
      );
      if (volume === undefined) {
        const storage = this.#volumes.classes.get(storageClass);
        if (storage === undefined || storage.provisioner === NO_PROVISIONER) return null;
        decisions.push({ claim, volume: null });
      } else {
        taken.add(volume.meta.path);
        decisions.push({ claim, volume });
      }
    }
    return decisions;
  }

  /** Whether the pod would exceed a driver's volume limit on the node (nodevolumelimits/csi.go). */
  #exceedsLimits(row: number, node: Node): boolean {
    const limits = node.status.volumeLimits;
    if (limits === undefined) return false;
    const wanted = new Map<string, Set<string>>();
    for (const path of this.#paths) this.#addAttachment(wanted, path);
    if (wanted.size === 0) return false;
    const attached = new Map<string, Set<string>>();
    for (const { pod, request } of this.#table.pods[row]) {
      for (const name of request.claims) {
        this.#addAttachment(attached, `${pod.meta.namespace}/${name}`);
      }
      this.visits.mounted += request.claims.length;
    }
    this.visits.attachments += this.#volumes.attachments.size;
    for (const [driver, volumes] of wanted) {
      const limit = limits[driver];
      if (limit === undefined) continue;
      const there = attached.get(driver) ?? new Set();
      let fresh = 0;
      for (const volume of volumes) if (!there.has(volume)) fresh++;
      for (const volume of this.#volumes.attachedTo.get(node.meta.name) ?? []) {
        if (this.#volumes.volumes.get(volume)?.spec.driver === driver) there.add(volume);
      }
      if (fresh > 0 && there.size + fresh > limit) return true;
    }
    return false;
  }

  #addAttachment(byDriver: Map<string, Set<string>>, path: string): void {
    const attachment = this.#volumes.attachmentOf(path);
    if (attachment === null) return;
    const known = byDriver.get(attachment.driver);
    if (known === undefined) byDriver.set(attachment.driver, new Set([attachment.volume]));
    else known.add(attachment.volume);
  }
}

/** Whether the node matches the PV's node affinity. */
function admitsNode(volume: PersistentVolume, node: Node): boolean {
  const terms = volume.spec.nodeAffinity;
  if (terms === null) return true;
  return terms.some((term) => termMatches(term, node.meta.labels, node.meta.name));
}

/** VolumeZone filter (volume_zone.go). A node without zone and region labels always passes. */
function inZone(volume: PersistentVolume, node: Node): boolean {
  const { labels } = node.meta;
  if (labels[LABEL_ZONE] === undefined && labels[LABEL_REGION] === undefined) return true;
  for (const key of [LABEL_ZONE, LABEL_REGION]) {
    const zones = volume.meta.labels[key];
    if (zones === undefined) continue;
    const zone = labels[key];
    if (zone === undefined || !zones.split('__').includes(zone)) return false;
  }
  return true;
}
