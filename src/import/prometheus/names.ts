/**
 * Maps metric names of other versions to one canonical name, and lists the metrics to keep from a
 * scrape.
 */

interface OldName {
  readonly name: string;
  /** Factor that converts a value to the canonical unit. Older latencies are in microseconds. */
  readonly scale: number;
}

const MICRO = 1e-6;

/** Maps the metric names of older or newer versions to canonical names. */
const OLD_NAMES: Readonly<Record<string, OldName>> = {
  // Old etcd names. The first is used up to 3.0; 3.1 to 3.3 have the etcd_debugging_ prefix.
  etcd_wal_fsync_durations_seconds: { name: 'etcd_disk_wal_fsync_duration_seconds', scale: 1 },
  etcd_debugging_mvcc_db_total_size_in_bytes: {
    name: 'etcd_mvcc_db_total_size_in_bytes',
    scale: 1,
  },
  etcd_debugging_mvcc_put_total: { name: 'etcd_mvcc_put_total', scale: 1 },
  etcd_debugging_mvcc_total_put_size_in_bytes: {
    name: 'etcd_mvcc_total_put_size_in_bytes',
    scale: 1,
  },
  // Kubernetes up to 1.13: a counter without the unit, summaries in microseconds.
  apiserver_request_count: { name: 'apiserver_request_total', scale: 1 },
  apiserver_request_latencies: { name: 'apiserver_request_duration_seconds', scale: MICRO },
  etcd_request_latencies_summary: { name: 'etcd_request_duration_seconds', scale: MICRO },
  // apiserver_storage_objects exists from 1.21. These are its names up to 1.21 and from 1.34.
  etcd_object_counts: { name: 'apiserver_storage_objects', scale: 1 },
  apiserver_resource_objects: { name: 'apiserver_storage_objects', scale: 1 },
  apiserver_longrunning_gauge: { name: 'apiserver_longrunning_requests', scale: 1 },
  // The simulator's name for this metric has a prefix.
  watch_cache_capacity: { name: 'apiserver_watch_cache_capacity', scale: 1 },
  etcd_db_total_size_in_bytes: { name: 'apiserver_storage_size_bytes', scale: 1 },
  apiserver_storage_db_total_size_in_bytes: { name: 'apiserver_storage_size_bytes', scale: 1 },
};

const PARTS = /_(bucket|sum|count)$/;

/** Histograms whose buckets are needed. For all others, _sum and _count are enough. */
const BUCKETS_WANTED: readonly string[] = [
  'etcd_disk_wal_fsync_duration_seconds',
  'etcd_disk_backend_commit_duration_seconds',
  'etcd_network_peer_round_trip_time_seconds',
  'etcd_request_duration_seconds',
];

/** The length of a saved scrape, which the reader adds as a gauge. */
export const SCRAPE_LINES = 'wavetank_scrape_lines';

export const OPERATOR_WORKERS = 'controller_runtime_max_concurrent_reconciles';

const PREFIXES =
  /^(controller_runtime_(max_concurrent|reconcile_(time|total))|etcd|grpc_server_handled|apiserver|kubernetes_(build_info|feature_enabled)|leader_election_master|node_collector_zone_size|scheduler|workqueue|rest_client|kubelet|kubeproxy|process_(start|cpu_seconds|resident_memory)|go_memstats_(last_gc|next_gc|heap_(inuse|idle|released))|go_gc_(duration|gogc|gomemlimit)|go_sched_gomaxprocs)/;

export interface KnownName {
  readonly name: string;
  readonly scale: number;
}

/** Returns a metric's canonical name and unit factor, or null if the metric is not needed. */
export function knownName(text: string): KnownName | null {
  if (text === SCRAPE_LINES) return { name: text, scale: 1 };
  const part = PARTS.exec(text)?.[0] ?? '';
  const own = Object.hasOwn(OLD_NAMES, text) ? OLD_NAMES[text] : undefined;
  if (own !== undefined) return own;
  const base = text.slice(0, text.length - part.length);
  const old = OLD_NAMES[base];
  // Only _sum needs unit conversion; counts have no unit.
  const scale = part === '_sum' ? (old?.scale ?? 1) : 1;
  const name = old?.name ?? base;
  if (part === '_bucket' && !BUCKETS_WANTED.includes(name)) return null;
  // Drop buckets in microseconds instead of converting them. _sum and _count are enough.
  if (part === '_bucket' && (old?.scale ?? 1) !== 1) return null;
  return PREFIXES.test(name) ? { name: name + part, scale } : null;
}

export function isKnownMetric(name: string): boolean {
  return knownName(name) !== null;
}

/** Gauges of etcd that are named like counters. */
const GAUGES = /_(keys|watcher|watch_stream|pending_events|in_progress|inflights)_total$/;

export function isCounter(name: string): boolean {
  return /_(total|count|sum|bucket)$/.test(name) && !GAUGES.test(name);
}
