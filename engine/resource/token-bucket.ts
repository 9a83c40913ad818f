/**
 * A token bucket with at most `burst` tokens and a FIFO queue of takers. The level is computed from
 * the last instant at which the bucket was full (start + rate x elapsed - taken), so rounding
 * errors do not accumulate. A taker is served at the first whole ns at which its tokens exist.
 *
 * A request for more than `burst` is granted when the bucket is full, and leaves a debt that is
 * refilled first. The measured service time is the time needed to refill the tokens taken.
 */
import { assert, NS_PER_S, type Simulation, type Waitable } from '../core/index.ts';
import type { ResourceProbe, WaitPlace } from '../metrics/index.ts';
import type { ModelContext } from './context.ts';
import { JobRing, QUEUE_LIMIT_DEFAULT } from './job-ring.ts';

export interface TokenBucketOptions {
  /** Tokens per second, > 0. */
  readonly ratePerSecond: number;
  /** Tokens the bucket holds, an integer >= 1. */
  readonly burst: number;
  /** Tokens at the start, an integer; `burst` by default. */
  readonly initial?: number;
  readonly limit?: WaitPlace;
}

/** Relative tolerance for rounding a quotient to an integer: a few units in the last place. */
const SLACK = 1e-15;

function nearestInteger(x: number): number {
  const nearest = Math.round(x);
  return Math.abs(x - nearest) <= SLACK * Math.abs(x) ? nearest : x;
}

export class TokenBucket {
  readonly name: string;
  readonly burst: number;
  readonly #sim: Simulation;
  readonly #probe: ResourceProbe;
  readonly #waiters: JobRing = new JobRing(QUEUE_LIMIT_DEFAULT);
  readonly #refillType: number;
  readonly #fullType: number;
  readonly #ratePerSecond: number;
  /** Tokens at `#startNs`, the time at which the bucket was created or last found full. */
  #startTokens: number;
  #startNs: number;
  /** Tokens taken since #startNs; whole, so the sum is exact. */
  #taken = 0;
  #isRefilling = false;

  constructor(ctx: ModelContext, name: string, options: TokenBucketOptions) {
    const { ratePerSecond, burst, initial = burst } = options;
    assert(ratePerSecond > 0 && Number.isFinite(ratePerSecond), 'the refill rate must be > 0');
    assert(Number.isInteger(burst) && burst >= 1, 'the burst must be an integer >= 1');
    assert(Number.isInteger(initial) && initial <= burst, 'initial must be an integer <= burst');
    this.name = name;
    this.burst = burst;
    this.#sim = ctx.sim;
    this.#probe = ctx.metrics.resource(name, 'token-bucket', 1, options.limit);
    this.#ratePerSecond = ratePerSecond;
    this.#startTokens = initial;
    this.#startNs = ctx.sim.nowNs;
    this.#refillType = ctx.sim.eventType(`${name}/refill`, () => this.#refilled());
    this.#fullType = ctx.sim.eventType(`${name}/full`, () => this.#measure());
  }

  /** The bucket counts as busy from a grant until it is full again. */
  #measure(): void {
    const { nowNs } = this.#sim;
    const fullNs = this.#readyNs(this.burst);
    this.#isRefilling = fullNs > nowNs;
    this.#probe.busy(nowNs, this.#isRefilling ? 1 : 0);
    if (this.#isRefilling) this.#sim.scheduleAt(fullNs, this.#fullType);
  }

  /** Number of requests that wait for tokens. */
  get queueLength(): number {
    return this.#waiters.length;
  }

  /** Whole tokens available now. Negative after a request for more than the burst. */
  get tokens(): number {
    const elapsedNs = this.#sim.nowNs - this.#startNs;
    const refilled = Math.floor(nearestInteger((elapsedNs * this.#ratePerSecond) / NS_PER_S));
    return Math.min(this.burst, this.#startTokens + refilled - this.#taken);
  }

  /** Schedules (grantedType, a, b) when the tokens are granted, which may be with zero delay. */
  take(tokens: number, grantedType: number, a: number, b: number): void {
    if (this.tryTake(tokens)) {
      this.#sim.schedule(0, grantedType, a, b);
      return;
    }
    const nowNs = this.#sim.nowNs;
    const queued = this.#waiters.push(nowNs, tokens, grantedType, a, b);
    assert(queued, 'more than 2^20 requests wait for tokens');
    this.#probe.arrive();
    this.#probe.queue(nowNs, this.#waiters.length);
    if (this.#waiters.length === 1) this.#sim.scheduleAt(this.#readyNs(tokens), this.#refillType);
  }

  /**
   * Takes the tokens if they are available and the queue is empty. A refusal is not counted as an
   * arrival.
   */
  tryTake(tokens: number): boolean {
    assert(tokens >= 0 && Math.floor(tokens) === tokens, 'invalid number of tokens');
    if (this.#waiters.length > 0) return false;
    const nowNs = this.#sim.nowNs;
    if (this.#readyNs(this.burst) <= nowNs) this.#restart(nowNs);
    if (this.#readyNs(tokens) > nowNs) return false;
    this.#probe.arrive();
    this.#grant(tokens, 0);
    return true;
  }

  /** For processes: `yield bucket.taken(1)`. */
  taken(tokens: number): Waitable {
    return { wait: (_sim, wakeType, a, b) => this.take(tokens, wakeType, a, b) };
  }

  /** Returns the earliest time at which the bucket holds min(tokens, burst) tokens. */
  #readyNs(tokens: number): number {
    const missing = Math.min(tokens, this.burst) + this.#taken - this.#startTokens;
    if (missing <= 0) return this.#startNs;
    const refillNs = Math.ceil(nearestInteger((missing * NS_PER_S) / this.#ratePerSecond));
    return this.#startNs + refillNs;
  }

  /** Restarts the accounting from a full bucket, discarding tokens beyond `burst`. */
  #restart(nowNs: number): void {
    this.#startNs = nowNs;
    this.#startTokens = this.burst;
    this.#taken = 0;
  }

  #grant(tokens: number, waitNs: number): void {
    this.#taken += tokens;
    if (!this.#isRefilling) this.#measure();
    this.#probe.wait(waitNs);
    this.#probe.service(Math.round((tokens * NS_PER_S) / this.#ratePerSecond));
  }

  #refilled(): void {
    const waiters = this.#waiters;
    const nowNs = this.#sim.nowNs;
    while (waiters.length > 0) {
      const head = waiters.slot(0);
      const tokens = waiters.amount[head];
      const readyNs = this.#readyNs(tokens);
      if (readyNs > nowNs) {
        this.#sim.scheduleAt(readyNs, this.#refillType);
        break;
      }
      waiters.drop();
      this.#grant(tokens, nowNs - waiters.arrivedNs[head]);
      this.#sim.schedule(0, waiters.type[head], waiters.a[head], waiters.b[head]);
    }
    this.#probe.queue(nowNs, waiters.length);
  }
}
