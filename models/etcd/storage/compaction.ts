/**
 * Models a member's compaction. It scans all revisions up to its target, including live ones, and
 * removes those that are superseded. It works in batches with a pause between them, each under the
 * backend's lock and followed by a forced commit (etcd mvcc/kvstore_compaction.go).
 */
import { DOUBLE_ZERO } from '../../../engine/core/index.ts';
import type { EtcdMember } from '../member.ts';
import { Kind, NO_COMPARE } from '../proposals.ts';
import type { EtcdShared } from '../shared.ts';
import type { BackendCompactor } from './backend.ts';
import { type Batch, batchesOf, withRest } from './compaction-batches.ts';
import { type StorageSettings, storageSettings } from './settings.ts';

interface Job {
  readonly batches: Iterator<Batch, undefined>;
  next: Batch | undefined;
  revisionsLeft: number;
  /** Bytes freed per scanned revision. */
  readonly bytesPerRevision: number;
  /** The last tick that the compaction consumed, or its start time. */
  beatNs: number;
}

export class Compaction implements BackendCompactor {
  readonly #shared: EtcdShared;
  readonly #member: EtcdMember;
  readonly #settings: StorageSettings;
  readonly #wakeType: number;
  #jobs: Job[] = [];
  #compactedTo = DOUBLE_ZERO;
  #isSleeping = false;
  /** The applied index when the batch became due. */
  #appliedIndex = 0;

  constructor(shared: EtcdShared, member: EtcdMember) {
    this.#shared = shared;
    this.#member = member;
    this.#settings = storageSettings(shared.scenario, shared.constants);
    this.#wakeType = shared.sim.eventType(`${member.name}/compact/wake`, (_, i) => this.#onWake(i));
  }

  get bytesToFree(): number {
    return this.#jobs.reduce((sum, job) => sum + job.revisionsLeft * job.bytesPerRevision, 0);
  }

  /** A restart finishes the compaction at once (kvstore.go `restore`). */
  reset(): void {
    if (this.#jobs.length > 0) this.#member.backend.free(this.bytesToFree);
    this.cancel();
    this.#compactedTo = 0;
    this.#isSleeping = false;
  }

  cancel(): void {
    this.#jobs = [];
  }

  start(revision: number): void {
    const { keys, contents, sim } = this.#shared;
    // kvstore.go `updateCompactRev`: "required revision has been compacted".
    if (revision <= this.#compactedTo) return;
    this.#compactedTo = revision;
    const plan = keys.compactOnce(revision);
    contents.onCompacted(keys.compactRevision, sim.nowNs);
    const stretches = withRest(plan.stretches ?? [], plan.walked, plan.revisions);
    const batches = batchesOf(stretches, this.#settings.batchLimit, this.#settings.mergeBytes);
    const next = batches.next().value;
    if (next === undefined) return;
    const revisionsLeft = stretches.reduce((sum, { revisions }) => sum + revisions, 0);
    const bytesPerRevision = plan.fileBytes / revisionsLeft;
    this.#jobs.push({ batches, next, revisionsLeft, bytesPerRevision, beatNs: sim.nowNs });
    this.#member.backend.compactor = this;
    this.tryBatch();
  }

  /**
   * A Go mutex lets the running goroutine lock again until a waiter starves, so puts go through in
   * a row. A txn leaves the lock free while it compares, and the waiter takes it.
   */
  appliesPerTurn(): number {
    return this.#isTxnNext() ? 1 : this.#settings.appliesPerTurn;
  }

  /** A txn waits for a commit at the read lock, so a batch is ahead of it at the write lock. */
  beforeUnlock(): void {
    if (this.#jobs.length > 0 && this.#isTxnNext()) this.tryBatch();
  }

  beforeNextApply(): void {
    if (this.#jobs.length === 0) return;
    const applied = this.#member.applier.appliedIndex - this.#appliedIndex;
    if (applied >= this.appliesPerTurn()) this.tryBatch();
  }

  #isTxnNext(): boolean {
    const { applier, raft } = this.#member;
    const index = applier.appliedIndex + 1;
    if (index > applier.handedIndex || index < raft.log.firstIndex) return false;
    const proposal = raft.log.proposal(index);
    if (proposal <= 0) return false;
    const { proposals } = this.#shared;
    const row = proposals.row(proposal);
    return proposals.expected[row] !== NO_COMPARE || proposals.kind[row] === Kind.txn;
  }

  /** Starts the next batch if one is due and the backend's lock is free. */
  tryBatch(): void {
    if (this.#jobs.length === 0 || this.#isSleeping) return;
    const [job] = this.#jobs;
    const batch = job.next as Batch;
    const { constants, sim } = this.#shared;
    const { backend, process } = this.#member;
    const work = Math.round(batch.removed) * constants.get('etcd.compactRevisionNs');
    backend.hold('compaction', work, 0, () => {
      job.revisionsLeft -= batch.revisions;
      job.next = job.batches.next().value;
      if (job.next === undefined) this.#jobs.shift();
      this.#isSleeping = true;
      backend.rewrite(batch);
      backend.commitNow(() => {
        backend.free(batch.revisions * job.bytesPerRevision);
        sim.schedule(this.#pauseNs(job), this.#wakeType, 0, process.incarnation);
      });
    });
  }

  /** Returns the pause before the next batch: a fixed sleep, or the time to the next tick. */
  #pauseNs(job: Job): number {
    const { features, sim } = this.#shared;
    const periodNs = this.#member.process.localDelay(this.#settings.sleepNs);
    if (!features.compactionTicks) return periodNs;
    job.beatNs += Math.max(1, Math.floor((sim.nowNs - job.beatNs) / periodNs)) * periodNs;
    return Math.max(0, job.beatNs - sim.nowNs);
  }

  #onWake(incarnation: number): void {
    const { process } = this.#member;
    if (!process.isCurrent(incarnation) || process.deferWhilePaused(this.#wakeType, 0)) return;
    this.#isSleeping = false;
    this.#appliedIndex = this.#member.applier.appliedIndex;
    this.tryBatch();
  }
}
