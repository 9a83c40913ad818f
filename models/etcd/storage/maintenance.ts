/**
 * Models the maintenance that blocks the backend: compaction, defragmentation and snapshots.
 *
 * Defragmentation copies the data in use while it holds every lock (backend.go `defrag`). A
 * snapshot commits, then reads in its own transaction, which pins pages (maintenance.go,
 * snapshot_merge.go).
 */

import type { Tally } from '../../../engine/metrics/index.ts';
import type { EtcdMember } from '../member.ts';
import { bucketsSnapshot } from '../metrics.ts';
import type { Message } from '../raft/index.ts';
import type { EtcdShared } from '../shared.ts';
import { newFileWrite } from './block-writes.ts';
import { Compaction } from './compaction.ts';

/** Keys in one commit of a defragmentation (backend.go `defragLimit`). */
const DEFRAG_BATCH_KEYS = 10_000;
/**
 * The raft log is not compacted for this long after a snapshot was sent (server.go
 * `releaseDelayAfterSnapshot`).
 */
const RELEASE_AFTER_SNAPSHOT_NS = 30e9;
/** A disk snapshot holds only the membership. It syncs its .snap file and a WAL record. */
const SNAPSHOT_SYNCS = 2;
const SNAPSHOT_FILE_BYTES = 4096;

/** A copy of the bbolt file, including free pages (backend.go `Snapshot`, tx.go `WriteTo`). */
export interface SnapshotFile {
  readonly bytes: number;
  readonly freeBytes: number;
}

export interface MaintenanceLinks {
  /** Puts the file on the wire; `onSent` tells how it ended. */
  sendSnapshot(message: Message, file: SnapshotFile): void;
}

export class Maintenance {
  readonly #shared: EtcdShared;
  readonly #member: EtcdMember;
  readonly #links: MaintenanceLinks;
  sendingSnapshots = 0;
  /** The last snapshot file received from a leader. */
  received: SnapshotFile = { bytes: 0, freeBytes: 0 };
  readonly compaction: Compaction;
  #defrag: (() => void) | null = null;
  #installing = -1;
  readonly #saveType: number;
  readonly #syncType: number;
  readonly #installType: number;
  readonly #releaseType: number;
  readonly #saveDone: { startNs: number; then: () => void }[] = [];
  readonly #sendTally: Tally;

  constructor(shared: EtcdShared, member: EtcdMember, links: MaintenanceLinks) {
    this.#shared = shared;
    this.#member = member;
    this.#links = links;
    const { sim, metrics } = shared;
    const { name } = member;
    this.compaction = new Compaction(shared, member);
    this.#saveType = sim.eventType(`${name}/snapshot/saved`, () => this.#onSaved());
    this.#syncType = sim.eventType(`${name}/snapshot/synced`, (left, i) => this.#onSynced(left, i));
    this.#installType = sim.eventType(`${name}/snapshot/installed`, (index) =>
      this.#onInstalled(index),
    );
    this.#releaseType = sim.eventType(`${name}/snapshot/release`, (_, i) => {
      if (member.process.isCurrent(i)) this.sendingSnapshots--;
    });
    this.#sendTally = metrics.tally(
      'etcd_network_snapshot_send_total_duration_seconds',
      { member: name },
      {
        unit: 'ns',
        buckets: bucketsSnapshot,
        help: 'Latency of sending a snapshot to a peer.',
      },
    );
  }

  reset(): void {
    this.sendingSnapshots = 0;
    this.compaction.reset();
    this.#defrag = null;
    this.#installing = -1;
    this.#saveDone.length = 0;
  }

  /** Retries a defrag or compaction that waited for the backend lock. */
  onStoreUnlocked(): void {
    if (this.#defrag !== null) this.#tryDefrag();
    else this.compaction.tryBatch();
  }

  onEntryApplied(): void {
    this.onStoreUnlocked();
  }

  compact(revision: number): void {
    this.compaction.start(revision);
  }

  // --- Defragmentation --------------------------------------------------------------------------

  /** Operator's `etcdctl defrag` of this member. */
  defrag(): void {
    if (!this.#member.isUp || this.#defrag !== null) return;
    const { constants, metrics, sim, keys } = this.#shared;
    const { backend, name } = this.#member;
    this.#defrag = () => {
      const before = backend.fileBytes;
      if (!this.#member.space.fitsCopy(before, backend.inUseBytes)) {
        metrics.event(sim.nowNs, 'defrag failed', name, 'no space left on device');
        this.#defrag = null;
        return;
      }
      const work =
        constants.get('etcd.defragNs') +
        (backend.inUseBytes * 1e9) / constants.get('etcd.defragBytesPerSecond');
      const syncs = 2 * Math.ceil(keys.revisions / DEFRAG_BATCH_KEYS);
      const copiedBytes = backend.inUseBytes;
      const then = (): void => {
        backend.replaceFile(backend.inUseBytes);
        const sizes = `${Math.round(before)} -> ${Math.round(backend.fileBytes)} bytes`;
        metrics.event(sim.nowNs, 'defrag', name, sizes);
      };
      const taken = backend.hold('defrag', work, syncs, then, copiedBytes);
      if (taken) this.#defrag = null;
    };
    this.#tryDefrag();
  }

  #tryDefrag(): void {
    this.#defrag?.();
  }

  // --- Snapshots --------------------------------------------------------------------------------

  /** Operator's `etcdctl snapshot save`: commit, then stream the file and hash it. */
  save(then: () => void): void {
    this.#read(then);
  }

  /**
   * Writes a disk snapshot (server.go `snapshot`): commits the backend, then syncs a .snap file and
   * a WAL record. From 3.6 this blocks applies and waits for the current Ready to be saved. For
   * earlier versions only the commit is modelled.
   */
  diskSnapshot(): void {
    const { applier, backend, loop, space } = this.#member;
    space.onSnapshot();
    if (!this.#shared.features.snapshotStopsApply) {
      backend.commitNow();
      return;
    }
    applier.setAway(true);
    loop.afterTurn(() => backend.commitNow(() => this.#syncSnapshot(SNAPSHOT_SYNCS)));
  }

  #syncSnapshot(left: number): void {
    const { process, walDisk } = this.#member;
    const { bytes, operations } = newFileWrite(SNAPSHOT_FILE_BYTES);
    walDisk.fsync(bytes, this.#syncType, left - 1, process.incarnation, operations);
  }

  #onSynced(left: number, incarnation: number): void {
    const { applier, process } = this.#member;
    if (!process.isCurrent(incarnation) || process.deferWhilePaused(this.#syncType, left)) return;
    if (left > 0) this.#syncSnapshot(left);
    else applier.setAway(false);
  }

  /** Sends the whole database to a follower that needs compacted log entries. */
  send(message: Message): void {
    const startNs = this.#shared.sim.nowNs;
    const { backend } = this.#member;
    const file = {
      bytes: backend.fileBytes,
      freeBytes: backend.freeBytes + this.compaction.bytesToFree,
    };
    this.sendingSnapshots++;
    this.#read(() => {
      this.#sendTally.record(this.#shared.sim.nowNs - startNs);
      this.#links.sendSnapshot(message, file);
    });
  }

  /** Called when a snapshot transfer succeeds or fails (server.go `sendMergedSnap`). */
  onSent(to: number, ok: boolean): void {
    const { process, raft } = this.#member;
    raft.reportSnapshot(to + 1, ok);
    this.#member.kick();
    if (!ok) this.sendingSnapshots--;
    else
      this.#shared.sim.schedule(
        RELEASE_AFTER_SNAPSHOT_NS,
        this.#releaseType,
        0,
        process.incarnation,
      );
  }

  /** Reopens the store from a received snapshot. Applies are suspended meanwhile. */
  installSnapshot(index: number): void {
    const { constants } = this.#shared;
    const { bytes } = this.received;
    this.#installing = index;
    const work = (bytes * 1e9) / constants.get('etcd.bootReadBytesPerSecond');
    this.#member.applier.suspend(index);
    this.#member.process.execute(work, this.#installType, index, 0);
  }

  #read(then: () => void): void {
    const { backend, process } = this.#member;
    const { constants, sim } = this.#shared;
    const startNs = sim.nowNs;
    backend.commitNow(() => {
      backend.pin();
      this.#saveDone.push({ startNs, then });
      const work = (backend.fileBytes * 1e9) / constants.get('etcd.snapshotBytesPerSecond');
      process.execute(work, this.#saveType, 0, 0);
    });
  }

  #onSaved(): void {
    this.#member.backend.unpin();
    this.#saveDone.shift()?.then();
  }

  #onInstalled(index: number): void {
    if (this.#installing !== index) return;
    this.#installing = -1;
    const { applier, backend } = this.#member;
    this.#member.watches.restore(index);
    this.compaction.cancel();
    backend.replaceFile(this.received.bytes);
    backend.free(this.received.freeBytes);
    applier.resume(index);
  }
}
