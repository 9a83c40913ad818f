/** Defines an address that stands for several API servers, and picks one for each connection. */
import type { Dialer } from './dialer.ts';
import type { EndpointPort } from './endpoint-port.ts';

export interface ApiRoute {
  /** How many other servers it tries after a TCP connection has failed. */
  readonly connectRetries: number;
  /** How long a client waits for a server that does not answer. Default: see `Dialer`. */
  readonly connectTimeoutNs?: number;
  /** Called when it tries another server. */
  readonly onRetry?: () => void;
  /** The servers that can get a new connection from this client. */
  candidates(client: Dialer): readonly EndpointPort[];
  /** Can replace the candidate that was drawn. */
  prefer?(client: Dialer, drawn: EndpointPort | null): EndpointPort | null;
  /** Called when a server has not accepted a TCP connection. */
  onFailure?(client: Dialer, port: EndpointPort, isTimeout: boolean): void;
}

/** `draw` is in [0, 1). */
export function pick(ports: readonly EndpointPort[], draw: number): EndpointPort | null {
  return ports[Math.floor(draw * ports.length)] ?? null;
}

/** Resets the connections through `route` to a server that have been idle for `idleNs`. */
export function closeSessions(route: ApiRoute, port: EndpointPort, idleNs = 0): void {
  for (const connection of [...port.connections.values()]) {
    if (connection.dialer.route === route && connection.idleNs >= idleNs) connection.lose();
  }
}

/** The servers whose machines exist. */
export function existing(ports: readonly EndpointPort[]): EndpointPort[] {
  return ports.filter(({ endpoint }) => !endpoint.isAbsent);
}
