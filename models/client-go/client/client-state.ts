/**
 * Holds per-client state: a token bucket stored as one number, a restart counter and a dialer.
 * State shared by similar clients is in `ClientKind`.
 *
 * The bucket is golang.org/x/time/rate as client-go uses it. A caller reserves a token and sleeps
 * until it is available, so callers proceed in arrival order. The bucket is stored as the time at
 * which it will be full again.
 */
import type { Countdown, CountdownSource } from '../../../engine/metrics/index.ts';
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
  /** A client joins these when it has used much of its burst. */
  readonly countdownSources: Set<CountdownSource>;
  nameOf(member: number): string;
  /** Receives the results of calls that have no callback. */
  onResult(member: number, tag: number, result: ApiResult): void;
}

/** Random arrivals at a rate below the limit rarely drain a bucket by this many tokens. */
const DRAINED_TOKENS_MIN = 10;
/** A bucket drains if it was not full in this share of the run, and is near its lowest level. */
const DRAINING = { ofRun: 1 / 3, ofDeepest: 0.8 } as const;

/** In a run of this length, the first calls cannot start a countdown. */
export const UNTHROTTLED_RUN_NS_MIN = 3e9;

export class ClientState {
  readonly kind: ClientKind;
  readonly member: number;
  readonly user: User;
  readonly dialer: Dialer;
  /** Incremented by `stop`, which invalidates earlier requests. */
  life = 0;
  isStopped = false;
  /** Why its last call for a Lease failed, unless it has written one since. */
  leaseTrouble: string | undefined = undefined;
  /** When the bucket is full again. */
  #fullNs = -Infinity;
  /** When a call last found the bucket full, and the longest time to refill it since then. */
  #lastFullNs = 0;
  #deepestNs = 0;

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
    this.#followDrain(nowNs);
    this.#fullNs = Math.max(this.#fullNs, nowNs) + tokenNs;
    const { process } = this.kind;
    const drainsForLong =
      this.#fullNs - nowNs >= DRAINED_TOKENS_MIN * tokenNs &&
      this.#fullNs - this.#lastFullNs >= DRAINING.ofRun * Math.max(nowNs, UNTHROTTLED_RUN_NS_MIN);
    if (process !== null && (readyNs > nowNs || drainsForLong)) process.demand.wasThrottled = true;
    return readyNs;
  }

  #followDrain(nowNs: number): void {
    const refillNs = this.#fullNs - nowNs;
    if (refillNs <= 0) {
      this.#lastFullNs = nowNs;
      this.#deepestNs = 0;
    } else if (refillNs > this.#deepestNs) {
      const drainedNs = DRAINED_TOKENS_MIN * this.kind.tokenNs;
      if (this.#deepestNs < drainedNs && refillNs >= drainedNs)
        this.kind.countdownSources.add(this);
      this.#deepestNs = refillNs;
    }
  }

  /** The time until the burst is spent, if the client has long called faster than its rate. */
  countdown(nowNs: number): Countdown | undefined {
    const { tokenNs, slackNs } = this.kind;
    const refillNs = this.#fullNs - nowNs;
    const lastedNs = nowNs - this.#lastFullNs;
    const leastNs = Math.max(DRAINED_TOKENS_MIN * tokenNs, DRAINING.ofDeepest * this.#deepestNs);
    const isDraining = lastedNs >= DRAINING.ofRun * nowNs && refillNs >= leastNs;
    if (!isDraining || this.#deepestNs >= slackNs || this.isStopped) return;
    const leftNs = Math.ceil((lastedNs * (slackNs - refillNs)) / refillNs);
    return { kind: 'burst', name: this.name, leftNs };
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
    this.leaseTrouble = undefined;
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
