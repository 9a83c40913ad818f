/**
 * Models the replicated key space: the state of every member once it has applied the log.
 *
 * The state machine is deterministic, so the first member that applies an entry computes the result
 * and the others look it up. Per-member state (file size, free pages, progress) is in each member's
 * backend.
 *
 * Not modelled: the contents of values; key order (ranges are counted, not scanned).
 */

import { grown } from '../../../engine/core/index.ts';
import type { Stretch } from './compaction-batches.ts';
import { elementBytes, revisionFileBytes } from './pages.ts';
import { RevisionOrder } from './revision-order.ts';

/** Revisions between samples of the superseded totals. Doubles when there are too many samples. */
const CURVE_STRIDE = 64;
const CURVE_POINTS_MAX = 1 << 16;

export interface CompactionPlan {
  /** The number of revisions that the compaction removes, and their size in the file. */
  readonly revisions: number;
  readonly fileBytes: number;
  /** The number of revisions that the compaction scans, including those that it keeps. */
  readonly walked: number;
  /** Where kept revisions lie among removed ones. Other revisions fill whole leaves. */
  readonly stretches?: readonly Stretch[];
}

/** The key space as stored in a snapshot. */
export interface KeySpaceState {
  readonly revision: number;
  readonly compactRevision: number;
  readonly alarmNoSpace: boolean;
  readonly revisions: number;
  readonly revisionBytes: number;
  readonly liveKeys: number;
  readonly liveBytes: number;
  readonly unnamed: number;
  readonly supersededCount: number;
  readonly supersededBytes: number;
  readonly curveRevision: readonly number[];
  readonly curveCount: readonly number[];
  readonly curveBytes: readonly number[];
  readonly stride: number;
  /** The live keys, with parallel arrays of file size, lease and number of represented keys. */
  readonly keys: Int32Array;
  readonly fileBytes: Float64Array;
  readonly leases: Int32Array;
  readonly copies: Int32Array;
}

export class KeySpace {
  revision = 1;
  compactRevision = 0;
  /** Index of the last entry that any member applied; entries up to it have a result. */
  appliedMax = 0;
  liveKeys = 0;
  /** Revisions in the store, tombstones included, and their bytes in bbolt's file. */
  revisions = 0;
  revisionBytes = 0;
  liveBytes = 0;
  /** Data that is in no Raft entry, so that only a snapshot can bring it to a member. */
  unloggedBytes = 0;
  alarmNoSpace = false;
  /** When the alarm was first raised; NaN: never. */
  outOfSpaceNs = Number.NaN;
  /** What the first compaction finds of the writes before time 0. */
  pastStretches: readonly Stretch[] = [];
  /** Totals since time 0. */
  readonly written = { entries: 0, revisions: 0, elementBytes: 0, fileBytes: 0 };
  #lastWritten = 0;
  #order = new RevisionOrder();
  /** The first key and the count of each reservation of several keys. */
  readonly #ranges: (readonly [number, number])[] = [];
  #alive = new Uint8Array(1024);
  #fileBytes = new Float64Array(1024);
  #lease = new Int32Array(1024);
  /** Per key: the number of identical keys that it represents. */
  #copies = new Int32Array(1024);
  #keys = 0;
  #unnamed = 0;
  /** Keys that were ever created, and the sum of their lengths. */
  #created = 0;
  #createdKeyBytes = 0;
  #supersededCount = 0;
  #supersededBytes = 0;
  #curveRevision: number[] = [];
  #curveCount: number[] = [];
  #curveBytes: number[] = [];
  #stride = CURVE_STRIDE;
  readonly #plans = new Map<number, CompactionPlan>();

  /** Reserves `count` keys and returns the number of the first. */
  reserve(count: number): number {
    const first = this.#keys;
    this.#keys += count;
    if (count > 1) this.#ranges.push([first, count]);
    if (this.#alive.length < this.#keys) {
      const size = Math.max(this.#alive.length * 2, this.#keys);
      this.#alive = grown(this.#alive, size);
      this.#fileBytes = grown(this.#fileBytes, size);
      this.#lease = grown(this.#lease, size);
      this.#copies = grown(this.#copies, size);
    }
    return first;
  }

  /** The next of the keys that were reserved together with `key`. The first follows the last. */
  nextKey(key: number): number {
    for (const [first, count] of this.#ranges)
      if (key >= first && key < first + count) return first + ((key + 1 - first) % count);
    return key;
  }

  /** Keys written before the run: one revision each. */
  preload(first: number, count: number, keyBytes: number, valueBytes: number): void {
    const bytes = revisionFileBytes(keyBytes, valueBytes);
    for (let key = first; key < first + count; key++) {
      this.#alive[key] = 1;
      this.#fileBytes[key] = bytes;
      this.#copies[key] = 1;
    }
    this.#countPreloaded(count, keyBytes, bytes);
  }

  /** Preloads one key that represents `copies` identical keys. */
  preloadCopies(key: number, copies: number, keyBytes: number, valueBytes: number): void {
    const bytes = revisionFileBytes(keyBytes, valueBytes);
    this.#alive[key] = 1;
    this.#fileBytes[key] = bytes * copies;
    this.#copies[key] = copies;
    this.#countPreloaded(copies, keyBytes, bytes);
    this.#order.add(key, this.revision, copies, elementBytes(keyBytes, valueBytes));
  }

  get meanKeyBytes(): number {
    return this.#createdKeyBytes / Math.max(1, this.#created);
  }

  #countCreated(count: number, keyBytes: number): void {
    this.liveKeys += count;
    this.#created += count;
    this.#createdKeyBytes += count * keyBytes;
  }

  #countPreloaded(count: number, keyBytes: number, bytes: number): void {
    this.revision += count;
    this.revisions += count;
    this.#countCreated(count, keyBytes);
    this.revisionBytes += bytes * count;
    this.liveBytes += bytes * count;
  }

  isAlive(key: number): boolean {
    return this.#alive[key] === 1;
  }

  leaseOf(key: number): number {
    return this.#lease[key];
  }

  /** Returns the number of identical keys that this key represents. */
  copiesOf(key: number): number {
    return this.#copies[key];
  }

  /**
   * Applies `copies` identical puts and returns their size in the file. A new key represents
   * `copies` keys. An existing key keeps its count, and each put supersedes one older revision.
   */
  put(key: number, keyBytes: number, valueBytes: number, lease: number, copies = 1): number {
    const oneBytes = revisionFileBytes(keyBytes, valueBytes);
    const bytes = oneBytes * copies;
    if (this.#alive[key] === 1) {
      this.#supersede((this.#fileBytes[key] / this.#copies[key]) * copies, copies);
    } else {
      this.#alive[key] = 1;
      this.#copies[key] = copies;
      this.#countCreated(copies, keyBytes);
    }
    this.#fileBytes[key] = oneBytes * this.#copies[key];
    this.#lease[key] = lease;
    this.liveBytes += bytes;
    this.#addRevisions(key, copies, bytes, elementBytes(keyBytes, valueBytes));
    return bytes;
  }

  /** Deletes `key` by writing a tombstone. Returns the bytes written; 0 if the key is absent. */
  delete(key: number, keyBytes: number): number {
    if (this.#alive[key] !== 1) return 0;
    const copies = this.#copies[key];
    const bytes = revisionFileBytes(keyBytes, 0) * copies;
    // A compaction can remove both the old revision and the tombstone.
    this.#supersede(this.#fileBytes[key] + bytes, 2 * copies);
    this.liveBytes += bytes;
    this.#alive[key] = 0;
    this.#lease[key] = 0;
    this.liveKeys -= copies;
    this.#addRevisions(key, copies, bytes, elementBytes(keyBytes, 0));
    this.#order.supersede(key, this.revision);
    return bytes;
  }

  /** Compacts when the first member applies the request. Other members get the cached plan. */
  compactOnce(revision: number): CompactionPlan {
    const known = this.#plans.get(revision);
    if (known !== undefined) return known;
    const plan = this.planCompaction(revision);
    this.compact(revision, plan);
    this.#plans.set(revision, plan);
    return plan;
  }

  /** Computes what a compaction up to `revision` removes since the previous compaction. */
  planCompaction(revision: number): CompactionPlan {
    const upTo = Math.min(revision, this.revision);
    let i = this.#curveRevision.length - 1;
    while (i >= 0 && this.#curveRevision[i] > upTo) i--;
    const { stretches, later } = this.#order.scan(upTo);
    const isAll = upTo >= this.revision;
    const revisions = isAll ? this.#supersededCount : (this.#curveCount[i] ?? 0);
    return {
      revisions,
      fileBytes: isAll ? this.#supersededBytes : (this.#curveBytes[i] ?? 0),
      walked: Math.max(revisions, this.revisions - later),
      stretches: [...this.pastStretches, ...stretches],
    };
  }

  /** Takes the planned revisions out of the counts. */
  compact(revision: number, plan: CompactionPlan): void {
    this.compactRevision = Math.max(this.compactRevision, Math.min(revision, this.revision));
    this.#order.compact(revision);
    this.pastStretches = [];
    this.revisions -= plan.revisions;
    this.revisionBytes -= plan.fileBytes;
    this.#supersededCount -= plan.revisions;
    this.#supersededBytes -= plan.fileBytes;
    const keep = this.#curveRevision.findIndex((r) => r > revision);
    const from = keep < 0 ? this.#curveRevision.length : keep;
    this.#curveRevision = this.#curveRevision.slice(from);
    this.#curveCount = this.#curveCount.slice(from).map((n) => n - plan.revisions);
    this.#curveBytes = this.#curveBytes.slice(from).map((n) => n - plan.fileBytes);
  }

  /** Adds live keys of `fileBytes` each that no request can address. */
  addUnnamed(count: number, keyBytes: number, fileBytes: number): void {
    this.#unnamed += count;
    this.#countCreated(count, keyBytes);
    this.revisions += count;
    this.revisionBytes += count * fileBytes;
    this.liveBytes += count * fileBytes;
  }

  /** Deletes up to `most` unnamed keys, and returns how many are left. */
  expireUnnamed(most: number, fileBytes: number): number {
    const count = Math.min(most, this.#unnamed);
    this.#unnamed -= count;
    this.liveKeys -= count;
    this.#supersede(count * fileBytes, count);
    return this.#unnamed;
  }

  /** Adds live keys of `bytes` in all, which no request can address and which never expire. */
  addFiller(count: number, keyBytes: number, bytes: number): void {
    this.#countCreated(count, keyBytes);
    this.revisions += count;
    this.revisionBytes += bytes;
    this.liveBytes += bytes;
  }

  /** Adds old revisions that the next compaction frees. */
  addSuperseded(count: number, bytes: number): void {
    this.revisions += count;
    this.revisionBytes += bytes;
    this.liveBytes += bytes;
    this.#supersede(bytes, count);
  }

  // --- Snapshots of the store -------------------------------------------------------------------

  capture(): KeySpaceState {
    const alive: number[] = [];
    for (let key = 0; key < this.#keys; key++) if (this.#alive[key] === 1) alive.push(key);
    const keys = Int32Array.from(alive);
    return {
      revision: this.revision,
      compactRevision: this.compactRevision,
      alarmNoSpace: this.alarmNoSpace,
      revisions: this.revisions,
      revisionBytes: this.revisionBytes,
      liveKeys: this.liveKeys,
      liveBytes: this.liveBytes,
      unnamed: this.#unnamed,
      supersededCount: this.#supersededCount,
      supersededBytes: this.#supersededBytes,
      curveRevision: this.#curveRevision.slice(),
      curveCount: this.#curveCount.slice(),
      curveBytes: this.#curveBytes.slice(),
      stride: this.#stride,
      keys,
      fileBytes: Float64Array.from(keys, (key) => this.#fileBytes[key]),
      leases: Int32Array.from(keys, (key) => this.#lease[key]),
      copies: Int32Array.from(keys, (key) => this.#copies[key]),
    };
  }

  /**
   * Restores a snapshot and adds `bump` to its revision. `keyOf` and `leaseOf` map the snapshot's
   * ids to current ones. Returns the number of keys lost.
   */
  restore(
    state: KeySpaceState,
    bump: number,
    keyOf: (key: number) => number,
    leaseOf: (lease: number) => number,
  ): number {
    const before = this.#alive.slice(0, this.#keys);
    this.#alive.fill(0);
    this.#lease.fill(0);
    this.#unnamed = state.unnamed;
    this.liveKeys = state.liveKeys;
    this.liveBytes = state.liveBytes;
    state.keys.forEach((before, i) => {
      const key = keyOf(before);
      this.#alive[key] = 1;
      this.#fileBytes[key] = state.fileBytes[i];
      this.#lease[key] = state.leases[i] === 0 ? 0 : leaseOf(state.leases[i]);
      this.#copies[key] = state.copies[i];
    });
    this.revision = state.revision + bump;
    // Older watches must restart, because their history is gone (watch-history.ts).
    this.compactRevision = this.revision;
    this.appliedMax = 0;
    this.alarmNoSpace = state.alarmNoSpace;
    this.revisions = state.revisions;
    this.revisionBytes = state.revisionBytes;
    this.#supersededCount = state.supersededCount;
    this.#supersededBytes = state.supersededBytes;
    this.#curveRevision = state.curveRevision.slice();
    this.#curveCount = state.curveCount.slice();
    this.#curveBytes = state.curveBytes.slice();
    this.#stride = state.stride;
    this.#plans.clear();
    this.#order = new RevisionOrder();
    let lost = 0;
    for (let key = 0; key < before.length; key++) {
      if (before[key] > this.#alive[key]) lost += this.#copies[key];
    }
    return lost;
  }

  #addRevisions(key: number, count: number, bytes: number, bytesEach: number): void {
    this.revision += count;
    this.revisions += count;
    this.revisionBytes += bytes;
    this.#order.add(key, this.revision, count, bytesEach);
    const { written } = this;
    if (this.revision !== this.#lastWritten) written.entries += count;
    this.#lastWritten = this.revision;
    written.revisions += count;
    written.elementBytes += count * bytesEach;
    written.fileBytes += bytes;
  }

  #supersede(bytes: number, revisions: number): void {
    this.liveBytes -= bytes;
    this.#supersededCount += revisions;
    this.#supersededBytes += bytes;
    const last = this.#curveRevision.length - 1;
    if (last >= 0 && this.revision - this.#curveRevision[last] < this.#stride) return;
    this.#curveRevision.push(this.revision);
    this.#curveCount.push(this.#supersededCount);
    this.#curveBytes.push(this.#supersededBytes);
    if (this.#curveRevision.length > CURVE_POINTS_MAX) this.#thinCurve();
  }

  #thinCurve(): void {
    const half = (_: number, i: number) => i % 2 === 1;
    this.#curveRevision = this.#curveRevision.filter(half);
    this.#curveCount = this.#curveCount.filter(half);
    this.#curveBytes = this.#curveBytes.filter(half);
    this.#stride *= 2;
  }
}
