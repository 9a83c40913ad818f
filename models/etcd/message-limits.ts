/**
 * Defines the size limits of messages between etcd and its clients, and the errors that real
 * clients get.
 */

/** etcd api/v3rpc/grpc.go `grpcOverheadBytes`: gRPC accepts this much above the request limit. */
const GRPC_OVERHEAD_BYTES = 512 * 1024;
/** api/v3rpc/grpc.go `maxSendBytes`. */
export const RESPONSE_BYTES_MAX = 2 ** 31 - 1;
/** clientv3 options.go `defaultMaxCallSendMsgSize`; kube-apiserver has no flag for it. */
export const CLIENT_SEND_BYTES_MAX = 2 * 1024 * 1024;

/** request: --max-request-bytes. clientSend: the client library. response: the member's gRPC. */
export type SizeLimit = 'request' | 'clientSend' | 'response';

export interface Oversized {
  readonly limit: SizeLimit;
  readonly bytes: number;
}

export function errorOf({ limit, bytes }: Oversized, maxRequestBytes: number): string {
  const exhausted = (what: string, max: number): string =>
    `rpc error: code = ResourceExhausted desc = ${what} message larger than max (${bytes} vs. ${max})`;
  if (limit === 'response') return exhausted('grpc: trying to send', RESPONSE_BYTES_MAX);
  if (limit === 'clientSend') return exhausted('trying to send', CLIENT_SEND_BYTES_MAX);
  const receivedMax = maxRequestBytes + GRPC_OVERHEAD_BYTES;
  if (bytes > receivedMax) return exhausted('grpc: received', receivedMax);
  return 'etcdserver: request is too large';
}
