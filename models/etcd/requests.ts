/**
 * Stores client requests, from scheduling to response, in typed arrays with one row (slot) per
 * request in flight. Slots are reused; `generation` distinguishes a late response from the slot's
 * current request.
 */

import { assert, grown } from '../../engine/core/index.ts';
import type { SizeLimit } from './message-limits.ts';
import { NO_COMPARE } from './proposals.ts';
import type { GroupRead, StoredValue } from './storage/contents.ts';

/** Kinds of request; the numbers index the arrays below. */
export const Op = {
  put: 0,
  delete: 1,
  range: 2,
  txn: 3,
  leaseGrant: 4,
  leaseKeepAlive: 5,
  leaseRevoke: 6,
  compact: 7,
  watch: 8,
} as const;
export type OpCode = (typeof Op)[keyof typeof Op];

export const opNames: readonly string[] = [
  'put',
  'delete',
  'range',
  'txn',
  'lease-grant',
  'lease-keepalive',
  'lease-revoke',
  'compact',
  'watch',
];

/**
 * What a client sees at the end; the names are the labels of `wavetank_client_requests{outcome}`.
 */
export const Outcome = {
  ok: 0,
  refused: 1,
  reset: 2,
  timeout: 3,
  serverTimeout: 4,
  tooManyRequests: 5,
  noSpace: 6,
  leaderChanged: 7,
  noLeader: 8,
  tooLarge: 9,
  notFound: 10,
  dropped: 11,
} as const;
export type OutcomeCode = (typeof Outcome)[keyof typeof Outcome];

export const outcomeNames: readonly string[] = [
  'ok',
  'refused',
  'reset',
  'timeout',
  'serverTimeout',
  'tooManyRequests',
  'noSpace',
  'leaderChanged',
  'noLeader',
  'tooLarge',
  'notFound',
  'dropped',
];

/** Outcomes after which the write may or may not have happened. */
export function isAmbiguous(outcome: OutcomeCode): boolean {
  return (
    outcome === Outcome.reset ||
    outcome === Outcome.timeout ||
    outcome === Outcome.serverTimeout ||
    outcome === Outcome.leaderChanged
  );
}

const SLOTS_AT_START = 1024;
/** Limit on in-flight requests of all clients. More suggest a mistake in the scenario. */
const REQUESTS_IN_FLIGHT_MAX = 1 << 21;

export class RequestTable {
  capacity = SLOTS_AT_START;
  inFlight = 0;
  /** Bytes of the last message that exceeded each size limit. */
  readonly oversized = new Map<SizeLimit, number>();
  /** 1 from acquire to release. */
  inUse = new Uint8Array(SLOTS_AT_START);
  op = new Uint8Array(SLOTS_AT_START);
  serializable = new Uint8Array(SLOTS_AT_START);
  /** Index of the workload that issued it. */
  workload = new Int16Array(SLOTS_AT_START);
  /** Index of the member it was sent to. */
  member = new Int16Array(SLOTS_AT_START);
  attempts = new Uint16Array(SLOTS_AT_START);
  outcome = new Uint8Array(SLOTS_AT_START);
  /** Incremented on every retry and release, to invalidate references to an earlier attempt. */
  generation = new Int32Array(SLOTS_AT_START);
  /** Like `generation`, but unchanged by retries. */
  requestGeneration = new Int32Array(SLOTS_AT_START);
  key = new Int32Array(SLOTS_AT_START);
  keyBytes = new Int32Array(SLOTS_AT_START);
  valueBytes = new Int32Array(SLOTS_AT_START);
  /** range: keys returned; txn: operations. */
  count = new Int32Array(SLOTS_AT_START);
  /** The lease that the request uses or was granted; 0 for none. */
  lease = new Int32Array(SLOTS_AT_START);
  compareFails = new Uint8Array(SLOTS_AT_START);
  /**
   * For a txn, the mod revision that its key must have (0 = absent), or NO_COMPARE. For a
   * compaction, the revision to compact to.
   */
  expected = new Float64Array(SLOTS_AT_START).fill(NO_COMPARE);
  /** Number of identical requests that this one represents. Each is charged. */
  copies = new Int32Array(SLOTS_AT_START).fill(1);
  /** 1 if the write exceeded the backend quota on admission. */
  overQuota = new Uint8Array(SLOTS_AT_START);
  /** 1 if the txn's comparison succeeded. */
  matched = new Uint8Array(SLOTS_AT_START);
  /** Revision in the response: the revision that was written or read. */
  revision = new Float64Array(SLOTS_AT_START);
  /** The value that a txn puts (null deletes). In a response, the value read or stored. */
  value: (StoredValue | null)[] = [];
  /** range over a group of keys. */
  groupRead: (GroupRead | null)[] = [];
  /** Closed loop: index of the client within its workload. */
  client = new Int32Array(SLOTS_AT_START);
  /** Incarnation of the member process in which the proposal is pending; 0 if it is not. */
  waitsIn = new Int32Array(SLOTS_AT_START);
  // Simulated times (ns) at which the request passed each point; NaN where it has not.
  planned = new Float64Array(SLOTS_AT_START);
  sent = new Float64Array(SLOTS_AT_START);
  arrived = new Float64Array(SLOTS_AT_START);
  proposed = new Float64Array(SLOTS_AT_START);
  /** For a read: the start of the ReadIndex round that it had to wait for. */
  batched = new Float64Array(SLOTS_AT_START);
  synced = new Float64Array(SLOTS_AT_START);
  committed = new Float64Array(SLOTS_AT_START);
  /** For a read: the end of its ReadIndex round. */
  handed = new Float64Array(SLOTS_AT_START);
  applying = new Float64Array(SLOTS_AT_START);
  applied = new Float64Array(SLOTS_AT_START);
  responded = new Float64Array(SLOTS_AT_START);
  /** When the response left the member. */
  left = new Float64Array(SLOTS_AT_START);
  /** Called when a client abandons an attempt whose proposal is still pending. */
  onGivenUp: (slot: number) => void = () => {};
  #free = new Int32Array(SLOTS_AT_START);
  #freeCount = 0;
  #used = 0;

  /** Takes a free slot with all times unset. */
  acquire(): number {
    let slot: number;
    if (this.#freeCount > 0) {
      slot = this.#free[--this.#freeCount];
    } else {
      if (this.#used === this.capacity) this.#grow();
      slot = this.#used++;
    }
    this.inFlight++;
    this.inUse[slot] = 1;
    this.sent[slot] = Number.NaN;
    this.attempts[slot] = 0;
    this.outcome[slot] = Outcome.ok;
    this.lease[slot] = 0;
    this.compareFails[slot] = 0;
    this.expected[slot] = NO_COMPARE;
    this.copies[slot] = 1;
    this.value[slot] = null;
    this.groupRead[slot] = null;
    this.clearTimes(slot);
    return slot;
  }

  /** Starts another attempt. Responses to the previous one are ignored. */
  retry(slot: number): void {
    if (this.waitsIn[slot] !== 0) this.onGivenUp(slot);
    this.attempts[slot]++;
    this.generation[slot] = (this.generation[slot] + 1) | 0;
    this.outcome[slot] = Outcome.ok;
    this.sent[slot] = Number.NaN;
    this.clearTimes(slot);
  }

  /** A client has sent this request to the member, and waits for it. */
  isSentTo(slot: number, member: number): boolean {
    if (this.inUse[slot] === 0 || this.member[slot] !== member) return false;
    return !Number.isNaN(this.sent[slot]) && this.outcome[slot] !== Outcome.refused;
  }

  hasSentTo(member: number): boolean {
    for (let slot = 0; slot < this.capacity; slot++) if (this.isSentTo(slot, member)) return true;
    return false;
  }

  /** Clears the server-side timestamps. */
  clearTimes(slot: number): void {
    this.arrived[slot] = Number.NaN;
    this.proposed[slot] = Number.NaN;
    this.batched[slot] = Number.NaN;
    this.synced[slot] = Number.NaN;
    this.committed[slot] = Number.NaN;
    this.handed[slot] = Number.NaN;
    this.applying[slot] = Number.NaN;
    this.applied[slot] = Number.NaN;
    this.responded[slot] = Number.NaN;
    this.left[slot] = Number.NaN;
  }

  /** Gives the slot back; whatever still refers to it holds an old generation. */
  release(slot: number): void {
    if (this.waitsIn[slot] !== 0) this.onGivenUp(slot);
    this.generation[slot] = (this.generation[slot] + 1) | 0;
    this.requestGeneration[slot] = (this.requestGeneration[slot] + 1) | 0;
    this.inUse[slot] = 0;
    this.#free[this.#freeCount++] = slot;
    this.inFlight--;
    assert(this.inFlight >= 0, 'a request slot was released twice');
  }

  isList(slot: number): boolean {
    return this.op[slot] === Op.range && (this.groupRead[slot] ?? null) !== null;
  }

  /** The keys and values in one request. A workload's write has `count` of each. */
  payloadBytes(slot: number): number {
    const op = this.op[slot];
    const isBatch = (op === Op.txn || op === Op.put) && this.expected[slot] === NO_COMPARE;
    return (this.keyBytes[slot] + this.valueBytes[slot]) * (isBatch ? this.count[slot] : 1);
  }

  isCurrent(slot: number, generation: number): boolean {
    return slot >= 0 && this.generation[slot] === generation;
  }

  #grow(): void {
    const capacity = this.capacity * 2;
    assert(
      capacity <= REQUESTS_IN_FLIGHT_MAX,
      `more than ${REQUESTS_IN_FLIGHT_MAX} requests in flight`,
    );
    this.inUse = grown(this.inUse);
    this.op = grown(this.op);
    this.serializable = grown(this.serializable);
    this.workload = grown(this.workload);
    this.member = grown(this.member);
    this.attempts = grown(this.attempts);
    this.outcome = grown(this.outcome);
    this.generation = grown(this.generation);
    this.requestGeneration = grown(this.requestGeneration);
    this.key = grown(this.key);
    this.keyBytes = grown(this.keyBytes);
    this.valueBytes = grown(this.valueBytes);
    this.count = grown(this.count);
    this.lease = grown(this.lease);
    this.compareFails = grown(this.compareFails);
    this.expected = grown(this.expected);
    this.copies = grown(this.copies);
    this.overQuota = grown(this.overQuota);
    this.matched = grown(this.matched);
    this.revision = grown(this.revision);
    this.client = grown(this.client);
    this.waitsIn = grown(this.waitsIn);
    this.planned = grown(this.planned);
    this.sent = grown(this.sent);
    this.arrived = grown(this.arrived);
    this.proposed = grown(this.proposed);
    this.batched = grown(this.batched);
    this.synced = grown(this.synced);
    this.committed = grown(this.committed);
    this.handed = grown(this.handed);
    this.applying = grown(this.applying);
    this.applied = grown(this.applied);
    this.responded = grown(this.responded);
    this.left = grown(this.left);
    this.#free = grown(this.#free);
    this.capacity = capacity;
  }
}
