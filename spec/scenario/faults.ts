/** The action of each kind of fault, with every default filled in. */
import type { DistributionSpec } from '../../engine/dist/index.ts';

/** The fraction of a group target that a fault affects; absent means all. */
export interface TargetFraction {
  readonly part?: number;
}

export type ClockAction =
  | ({
      readonly kind: 'clockStep';
      readonly target: string;
      readonly byNs: number;
    } & TargetFraction)
  | ({
      readonly kind: 'clockDrift';
      readonly target: string;
      readonly ppm: number;
    } & TargetFraction)
  | ({ readonly kind: 'ntp'; readonly target: string; readonly offsetNs: number } & TargetFraction);

export type CredentialAction = {
  readonly kind: 'expireCertificate';
  readonly target: string;
  readonly certificate: 'all' | 'client' | 'server' | 'peer';
} & TargetFraction;

/** What operators stop before a restore, and start after it. */
export type RestoreRestarts = 'none' | 'apiServers' | 'controlPlane';

export type DisasterAction =
  | {
      readonly kind: 'restoreSnapshot';
      readonly target: string;
      /** Age of the snapshot; NaN selects the last one saved. */
      readonly ageNs: number;
      /** NaN: as fast as each member's CPU and disk allow. */
      readonly bytesPerSecond: number;
      readonly bumpRevision: number;
      readonly restarts: RestoreRestarts;
    }
  | { readonly kind: 'replaceMember'; readonly target: string; readonly learner: boolean }
  | { readonly kind: 'upgradeEtcd'; readonly version: string; readonly stoppedForNs: number }
  | {
      readonly kind: 'noisyNeighbour';
      readonly target: string;
      readonly cores: number;
      readonly weight: number;
      readonly memoryBytes: number;
      /** Disk name; '' selects the host's first disk. */
      readonly disk: string;
      readonly syncsPerSecond: number;
      /** Absent: the model's default. */
      readonly writesInFlight?: number;
      readonly bytesPerSecond: number;
    }
  | { readonly kind: 'leakMemory'; readonly target: string; readonly bytesPerSecond: number }
  | { readonly kind: 'oomKill'; readonly target: string };

export type DiskAction =
  | ({ readonly kind: 'stallDisk'; readonly target: string } & TargetFraction)
  | ({
      readonly kind: 'slowDisk';
      readonly target: string;
      readonly factor: number;
      readonly fsync: DistributionSpec | null;
    } & TargetFraction)
  | ({ readonly kind: 'fullDisk'; readonly target: string } & TargetFraction);

export type EtcdAction =
  | {
      readonly kind: 'fillQuota';
      readonly toFraction: number;
      /** Fill with old revisions, which compaction frees. If absent, fill with live keys. */
      readonly superseded?: true;
    }
  | { readonly kind: 'compact'; readonly keepRevisions: number }
  | { readonly kind: 'defrag'; readonly target: string; readonly rolling?: true }
  | { readonly kind: 'disarm' }
  | { readonly kind: 'snapshotSave'; readonly target: string }
  | { readonly kind: 'moveLeader'; readonly target: string }
  | { readonly kind: 'addMember'; readonly target: string; readonly learner: boolean }
  | { readonly kind: 'promoteMember'; readonly target: string }
  | { readonly kind: 'removeMember'; readonly target: string };

export type Groups = readonly (readonly string[])[];

export interface Cut extends TargetFraction {
  readonly groups: Groups;
  readonly oneWay: boolean;
  readonly mode: 'blackhole' | 'reset';
}

export type NetworkAction =
  | ({ readonly kind: 'partition' } & Cut)
  | ({ readonly kind: 'flap'; readonly downNs: number; readonly upNs: number } & Cut)
  | ({
      readonly kind: 'delay';
      readonly between: readonly [string, string];
      readonly addNs: number;
    } & TargetFraction)
  | ({
      readonly kind: 'loss';
      readonly between: readonly [string, string];
      readonly probability: number;
    } & TargetFraction);

export type ProcessAction =
  | ({
      readonly kind: 'kill';
      readonly target: string;
      /** If NaN, restarts after `forNs`, or under its supervisor if `forNs` is Infinity. */
      readonly restartAfterNs: number;
      readonly loseData: boolean;
    } & TargetFraction)
  | ({
      readonly kind: 'restart';
      readonly target: string;
      readonly graceful: boolean;
      /** Restart the targets one at a time. If absent, all restart at once. */
      readonly rolling?: true;
      /** How control-plane hosts are rolled. If absent, they reboot. */
      readonly strategy?: 'inPlace' | 'replace';
      /** With 'replace': from the removal of a host's member until the host shuts down. */
      readonly deleteAfterNs?: number;
      /** With 'replace': 1 if the new machine joins before the old one leaves, otherwise 0. */
      readonly maxSurge?: number;
    } & TargetFraction)
  | ({ readonly kind: 'pause'; readonly target: string } & TargetFraction);

export type WorldAction = ServiceAction | NodeAction | OperatorAction;

export type ServiceAction =
  | {
      readonly kind: 'webhook';
      readonly webhook: string;
      readonly outage: 'none' | 'refused' | 'timeout' | 'error';
      /** Webhook latency during the fault; null leaves it unchanged. */
      readonly latency: DistributionSpec | null;
    }
  | {
      readonly kind: 'registry';
      readonly state: 'down' | 'slow';
      /** The affected node group; '' means all groups. */
      readonly group: string;
      /** Total registry bandwidth in state 'slow'. */
      readonly bytesPerSecond: number;
    }
  | { readonly kind: 'cloudApi'; readonly state: 'down' | 'throttled'; readonly qps: number }
  | { readonly kind: 'metricsServer' }
  | { readonly kind: 'dns'; readonly state: 'silent' | 'unknown' }
  | { readonly kind: 'deadBackend'; readonly target: string };

export type NodeAction =
  | ({
      readonly kind: 'hangRuntime';
      readonly target: string;
      readonly hangs: 'everything' | 'lists';
    } & TargetFraction)
  | ({ readonly kind: 'cniDown'; readonly target: string } & TargetFraction)
  | ({
      readonly kind: 'pressure';
      readonly target: string;
      readonly of: 'memory' | 'disk' | 'pid';
      readonly takes: number;
    } & TargetFraction)
  | { readonly kind: 'crashLoop'; readonly set: string; readonly runs: DistributionSpec }
  | ({
      readonly kind: 'eventStorm';
      readonly target: string;
      readonly eventsPerSecond: number;
      readonly about: number;
    } & TargetFraction);

export type OperatorAction =
  | ({ readonly kind: 'cordon'; readonly target: string } & TargetFraction)
  | ({ readonly kind: 'uncordon'; readonly target: string } & TargetFraction)
  | ({
      readonly kind: 'drain';
      readonly target: string;
      readonly parallel: number;
      /** Grace period; NaN uses each pod's terminationGracePeriodSeconds. */
      readonly graceNs: number;
      readonly force: boolean;
      readonly ignoreDaemonSets: boolean;
      readonly disableEviction: boolean;
    } & TargetFraction);
