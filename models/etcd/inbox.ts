/**
 * Models incoming peer messages at one member. They are read sequentially from their sockets and
 * stepped into raft (etcd api/rafthttp/stream.go `decodeLoop`).
 *
 * A leader sends one MsgApp per proposal and a follower forwards one MsgProp per proposal, so a
 * batch of n proposals is n messages on the stream. An idle loop takes its Ready as soon as the
 * first is stepped, unless Go's select picks the next message instead (raft node.go `run`: each
 * with probability 1/2). The other messages wait for the loop's next iteration, one sync later.
 *
 * A forwarded proposal waits until the member knows a leader (api/rafthttp/peer.go `propc`). So a
 * leader that restarts quickly saves the writes that its followers still send to it.
 */

import type { Stream } from '../../engine/core/index.ts';
import type { HolderWaits } from '../machine/index.ts';
import type { EtcdProcess } from './process.ts';
import type { Message, MessagePool, Raft } from './raft/index.ts';
import type { EtcdShared } from './shared.ts';
import { SlotQueue } from './slot-queue.ts';
import { tlsCostsOf } from './tls.ts';

/** api/rafthttp/peer.go `maxPendingProposals`. */
const HELD_MESSAGES_MAX = 4096;
/** A held proposal is dropped after this many newer ones, before `ProposalTable` reuses its row. */
const HELD_AGE_MAX = 1 << 15;

/** The part of an etcd member that its inbox uses. */
export interface InboxMember {
  readonly name: string;
  readonly process: EtcdProcess;
  readonly inboxWaits: HolderWaits;
  readonly raft: Raft;
  readonly isListening: boolean;
  readonly inCluster: boolean;
  readonly joins: number;
  readonly needsSnapshot: boolean;
  peer(id: number): { readonly joins: number; forgetLogStart(): void };
  readonly loop: { readonly busy: boolean; kick(): void };
}

export class Inbox {
  /** Event type by which messages arrive; payload: slot in the pool, `joins` of both ends. */
  readonly arriveType: number;
  readonly #member: InboxMember;
  readonly #pool: MessagePool;
  readonly #onLostLog: () => void;
  readonly #stepType: number;
  readonly #queue = new SlotQueue();
  /** Forwarded proposals that wait for a leader. */
  readonly #held = new SlotQueue();
  readonly #proposals: EtcdShared['proposals'];
  /** Slot of the message being read; -1 none. */
  #reading = -1;
  readonly #select: Stream;
  readonly #messageNs: number;
  readonly #byteNs: number;
  readonly #loopEntryNs: number;

  /** `onLostLog` is called if the leader's commit index refers to entries that were lost here. */
  constructor(
    shared: EtcdShared,
    member: InboxMember,
    pool: MessagePool,
    select: Stream,
    onLostLog: () => void,
  ) {
    this.#member = member;
    this.#pool = pool;
    this.#select = select;
    this.#proposals = shared.proposals;
    this.#onLostLog = onLostLog;
    const { sim, constants } = shared;
    this.arriveType = sim.eventType(`${member.name}/peer/arrive`, (slot, joins) =>
      this.#onArrive(slot, joins),
    );
    this.#stepType = sim.eventType(`${member.name}/peer/step`, (slot) => this.#onRead(slot));
    const tls = tlsCostsOf(shared);
    this.#byteNs = tls.byteNs;
    this.#messageNs = constants.get('etcd.messageNs') + tls.recordNs;
    this.#loopEntryNs = constants.get('etcd.loopEntryNs');
  }

  /** Passes a decoded message, or a saved snapshot's message, to raft. */
  step(slot: number): void {
    const message = this.#pool.get(slot);
    const { raft, loop } = this.#member;
    if (this.#isBeyondLog(message)) {
      this.#pool.release(message);
      this.#onLostLog();
      return;
    }
    if (message.type === 'app' && this.#member.needsSnapshot) {
      this.#member.peer(message.from).forgetLogStart();
      if (message.index === 0) {
        this.#pool.release(message);
        return;
      }
    }
    if (message.type === 'prop' && raft.lead === 0 && this.#held.size < HELD_MESSAGES_MAX) {
      this.#held.push(slot, 0);
      return;
    }
    const many = message.messageCount > 1 && (message.type === 'app' || message.type === 'prop');
    if (many && !loop.busy) this.#stepFirst(message);
    raft.step(message);
    this.#pool.release(message);
    while (this.#held.size > 0 && raft.lead !== 0) this.#stepHeld();
    loop.kick();
  }

  #stepHeld(): void {
    this.#held.shift();
    const message = this.#pool.get(this.#held.slot);
    const age = this.#proposals.next - message.entries.proposals[0];
    if (age < HELD_AGE_MAX) this.#member.raft.step(message);
    this.#pool.release(message);
  }

  /** Drops all unread messages when the process exits. */
  reset(): void {
    if (this.#reading >= 0) this.#pool.release(this.#pool.get(this.#reading));
    this.#reading = -1;
    for (const queue of [this.#queue, this.#held]) {
      while (queue.size > 0) {
        queue.shift();
        this.#pool.release(this.#pool.get(queue.slot));
      }
    }
  }

  /** A message is in the socket: reading it takes CPU, which a stopped process does not get. */
  #onArrive(slot: number, joins: number): void {
    const member = this.#member;
    const message = this.#pool.get(slot);
    const isOfReplaced = joins !== member.joins + member.peer(message.from).joins;
    if (!member.isListening || !member.inCluster || isOfReplaced) {
      this.#pool.release(message);
      return;
    }
    this.#queue.push(slot, 0);
    if (this.#reading >= 0) return;
    member.inboxWaits.waitForCpu();
    this.#readNext();
  }

  #readNext(): void {
    this.#queue.shift();
    const { slot } = this.#queue;
    this.#reading = slot;
    const { count, bytes } = this.#pool.get(slot).entries;
    const work = this.#messageNs + count * this.#loopEntryNs + bytes * this.#byteNs;
    this.#member.process.execute(work, this.#stepType, slot, 0);
  }

  #onRead(slot: number): void {
    this.#reading = -1;
    this.step(slot);
    if (this.#queue.size > 0) this.#readNext();
    else this.#member.inboxWaits.release();
  }

  #stepFirst(message: Message): void {
    const { raft, loop } = this.#member;
    const limit = Math.min(message.messageCount, message.entries.count) - 1;
    let first = 1;
    while (first < limit && this.#select.u32() % 2 === 1) first++;
    if (first > limit) return;
    const head = this.#pool.acquire(message.type, message.from, message.to, message.term);
    head.index = message.index;
    head.logTerm = message.logTerm;
    head.commit = message.commit;
    this.#pool.moveFirst(message, head, first);
    raft.step(head);
    this.#pool.release(head);
    loop.kick();
  }

  /**
   * Detects a heartbeat that commits entries which this member acknowledged and then lost. log.go
   * `commitTo` panics: "tocommit is out of range. Was the raft log corrupted, truncated, or lost?"
   */
  #isBeyondLog(message: Message): boolean {
    const { raft } = this.#member;
    return (
      message.type === 'heartbeat' &&
      message.term >= raft.term &&
      message.commit > raft.log.lastIndex
    );
  }
}
