/**
 * Models etcd lease reuse among objects with a TTL (events) that are created close together
 * (pkg/storage/etcd3/lease_manager.go).
 *
 * A lease lasts 5 % longer than requested (at most one minute longer). It is reused until its
 * remaining time is below the requested TTL, or 1000 objects have used it. All callers wait while a
 * lease is being granted. If the grant fails, the next caller tries with its own deadline.
 */
import { Outcome, type OutcomeCode } from '../../etcd/index.ts';
import type { EtcdCall, EtcdClient } from './etcd-client.ts';

const REUSE_SHARE = 0.05;
const REUSE_NS_MAX = 60e9;
const OBJECTS_MAX = 1000;

/** Receives the lease ID, or 0 if the grant failed. */
type LeaseDone = (lease: number, outcome: OutcomeCode) => void;

interface Waiting {
  readonly ttlNs: number;
  readonly objects: number;
  readonly deadlineNs: number;
  readonly done: LeaseDone;
}

export class LeaseManager implements EtcdCall {
  /** Deadline of the caller whose grant is in flight. */
  deadlineNs = Infinity;
  readonly json = false;
  readonly decoders = 1;
  startNs = 0;
  readonly #client: EtcdClient;
  #lease = 0;
  #endsNs = 0;
  #objects = 0;
  #grantingNs = 0;
  #waiting: Waiting[] = [];

  constructor(client: EtcdClient) {
    this.#client = client;
  }

  /** Gets a lease. Calls back synchronously if the current lease can be reused. */
  get(ttlNs: number, objects: number, deadlineNs: number, done: LeaseDone): void {
    const { nowNs } = this.#client.cluster.shared.sim;
    const reuseNs = Math.min(REUSE_SHARE * ttlNs, REUSE_NS_MAX);
    const isValid = nowNs + ttlNs < this.#endsNs && nowNs + ttlNs + reuseNs >= this.#endsNs;
    if (this.#waiting.length === 0 && isValid && this.#objects + objects <= OBJECTS_MAX) {
      this.#objects += objects;
      done(this.#lease, Outcome.ok);
      return;
    }
    this.#waiting.push({ ttlNs, objects, deadlineNs, done });
    if (this.#waiting.length > 1) return;
    this.deadlineNs = deadlineNs;
    this.#grantingNs = Math.ceil((ttlNs + reuseNs) / 1e9) * 1e9;
    this.#client.grantLease(this, this.#grantingNs / 1e6);
  }

  /** Forgets the lease and all waiters when the process exits. */
  reset(): void {
    this.#lease = 0;
    this.#endsNs = 0;
    this.#objects = 0;
    this.#waiting = [];
  }

  onAnswer(outcome: OutcomeCode, slot: number): void {
    const { requests, cluster } = this.#client;
    const [first, ...others] = this.#waiting;
    this.#waiting = [];
    if (outcome === Outcome.ok) {
      // The caller that requested the lease gets it without a check of its remaining TTL.
      this.#lease = requests.lease[slot];
      this.#endsNs = cluster.shared.sim.nowNs + this.#grantingNs;
      this.#objects = first.objects;
      first.done(this.#lease, outcome);
    } else first.done(0, outcome);
    for (const { ttlNs, objects, deadlineNs, done } of others) {
      this.get(ttlNs, objects, deadlineNs, done);
    }
  }
}
