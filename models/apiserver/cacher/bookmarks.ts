/**
 * Models the bookmarks of one cache's watches: one per minute, and one shortly before a watch ends
 * (pkg/storage/cacher/cacher.go, KEP-956).
 *
 * Bookmarks are numerous and nothing waits for them. They matter only when a watch is reopened from
 * the last version that its client received. So they are not simulation events: they are counted
 * once per second, and a client's last bookmark is computed on demand.
 */
import type { CacheWatcher } from './watcher.ts';

/** cacher.go `defaultBookmarkFrequency`; a watch that ends gets one shortly before. */
const PERIOD_S = 60;
const LAST_S = 2;
/** Seconds of which the versions are known: a period, and the last bookmark of a watch. */
const KEPT_S = 64;
/** Spreads what follows each other evenly. */
const GOLDEN = 0.6180339887498949;

export class Bookmarks {
  /** By second of the period: members whose turn it is then. */
  readonly #members = new Float64Array(PERIOD_S);
  /** What had been dispatched at the beginning of each of the last seconds. */
  readonly #versions = new Float64Array(KEPT_S);

  add(watcher: CacheWatcher, nowNs: number): void {
    const second = Math.ceil(nowNs / 1e9);
    // Those of the first moments are of a cluster that has been running: opened at any time.
    const part = second <= 1 ? (watcher.slot * GOLDEN) % 1 : 0;
    watcher.bookmarksFromS = second - Math.floor(part * PERIOD_S);
    this.#members[turnOf(watcher)] += watcher.members;
  }

  remove(watcher: CacheWatcher): void {
    this.#members[turnOf(watcher)] -= watcher.members;
  }

  /** A second begins, all up to `version` is dispatched. Returns how many members are told so. */
  tick(second: number, version: number): number {
    this.#versions[second % KEPT_S] = version;
    return this.#members[second % PERIOD_S];
  }

  /** The version that a watch was told last; 0: none. */
  lastOf({ bookmarksFromS, deadlineNs }: CacheWatcher, nowNs: number): number {
    const nowS = Math.floor(nowNs / 1e9);
    const lastS = Math.floor(deadlineNs / 1e9) - LAST_S;
    if (lastS <= nowS) return this.#versions[Math.max(lastS, 0) % KEPT_S];
    const periods = Math.floor((nowS - bookmarksFromS) / PERIOD_S);
    const atS = bookmarksFromS + periods * PERIOD_S;
    return periods > 0 && atS > 0 ? this.#versions[atS % KEPT_S] : 0;
  }
}

/** A second has begun since it was opened: a streamed list gets a bookmark at the first. */
export function hasMetTick({ bookmarksFromS }: CacheWatcher, nowNs: number): boolean {
  return nowNs >= bookmarksFromS * 1e9;
}

function turnOf({ bookmarksFromS }: CacheWatcher): number {
  return (bookmarksFromS + PERIOD_S) % PERIOD_S;
}
