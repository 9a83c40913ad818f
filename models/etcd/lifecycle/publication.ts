/**
 * Models the race that can delay a new member. A member serves only after it has applied its own
 * first proposal (etcd server.go `publish`). If the leader applies that entry before it takes the
 * snapshot, the member never sees it, and proposes again only after the request timeout.
 *
 * The scheduling of goroutines decides the race, so the model draws the result.
 */
import { DOUBLE_ZERO, type Stream } from '../../../engine/core/index.ts';
import type { EtcdShared } from '../shared.ts';

export class Publication {
  readonly #shared: EtcdShared;
  readonly #name: string;
  #race: Stream | null = null;
  #retryNs = DOUBLE_ZERO;
  #isMissed = false;

  constructor(shared: EtcdShared, name: string) {
    this.#shared = shared;
    this.#name = name;
  }

  get awaitsRetry(): boolean {
    return this.#isMissed && this.#shared.sim.nowNs < this.#retryNs;
  }

  /** Called when the member begins to listen. */
  begin(): void {
    this.#isMissed = false;
    this.#retryNs = this.#shared.sim.nowNs + this.#shared.requestTimeoutNs;
  }

  /** Called when an empty member gets its snapshot. */
  onFirstSnapshot(): void {
    const { constants, sim } = this.#shared;
    this.#race ??= sim.stream(`${this.#name}/publish`);
    this.#isMissed = this.#race.uniform() < constants.get('etcd.missedPublishShare');
  }
}
