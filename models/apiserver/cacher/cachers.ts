/** Holds the state shared by a replica's watch caches: event types, CPU and the open watches. */

import type { ModelContext } from '../../../engine/resource/index.ts';
import type { Account } from '../../machine/index.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import type { ReplicaCpu } from '../storage/types.ts';
import type { WatchCache } from './cacher.ts';
import { CacherCosts, coldWriteShare } from './cacher-costs.ts';
import { LOCAL_GOROUTINES } from './dispatcher.ts';
import type { PodEventListener } from './types.ts';
import type { CacheWatcher } from './watcher.ts';

/** Bookmarks per CPU job, if there are enough cores. */
const BOOKMARKS_TOGETHER = 16;
/** Well below Go's time slice, because a job may start within the dispatcher's slice. */
const PART_NS_MAX = 5e6;
/** Each further event of a batch blocks this share as often as the first; measured 0.5 to 0.6. */
const BURST_SHARE = 0.55;

export class Cachers {
  readonly ctx: ModelContext;
  readonly cpu: ReplicaCpu;
  readonly tasks: CpuTasks;
  readonly costs: CacherCosts;
  readonly name: string;
  /** Index of the replica, used to encode each event once per replica. */
  readonly replica: number;
  /** Number of cores that share the work for a group of identical watches. */
  readonly cores: number;
  readonly list: WatchCache[] = [];
  readonly dispatchType: number;
  readonly budgetType: number;
  readonly freshType: number;
  readonly #watcherType: number;
  // Open watches. Slots are reused; `lives` detects events meant for a slot's previous watch.
  readonly #watchers: (CacheWatcher | null)[] = [];
  readonly #lives: number[] = [];
  readonly #jobs: number[] = [];
  readonly #free: number[] = [];
  /** Open watches, counting each client that a watch represents. */
  members = 0;
  onPodEvent: PodEventListener | null = null;
  /** The goroutines that wait for a core or write: of each slot's watch, and of all. */
  readonly #writers: number[] = [];
  #allWriters = 0;
  // State of the once-per-second bookmark tick.
  readonly #secondType: number;
  readonly #bookmarkedType: number;
  #ticking = false;
  #life = 0;

  constructor(
    ctx: ModelContext,
    cpu: ReplicaCpu,
    tasks: CpuTasks,
    name: string,
    replica: number,
    cores: number,
  ) {
    this.ctx = ctx;
    this.cpu = cpu;
    this.tasks = tasks;
    this.costs = new CacherCosts(ctx.constants);
    this.name = name;
    this.replica = replica;
    this.cores = cores;
    const { sim } = ctx;
    const on = (what: string, handler: (cache: WatchCache) => void): number =>
      sim.eventType(`${name}/cacher/${what}`, (index, life) => {
        if (this.list[index].life === life) handler(this.list[index]);
      });
    this.dispatchType = on('dispatch', (cache) => cache.dispatcher.onWorked());
    this.budgetType = on('budget', (cache) => cache.dispatcher.onBudgetSpent());
    this.freshType = on('fresh', (cache) => cache.reads.onTick());
    this.#watcherType = sim.eventType(`${name}/cacher/watcher`, (slot, life) =>
      this.#onWatcher(slot, life),
    );
    this.#secondType = sim.eventType(`${name}/cacher/bookmarks`, (_, life) => {
      if (life === this.#life) this.#onSecond();
    });
    this.#bookmarkedType = sim.eventType(`${name}/cacher/bookmarked`, () => {});
  }

  addWatcher(watcher: CacheWatcher): void {
    const slot = this.#free.pop() ?? this.#watchers.length;
    this.#watchers[slot] = watcher;
    this.#lives[slot] = ((this.#lives[slot] ?? 0) + 1) | 0;
    this.#jobs[slot] = 0;
    this.#writers[slot] = 0;
    watcher.slot = slot;
    this.members += watcher.members;
    this.#tick();
  }

  removeWatcher(watcher: CacheWatcher): void {
    const { slot } = watcher;
    if (slot < 0 || this.#watchers[slot] !== watcher) return;
    this.members -= watcher.members;
    this.#setWriters(slot, 0);
    this.#watchers[slot] = null;
    this.#lives[slot] = (this.#lives[slot] + 1) | 0;
    this.#free.push(slot);
  }

  /** Whether the cores are busy, and a fan-out has spilled into Go's global run queue. */
  get isCrowded(): boolean {
    return this.#allWriters > LOCAL_GOROUTINES && !this.cpu.hasFreeCore;
  }

  #setWriters(slot: number, count: number): void {
    this.#allWriters += count - this.#writers[slot];
    this.#writers[slot] = count;
  }

  get #coldWriteNs(): number {
    return this.costs.coldWriteNs * coldWriteShare(this.members);
  }

  /**
   * Runs one write of `warmNs` for each client that the watch represents, spread over the cores.
   * Real watches are separate goroutines that all run before later work, so jobs are kept too short
   * to be preempted. The write ends when it has also passed the runtime's queue.
   */
  execute(watcher: CacheWatcher, warmNs: number, account?: Account): void {
    const workNs = warmNs + this.#coldWriteNs;
    const { slot, members } = watcher;
    const rounds = Math.max(1, Math.ceil((workNs * members) / this.cores / PART_NS_MAX));
    const parts = Math.min(members, rounds * this.cores);
    const partNs = (workNs * members) / parts;
    const life = this.#lives[slot];
    const isFanOut =
      parts >= this.cores &&
      this.cpu.fanOut?.(workNs * members, this.#watcherType, slot, life, account) === true;
    this.#setWriters(slot, members);
    this.#jobs[slot] = isFanOut ? 1 : parts;
    const serialNs = this.cpu.runtime?.pass(members * (1 + BURST_SHARE * (watcher.sending - 1)));
    watcher.isQueued = (serialNs ?? 0) > rounds * partNs;
    if (serialNs) {
      this.#jobs[slot]++;
      this.ctx.sim.schedule(serialNs, this.#watcherType, slot, life);
    }
    if (isFanOut) return;
    for (let i = 0; i < parts; i++)
      this.cpu.execute(partNs, this.#watcherType, slot, life, account);
  }

  #onWatcher(slot: number, life: number): void {
    if (this.#lives[slot] !== life || --this.#jobs[slot] > 0) return;
    this.#setWriters(slot, 0);
    this.#watchers[slot]?.onDone();
  }

  /** Schedules the next bookmark tick if any watch is open. */
  #tick(): void {
    if (this.#ticking || this.#free.length === this.#watchers.length) return;
    this.#ticking = true;
    const { sim } = this.ctx;
    sim.scheduleAt((Math.floor(sim.nowNs / 1e9) + 1) * 1e9, this.#secondType, 0, this.#life);
  }

  /** Charges the CPU time of this second's bookmarks as background work. */
  #onSecond(): void {
    const second = Math.round(this.ctx.sim.nowNs / 1e9);
    let count = 0;
    for (const cache of this.list) count += cache.countBookmarks(second);
    const parts = Math.min(Math.ceil(count / BOOKMARKS_TOGETHER), this.cores);
    const partNs = (count * (this.costs.bookmarkNs + this.#coldWriteNs)) / parts;
    const account = this.cpu.demand?.cpu('watches');
    account?.add(0, count);
    const type = this.#bookmarkedType;
    if (parts < this.cores || this.cpu.fanOut?.(parts * partNs, type, 0, 0, account) !== true) {
      for (let i = 0; i < parts; i++) this.cpu.execute(partNs, type, 0, 0, account);
    }
    this.#ticking = false;
    this.#tick();
  }

  /** Drops all watches when the process exits. */
  reset(): void {
    this.#life++;
    this.members = 0;
    this.#allWriters = 0;
    this.#ticking = false;
    for (let slot = 0; slot < this.#watchers.length; slot++) {
      if (this.#watchers[slot] === null) continue;
      this.#watchers[slot] = null;
      this.#lives[slot] = (this.#lives[slot] + 1) | 0;
      this.#free.push(slot);
    }
  }
}
