/** Reads validation/etcd/published.yaml: published benchmarks of real etcd clusters. */
import { parse } from 'yaml';

/** Throughput in operations a second, latencies in ms. */
export type PublishedColumn =
  | 'throughput_ops'
  | 'mean_ms'
  | 'p10_ms'
  | 'p50_ms'
  | 'p90_ms'
  | 'p99_ms';

export type Measured = Readonly<Partial<Record<PublishedColumn, number>>>;

export interface PublishedHardware {
  readonly text: string;
  /** Cores of a member and of the machine of the load generator. */
  readonly cores: number;
  readonly clientCores: number;
  /** Mean time of a sync; 0 where nobody says. */
  readonly fsyncMs: number;
  /** ping between members, and the round trip of a client without its own and the server's CPU. */
  readonly peerRttMs: number;
  readonly clientRttMs: number;
}

export interface PublishedRow {
  /** Where it belongs: rows of one group are summed up together. */
  readonly group: string;
  readonly name: string;
  readonly source: string;
  readonly version: string;
  readonly hardware: PublishedHardware;
  readonly members: number;
  readonly op: 'put' | 'range';
  readonly consistency: 'linearizable' | 'serializable';
  readonly clients: number;
  readonly connections: number;
  readonly target: 'leader' | 'all';
  readonly keyBytes: number;
  readonly valueBytes: number;
  /** Distinct keys; etcd's benchmark tool writes one unless told otherwise. */
  readonly keySpace: number;
  readonly measured: Measured;
  /** The row set one of the constants of its group: it fits by construction. */
  readonly sets: string;
  /** Likely reason why a figure is not close. */
  readonly missed: Readonly<Partial<Record<PublishedColumn, string>>>;
  /** Why it cannot be compared; '' where it can. */
  readonly unknown: string;
  /** Nothing of it can be simulated. */
  readonly beyondModel: boolean;
}

/** Puts of 8 + 256 B on one key to the leader of three members. */
const DEFAULTS: Partial<PublishedRow> = {
  members: 3,
  op: 'put',
  consistency: 'linearizable',
  connections: 1,
  target: 'leader',
  keyBytes: 8,
  valueBytes: 256,
  keySpace: 1,
  sets: '',
  missed: {},
  unknown: '',
  beyondModel: false,
};

/** The rows of the file. It ships with the package, so it is not checked like a user's file. */
export function parsePublished(text: string): PublishedRow[] {
  return (parse(text) as PublishedRow[]).map((row) => ({ ...DEFAULTS, ...row }));
}
