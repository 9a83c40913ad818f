/**
 * Holds per-client state: a token bucket stored as one number, a restart counter and a dialer.
 * State shared by similar clients is in `ClientKind`.
 *
 * The bucket is golang.org/x/time/rate as client-go uses it. A caller reserves a token and sleeps
 * until it is available, so callers proceed in arrival order. The bucket is stored as the time at
 * which it will be full again.
 */
import type { ApiResult, User } from '../../../spec/objects/index.ts';
import type { ComponentProcess } from '../runtime/process.ts';
import type { CallWaits } from '../transport/call-waits.ts';
import type { Dialer } from '../transport/dialer.ts';
import type { ClientMetrics } from './client-metrics.ts';

/** Settings shared by a group of identical clients. */
export interface ClientKind {
  /** Time to refill one token; 0 = no rate limit. */
  readonly tokenNs: number;
  /** `tokenNs` x (burst - 1). A token is available if the bucket will be full within this time. */
  readonly slackNs: number;
  readonly timeoutNs: number;
  readonly ignoresRetryAfter?: boolean;
  /** The process charged for decoding; null if the client's CPU is not modelled. */
  readonly process: ComponentProcess | null;
  readonly metrics: ClientMetrics;
  readonly waits: CallWaits;
  nameOf(member: number): string;
  /** Receives the results of calls that have no callback. */
  onResult(member: number, tag: number, result: ApiResult): void;
}

export class ClientState {
  readonly kind: ClientKind;
  readonly member: number;
  readonly user: User;
  readonly dialer: Dialer;
  /** Incremented by `stop`, which invalidates earlier requests. */
  life = 0;
  isStopped = false;
  /** When the bucket is full again. */
  #fullNs = -Infinity;

  constructor(kind: ClientKind, member: number, user: User, dialer: Dialer) {
    this.kind = kind;
    this.member = member;
    this.user = user;
    this.dialer = dialer;
  }

  get name(): string {
    return this.kind.nameOf(this.member);
  }

  /** Reserves a token and returns the time at which it is available. */
  reserve(nowNs: number): number {
    const { tokenNs, slackNs } = this.kind;
    if (tokenNs === 0) return nowNs;
    const readyNs = Math.max(nowNs, Math.ceil(this.#fullNs - slackNs));
    this.#fullNs = Math.max(this.#fullNs, nowNs) + tokenNs;
    return readyNs;
  }

  /** Undoes one `reserve`. */
  returnToken(): void {
    this.#fullNs -= this.kind.tokenNs;
  }

  /** Stops the client. `silently` models a host failure: the server is not notified. */
  stop(silently = false): void {
    if (this.isStopped) return;
    this.isStopped = true;
    this.life++;
    this.dialer.leave(this, silently);
  }

  restart(nowNs: number): void {
    if (!this.isStopped) return;
    this.isStopped = false;
    this.#fullNs = nowNs;
    this.dialer.join();
  }
}

const NODE_USER = 'system:node:';

/** Returns the key of a client's credential: its token, or its replica's own certificate. */
export function credentialOf({ user, name }: ClientState): string {
  if (user.authentication === 'serviceAccountToken') return `${name}/token`;
  if (user.name.startsWith(NODE_USER)) return `kubelet/${user.name.slice(NODE_USER.length)}/client`;
  const [component, replica] = name.split('/');
  return `${component}/${replica}/client`;
}
