/**
 * Models one replica's compactor for one etcd cluster (pkg/storage/etcd3/compact.go).
 *
 * Every 5 min each replica tries a compare-and-swap on `compact_rev_key`. The winner compacts up to
 * the revision that it recorded in the previous round, so 5 to 10 min of history remain. The losers
 * record the key's current state.
 */
import { Outcome, type OutcomeCode } from '../../etcd/index.ts';
import type { CpuTasks } from './cpu-tasks.ts';
import type { EtcdCall, EtcdClient } from './etcd-client.ts';
import { compactValue, type ObjectStore } from './object-store.ts';

const KEY_BYTES = 'compact_rev_key'.length;

export class Compactor implements EtcdCall {
  readonly deadlineNs = Infinity;
  readonly json = false;
  readonly decoders = 1;
  startNs = 0;
  readonly #store: ObjectStore;
  readonly #client: EtcdClient;
  readonly #tasks: CpuTasks;
  readonly #intervalNs: number;
  /** Last seen mod revision of the key (0 if absent), and etcd's revision at that time. */
  #keyRevision = 0;
  #revision = 0;
  #isCompacting = false;

  constructor(store: ObjectStore, client: EtcdClient, tasks: CpuTasks, intervalNs: number) {
    this.#store = store;
    this.#client = client;
    this.#tasks = tasks;
    this.#intervalNs = intervalNs;
  }

  /** Schedules the first attempt after `phaseNs`. If `isRunning`, the key's state is known. */
  start(phaseNs: number, isRunning: boolean): void {
    this.#keyRevision = 0;
    this.#revision = 0;
    this.#isCompacting = false;
    const { contents, keys } = this.#client.cluster.shared;
    if (isRunning) {
      this.#keyRevision = contents.modRevision(this.#store.compactKey(this.#client.cluster));
      this.#revision = keys.revision;
    }
    this.#tasks.after(phaseNs, () => this.#try());
  }

  #try(): void {
    const key = this.#store.compactKey(this.#client.cluster);
    this.#client.txn(this, key, KEY_BYTES, compactValue(), this.#keyRevision, 0, 1);
  }

  onAnswer(outcome: OutcomeCode, slot: number): void {
    const { requests } = this.#client;
    if (outcome !== Outcome.ok || this.#isCompacting) {
      this.#isCompacting = false;
      this.#tasks.after(this.#intervalNs, () => this.#try());
      return;
    }
    const upTo = this.#revision;
    this.#revision = requests.revision[slot];
    const isWinner = requests.matched[slot] === 1;
    this.#keyRevision = requests.value[slot]?.resourceVersion ?? 0;
    if (isWinner && upTo > 0) {
      this.#isCompacting = true;
      this.#client.compact(this, upTo);
    } else this.#tasks.after(this.#intervalNs, () => this.#try());
  }
}
