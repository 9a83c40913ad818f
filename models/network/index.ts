/** Models the network between hosts: connections, partitions, delays and loss. */
export { AckWindow } from './ack-window.ts';
export { Connection, type ConnectionOptions } from './connection.ts';
export { networkConstants } from './constants.ts';
export { GrpcWindow } from './grpc-window.ts';
export { Lane } from './lane.ts';
export {
  ELECTION_MS_MAX,
  fittingElectionMs,
  LOSS_VALIDATED,
  lossyLink,
  memberRttNs,
  networkLimits,
} from './limits.ts';
export {
  type HostId,
  Network,
  type NetworkHost,
  type PartitionId,
  pairBetween,
} from './network.ts';
export type { PathWaits } from './path-waits.ts';
export { type StreamKind, StreamSender } from './stream-sender.ts';
export { WINDOW_LIMITS } from './window-limits.ts';
