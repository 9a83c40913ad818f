/**
 * Checks the validity of certificates and tokens against each verifier's wall clock.
 *
 * A credential without a set limit is valid forever, so a run without expiry or clock errors stores
 * and checks nothing. A verifier uses the wall clock of its host. A node gets its own clock with
 * the first fault that names it; until then its time is correct.
 *
 * Not modelled: revocation, CA expiry, caches of verified credentials.
 */
import type { ModelContext } from '../../engine/resource/index.ts';
import type { ClockScenario } from '../../spec/scenario/index.ts';
import { Clock } from './clock.ts';
import type { Host } from './host.ts';

/** A validity period in wall-clock ns, inclusive at both ends. */
export interface Validity {
  readonly notBeforeNs: number;
  readonly notAfterNs: number;
}

/** A node's clock before any fault. */
const IDEAL: ClockScenario = {
  shape: 'ideal',
  offsetNs: 0,
  driftPpm: 0,
  amplitudeNs: 0,
  periodNs: 0,
  stepNs: 0,
  stepAtNs: 0,
  ntp: 'none',
  ntpPollNs: 64e9,
  ntpMaxSlewPpm: 500,
};
/** Token issuing ignores clock errors smaller than this. */
const RIGHT_NS = 1e9;

export class Credentials {
  readonly #ctx: ModelContext;
  readonly #hosts: ReadonlyMap<string, Host>;
  readonly #validities = new Map<string, Validity>();
  readonly #nodeClocks = new Map<string, Clock>();

  constructor(ctx: ModelContext, hosts: ReadonlyMap<string, Host>) {
    this.#ctx = ctx;
    this.#hosts = hosts;
  }

  /** Whether any credential has a limited validity period. */
  get isUsed(): boolean {
    return this.#validities.size > 0;
  }

  /** Whether any host's wall clock is off by one second or more. */
  get isSkewed(): boolean {
    const { nowNs } = this.#ctx.sim;
    for (const { clock } of this.#hosts.values()) {
      if (Math.abs(clock.wallNs() - nowNs) >= RIGHT_NS) return true;
    }
    return false;
  }

  /** Sets the validity period of a certificate or token. With null, it never expires. */
  limit(key: string, validity: Validity | null): void {
    if (validity === null) this.#validities.delete(key);
    else this.#validities.set(key, validity);
  }

  /** Whether the credential is valid at the verifier's `wallNs`, with `leewayNs` at both ends. */
  isGood(key: string, wallNs: number, leewayNs = 0): boolean {
    const validity = this.#validities.get(key);
    if (validity === undefined) return true;
    return wallNs + leewayNs >= validity.notBeforeNs && wallNs - leewayNs <= validity.notAfterNs;
  }

  /** Returns the wall time of a host, or of a node given as `node/NAME`. Others get true time. */
  wallNs(owner: string): number {
    const clock = this.#hosts.get(owner)?.clock ?? this.#nodeClocks.get(owner);
    return clock === undefined ? this.#ctx.sim.nowNs : clock.wallNs();
  }

  /** Returns a node's clock for fault injection, creating it on first use. */
  nodeClock(node: string): Clock {
    const owner = `node/${node}`;
    let clock = this.#nodeClocks.get(owner);
    if (clock === undefined) {
      clock = new Clock(this.#ctx, `${owner}/clock`, IDEAL);
      this.#nodeClocks.set(owner, clock);
    }
    return clock;
  }
}
