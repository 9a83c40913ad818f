/** Builds a matching scenario from a real cluster's metrics, read from text or from Prometheus. */
import { addCluster, addLoad, hasApiServer, type OwnWork } from './cluster-part.ts';
import { Draft } from './draft.ts';
import { addEtcd, addEtcdClients, addStore, hasEtcd } from './etcd-part.ts';
import { Notes, type ObservedNote } from './notes.ts';
import { OpaqueStore } from './opaque-store.ts';
import { Questions } from './questions.ts';
import type { Observation } from './series.ts';

export { callKey, type OwnWork } from './cluster-part.ts';
export { isCounter, isKnownMetric } from './names.ts';
export type { ObservedNote } from './notes.ts';
export { type ObserveOptions, observe } from './observe.ts';
export { isRead, isWrite } from './opaque-store.ts';
export { REPLICA_LABELS } from './processes.ts';
export { Questions } from './questions.ts';
export {
  growth,
  instanceOf,
  type Labels,
  labelsKey,
  levelOf,
  type MetricSeries,
  type Observation,
  withoutTarget,
} from './series.ts';

export interface ClusterOptions {
  readonly name: string;
}

/** Bytes of a key that stands for objects nobody listed: events, leases, old revisions. */
const FILLER_BYTES = 1000;

/**
 * A cluster in the making. A scenario of Kubernetes is run once as it is, and what its components
 * did by themselves is handed to `complete`: the rest is load. With that, an opaque store is fitted
 * by more runs.
 */
export class ClusterDraft {
  readonly #draft = new Draft();
  readonly #ask: Questions;
  readonly #notes = new Notes();
  readonly #source: string;
  readonly #store: OpaqueStore | null;
  readonly needsRun: boolean;

  constructor(observation: Observation, options: ClusterOptions) {
    const draft = this.#draft;
    this.#ask = new Questions(observation, this.#notes);
    this.#source = observation.source;
    const ask = this.#ask;
    const etcd = hasEtcd(ask);
    this.needsRun = hasApiServer(ask);
    if (!etcd && !this.needsRun) {
      const hint = 'Pass the /metrics output of etcd, a kube-apiserver, or both.';
      this.#notes.fail('', 'found no etcd or API server metrics', hint);
    }
    draft.put('apiVersion', 'wavetank/v1alpha1');
    draft.put('kind', 'Scenario');
    draft.put('metadata', { name: options.name });
    draft.put('horizon', '90s');
    draft.put('warmup', this.needsRun ? '30s' : '10s');
    if (etcd) addEtcd(draft, ask, this.#notes);
    this.#store = !etcd && this.needsRun ? new OpaqueStore(draft, ask, this.#notes) : null;
    if (this.needsRun) addCluster(draft, ask, this.#notes);
    else if (etcd) {
      addEtcdClients(draft, ask, this.#notes);
      addStore(draft, ask);
    }
  }

  get notes(): readonly ObservedNote[] {
    return this.#notes.list;
  }

  /** Where the store is opaque: runs under the load, each for `adjust`, the last for `judge`. */
  get fits(): number {
    return this.#store === null ? 0 : 2;
  }

  adjust(seen: OwnWork): void {
    this.#store?.adjust(seen);
  }

  judge(seen: OwnWork): void {
    this.#store?.judge(seen);
  }

  complete(own: OwnWork): void {
    addLoad(this.#draft, this.#ask, own, this.#notes);
    const bytes =
      this.#ask.level('etcd_mvcc_db_total_size_in_use_in_bytes') ??
      this.#ask.level('apiserver_storage_size_bytes');
    if (bytes === null || bytes < 1.1 * own.storeBytes) return;
    const keys = Math.round((bytes - own.storeBytes) / FILLER_BYTES);
    const text =
      'Brings the database to its observed size; the objects above are smaller. Assumed: events, ' +
      'old revisions and larger objects, in keys of 1 KB.';
    this.#draft.put('etcd.preload', { keys, keySize: '64', valueSize: '900' }, text);
  }

  text(): string {
    return this.#draft.text(
      `Calibrated from the metrics in ${this.#source}. The comments give the source of each ` +
        'value and any assumptions.',
    );
  }
}
