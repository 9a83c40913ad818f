/**
 * Models reads that wait for the cache to reach a revision (KEP-2340). While any read waits, the
 * server requests progress from etcd, at once but at least 100 ms after the previous request. The
 * wait fails after 3 s (pkg/storage/cacher watch_progress.go, watch_cache.go `blockTimeout`).
 */
import type { Tally } from '../../../engine/metrics/index.ts';

const PROGRESS_NS = 100e6;
const WAIT_NS_MAX = 3e9;

interface WaitingRead {
  readonly revision: number;
  readonly sinceNs: number;
  readonly done: (fresh: boolean) => void;
}

export interface FreshReadsHost {
  readonly clock: { readonly nowNs: number };
  readonly cache: { readonly resourceVersion: number };
  /** Schedules `onTick`. */
  tickAfter(delayNs: number): void;
  requestProgress(): void;
}

export class FreshReads {
  readonly #host: FreshReadsHost;
  readonly #waited: Tally;
  /** Whether to request progress. Before 1.31, reads wait for events or periodic notifications. */
  readonly #asks: boolean;
  #waiting: WaitingRead[] = [];
  #ticking = false;

  constructor(host: FreshReadsHost, waited: Tally, asks: boolean) {
    this.#host = host;
    this.#waited = waited;
    this.#asks = asks;
  }

  wait(revision: number, done: (fresh: boolean) => void): void {
    const { nowNs } = this.#host.clock;
    if (this.#host.cache.resourceVersion >= revision) {
      this.#waited.record(0);
      done(true);
      return;
    }
    this.#waiting.push({ revision, sinceNs: nowNs, done });
    // No timer is running, so progress can be requested at once.
    if (!this.#ticking) this.onTick();
  }

  /** Completes the reads whose revision the cache has reached. */
  onAdvance(): void {
    if (this.#waiting.length === 0) return;
    const { resourceVersion } = this.#host.cache;
    this.#end((read) => read.revision <= resourceVersion, true);
  }

  onTick(): void {
    this.#ticking = false;
    const { nowNs } = this.#host.clock;
    this.#end((read) => nowNs - read.sinceNs >= WAIT_NS_MAX, false);
    if (this.#waiting.length === 0) return;
    this.#ticking = true;
    if (this.#asks) this.#host.requestProgress();
    this.#host.tickAfter(PROGRESS_NS);
  }

  /** Fails all reads when the cache becomes unready. The pending tick will not fire. */
  fail(): void {
    this.#ticking = false;
    this.#end(() => true, false);
  }

  /** Drops all reads without callbacks when the process exits. */
  reset(): void {
    this.#waiting = [];
    this.#ticking = false;
  }

  #end(ends: (read: WaitingRead) => boolean, fresh: boolean): void {
    const ended: WaitingRead[] = [];
    const left: WaitingRead[] = [];
    for (const read of this.#waiting) (ends(read) ? ended : left).push(read);
    if (ended.length === 0) return;
    this.#waiting = left;
    const { nowNs } = this.#host.clock;
    for (const { sinceNs, done } of ended) {
      this.#waited.record(nowNs - sinceNs);
      done(fresh);
    }
  }
}
