/**
 * Holds the replicated state of leases: which exist, their TTLs and their attached keys.
 *
 * Like the key space, it is computed once, by the first member that applies an entry. A lagging
 * member has a lease from the index of its grant to the index of its revoke. Deadlines are not
 * replicated: they are in the leader's lessor (etcd lease/lessor.go).
 *
 * An id combines a row and its reuse count, so that a late request cannot reach the row's current
 * lease. Rows are reused in the order in which they were freed.
 *
 * Not modelled: checkpoints of the remaining TTL (off by default in every release).
 */

import { assert, grown } from '../../../engine/core/index.ts';

const ROW_BITS = 20;
const ROW_MASK = (1 << ROW_BITS) - 1;
/** Maximum number of live leases. Row 0 means no lease. */
const LEASES_MAX = ROW_MASK;
const GENERATION_MASK = 0x7ff;
const NONE = -1;

/** A lease in a snapshot, with its attached keys. */
export interface StoredLease {
  readonly lease: number;
  readonly ttlMs: number;
  readonly keys: readonly { readonly key: number; readonly keyBytes: number }[];
}

export class LeaseTable {
  /** Minimum TTL: 1.5 election timeouts, rounded up to a second (etcd server.go `minTTL`). */
  readonly ttlMsMin: number;
  /** Number of live leases on the member with the highest applied index. */
  live = 0;
  /** By row: TTL, and the simulated times of the grant and of the last renewal. */
  ttlMs = new Float64Array(64);
  grantedNs = new Float64Array(64);
  renewedNs = new Float64Array(64);
  /** Raft indexes of the grant and the revoke. The latter is Infinity for a live lease. */
  #grantedIndex = new Float64Array(64);
  #revokedIndex = new Float64Array(64).fill(0);
  #generation = new Int32Array(64);
  /** First key of each lease, and each key's lease and neighbours in that list. */
  #firstKey = new Int32Array(64).fill(NONE);
  #leaseOfKey = new Int32Array(64);
  #nextKey = new Int32Array(64).fill(NONE);
  #previousKey = new Int32Array(64).fill(NONE);
  #keyBytes = new Int32Array(64);
  #keyCount = new Int32Array(64);
  #rows = 1;
  readonly #free: number[] = [];
  #freeHead = 0;

  constructor(o: { electionTimeoutNs: number; heartbeatIntervalNs: number }) {
    const ticks = Math.floor(o.electionTimeoutNs / o.heartbeatIntervalNs);
    const ttlNsMin = Math.floor((3 * ticks) / 2) * o.heartbeatIntervalNs;
    this.ttlMsMin = 1000 * Math.ceil(ttlNsMin / 1e9);
  }

  /** Returns a lease's row, without checking that the lease is still live. */
  row(lease: number): number {
    return lease & ROW_MASK;
  }

  get rows(): number {
    return this.#rows;
  }

  grant(ttlMs: number, index: number, nowNs: number): number {
    const row = this.#takeRow();
    this.ttlMs[row] = Math.max(this.ttlMsMin, 1000 * Math.ceil(ttlMs / 1000));
    this.grantedNs[row] = nowNs;
    this.renewedNs[row] = nowNs;
    this.#grantedIndex[row] = index;
    this.#revokedIndex[row] = Infinity;
    this.live++;
    return this.leaseIn(row);
  }

  /** Returns the id of the current or most recent lease in a row. */
  leaseIn(row: number): number {
    return this.#generation[row] * (ROW_MASK + 1) + row;
  }

  isLive(lease: number): boolean {
    const row = lease & ROW_MASK;
    return row > 0 && this.leaseIn(row) === lease && this.#revokedIndex[row] === Infinity;
  }

  /** Whether the lease exists on a member that has applied up to `index`. */
  isPresent(lease: number, index: number): boolean {
    const row = lease & ROW_MASK;
    if (row === 0 || this.leaseIn(row) !== lease) return false;
    return this.#grantedIndex[row] <= index && index < this.#revokedIndex[row];
  }

  /** Revokes a lease after `takeKey` has detached its keys. Returns false if it is not live. */
  revoke(lease: number, index: number): boolean {
    if (!this.isLive(lease)) return false;
    const row = lease & ROW_MASK;
    assert(this.#firstKey[row] === NONE, 'a revoked lease still holds keys');
    this.#revokedIndex[row] = index;
    this.live--;
    this.#free.push(row);
    return true;
  }

  /** Detaches and returns the next key of a lease; -1 if none is left. */
  takeKey(lease: number): number {
    const key = this.#firstKey[lease & ROW_MASK];
    if (key !== NONE) this.detach(key);
    return key;
  }

  /** Attaches a key to a lease (0 for none), detaching it from its previous one. */
  attach(key: number, lease: number, keyBytes: number): void {
    this.detach(key);
    if (lease === 0) return;
    if (key >= this.#leaseOfKey.length) this.#growKeys(key);
    const row = lease & ROW_MASK;
    const first = this.#firstKey[row];
    this.#leaseOfKey[key] = lease;
    this.#nextKey[key] = first;
    this.#previousKey[key] = NONE;
    if (first !== NONE) this.#previousKey[first] = key;
    this.#firstKey[row] = key;
    this.#keyBytes[key] = keyBytes;
    this.#keyCount[row]++;
  }

  detach(key: number): void {
    if (key >= this.#leaseOfKey.length || this.#leaseOfKey[key] === 0) return;
    const previous = this.#previousKey[key];
    const next = this.#nextKey[key];
    const row = this.#leaseOfKey[key] & ROW_MASK;
    this.#keyCount[row]--;
    if (previous === NONE) this.#firstKey[row] = next;
    else this.#nextKey[previous] = next;
    if (next !== NONE) this.#previousKey[next] = previous;
    this.#leaseOfKey[key] = 0;
  }

  /** Returns the number of keys attached to a lease. */
  keyCount(lease: number): number {
    return this.isLive(lease) ? this.#keyCount[lease & ROW_MASK] : 0;
  }

  keyBytesOf(key: number): number {
    return this.#keyBytes[key];
  }

  leaseOf(key: number): number {
    return key < this.#leaseOfKey.length ? this.#leaseOfKey[key] : 0;
  }

  // --- Snapshots of the store -------------------------------------------------------------------

  capture(): StoredLease[] {
    const stored: StoredLease[] = [];
    for (let row = 1; row < this.#rows; row++) {
      const lease = this.leaseIn(row);
      if (!this.isLive(lease)) continue;
      const keys: { key: number; keyBytes: number }[] = [];
      for (let key = this.#firstKey[row]; key !== NONE; key = this.#nextKey[key]) {
        keys.push({ key, keyBytes: this.#keyBytes[key] });
      }
      stored.push({ lease, ttlMs: this.ttlMs[row], keys: keys.reverse() });
    }
    return stored;
  }

  /**
   * Restores a snapshot's leases. One that was revoked since gets a new id, because its row may
   * have been reused. Returns a map from the snapshot's ids to the current ones.
   */
  restore(
    stored: readonly StoredLease[],
    keyOf: (key: number) => number,
    nowNs: number,
  ): Map<number, number> {
    const numbers = new Map<number, number>();
    const kept = new Set(stored.map(({ lease }) => lease).filter((lease) => this.isLive(lease)));
    for (let row = 1; row < this.#rows; row++) {
      const lease = this.leaseIn(row);
      if (!this.isLive(lease)) continue;
      while (this.takeKey(lease) >= 0);
      if (!kept.has(lease)) this.revoke(lease, 0);
      // The raft log restarts, so the lease exists on every member from index 0.
      else this.#grantedIndex[row] = 0;
    }
    for (const { lease: before, ttlMs, keys } of stored) {
      const lease = kept.has(before) ? before : this.grant(ttlMs, 0, nowNs);
      numbers.set(before, lease);
      this.renewedNs[this.row(lease)] = nowNs;
      for (const { key, keyBytes } of keys) this.attach(keyOf(key), lease, keyBytes);
    }
    return numbers;
  }

  #takeRow(): number {
    if (this.#freeHead < this.#free.length) {
      const row = this.#free[this.#freeHead++];
      if (this.#freeHead > 1024 && this.#freeHead * 2 > this.#free.length) {
        this.#free.splice(0, this.#freeHead);
        this.#freeHead = 0;
      }
      this.#generation[row] = (this.#generation[row] + 1) & GENERATION_MASK;
      return row;
    }
    assert(this.#rows <= LEASES_MAX, `more than ${LEASES_MAX} leases at once`);
    if (this.#rows === this.ttlMs.length) this.#growRows();
    return this.#rows++;
  }

  #growRows(): void {
    const size = this.ttlMs.length * 2;
    this.ttlMs = grown(this.ttlMs, size);
    this.grantedNs = grown(this.grantedNs, size);
    this.renewedNs = grown(this.renewedNs, size);
    this.#grantedIndex = grown(this.#grantedIndex, size);
    this.#revokedIndex = grown(this.#revokedIndex, size);
    this.#generation = grown(this.#generation, size);
    this.#firstKey = grown(this.#firstKey, size, NONE);
    this.#keyCount = grown(this.#keyCount, size);
  }

  #growKeys(key: number): void {
    let size = this.#leaseOfKey.length;
    while (size <= key) size *= 2;
    this.#leaseOfKey = grown(this.#leaseOfKey, size);
    this.#nextKey = grown(this.#nextKey, size, NONE);
    this.#previousKey = grown(this.#previousKey, size, NONE);
    this.#keyBytes = grown(this.#keyBytes, size);
  }
}
