/**
 * Models backup and restore: `etcdctl snapshot save`, and `etcdutl snapshot restore` on every
 * member at once, which creates a new logical cluster.
 *
 * The state machine is computed once for all members, so a snapshot is a copy of it. A restore
 * brings back its contents, revisions and leases, and starts a new log. Clients that remember later
 * revisions are then ahead of the store. They see `required revision is a future revision`, and
 * their watches get no events until the store passes their revision. To avoid this,
 * `--bump-revision` moves the revision past all that were issued and `--mark-compacted` marks
 * earlier ones as compacted; every watch then restarts.
 *
 * The snapshot is a member's whole file, with its free pages. On each host, the tool copies, hashes
 * and syncs it, and up to 3.4 also builds the key index. The members start when the last copy is
 * done. The read of their start stands for that of the snapshot file.
 *
 * Not modelled: history in the snapshot (watches from before it get a compacted error); learners,
 * which become voters; the ids of leases that have ended since (they get new ones); the new
 * cluster's identity (old members cannot return, because all are restored); the download of the
 * snapshot; the tool's competition for CPU with other programs.
 *
 * Sources: etcd etcdutl/snapshot/v3_snapshot.go, docs op-guide/recovery.md, etcd#15381 (bump).
 */

import { assert } from '../../../engine/core/index.ts';
import type { StoredLease } from '../lease/lease-table.ts';
import type { EtcdMember } from '../member.ts';
import type { EtcdShared } from '../shared.ts';
import { newFileWrite } from '../storage/block-writes.ts';
import type { KeyChange, StoredKey } from '../storage/contents.ts';
import { KeySpace, type KeySpaceState } from '../storage/mvcc.ts';
import { EMPTY_FILE } from '../storage/stored-data.ts';
import { indexBuildNs } from './startup.ts';

/** The contents of a snapshot file. */
export interface StoreSnapshot {
  readonly takenNs: number;
  readonly bytes: number;
  readonly freeBytes: number;
  readonly keySpace: KeySpaceState;
  readonly keys: readonly StoredKey[];
  readonly leases: readonly StoredLease[];
}

export interface RestoreOptions {
  /** The rate at which a data directory is restored. NaN: that of the member's CPU and disk. */
  readonly bytesPerSecond: number;
  /** Amount to add to the restored revision. If not 0, earlier revisions are marked compacted. */
  readonly bumpRevision: number;
}

/** What a restore changed. */
export interface RestoreReport {
  readonly takenNs: number;
  /** Revisions of the store before and after. */
  readonly revisionBefore: number;
  readonly revision: number;
  /** Number of keys that existed before the restore but not after it. */
  readonly keysLost: number;
  /** The changes to named keys. */
  readonly changes: readonly KeyChange[];
}

export interface RecoveryLinks {
  readonly members: readonly EtcdMember[];
  kill(index: number): void;
  boot(index: number): void;
  event(kind: string, subject: string, detail: string): void;
  /** Term of the last leader. */
  term(): number;
}

/** etcdutl opens, checks and closes the file even if it is small. */
const RESTORE_NS_MIN = 50e6;

const Step = { copied: 0, synced: 1 } as const;

export class DisasterRecovery {
  /** The most recent snapshot that an operator saved. */
  last: StoreSnapshot | null = null;
  readonly #shared: EtcdShared;
  readonly #links: RecoveryLinks;
  readonly #listeners: ((report: RestoreReport) => void)[] = [];
  readonly #restoredType: number;
  /** Members whose data is gone. */
  readonly #lost = new Set<number>();
  #restoring: { readonly snapshot: StoreSnapshot; readonly bump: number } | null = null;
  /** The members whose data directory is still being restored. */
  #copiesLeft = 0;

  constructor(shared: EtcdShared, name: string, links: RecoveryLinks) {
    this.#shared = shared;
    this.#links = links;
    this.#restoredType = shared.sim.eventType(`${name}/restored`, (index, step) =>
      this.#onStep(links.members[index], step),
    );
  }

  get isRestoring(): boolean {
    return this.#restoring !== null;
  }

  /** Registers a listener that runs after a restore, before any member serves again. */
  onRestored(listener: (report: RestoreReport) => void): void {
    this.#listeners.push(listener);
  }

  // --- Data loss --------------------------------------------------------------------------------

  /** Records whether a killed member lost its data. */
  onKilled(index: number, loseData: boolean): void {
    if (loseData) this.#lost.add(index);
  }

  /**
   * Why a member exits if it starts with its old flags and no data; null if it starts. It first
   * asks its peers for the member list (etcd cluster_util.go `isMemberBootstrapped`,
   * membership/cluster.go `ValidateClusterAndAssignIDs`). The model ignores partitions here.
   */
  emptyStartRefusal({ joinedWith }: EtcdMember): string | null {
    if (joinedWith === null) return this.#hasSurvivor ? 'it has already been bootstrapped' : null;
    if (!this.#hasSurvivor) return 'no peer has the member list';
    const isSame =
      joinedWith.length === this.#members.length && joinedWith.every(({ inCluster }) => inCluster);
    return isSame ? null : 'the members have changed since it joined';
  }

  get #hasSurvivor(): boolean {
    return this.#members.some((member) => member.isListening && this.hasData(member));
  }

  /**
   * Called before a member starts. If a majority can start without its data, it elects a leader
   * that the others cannot follow, so the model restarts all members as a new, empty cluster.
   */
  onBoot(): void {
    const canStart = (member: EtcdMember): boolean =>
      !this.#hasSurvivor || this.emptyStartRefusal(member) === null;
    const empty = this.#members.filter((member) => !this.hasData(member) && canStart(member));
    if (this.isRestoring || empty.length <= Math.floor(this.#members.length / 2)) return;
    const running = this.#members.filter(({ isUp }) => isUp);
    for (const member of running) this.#links.kill(member.index);
    const nothing = new KeySpace();
    const snapshot = {
      takenNs: 0,
      bytes: 0,
      freeBytes: 0,
      keySpace: nothing.capture(),
      keys: [],
      leases: [],
    };
    this.#begin(snapshot, 0);
    for (const member of running) this.#links.boot(member.index);
  }

  /** A member that lost its data has data again once it has received log entries. */
  hasData({ index, raft }: EtcdMember): boolean {
    return !this.#lost.has(index) || raft.log.lastIndex > 0;
  }

  get #members(): readonly EtcdMember[] {
    return this.#links.members.filter(({ inCluster }) => inCluster);
  }

  // --- Snapshots --------------------------------------------------------------------------------

  /** Takes a snapshot of the store, as of the highest applied index of any member. */
  capture(source: EtcdMember = this.#mostRecent()): StoreSnapshot {
    const { bytes, freeBytes } = source.maintenance.file();
    const { sim, keys, contents, leases } = this.#shared;
    return {
      takenNs: sim.nowNs,
      bytes,
      freeBytes,
      keySpace: keys.capture(),
      keys: contents.capture(),
      leases: leases.capture(),
    };
  }

  #mostRecent(): EtcdMember {
    const indexOf = ({ backend, needsSnapshot }: EtcdMember): number =>
      needsSnapshot ? -1 : backend.committedIndex;
    return this.#members.reduce((a, b) => (indexOf(b) > indexOf(a) ? b : a));
  }

  /** Stops all members, makes their files from the snapshot, starts them as a new cluster. */
  restore(snapshot: StoreSnapshot, o: RestoreOptions): void {
    const hasSpeed = !Number.isNaN(o.bytesPerSecond);
    assert(!hasSpeed || o.bytesPerSecond > 0, 'the restore speed must be positive');
    if (this.#restoring !== null) return;
    this.#restoring = { snapshot, bump: o.bumpRevision };
    for (const { index } of this.#members) this.#links.kill(index);
    const ageS = (this.#shared.sim.nowNs - snapshot.takenNs) / 1e9;
    this.#links.event('restore', 'etcd', `${Math.round(snapshot.bytes)} bytes, ${ageS} s old`);
    this.#copiesLeft = this.#members.length;
    for (const member of this.#members) {
      const copyNs = hasSpeed
        ? (snapshot.bytes * 1e9) / o.bytesPerSecond
        : this.#copyNs(member, snapshot, o.bumpRevision > 0);
      const delayNs = Math.max(RESTORE_NS_MIN, Math.round(copyNs));
      const step = hasSpeed ? Step.synced : Step.copied;
      this.#shared.sim.schedule(delayNs, this.#restoredType, member.index, step);
    }
  }

  /** The tool uses one core. The restores on one host share its cores. */
  #copyNs(
    { host, name, features }: EtcdMember,
    { bytes, keySpace }: StoreSnapshot,
    bumps: boolean,
  ): number {
    const { constants } = this.#shared;
    const indexNs = features.minor <= 4 ? indexBuildNs(constants, keySpace) : 0;
    // `unsafeGetLatestRevision` reads every revision. A boot's cost for that is an upper bound.
    const bumpNs = bumps ? keySpace.revisions * constants.get('etcd.bootRevisionNs') : 0;
    const workNs = bytes * constants.get('etcd.restoreByteNs') + indexNs + bumpNs;
    const tools = this.#members.filter((member) => member.host === host).length;
    return (workNs / host.cpu.speedOf(name)) * Math.max(1, tools / host.cpu.cores);
  }

  #onStep({ backendDisk, index }: EtcdMember, step: number): void {
    const restoring = this.#restoring;
    assert(restoring !== null, 'a restore ended that had not begun');
    if (step === Step.copied) {
      const { bytes, operations } = newFileWrite(Math.ceil(restoring.snapshot.bytes));
      // On a full disk, the member exits at its first write.
      if (backendDisk.fsync(bytes, this.#restoredType, index, Step.synced, operations)) return;
    }
    if (--this.#copiesLeft > 0) return;
    this.#restoring = null;
    this.#begin(restoring.snapshot, restoring.bump);
    for (const { index } of this.#members) this.#links.boot(index);
  }

  /** Resets all members to a new cluster that holds the snapshot's data. */
  #begin(snapshot: StoreSnapshot, bump: number): void {
    const report = this.#goBack(snapshot, bump);
    const voters = this.#members.map(({ index }) => index + 1);
    const term = this.#links.term();
    const { bytes, freeBytes } = snapshot;
    this.#shared.keys.unloggedBytes = bytes;
    const file = { ...EMPTY_FILE, bytes, freeBytes, unloggedBytes: bytes };
    for (const member of this.#members) member.restore(voters, term, file);
    this.#lost.clear();
    this.#links.event(
      'restored',
      'etcd',
      `revision ${report.revisionBefore} -> ${report.revision}${describe(report.changes)}`,
    );
    for (const listener of this.#listeners) listener(report);
  }

  #goBack(snapshot: StoreSnapshot, bump: number): RestoreReport {
    const { sim, keys, contents, leases, histories } = this.#shared;
    const { keySpace } = snapshot;
    const revisionBefore = keys.revision;
    const copies = new Map<number, number>();
    keySpace.keys.forEach((key, i) => {
      copies.set(key, keySpace.copies[i]);
    });
    const revision = keySpace.revision + bump;
    const { changes, numbers } = contents.restore(snapshot.keys, copies, revision, sim.nowNs);
    const keyOf = (key: number): number => numbers.get(key) ?? key;
    const leaseNumbers = leases.restore(snapshot.leases, keyOf, sim.nowNs);
    const leaseOf = (lease: number): number => leaseNumbers.get(lease) ?? 0;
    const keysLost = keys.restore(keySpace, bump, keyOf, leaseOf);
    for (const history of histories.list) history.forget();
    return { takenNs: snapshot.takenNs, revisionBefore, revision, keysLost, changes };
  }
}

/** Names of the three ways in which a restore changes a key. */
type ChangeName = 'lost' | 'returned' | 'reverted';

/** Classifies a key as removed, brought back after deletion, or reset to an older value. */
function nameOfChange({ before, after }: KeyChange): ChangeName {
  return after === null ? 'lost' : before === null ? 'returned' : 'reverted';
}

/** Counts the lost, returned and reverted keys per group. */
function countChanges(changes: readonly KeyChange[]): Map<string, Record<ChangeName, number>> {
  const counts = new Map<string, Record<ChangeName, number>>();
  for (const change of changes) {
    const known = counts.get(change.group) ?? { lost: 0, returned: 0, reverted: 0 };
    known[nameOfChange(change)] += change.copies;
    counts.set(change.group, known);
  }
  return counts;
}

function describe(changes: readonly KeyChange[]): string {
  let text = '';
  for (const [group, { lost, returned, reverted }] of countChanges(changes)) {
    text += `; ${group} ${lost} lost, ${returned} returned, ${reverted} reverted`;
  }
  return text;
}
