/**
 * Lists the modelled differences between etcd releases. Source: CHANGELOG-3.x.md and the code of
 * each tag.
 */

export interface EtcdFeatures {
  readonly minor: number;
  readonly patch: number;
  /**
   * When the leader counts its own entry toward the quorum: on append (up to 3.5) or after the WAL
   * fsync (etcd-io/raft v3.6 `MsgStorageAppendResp`).
   */
  readonly selfAck: 'append' | 'persist';
  /** A single member responds while its WAL sync runs (etcd#14370; fixed in 3.4.21, 3.5.5). */
  readonly appliesBeforeSync?: boolean;
  /**
   * A backend transaction with a real delete commits at unlock (batch_tx.go
   * `pendingDeleteOperations`; etcd#17238 in 3.4.30, 3.5.12, 3.6).
   */
  readonly revokeCommits: boolean;
  /**
   * The raft log is compacted every 100 applied entries (3.6 `memorySnapshotCount`) instead of at
   * each snapshot.
   */
  readonly compactLogOften: boolean;
  /**
   * The apply worker writes disk snapshots itself, which blocks applies (3.6 server.go `snapshot`).
   * Earlier versions use a separate goroutine.
   */
  readonly snapshotStopsApply: boolean;
  /**
   * Compaction paces its batches with a ticker, so there is no pause after a long batch
   * (kvstore_compaction.go `batchTicker`, etcd#19406; 3.5.16 to 3.5.18).
   */
  readonly compactionTicks: boolean;
  /** A txn without puts succeeds when the quota is full (quota.go `Available`; 3.4.20, 3.5.7). */
  readonly deletesPassQuota: boolean;
  /** ReadIndex is retried every 500 ms (v3_server.go `readIndexRetryTime`; 3.4.20, 3.5). */
  readonly readIndexRetry: boolean;
  /**
   * Keep-alive answers wait until the leader has applied what it committed (CHANGELOG 3.4.20,
   * 3.5.3; 3.7 skips it: FastLeaseKeepAlive).
   */
  readonly renewWaitsForApply: boolean;
  /**
   * A leader that is blocked in an fsync confirms its leadership before it revokes or renews a
   * lease (etcd#15247; CHANGELOG 3.4.31, 3.5.13).
   */
  readonly leaseLivenessCheck: boolean;
  /**
   * The queue of expiring leases holds wall-clock times (lease_queue.go: `int64` up to 3.4,
   * `time.Time` since 3.5).
   */
  readonly leaseQueueWallClock: boolean;
  /**
   * Which read transactions copy the buffer of uncommitted writes. 'each': all (3.4, etcd#10523).
   * 'first': the first after a write (3.4.24, 3.5, etcd#12933). 'used': like 'first', but only the
   * used part of the buffer (3.6, etcd#16508).
   */
  readonly readCopies: 'never' | 'each' | 'first' | 'used';
  /**
   * The sync loop for unsynced watchers reuses the events of its previous round (watchable_store.go
   * `rangeEventsWithReuse`; 3.6.0, reverted in 3.6.9).
   */
  readonly syncReusesEvents: boolean;
  /** A txn's comparison also copies the read buffer. From 3.5 it shares the buffer. */
  readonly txnCopies: boolean;
  /** Deeper calls make each request's goroutine stack grow one more time (measured; 3.6). */
  readonly deepCalls: boolean;
  /**
   * A stream from a peer through which nothing comes for 5 s is given up. Since 3.5 that read
   * timeout is never set (client/pkg/transport: `NewTimeoutTransport` sets `Dial`, which the
   * `DialContext` of `NewTransport` overrides).
   */
  readonly streamReadTimeout: boolean;
  /** Interval of TCP keep-alives on peer streams: 30 s, or 15 s since Go 1.23 (3.5.19). */
  readonly probeGapNs: number;
  /**
   * How often a start rebuilds the key index. 3.4 builds one only to read the consistent index
   * (backend.go `recoverSnapshotBackend`), as soon as the member has taken a snapshot.
   */
  readonly indexBuilds: number;
  /** An add needs only the new quorum to be connected, not every voter (3.5.30, 3.6.11). */
  readonly addsWithQuorum?: boolean;
  /** With TLS, SIGTERM cancels all calls. From 3.5.18, embed/serve.go waits for them first. */
  readonly cancelsTlsCalls?: boolean;
}

export function etcdFeatures(version: string): EtcdFeatures {
  const parts = version.replace(/^v/, '').split('.');
  const minor = Number(parts[1] ?? '6');
  const patch = parts.length > 2 ? Number(parts[2]) : 99;
  return {
    minor,
    patch,
    selfAck: minor >= 6 ? 'persist' : 'append',
    appliesBeforeSync: minor < 4 || (minor === 4 && patch < 21) || (minor === 5 && patch < 5),
    revokeCommits: minor >= 6 || (minor === 5 && patch >= 12) || (minor === 4 && patch >= 30),
    compactLogOften: minor >= 6,
    snapshotStopsApply: minor >= 6,
    compactionTicks: minor === 5 && patch >= 16 && patch <= 18,
    deletesPassQuota: minor >= 6 || (minor === 5 && patch >= 7) || (minor === 4 && patch >= 20),
    readIndexRetry: minor >= 5 || (minor === 4 && patch >= 20),
    renewWaitsForApply: minor === 6 || (minor === 5 && patch >= 3) || (minor === 4 && patch >= 20),
    leaseLivenessCheck: minor >= 6 || (minor === 5 && patch >= 13) || (minor === 4 && patch >= 31),
    leaseQueueWallClock: minor <= 4,
    readCopies: readCopiesOf(minor, patch),
    syncReusesEvents: minor === 6 && patch <= 8,
    txnCopies: minor === 4,
    deepCalls: minor >= 6,
    streamReadTimeout: minor < 5,
    probeGapNs: minor < 5 || (minor === 5 && patch < 19) ? 30e9 : 15e9,
    indexBuilds: minor <= 4 ? 2 : 1,
    addsWithQuorum: minor >= 7 || (minor === 6 && patch >= 11) || (minor === 5 && patch >= 30),
    cancelsTlsCalls: minor < 5 || (minor === 5 && patch < 18),
  };
}

function readCopiesOf(minor: number, patch: number): EtcdFeatures['readCopies'] {
  if (minor < 4) return 'never';
  if (minor === 4 && patch < 24) return 'each';
  return minor < 6 ? 'first' : 'used';
}
