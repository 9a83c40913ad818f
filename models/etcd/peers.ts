/**
 * Models rafthttp. Two members have one stream for MsgApp and one for all other messages. Snapshots
 * (etcd api/rafthttp/peer.go `pick`) and lease keep-alives forwarded to the leader
 * (lease/leasehttp) use separate connections.
 *
 * A broken stream drops its messages and reports the peer unreachable. It is redialled every 100 ms
 * (stream.go `DialRetryFrequency`), with a timeout of 1 s + election timeout. Since 3.5 a silent
 * partition does not break an idle stream for minutes (`streamReadTimeout`): it resumes at TCP's
 * next retransmission. Source: validation/etcd, "Partitions".
 */

import type { Connection, ConnectionOptions } from '../network/index.ts';
import type { EtcdMember } from './member.ts';
import type { Message, MessagePool } from './raft/index.ts';
import { acceptsHandshake, type EtcdShared } from './shared.ts';
import { newFileWrite } from './storage/block-writes.ts';
import type { SnapshotFile } from './storage/maintenance.ts';
import { type TlsCosts, tlsCostsOf } from './tls.ts';
import type { EtcdFeatures } from './versions.ts';

const IO_TIMEOUT_NS = 5e9;
/** stream.go `linkHeartbeatMessage`. */
const LINK_HEARTBEAT_NS = Math.floor(IO_TIMEOUT_NS / 3);
const DIAL_RETRY_NS = 100e6;
/** Bytes of a message besides its entries, and of an entry's frame, on the wire. */
const MESSAGE_BYTES = 70;
const ENTRY_BYTES = 24;

const Stream = { app: 0, general: 1, snapshot: 2, http: 3 } as const;
const streamNames = ['app', 'general', 'snapshot', 'http'];

/** The file of a snapshot on its way to the receiver's disk. */
interface Transfer {
  readonly from: number;
  readonly to: number;
  /** The sender's process incarnation, to detect a restart. */
  readonly incarnation: number;
}

export class Peers {
  readonly #shared: EtcdShared;
  readonly #members: readonly EtcdMember[];
  readonly #pool: MessagePool;
  readonly #tls: TlsCosts;
  /** [from][to][stream]. */
  readonly #connections: (Connection[] | null)[][] = [];
  readonly #redialType: number;
  /** Snapshot transfers in progress, by message slot. */
  readonly #transfers = new Map<number, Transfer>();
  /** Snapshot files by message slot. Separate, as a file can arrive after its transfer failed. */
  readonly #files: SnapshotFile[] = [];
  readonly #arriveType: number;
  readonly #storedType: number;

  constructor(shared: EtcdShared, members: readonly EtcdMember[], pool: MessagePool) {
    this.#shared = shared;
    this.#members = members;
    this.#pool = pool;
    this.#tls = tlsCostsOf(shared);
    this.#redialType = shared.sim.eventType('etcd/peers/redial', (pair, stream) =>
      this.#redial(pair, stream),
    );
    this.#arriveType = shared.sim.eventType('etcd/peers/snapshot/arrive', (slot) =>
      this.#onArrive(slot),
    );
    this.#storedType = shared.sim.eventType('etcd/peers/snapshot/stored', (slot, incarnation) =>
      this.#onStored(slot, incarnation),
    );
    for (let from = 0; from < members.length; from++) {
      this.#connections.push(
        members.map((_, to) =>
          from === to ? null : streamNames.map((_, stream) => this.#connect(from, to, stream)),
        ),
      );
    }
  }

  send(from: number, message: Message): void {
    const to = message.to - 1;
    const target = this.#members[to];
    if (target === undefined || !target.inCluster) {
      this.#pool.release(message);
      return;
    }
    if (message.type === 'snap') {
      this.#members[from].maintenance.send(message);
      return;
    }
    const stream = message.type === 'app' ? Stream.app : Stream.general;
    const bytes = MESSAGE_BYTES + message.entries.bytes + message.entries.count * ENTRY_BYTES;
    const connection = this.#between(from, to)[stream];
    this.#members[from].process.owe(this.#tls.recordNs + bytes * this.#tls.byteNs);
    if (connection.send(bytes, target.peerArriveType, message.slot, 0)) return;
    this.#pool.release(message);
    this.#members[from].raft.reportUnreachable(to + 1);
  }

  /** Sends a snapshot. Raft gets the result after the receiver responds (snapshot_sender.go). */
  sendSnapshot(from: number, message: Message, file: SnapshotFile): void {
    const { slot } = message;
    const to = message.to - 1;
    const { incarnation } = this.#members[from].process;
    this.#transfers.set(slot, { from, to, incarnation });
    this.#files[slot] = file;
    const connection = this.#between(from, to)[Stream.snapshot];
    if (!connection.send(file.bytes, this.#arriveType, slot, 0)) this.#drop(slot);
  }

  /** Saves a received snapshot to disk before its message is passed to raft. */
  #onArrive(slot: number): void {
    const { isListening, process, walDisk } = this.#members[this.#pool.get(slot).to - 1];
    const { bytes, operations } = newFileWrite(this.#files[slot].bytes);
    if (
      !isListening ||
      !walDisk.fsync(bytes, this.#storedType, slot, process.incarnation, operations)
    )
      this.#drop(slot);
  }

  #onStored(slot: number, incarnation: number): void {
    const member = this.#members[this.#pool.get(slot).to - 1];
    if (!member.process.isCurrent(incarnation)) this.#drop(slot);
    else if (!member.process.deferWhilePaused(this.#storedType, slot)) {
      this.#endTransfer(slot, true);
      member.maintenance.received = this.#files[slot];
      member.stepReceived(slot);
    }
  }

  #drop(slot: number): void {
    this.#endTransfer(slot, false);
    this.#pool.release(this.#pool.get(slot));
  }

  #endTransfer(slot: number, ok: boolean): void {
    const transfer = this.#transfers.get(slot);
    if (transfer === undefined) return;
    this.#transfers.delete(slot);
    const { maintenance, process } = this.#members[transfer.from];
    if (process.isCurrent(transfer.incarnation)) maintenance.onSent(transfer.to, ok);
  }

  #failTransfers(isHit: (transfer: Transfer) => boolean): void {
    for (const [slot, transfer] of this.#transfers)
      if (isHit(transfer)) this.#endTransfer(slot, false);
  }

  /** An HTTP request or answer; false where the peer cannot be reached. */
  http(from: number, to: number, bytes: number, type: number, a: number, b: number): boolean {
    return this.#between(from, to)[Stream.http].send(bytes, type, a, b);
  }

  /**
   * Closes a member's peer connections and fails its snapshot transfers when it exits. A peer that
   * gets no reset keeps sending until its connection times out.
   */
  onDown(member: number): void {
    for (let other = 0; other < this.#members.length; other++) {
      if (other === member) continue;
      for (const connection of this.#between(member, other)) connection.close();
      for (const connection of this.#between(other, member))
        if (connection.closeReceiver()) connection.close();
    }
    this.#failTransfers(({ from, to }) => {
      const isUnnoticed = this.#between(from, to)[Stream.snapshot].isHalfOpen;
      return from === member || (to === member && !isUnnoticed);
    });
  }

  /** Reconnects a member and its running peers once it listens again. */
  onUp(member: number): void {
    for (let other = 0; other < this.#members.length; other++) {
      if (other === member || !this.#members[other].isUp) continue;
      for (let stream = 0; stream < streamNames.length; stream++) {
        // A member dials the streams that it reads, and the writer then drops the old connection.
        this.#between(other, member)[stream].resetIfHalfOpen();
        this.#redial(this.#pair(member, other), stream);
        this.#redial(this.#pair(other, member), stream);
      }
    }
  }

  #connect(from: number, to: number, stream: number): Connection {
    const { network, scenario, sim } = this.#shared;
    const a = this.#members[from].name;
    const b = this.#members[to].name;
    return network.connect(`${a}->${b}/${streamNames[stream]}`, network.host(a), network.host(b), {
      dialTimeoutNs: 1e9 + scenario.electionTimeoutNs,
      ...timeoutsOf(stream, this.#members[to].features),
      onUp: () => {
        for (const end of [from, to])
          this.#members[end].process.executeBeside(this.#tls.handshakeNs);
      },
      onDown: () => {
        if (stream === Stream.snapshot) this.#failTransfers((t) => t.from === from && t.to === to);
        sim.schedule(DIAL_RETRY_NS, this.#redialType, this.#pair(from, to), stream);
      },
    });
  }

  #redial(pair: number, stream: number): void {
    const from = Math.floor(pair / this.#members.length);
    const to = pair % this.#members.length;
    if (!this.#members[from].isUp || !this.#members[to].isUp) return;
    const connection = this.#between(from, to)[stream];
    if (!connection.isDown) return;
    if (acceptsHandshake(this.#shared, this.#endOf(from), this.#endOf(to))) {
      connection.reopen(timeoutsOf(stream, this.#members[to].features));
    } else this.#shared.sim.schedule(DIAL_RETRY_NS, this.#redialType, pair, stream);
  }

  #endOf(member: number): { readonly host: string; readonly certificate: string } {
    const { host, name } = this.#members[member];
    return { host: host.name, certificate: `${name}/peer` };
  }

  #pair(from: number, to: number): number {
    return from * this.#members.length + to;
  }

  #between(from: number, to: number): Connection[] {
    const connections = this.#connections[from][to];
    if (connections === null) throw new Error('a member cannot be its own peer');
    return connections;
  }
}

/** Returns a stream's timeouts. `features` are those of the reader, which dials the stream. */
function timeoutsOf(stream: number, features: EtcdFeatures): ConnectionOptions {
  if (stream !== Stream.app && stream !== Stream.general) return { idleTimeoutNs: IO_TIMEOUT_NS };
  return {
    idleTimeoutNs: features.streamReadTimeout ? IO_TIMEOUT_NS : Infinity,
    // Nine TCP keep-alive probes, the first after 30 s of silence.
    probes: { lastNs: 30e9 + 8 * features.probeGapNs, gapNs: features.probeGapNs },
    writeTimeoutNs: IO_TIMEOUT_NS,
    keepAliveNs: LINK_HEARTBEAT_NS,
  };
}
