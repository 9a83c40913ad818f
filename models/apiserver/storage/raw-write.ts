/** Writes or deletes a key that has no watch cache, and tries again after a conflict. */
import { Outcome, type OutcomeCode } from '../../etcd/index.ts';
import type { EtcdCall, EtcdClient } from './etcd-client.ts';
import type { ObjectStore } from './object-store.ts';
import { failure, storeResult } from './results.ts';
import type { RawChange, StoreDone } from './types.ts';

export class RawWrite implements EtcdCall {
  readonly deadlineNs: number;
  readonly json = false;
  readonly decoders = 1;
  startNs = 0;
  readonly #store: ObjectStore;
  readonly #client: EtcdClient;
  readonly #change: RawChange;
  readonly #done: StoreDone;
  #isWriting = false;

  constructor(store: ObjectStore, client: EtcdClient, change: RawChange, done: StoreDone) {
    this.deadlineNs = change.deadlineNs;
    this.#store = store;
    this.#client = client;
    this.#change = change;
    this.#done = done;
  }

  start(): void {
    const { name, verb } = this.#change;
    if (verb === 'create') this.#write(0);
    else this.#client.read(this, this.#key(), name.length, 1);
  }

  onAnswer(outcome: OutcomeCode, slot: number): void {
    const { matched, value } = this.#client.requests;
    if (outcome !== Outcome.ok) this.#done(failure(outcome, 0, 0));
    else if (this.#isWriting && matched[slot] === 1) this.#done(storeResult('ok'));
    else this.#write(value[slot]?.resourceVersion ?? 0);
  }

  #key(): number {
    return this.#store.rawKey(this.#client.cluster, this.#change.name);
  }

  #write(expected: number): void {
    const { name, verb, bytes } = this.#change;
    const value = verb === 'delete' ? null : { bytes, resourceVersion: 0 };
    this.#isWriting = true;
    this.#client.txn(this, this.#key(), name.length, value, expected, 0, 1);
  }
}
