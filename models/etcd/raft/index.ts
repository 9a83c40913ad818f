/** Exports etcd's raft state machine, which does no I/O: `Raft` and the types that it returns. */
export {
  type ConfChangeKind,
  decodeConfChange,
  encodeConfChange,
  idsOf,
  isConfChange,
} from './conf-change.ts';
export type { RaftOptions, RaftPersisted } from './core.ts';
export { RaftLog } from './log.ts';
export {
  EMPTY_ENTRY,
  EntryBuffer,
  Message,
  MessagePool,
} from './message.ts';

export { Raft } from './raft.ts';
export { Ready } from './ready.ts';
