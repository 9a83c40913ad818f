/**
 * Stores the contents of replicated log entries. A proposal is a row in a ring buffer, identified
 * by an increasing number; each member's log holds these numbers. The ring is longer than the
 * longest log that a member keeps. Only the log of a member that was away for long is older.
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
  readonly #longestLog: () => number;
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
  /** `StoredData.loggedBytes` of the first member that applied it. */
  loggedBytes = new Float64Array(ROWS_AT_START);
  proposedNs = new Float64Array(ROWS_AT_START);
  next = 1;
  /** Whether any proposal has represented several identical writes. */
  hasCopies = false;

  /**
   * `window` is the number of proposals to keep: the usual Raft log plus those in flight. A log has
   * no bound while a snapshot is sent, so the ring also follows `longestLog`.
   */
  constructor(window: number, longestLog: () => number = () => 0) {
    this.#longestLog = longestLog;
    this.#window = window;
  }

  /** A new row; the caller fills it. Returns the proposal's number. */
  create(kind: KindCode, origin: number, nowNs = 0): number {
    const id = this.next++;
    if (id % ROWS_AT_START === 0 && this.#isTooSmall(id)) this.#grow();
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

  /**
   * Returns `id`, or 0 if the proposal has left the ring. A member with such an entry skips it: its
   * database has it already, or the member is so far behind that a snapshot replaces its state.
   */
  ifKept(id: number): number {
    return id > 0 && this.#id[id & this.#mask] !== id ? 0 : id;
  }

  /** Returns the number of real raft entries that a simulated entry represents. */
  entriesOf(id: number): number {
    // Not a proposal: a new leader's first entry, or a change of members.
    if (this.ifKept(id) <= 0) return 1;
    const row = this.row(id);
    return this.expected[row] === NO_COMPARE ? 1 : this.count[row];
  }

  #isTooSmall(id: number): boolean {
    const rows = this.#id.length;
    if (id < rows) return false;
    return rows < this.#window || 2 * this.#longestLog() > rows;
  }

  /** Grows the ring on demand (about 40 MB in full). */
  #grow(): void {
    const rows = this.#id.length;
    const hasWrapped = this.next > rows + 1;
    for (let row = 0; hasWrapped && row < rows; row++) {
      const moves = (this.#id[row] & rows) !== 0;
      this.value[rows + row] = moves ? this.value[row] : null;
      if (moves) this.value[row] = null;
    }
    this.loggedBytes = doubled(this.loggedBytes);
    this.#id = doubled(this.#id);
    this.kind = doubled(this.kind);
    this.key = doubled(this.key);
    this.group = doubled(this.group);
    this.keyBytes = doubled(this.keyBytes);
    this.valueBytes = doubled(this.valueBytes);
    this.count = doubled(this.count);
    this.lease = doubled(this.lease);
    this.expected = doubled(this.expected);
    this.origin = doubled(this.origin);
    this.request = doubled(this.request);
    this.generation = doubled(this.generation);
    this.incarnation = doubled(this.incarnation);
    this.result = doubled(this.result);
    this.revision = doubled(this.revision);
    this.proposedNs = doubled(this.proposedNs);
    this.#mask = this.#id.length - 1;
  }
}

/** Repeats a column, so that each row is found under the wider mask too. */
function doubled<T extends Float64Array | Int32Array | Int16Array | Uint8Array>(column: T): T {
  const next = grown(column);
  next.set(column, column.length);
  return next;
}
