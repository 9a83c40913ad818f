/**
 * Models a member's apply worker: a single server that applies committed entries in order.
 *
 * An entry is applied under the backend's batch-transaction lock, so a commit, a defrag or a
 * compaction batch blocks the queue (etcd server.go `applyAll`, schedule.FIFO, batch_tx.go). The
 * member that received the request responds after its own apply. Entries with no waiter or watcher
 * on this member, like most on a follower, are applied in batches that share one job and one event.
 */

import { assert } from '../../engine/core/index.ts';
import type { Counter, Level, Tally } from '../../engine/metrics/index.ts';
import { bucketsApply } from './metrics.ts';
import type { EtcdProcess } from './process.ts';
import { Kind, NO_COMPARE } from './proposals.ts';
import type { Raft } from './raft/index.ts';
import { Outcome, type OutcomeCode } from './requests.ts';
import type { EtcdShared } from './shared.ts';
import { evaluate, Result } from './state-machine.ts';
import type { Backend } from './storage/backend.ts';
import { revisionFileBytes } from './storage/pages.ts';

/** Warn "apply request took too long" (embed/config.go `WarningApplyDuration`). */
const SLOW_APPLY_NS = 100e6;
/**
 * Maximum entries per apply batch, about 300 us of work. This bounds the extra wait of a backend
 * commit, which in etcd could run between two entries.
 */
const RUN_MAX = 32;
/** Size of a lease in the database file (estimate). */
const LEASE_FILE_BYTES = 64;

export interface ApplierLinks {
  /** Responds to the client that waits for this request. */
  respond(slot: number, generation: number, outcome: OutcomeCode): void;
  /** Returns the CPU time to notify the watchers of a key or its group, inside the transaction. */
  notifyNs(key: number, group: number): number;
  /** Notifies watchers that the entry at `index` was applied. Group 0 checks all histories. */
  onRevision(index: number, revision: number, group: number): void;
  onGrant(lease: number): void;
  onRevoke(lease: number, done: boolean): void;
  onCompact(revision: number): void;
  onConfChange(entry: number): void;
  /** Called between two apply batches, when a waiter can take the backend's lock. */
  beforeNextApply?(): void;
  /** The applied index at which a waiter takes the backend's lock; Infinity if none waits. */
  turnEndIndex?(): number;
  /** Called after each apply batch, with the new applied index. */
  onApplied(index: number): void;
}

export class Applier {
  readonly #shared: EtcdShared;
  readonly #process: EtcdProcess;
  #raft: Raft;
  readonly #backend: Backend;
  readonly #links: ApplierLinks;
  readonly #id: number;
  /** Last entry applied, and last entry handed over by the raft loop. */
  appliedIndex = 0;
  handedIndex = 0;
  /** Waiters learn of applied entries only at the end of a Ready (server.go `applyAll`). */
  announcedIndex = 0;
  applying = false;
  /** The last entry of each Ready that is not fully applied, oldest first. */
  readonly #readyEnds: number[] = [];
  /** Index of the first entry in the batch being applied. */
  #runFrom = 0;
  /** The batch's proposals, copied because a snapshot may remove them from the log. */
  readonly #run: number[] = [];
  /** A snapshot is being installed. */
  #suspended = false;
  /** True while the apply worker writes a disk snapshot. */
  #away = false;
  /**
   * Entries up to here are already in the backend's file: a restart replays them without effect.
   */
  #skipTo = 0;
  #startNs = 0;
  /** The request to respond to for the last applied entry; -1 if none. */
  #answerSlot = -1;
  #answerGeneration = 0;
  #answerOutcome: OutcomeCode = Outcome.ok;
  readonly #doneType: number;
  readonly #applyNs: number;
  readonly #applyByteNs: number;
  readonly #tally: Tally;
  readonly #slow: Counter;
  readonly #appliedTotal: Counter;
  readonly #backlog: Level;

  constructor(
    shared: EtcdShared,
    id: number,
    process: EtcdProcess,
    raft: Raft,
    backend: Backend,
    links: ApplierLinks,
  ) {
    this.#shared = shared;
    this.#id = id;
    this.#process = process;
    this.#raft = raft;
    this.#backend = backend;
    this.#links = links;
    const { sim, metrics, constants } = shared;
    const labels = { member: process.name };
    this.#doneType = sim.eventType(`${process.name}/apply/done`, () => this.#onDone());
    this.#applyNs = constants.get('etcd.applyNs');
    this.#applyByteNs = constants.get('etcd.applyByteNs');
    this.#tally = metrics.tally('etcd_server_apply_duration_seconds', labels, {
      unit: 'ns',
      buckets: bucketsApply,
      help: 'Latency of applying a raft entry, including waits for the backend.',
    });
    this.#slow = metrics.counter('etcd_server_slow_apply_total', labels, {
      help: 'Applies and reads slower than 100 ms. A read includes its wait for the read index.',
    });
    this.#appliedTotal = metrics.counter('etcd_server_proposals_applied_total', labels, {
      help: 'Entries applied.',
    });
    this.#backlog = metrics.level('wavetank_etcd_apply_backlog_entries', labels, {
      help: 'Entries handed to the apply worker and not yet applied.',
    });
  }

  /** Whether the next entry compares before it writes. */
  get isTxnNext(): boolean {
    const row = this.#nextRow();
    if (row < 0) return false;
    const { proposals } = this.#shared;
    return proposals.expected[row] !== NO_COMPARE || proposals.kind[row] === Kind.txn;
  }

  get isGrantNext(): boolean {
    const row = this.#nextRow();
    return row >= 0 && this.#shared.proposals.kind[row] === Kind.leaseGrant;
  }

  /** The proposal of the next entry to apply; -1 if no entry waits, or if it has none. */
  #nextRow(): number {
    const index = this.appliedIndex + 1;
    if (index > this.handedIndex || index < this.#raft.log.firstIndex) return -1;
    const proposal = this.#proposalAt(index);
    return proposal <= 0 ? -1 : this.#shared.proposals.row(proposal);
  }

  /** etcd counts reads here too, also failed ones (etcdserver/v3_server.go `Range`). */
  countIfSlow(tookNs: number, requests: number): void {
    if (tookNs > SLOW_APPLY_NS) this.#slow.add(requests);
  }

  /** Queues the committed entries up to `index` for applying. */
  hand(index: number): void {
    if (index <= this.handedIndex) return;
    const now = this.#shared.sim.nowNs;
    this.#stampHanded(this.handedIndex + 1, index, now);
    this.handedIndex = index;
    this.#readyEnds.push(index);
    this.#backlog.set(now, this.handedIndex - this.appliedIndex);
    this.kick();
  }

  /** Stops applying while a received snapshot, which replaces the log up to `index`, installs. */
  suspend(index: number): void {
    this.#suspended = true;
    this.handedIndex = Math.max(this.handedIndex, index);
  }

  /** Resumes applying after the snapshot at `index` is installed. */
  resume(index: number): void {
    this.#skipTo = index;
    this.#suspended = false;
    this.appliedIndex = Math.max(this.appliedIndex, index);
    this.announcedIndex = this.appliedIndex;
    this.#backlog.set(this.#shared.sim.nowNs, this.handedIndex - this.appliedIndex);
    this.kick();
  }

  /** Pauses or resumes applying while the worker writes a disk snapshot. */
  setAway(away: boolean): void {
    this.#away = away;
    this.kick();
  }

  /** Resets after a restart. The database holds the entries up to `skipTo` (`consistentIndex`). */
  restart(raft: Raft, skipTo: number): void {
    this.#raft = raft;
    this.appliedIndex = raft.applied;
    this.handedIndex = raft.applied;
    this.announcedIndex = raft.applied;
    this.#readyEnds.length = 0;
    this.applying = false;
    this.#suspended = false;
    this.#away = false;
    this.#skipTo = skipTo;
    this.#backlog.set(this.#shared.sim.nowNs, 0);
  }

  /** Starts the next entry when there is one and the lock is free. */
  kick(): void {
    if (this.applying || this.#suspended || this.#away) return;
    if (this.appliedIndex >= this.handedIndex) return;
    if (this.#backend.locked) return;
    const index = this.appliedIndex + 1;
    // Raft has received a snapshot, which the next Ready installs.
    if (index < this.#raft.log.firstIndex) return;
    const now = this.#shared.sim.nowNs;
    this.applying = true;
    this.#backend.waits.waitForCpu();
    this.#startNs = now;
    const { log } = this.#raft;
    const first = this.#proposalAt(index);
    this.#runFrom = index;
    while (this.#run.length > 0) this.#run.pop();
    this.#run.push(first);
    let work = this.#workNs(index, first);
    if (this.#isQuiet(first)) {
      const turnEnd = this.#links.turnEndIndex?.() ?? Infinity;
      const last = Math.min(this.handedIndex, log.lastIndex, index + RUN_MAX - 1, turnEnd);
      for (let next = index + 1; next <= last; next++) {
        const proposal = this.#proposalAt(next);
        if (!this.#isQuiet(proposal)) break;
        this.#run.push(proposal);
        work += this.#workNs(next, proposal);
      }
    } else this.#stampApplying(first, now);
    this.#process.execute(work, this.#doneType, 0, 0);
  }

  #proposalAt(index: number): number {
    return this.#shared.proposals.ifKept(this.#raft.log.proposal(index));
  }

  /** Whether an entry can be batched: a put from another member that has no watchers here. */
  #isQuiet(proposal: number): boolean {
    if (proposal <= 0) return false;
    const { proposals } = this.#shared;
    const row = proposals.row(proposal);
    if (proposals.origin[row] === this.#id) return false;
    const kind = proposals.kind[row];
    if (kind !== Kind.put && kind !== Kind.compareAndPut) return false;
    return this.#links.notifyNs(proposals.key[row], proposals.group[row]) === 0;
  }

  /** Returns the CPU time to apply an entry while holding the backend lock. */
  #workNs(index: number, proposal: number): number {
    if (proposal <= 0 || index <= this.#skipTo) return this.#applyNs;
    const { features, proposals } = this.#shared;
    const row = proposals.row(proposal);
    const key = proposals.key[row];
    let work = this.#applyNs;
    const kind = proposals.kind[row];
    const puts = kind === Kind.txn || kind === Kind.put ? Math.max(1, proposals.count[row]) : 1;
    work += this.#applyByteNs * puts * (proposals.keyBytes[row] + proposals.valueBytes[row]);
    work += this.#applyNs * 0.5 * this.#furtherOperations(row);
    if (key >= 0) work += this.#links.notifyNs(key, proposals.group[row]);
    if (features.txnCopies) work += this.#backend.beginReadsNs(this.#compares(row));
    return work;
  }

  /** Returns the number of txns that this entry represents. Each reads before it writes. */
  #compares(row: number): number {
    const { proposals } = this.#shared;
    if (proposals.expected[row] !== NO_COMPARE) return proposals.count[row];
    return proposals.kind[row] === Kind.txn ? 1 : 0;
  }

  #stampApplying(proposal: number, now: number): void {
    const { proposals, requests } = this.#shared;
    if (proposal <= 0) return;
    const row = proposals.row(proposal);
    if (proposals.origin[row] !== this.#id) return;
    if (proposals.incarnation[row] !== this.#process.incarnation) return;
    const slot = proposals.request[row];
    if (requests.isCurrent(slot, proposals.generation[row])) requests.applying[slot] = now;
  }

  /** Counts an entry's extra operations: the rest of a txn, or the keys that a revoke deletes. */
  #furtherOperations(row: number): number {
    const { proposals, leases } = this.#shared;
    if (proposals.kind[row] === Kind.txn) return proposals.count[row] - 1;
    // Each extra represented write costs a full entry, which equals two operations.
    if (proposals.expected[row] !== NO_COMPARE) return 2 * (proposals.count[row] - 1);
    if (proposals.kind[row] !== Kind.leaseRevoke) return 0;
    const known = proposals.result[row] !== Result.pending;
    return known ? proposals.count[row] : leases.keyCount(proposals.lease[row]);
  }

  #stampHanded(from: number, to: number, now: number): void {
    const { proposals, requests } = this.#shared;
    const { log } = this.#raft;
    for (let index = Math.max(from, log.firstIndex); index <= to; index++) {
      const proposal = this.#proposalAt(index);
      if (proposal <= 0) continue;
      const row = proposals.row(proposal);
      if (proposals.origin[row] !== this.#id) continue;
      const slot = proposals.request[row];
      if (requests.isCurrent(slot, proposals.generation[row])) requests.handed[slot] = now;
    }
  }

  #onDone(): void {
    const now = this.#shared.sim.nowNs;
    assert(this.applying, 'an apply ended that had not begun');
    this.#backend.waits.release();
    this.applying = false;
    const run = this.#run;
    const last = this.#runFrom + run.length - 1;
    let count = 0;
    for (const proposal of run) count += this.#shared.proposals.entriesOf(proposal);
    this.appliedIndex = Math.max(this.appliedIndex, last);
    this.#announce();
    this.#appliedTotal.add(count);
    this.#backlog.set(now, this.handedIndex - this.appliedIndex);
    const tookNs = Math.round((now - this.#startNs) / count);
    this.#tally.recordMany(tookNs, count);
    this.countIfSlow(tookNs, count);
    for (let i = 0; i < run.length; i++) {
      const index = this.#runFrom + i;
      if (run[i] < 0) this.#links.onConfChange(run[i]);
      else if (index > this.#skipTo && this.#shared.proposals.ifKept(run[i]) > 0)
        this.#apply(index, run[i]);
    }
    // A leader has applied its own removal.
    if (this.#process.state === 'down') return;
    this.#backend.tryCommit();
    this.#links.beforeNextApply?.();
    // The apply goroutine continues with the next entry before the goroutines it woke can run.
    this.kick();
    this.#links.onApplied(last);
    this.#answer();
  }

  #announce(): void {
    const ends = this.#readyEnds;
    while (ends.length > 0 && ends[0] <= this.appliedIndex)
      this.announcedIndex = Math.max(this.announcedIndex, ends.shift()!);
  }

  #apply(index: number, proposal: number): void {
    const { proposals, keys } = this.#shared;
    const row = proposals.row(proposal);
    const first = index > keys.appliedMax;
    if (first) {
      keys.appliedMax = index;
      evaluate(this.#shared, row, index);
    }
    const committing = this.#account(row, index);
    const { data } = this.#backend;
    if (first) proposals.loggedBytes[row] = data.loggedBytes;
    if (proposals.result[row] !== Result.pending)
      data.check(index, keys.unloggedBytes, proposals.loggedBytes[row]);
    if (committing) {
      this.#backend.commitNow(() => {
        this.#finish(row);
        this.#answer();
      });
    } else this.#finish(row);
  }

  /** Completes an applied entry, and prepares the response if its client waits at this member. */
  #finish(row: number): void {
    const { proposals, requests } = this.#shared;
    if (proposals.kind[row] === Kind.leaseRevoke)
      this.#links.onRevoke(proposals.lease[row], proposals.result[row] === Result.done);
    if (proposals.origin[row] !== this.#id) return;
    const value = proposals.value[row];
    // Drop the reference, so that the long proposal ring does not keep old values alive.
    proposals.value[row] = null;
    if (proposals.incarnation[row] !== this.#process.incarnation) return;
    const slot = proposals.request[row];
    const generation = proposals.generation[row];
    if (!requests.isCurrent(slot, generation)) return;
    requests.applied[slot] = this.#shared.sim.nowNs;
    requests.lease[slot] = proposals.lease[row];
    const result = proposals.result[row];
    if (proposals.expected[row] !== NO_COMPARE) {
      requests.matched[slot] = result === Result.compareFailed ? 0 : 1;
      requests.value[slot] = value;
    }
    requests.revision[slot] = proposals.revision[row];
    const outcome =
      result === Result.noSpace
        ? Outcome.noSpace
        : result === Result.notFound
          ? Outcome.notFound
          : Outcome.ok;
    this.#answerSlot = slot;
    this.#answerGeneration = generation;
    this.#answerOutcome = outcome;
  }

  #answer(): void {
    const slot = this.#answerSlot;
    if (slot < 0) return;
    this.#answerSlot = -1;
    this.#links.respond(slot, this.#answerGeneration, this.#answerOutcome);
  }

  /** Updates this member's backend, watchers and lessor. Returns true if a commit must follow. */
  #account(row: number, index: number): boolean {
    const { proposals, features } = this.#shared;
    if (proposals.result[row] !== Result.done) return false;
    const keyBytes = proposals.keyBytes[row];
    const count = proposals.count[row];
    switch (proposals.kind[row]) {
      case Kind.put:
      case Kind.txn: {
        const operations = Math.max(1, count);
        const bytes = revisionFileBytes(keyBytes, proposals.valueBytes[row]);
        this.#backend.write(operations, bytes * operations);
        this.#links.onRevision(index, proposals.revision[row], 0);
        return false;
      }
      case Kind.compareAndPut: {
        const bytes = revisionFileBytes(keyBytes, proposals.valueBytes[row]);
        this.#backend.write(count, bytes * count);
        this.#links.onRevision(index, proposals.revision[row], proposals.group[row]);
        return false;
      }
      case Kind.compareAndDelete:
        this.#backend.write(count, revisionFileBytes(keyBytes, 0) * count);
        this.#links.onRevision(index, proposals.revision[row], proposals.group[row]);
        return false;
      case Kind.delete:
        this.#backend.write(1, revisionFileBytes(keyBytes, 0));
        this.#links.onRevision(index, proposals.revision[row], 0);
        return false;
      case Kind.leaseGrant:
        this.#backend.write(1, LEASE_FILE_BYTES);
        this.#links.onGrant(proposals.lease[row]);
        return false;
      case Kind.leaseRevoke:
        this.#backend.write(1 + count, revisionFileBytes(keyBytes, 0) * count + LEASE_FILE_BYTES);
        this.#links.onRevision(index, proposals.revision[row], 0);
        return features.revokeCommits;
      case Kind.compact:
        this.#links.onCompact(count);
        return this.#backend.isCommitting;
      default:
        return false;
    }
  }
}
