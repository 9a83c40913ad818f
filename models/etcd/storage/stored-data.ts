/**
 * Tracks which data one member's database holds, for the invariant that all members at one applied
 * index hold the same.
 *
 * Only one member evaluates an entry, so there are no keys to compare. Two sums stand in for etcd's
 * `HashKV`. They are lost, rolled back and copied together with the database file.
 */
import { DOUBLE_ZERO, InvariantViolation } from '../../../engine/core/index.ts';

export interface DataSums {
  /** Data that is in no Raft entry: from before the run, from `fillQuota`, or from a restore. */
  readonly unloggedBytes: number;
  /** All that Raft entries have written, compacted or not. NaN if it is unknown. */
  readonly loggedBytes: number;
}

/** A copy of the bbolt file, including free pages (backend.go `Snapshot`, tx.go `WriteTo`). */
export interface DatabaseFile extends DataSums {
  readonly bytes: number;
  readonly freeBytes: number;
  /** The last entry that it includes (etcd `consistentIndex`). */
  readonly index: number;
}

export const EMPTY_FILE: DatabaseFile = Object.freeze({
  bytes: 0,
  freeBytes: 0,
  index: 0,
  unloggedBytes: 0,
  loggedBytes: 0,
});

export class StoredData implements DataSums {
  unloggedBytes = DOUBLE_ZERO;
  loggedBytes = DOUBLE_ZERO;
  readonly #member: string;
  #committingBytes = DOUBLE_ZERO;
  #committedBytes = DOUBLE_ZERO;

  constructor(member: string) {
    this.#member = member;
  }

  beginCommit(): void {
    this.#committingBytes = this.loggedBytes;
  }

  endCommit(): void {
    this.#committedBytes = this.#committingBytes;
  }

  /**
   * A crash loses what is not committed. etcd replays that from its WAL. The model skips entries
   * that have left the log in memory, and then takes its sum from the next entry.
   */
  rollBack(isReplayed: boolean): void {
    this.loggedBytes = isReplayed ? this.#committedBytes : Number.NaN;
  }

  replace({ unloggedBytes, loggedBytes }: DataSums): void {
    this.unloggedBytes = unloggedBytes;
    this.loggedBytes = loggedBytes;
    this.#committingBytes = loggedBytes;
    this.#committedBytes = loggedBytes;
  }

  /** Compares with the sums of the first member that applied the entry at `index`. */
  check(index: number, unloggedBytes: number, loggedBytes: number): void {
    if (Number.isNaN(this.loggedBytes)) this.loggedBytes = loggedBytes;
    const hasEntries = this.loggedBytes === loggedBytes || Number.isNaN(loggedBytes);
    if (hasEntries && this.unloggedBytes === unloggedBytes) return;
    throw new InvariantViolation(
      `${this.#member} holds other data than its peers at applied index ${index}: ` +
        `${this.unloggedBytes} + ${this.loggedBytes} bytes, not ${unloggedBytes} + ${loggedBytes}`,
    );
  }
}
