/** Defines what a member needs from its cluster. */
import type { SnapshotFile } from './maintenance.ts';
import type { EtcdMember } from './member.ts';
import type { Message } from './raft/index.ts';

export interface MemberLinks {
  sendPeer(from: number, message: Message): void;
  /** The answer leaves for the client's host. */
  sendResponse(member: number, slot: number, generation: number): void;
  /** This member has a new view of who leads (0 none). */
  onLeaderSeen(member: number, lead: number): void;
  /** The process ended by itself (WAL failure). */
  onExit(member: number): void;
  /** Its supervisor starts it again. */
  revive(member: number): void;
  /** A configuration change was applied here. */
  onConfChange(member: number, entry: number): void;
  /** The member with this index. */
  member(index: number): EtcdMember;
  /** HTTP to a peer; false where it cannot be reached. */
  http(from: number, to: number, bytes: number, type: number, a: number, b: number): boolean;
  sendSnapshot(from: number, message: Message, file: SnapshotFile): void;
  /** Other members whose process listens. */
  activePeers(member: number): number;
  /** It serves again after a start. */
  onBooted(member: number): void;
}
