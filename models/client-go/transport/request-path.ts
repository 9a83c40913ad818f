/**
 * Defines the callbacks through which dialers and connections return a request to the transport.
 */
import type { NotConnected } from './dialer.ts';
import type { HttpConnection } from './http-connection.ts';
import type { ApiRequest } from './request.ts';

/** How a connection was lost. Only watches distinguish the two: a reset looks like a normal end. */
export type ConnectionLoss = 'Reset' | 'PingFailed';

export interface ClientPath {
  transmit(request: ApiRequest, connection: HttpConnection): void;
  isCurrent(request: ApiRequest): boolean;
  /** `isTimeout`: the dial or its handshake timed out, and was not rejected. */
  onRefused(request: ApiRequest, reason: NotConnected, isTimeout: boolean): void;
  /** The connection of the request is gone. */
  onLost(request: ApiRequest, how: ConnectionLoss): void;
  /** The client is gone or closed the connection, so nobody waits for the request. */
  onDropped(request: ApiRequest): void;
}
