/** Resolves what decides etcd's block writes from its version, its flags and the constants. */
import type { EtcdScenario } from '../../../spec/scenario/index.ts';
import { etcdFeatures } from '../versions.ts';
import { PAGE_BYTES } from './pages.ts';

export interface StorageSettings {
  /** Revisions per batch of a compaction, and the pause after each. */
  readonly batchLimit: number;
  readonly sleepNs: number;
  /** The size up to which bbolt merges a leaf that has lost a revision. */
  readonly mergeBytes: number;
  /** The chance that the freelist continues in the free run that it used last. */
  readonly adjacency: number;
  readonly hasArrayFreelist: boolean;
  /** Whether a batch commits its deletes as it unlocks, and then the consistent index alone. */
  readonly commitsTwice: boolean;
  /** Puts that are applied before a waiter gets the backend's lock. */
  readonly appliesPerTurn: number;
}

/** `pauses` is false for the versions that skip the sleep after a long batch. */
export function compactionPacing(etcd: EtcdScenario): {
  readonly sleepNs: number;
  readonly pauses: boolean;
} {
  return {
    sleepNs: etcd.compactionSleepNs ?? 10e6,
    pauses: !etcdFeatures(etcd.version).compactionTicks,
  };
}

export function storageSettings(
  etcd: EtcdScenario,
  constants: { get(name: string): number },
): StorageSettings {
  const { minor, revokeCommits } = etcdFeatures(etcd.version);
  const { freelist = minor < 5 ? 'array' : 'map' } = etcd;
  return {
    batchLimit: etcd.compactionBatchLimit ?? 1000,
    sleepNs: compactionPacing(etcd).sleepNs,
    // bbolt 1.4 merges below half the fill percent, which a put in the same commit sets to 0.9.
    mergeBytes: (minor < 6 ? 0.25 : 0.45) * PAGE_BYTES,
    // The array takes the lowest free pages. The map takes a run of the exact size, or any other.
    hasArrayFreelist: freelist === 'array',
    adjacency: freelist === 'array' ? 1 : constants.get('etcd.mapFreelistAdjacency'),
    commitsTwice: revokeCommits && minor >= 5,
    appliesPerTurn: constants.get('etcd.appliesPerLockTurn'),
  };
}
