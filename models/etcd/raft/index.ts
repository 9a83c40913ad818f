/** Exports etcd's raft state machine, which does no I/O: `Raft` and the types that it returns. */
export {
  type ConfChange,
  type ConfChangeKind,
  decodeConfChange,
  encodeConfChange,
  idsOf,
  isConfChange,
  setOf,
} from './conf-change.ts';
export type { RaftOptions, RaftPersisted } from './core.ts';
export { RaftLog } from './log.ts';
export {
  EMPTY_ENTRY,
  EntryBuffer,
  Message,
  MessageList,
  MessagePool,
  type MessageType,
} from './message.ts';
export type { PeerProgress, ProgressState } from './progress.ts';
export { type ProposeResult, Raft } from './raft.ts';
export { type RaftState, Ready } from './ready.ts';
