/**
 * Models a member's raft loop, which processes one Ready at a time.
 *
 * While the loop waits for the WAL sync, proposals and messages accumulate, and all go into the
 * next Ready. This is etcd's group commit, and the reason why latency is counted in cycles of this
 * loop (etcd server/etcdserver/raft.go `start`; raft thesis 10.2.1). A leader sends before it
 * syncs, a follower only after. Ticks share the loop's select, and the ticker's channel holds one,
 * so a member that is stuck in a sync loses ticks.
 */

import { DOUBLE_ZERO } from '../../engine/core/index.ts';
import type { Counter, Tally } from '../../engine/metrics/index.ts';
import { type Disk, HolderWaits } from '../machine/index.ts';
import type { Applier } from './applier.ts';
import { bucketsMilliseconds } from './metrics.ts';
import type { EtcdProcess } from './process.ts';
import type { ProposalTable } from './proposals.ts';
import { type Message, type Raft, Ready } from './raft/index.ts';
import type { EtcdShared } from './shared.ts';
import { JOURNAL, WalTail } from './storage/block-writes.ts';
import { CohortWrites } from './storage/cohort-writes.ts';
import { SEGMENT_BYTES, WAL_STATE_BYTES } from './storage/pages.ts';

/** After the old segment, a cut syncs the new one and the directory (wal/wal.go `cut`). */
const CUT_SYNCS = 2;

export interface ReadyLoopLinks {
  send(message: Message): void;
  onReadState(readId: number, index: number): void;
  /** Leader or role changed, as this member sees it. */
  onSoftState(lead: number): void;
  /** Starts installing a received snapshot. */
  installSnapshot(index: number): void;
  /** The WAL could not be written: the process exits. */
  onWalFailure(): void;
  /** Takes the space for a WAL record; false if the disk has none. */
  appendToWal(bytes: number): boolean;
}

export class ReadyLoop {
  readonly waits: HolderWaits;
  readonly #shared: EtcdShared;
  readonly #process: EtcdProcess;
  #raft: Raft;
  readonly #disk: Disk;
  readonly #applier: Applier;
  readonly #links: ReadyLoopLinks;
  readonly #ready = new Ready();
  #busy = false;
  #tickWaiting = false;
  /** When a tick last got through to raft (raft.go `latestTickTs`). */
  lastTickNs = 0;
  /** Wall-clock ticks that arrived while the Raft loop was busy. */
  #wallTicksWaiting = 0;
  #handAfterSync = false;
  /** Entries that are applied before their sync count as durable. Their loss is not modelled. */
  #isPersisted = false;
  #afterTurn: (() => void) | null = null;
  #syncStartNs = 0;
  /** The bytes in the WAL's segment, and the syncs that the cut of a full one still needs. */
  #segmentBytes = DOUBLE_ZERO;
  #cutSyncsLeft = 0;
  /** Whether a snapshot's record holds the WAL's mutex, and whether this loop waits for it. */
  #isWalHeld = false;
  #waitsForWal = false;
  /** Duration of the skipped CPU job of an iteration without a Ready; -1 in any other. */
  #skippedNs = -1;
  /** When the skipped CPU jobs of the latest such iteration would have ended. */
  #heldUntilNs = DOUBLE_ZERO;
  readonly #heldType: number;
  /** The last entry whose commit time has been recorded. */
  #committedSeen = 0;
  /** Time of the last heartbeat to each member, for etcd's late-heartbeat warning. */
  readonly #heartbeatAtNs = new Float64Array(32).fill(-1);
  readonly #turnType: number;
  readonly #syncType: number;
  readonly #endType: number;
  readonly #loopNs: number;
  readonly #loopUnsavedNs: number;
  readonly #loopEntryNs: number;
  readonly #entryByteNs: number;
  readonly #besideByteNs: number;
  readonly #fsync: Tally;
  readonly #batch: Tally;
  readonly #slowHeartbeats: Counter;
  readonly #lostTicks: Counter;
  readonly #tail = new WalTail();
  readonly #joint: CohortWrites;

  constructor(
    shared: EtcdShared,
    process: EtcdProcess,
    raft: Raft,
    disk: Disk,
    applier: Applier,
    links: ReadyLoopLinks,
  ) {
    this.#shared = shared;
    this.#process = process;
    this.#raft = raft;
    this.#disk = disk;
    this.#applier = applier;
    this.#links = links;
    this.waits = new HolderWaits(shared.sim, process.waits);
    const { sim, metrics, constants } = shared;
    const name = process.name;
    const labels = { member: name };
    this.#turnType = sim.eventType(`${name}/raft/turn`, () => this.#onTurn());
    this.#syncType = sim.eventType(`${name}/raft/syncEnd`, (left, incarnation) =>
      this.#onWritten(left, incarnation),
    );
    this.#endType = sim.eventType(`${name}/raft/turnEnd`, () => this.#onEnd());
    this.#heldType = sim.eventType(`${name}/raft/held`, (_, incarnation) => {
      if (!process.isCurrent(incarnation)) return;
      this.#release();
      this.kick();
    });
    this.#loopNs = constants.get('etcd.loopNs');
    this.#loopUnsavedNs = constants.get('etcd.loopUnsavedNs');
    this.#loopEntryNs = constants.get('etcd.loopEntryNs');
    this.#entryByteNs = constants.get('etcd.entryByteNs');
    this.#besideByteNs = constants.get('etcd.besideByteNs');
    this.#fsync = metrics.tally('etcd_disk_wal_fsync_duration_seconds', labels, {
      unit: 'ns',
      buckets: bucketsMilliseconds,
      help: 'Latency of fsync called by the WAL.',
    });
    this.#batch = metrics.tally('wavetank_etcd_wal_batch_entries', labels, {
      unit: '1',
      help: 'Entries written to the WAL with one sync.',
    });
    this.#slowHeartbeats = metrics.counter('etcd_server_heartbeat_send_failures_total', labels, {
      help: 'Heartbeats sent more than two intervals after the previous one.',
    });
    this.#lostTicks = metrics.counter('wavetank_etcd_lost_ticks_total', labels, {
      help: 'Raft ticks dropped because the ticker channel was full.',
    });
    this.#joint = new CohortWrites({
      sim,
      process,
      entryNs: this.#loopEntryNs,
      messageNs: constants.get('etcd.messageNs'),
      messagesPerTurn: () => this.#messagesPerTurn(),
      onDue: () => this.kick(),
    });
  }

  get busy(): boolean {
    return this.#busy;
  }

  /** Handles a raft tick. While the loop is busy or paused, one tick waits and others are lost. */
  tick(): void {
    if (this.#busy || this.#process.state === 'paused') {
      if (this.#tickWaiting) this.#lostTicks.add();
      this.#tickWaiting = true;
      return;
    }
    this.#tickRaft();
    this.kick();
  }

  #tickRaft(): void {
    this.lastTickNs = this.#shared.sim.nowNs;
    this.#raft.tick();
  }

  /** Handles `count` wall-clock ticks (`timers: wall`). A clock step delivers many at once. */
  wallTicks(count: number): void {
    this.#wallTicksWaiting += count;
    if (this.#busy || this.#process.state === 'paused') return;
    this.#takeWallTicks();
    this.kick();
  }

  /** Starts a loop iteration if raft has work. Call after every step, proposal or tick. */
  kick(): void {
    if (this.#busy) return;
    this.stampCommitted();
    const { hasCopies } = this.#shared.proposals;
    const hasReady = this.#raft.hasReady();
    if (!hasReady && !(hasCopies && this.#joint.areDue())) return;
    this.#busy = true;
    this.waits.waitForCpu();
    const { sim } = this.#shared;
    if (sim.nowNs < this.#heldUntilNs) {
      sim.scheduleAt(this.#heldUntilNs, this.#heldType, 0, this.#process.incarnation);
      return;
    }
    if (!hasReady && this.#process.hasSpareCore) {
      this.#syncExtraWrites();
      return;
    }
    const ready = this.#ready;
    this.#raft.ready(ready);
    if (hasCopies && this.#joint.take()) ready.mustSync = true;
    if (ready.entryCount > 0) {
      this.#batch.record(ready.entryCount);
      if (ready.state === 'leader') {
        this.#stamp(this.#shared.requests.batched, ready.entriesFrom, ready.entriesTo);
      }
    }
    // The WAL returns at once where there is neither an entry nor a new state (wal.go `Save`).
    const saves = ready.mustSync || ready.hardStateChanged;
    const work =
      (saves ? this.#loopNs : this.#loopUnsavedNs) +
      ready.entryCount * this.#loopEntryNs +
      ready.entriesBytes * this.#entryByteNs;
    this.#process.owe(ready.entriesBytes * this.#besideByteNs);
    this.#process.execute(work, this.#turnType, 0, 0);
  }

  /** An iteration for a cohort's extra writes alone needs no Ready. Only its sync is simulated. */
  #syncExtraWrites(): void {
    this.#skippedNs = this.#process.skip(this.#loopNs, this.#turnType);
    this.#joint.take();
    this.#syncStartNs = this.#shared.sim.nowNs;
    this.#append(this.#joint.walBytes(0, 1) + WAL_STATE_BYTES);
    if (!this.#links.appendToWal(WAL_STATE_BYTES) || !this.#startSync()) this.#links.onWalFailure();
  }

  /** The next iteration waits for as long as the skipped CPU jobs would have taken. */
  #onExtraWritesSynced(): void {
    const heldNs = this.#skippedNs + this.#process.skip(this.#loopNs / 3, this.#endType);
    this.#heldUntilNs = this.#shared.sim.nowNs + heldNs;
    this.#process.stayAwake(this.#heldUntilNs);
    this.#joint.dueAfter(heldNs);
    this.#skippedNs = -1;
    this.#release();
    if (this.#raft.hasReady()) this.kick();
  }

  /** Runs `then` after the current Ready is persisted, or now if the loop is idle. */
  afterTurn(then: () => void): void {
    if (this.#busy) this.#afterTurn = then;
    else then();
  }

  /** Makes the loop's next sync wait for `releaseWal` (wal/wal.go `SaveSnapshot`). */
  holdWal(): void {
    this.#isWalHeld = true;
  }

  releaseWal(): void {
    this.#isWalHeld = false;
    if (!this.#waitsForWal) return;
    this.#waitsForWal = false;
    this.#syncStartNs = this.#shared.sim.nowNs;
    if (!this.#startSync()) this.#links.onWalFailure();
  }

  /** Resets the loop after a process restart. */
  restart(raft: Raft): void {
    this.#raft = raft;
    this.#busy = false;
    this.#skippedNs = -1;
    this.#cutSyncsLeft = 0;
    this.#isWalHeld = false;
    this.#waitsForWal = false;
    this.lastTickNs = this.#shared.sim.nowNs;
    this.#tickWaiting = false;
    this.#wallTicksWaiting = 0;
    this.#handAfterSync = false;
    this.#afterTurn = null;
    this.#committedSeen = this.#raft.committed;
    this.#heartbeatAtNs.fill(-1);
    this.#joint.reset();
  }

  /** On the leader, records the commit time of the requests whose entries were just committed. */
  stampCommitted(): void {
    const committed = this.#raft.committed;
    if (committed <= this.#committedSeen) return;
    if (this.#raft.state === 'leader') {
      this.#stamp(this.#shared.requests.committed, this.#committedSeen + 1, committed);
    }
    this.#committedSeen = committed;
  }

  #onTurn(): void {
    const ready = this.#ready;
    if (ready.softStateChanged) {
      this.#heartbeatAtNs.fill(-1);
      this.#links.onSoftState(ready.lead);
    }
    for (let i = 0; i < ready.readCount; i++) {
      this.#links.onReadState(ready.readIds[i], ready.readIndexes[i]);
    }
    // Entries that are committed in the same Ready that writes them wait for the sync
    // (single member, <= 3.5: etcd#14370, raft.go `shouldWaitWALSync`).
    const isUnsynced = ready.entryCount > 0 && ready.committedTo >= ready.entriesFrom;
    const { appliesBeforeSync = false } = this.#shared.features;
    this.#isPersisted = isUnsynced && appliesBeforeSync && ready.state === 'leader';
    this.#handAfterSync = isUnsynced && !this.#isPersisted;
    if (this.#isPersisted) this.#persist();
    if (!this.#handAfterSync) this.#hand();
    if (ready.state === 'leader') this.#sendAll();
    if (ready.snapshotIndex > 0) this.#links.installSnapshot(ready.snapshotIndex);
    if (!ready.mustSync) {
      this.#finish();
      return;
    }
    this.#syncStartNs = this.#shared.sim.nowNs;
    const bytes = ready.entriesBytes + WAL_STATE_BYTES;
    this.#append(this.#shared.proposals.hasCopies ? this.#jointBytes() + WAL_STATE_BYTES : bytes);
    if (!this.#links.appendToWal(bytes) || !this.#startSync()) this.#links.onWalFailure();
  }

  #append(bytes: number): void {
    this.#tail.append(bytes);
    this.#segmentBytes += bytes;
    if (this.#segmentBytes < SEGMENT_BYTES) return;
    this.#segmentBytes = 0;
    this.#cutSyncsLeft = CUT_SYNCS;
  }

  /** Data, journal and commit block are written in turn. At the IOPS limit, each queues anew. */
  #startSync(): boolean {
    if (this.#isWalHeld) {
      this.#waitsForWal = true;
      this.waits.waitForDisk(this.#disk);
      return true;
    }
    const { bytes, operations } = this.#tail;
    const { incarnation } = this.#process;
    const isAccepted =
      operations > 1 && this.#disk.isThrottled
        ? this.#disk.write(bytes - JOURNAL.bytes, this.#syncType, JOURNAL.operations, incarnation)
        : this.#disk.fsync(bytes, this.#syncType, 0, incarnation, operations);
    this.waits.waitForDisk(this.#disk);
    return isAccepted;
  }

  #onWritten(writesLeft: number, incarnation: number): void {
    if (!this.#process.isCurrent(incarnation)) return;
    if (writesLeft > 0) {
      const bytes = JOURNAL.bytes / JOURNAL.operations;
      const step = writesLeft > 1 ? 'write' : 'fsync';
      if (this.#disk[step](bytes, this.#syncType, writesLeft - 1, incarnation))
        this.waits.waitForDisk(this.#disk);
      else this.#links.onWalFailure();
      return;
    }
    if (this.#process.deferWhilePaused(this.#syncType, 0)) return;
    this.#fsync.record(this.#shared.sim.nowNs - this.#syncStartNs);
    if (this.#cutSyncsLeft > 0) {
      this.#syncCut();
      return;
    }
    this.waits.waitForCpu();
    if (this.#skippedNs >= 0) this.#onExtraWritesSynced();
    else this.#process.execute(this.#loopNs / 3, this.#endType, 0, 0);
  }

  #syncCut(): void {
    const { bytes, operations } = JOURNAL;
    this.#cutSyncsLeft--;
    this.#syncStartNs = this.#shared.sim.nowNs;
    if (this.#disk.fsync(bytes, this.#syncType, 0, this.#process.incarnation, operations))
      this.waits.waitForDisk(this.#disk);
    else this.#links.onWalFailure();
  }

  #onEnd(): void {
    if (!this.#isPersisted) this.#persist();
    this.#finish();
  }

  #persist(): void {
    const ready = this.#ready;
    this.#raft.persist(ready);
    if (this.#shared.proposals.hasCopies && ready.entryCount > 0)
      this.#joint.add(this.#extraWrites());
    if (ready.entryCount > 0 && ready.state === 'leader') {
      this.#stamp(this.#shared.requests.synced, ready.entriesFrom, ready.entriesTo);
    }
  }

  /** Counts the appends or responses received in an iteration that has no simulated entries. */
  #messagesPerTurn(): number {
    if (this.#skippedNs < 0 && this.#ready.entryCount > 0) return 0;
    return this.#raft.state === 'leader' ? this.#shared.scenario.members.length - 1 : 1;
  }

  #jointBytes(): number {
    const { entryCount, entriesBytes } = this.#ready;
    const share = entryCount === 0 ? 1 : entryCount / (entryCount + this.#extraWrites());
    return this.#joint.walBytes(entriesBytes, share);
  }

  /** Counts the writes that the Ready's entries represent besides themselves. */
  #extraWrites(): number {
    const { entryCount, entriesFrom, entriesTo } = this.#ready;
    const { proposals } = this.#shared;
    let writes = 0;
    for (let index = entriesFrom; index <= entriesTo; index++) {
      writes += proposals.entriesOf(this.#raft.log.proposal(index));
    }
    return writes - entryCount;
  }

  #finish(): void {
    const ready = this.#ready;
    if (this.#handAfterSync) this.#hand();
    if (ready.state !== 'leader') this.#sendAll();
    this.#raft.advance(ready);
    this.#release();
    this.kick();
  }

  /** Ends an iteration, and handles the ticks and the callback that waited for it. */
  #release(): void {
    this.waits.release();
    this.#busy = false;
    if (this.#tickWaiting) {
      this.#tickWaiting = false;
      this.#tickRaft();
    }
    this.#takeWallTicks();
    const then = this.#afterTurn;
    this.#afterTurn = null;
    then?.();
  }

  /**
   * Delivers pending wall-clock ticks, with at most one election timeout or quorum check. Software
   * that compares times, instead of counting ticks, would react to a step only once.
   */
  #takeWallTicks(): void {
    const raft = this.#raft;
    const { term, state } = raft;
    const most = raft.options.electionTicks * (state === 'leader' ? 1 : 2);
    const count = Math.min(this.#wallTicksWaiting, most);
    this.#wallTicksWaiting = 0;
    for (let i = 0; i < count && raft.term === term && raft.state === state; i++) raft.tick();
  }

  #hand(): void {
    this.stampCommitted();
    if (this.#ready.committedTo >= this.#ready.committedFrom)
      this.#applier.hand(this.#ready.committedTo);
  }

  #sendAll(): void {
    const { items, count } = this.#ready.messages;
    for (let i = 0; i < count; i++) {
      const message = items[i];
      if (message.type === 'heartbeat') this.#observeHeartbeat(message.to);
      this.#links.send(message);
    }
    this.#ready.messages.clear();
  }

  /** pkg/contention: a gap of more than two intervals between heartbeats to one member. */
  #observeHeartbeat(to: number): void {
    const now = this.#shared.sim.nowNs;
    const last = this.#heartbeatAtNs[to];
    this.#heartbeatAtNs[to] = now;
    if (last >= 0 && now - last > 2 * this.#shared.scenario.heartbeatIntervalNs)
      this.#slowHeartbeats.add();
  }

  /** Records the current time in `column` for the requests of entries from..to. */
  #stamp(column: Float64Array, from: number, to: number): void {
    const { proposals, requests, sim } = this.#shared;
    const log = this.#raft.log;
    const first = Math.max(from, log.firstIndex);
    // A new leader may have replaced the tail meanwhile.
    const last = Math.min(to, log.lastIndex);
    for (let index = first; index <= last; index++) {
      const id = proposals.ifKept(log.proposal(index));
      if (id <= 0) continue;
      stampOne(proposals, requests, id, column, sim.nowNs);
    }
  }
}

function stampOne(
  proposals: ProposalTable,
  requests: EtcdShared['requests'],
  id: number,
  column: Float64Array,
  now: number,
): void {
  const row = proposals.row(id);
  const slot = proposals.request[row];
  if (requests.isCurrent(slot, proposals.generation[row])) column[slot] = now;
}
