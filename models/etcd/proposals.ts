/**
 * Stores the contents of replicated log entries. A proposal is a row in a ring buffer, identified
 * by an increasing number; each member's log holds these numbers. The ring is longer than the
 * longest log that a member keeps (snapshot count + catch-up entries), so a row is never read after
 * it is overwritten.
 */

import { assert, grown } from '../../engine/core/index.ts';
import type { StoredValue } from './storage/contents.ts';

export const Kind = {
  put: 0,
  delete: 1,
  txn: 2,
  leaseGrant: 3,
  leaseRevoke: 4,
  compact: 5,
  alarm: 6,
  /** Txns that change one named key if its mod revision is the expected one. */
  compareAndPut: 7,
  compareAndDelete: 8,
} as const;
export type KindCode = (typeof Kind)[keyof typeof Kind];

/** The `expected` value of a proposal or request that has no comparison. */
export const NO_COMPARE = -1;

const ROWS_AT_START = 1024;

export class ProposalTable {
  readonly #window: number;
  #mask = ROWS_AT_START - 1;
  #id = new Float64Array(ROWS_AT_START);
  kind = new Uint8Array(ROWS_AT_START);
  key = new Int32Array(ROWS_AT_START);
  /** Group of the key; 0 for keys without a name. */
  group = new Int16Array(ROWS_AT_START);
  keyBytes = new Int32Array(ROWS_AT_START);
  valueBytes = new Int32Array(ROWS_AT_START);
  /**
   * The meaning depends on the proposal's kind. txn: operations; compare-and-swap: copies; delete
   * and leaseRevoke: keys; leaseGrant: TTL in ms; compact: revision; alarm: 1 raise, 0 disarm.
   */
  count = new Float64Array(ROWS_AT_START);
  lease = new Int32Array(ROWS_AT_START);
  /** Compare txns: the required mod revision; 0 if the key must not exist. */
  expected = new Float64Array(ROWS_AT_START);
  /** The value to put or, after a failed compare, the current value. */
  readonly value: (StoredValue | null)[] = [null];
  /** Member that proposed it, and the request that waits there (-1 none). */
  origin = new Int16Array(ROWS_AT_START);
  request = new Int32Array(ROWS_AT_START);
  generation = new Int32Array(ROWS_AT_START);
  /** Incarnation of the origin when it proposed: a restarted process has no waiters. */
  incarnation = new Int32Array(ROWS_AT_START);
  /**
   * Result of the replicated state machine: 0 not applied anywhere yet, 1 done, 2 compare failed, 3
   * not found.
   */
  result = new Uint8Array(ROWS_AT_START);
  /** The store's revision after the proposal was applied. */
  revision = new Float64Array(ROWS_AT_START);
  proposedNs = new Float64Array(ROWS_AT_START);
  next = 1;
  /** Whether any proposal has represented several identical writes. */
  hasCopies = false;

  /** `window` is the number of proposals to keep: the longest Raft log plus those in flight. */
  constructor(window: number) {
    this.#window = window;
  }

  /** A new row; the caller fills it. Returns the proposal's number. */
  create(kind: KindCode, origin: number, nowNs = 0): number {
    const id = this.next++;
    if (id === this.#id.length && id < this.#window) this.#grow();
    const row = id & this.#mask;
    this.#id[row] = id;
    this.kind[row] = kind;
    this.origin[row] = origin;
    this.proposedNs[row] = nowNs;
    this.request[row] = -1;
    this.generation[row] = 0;
    this.incarnation[row] = 0;
    this.key[row] = -1;
    this.group[row] = 0;
    this.keyBytes[row] = 0;
    this.valueBytes[row] = 0;
    this.count[row] = 1;
    this.lease[row] = 0;
    this.expected[row] = NO_COMPARE;
    this.value[row] = null;
    this.result[row] = 0;
    return id;
  }

  /** Row of a proposal in the columns above. */
  row(id: number): number {
    const row = id & this.#mask;
    if (this.#id[row] !== id) assert(false, `proposal ${id} was overwritten in the ring`);
    return row;
  }

  /** Returns the number of real raft entries that a simulated entry represents. */
  entriesOf(id: number): number {
    // Not a proposal: a new leader's first entry, or a change of members.
    if (id <= 0) return 1;
    const row = this.row(id);
    return this.expected[row] === NO_COMPARE ? 1 : this.count[row];
  }

  /** Grows the ring on demand (about 40 MB in full). Runs before it wraps, so no row moves. */
  #grow(): void {
    this.#id = grown(this.#id);
    this.kind = grown(this.kind);
    this.key = grown(this.key);
    this.group = grown(this.group);
    this.keyBytes = grown(this.keyBytes);
    this.valueBytes = grown(this.valueBytes);
    this.count = grown(this.count);
    this.lease = grown(this.lease);
    this.expected = grown(this.expected);
    this.origin = grown(this.origin);
    this.request = grown(this.request);
    this.generation = grown(this.generation);
    this.incarnation = grown(this.incarnation);
    this.result = grown(this.result);
    this.revision = grown(this.revision);
    this.proposedNs = grown(this.proposedNs);
    this.#mask = this.#id.length - 1;
  }
}
