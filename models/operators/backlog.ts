/**
 * Accounts for the reconciles of one operator. A key that waits in a queue, is being reconciled or
 * backs off after a failure is open work. So is an object in etcd that the operator has not acted
 * on, because the queues of an operator that is down are empty.
 */
import {
  HealthTrack,
  type Metrics,
  WORK_DEADLINE_NS,
  type WorkAccount,
} from '../../engine/metrics/index.ts';
import type { ItemQueue } from '../client-go/index.ts';

export const RECONCILE_WORK = 'reconciles';
const WAITING = "overdue in the operator's queue";
const ENDLESS = "started by an operator's own write, without end";
/** An operator is in ill health when an object has waited this long for a worker. */
const OVERDUE_NS = 30e9;

/** Why an object waits by design, or can never be served; null if it waits for the operator. */
export type Excuse = (key: string) => { readonly isLost: boolean; readonly cause: string } | null;

export class OperatorBacklog {
  excuse: Excuse = () => null;
  readonly #account: WorkAccount;
  readonly #queues: ItemQueue[] = [];
  /** Since when each object has waited for the operator, by key. */
  readonly #owed = new Map<string, number>();
  /** Keys whose current reconcile is part of a loop. */
  readonly #looping = new Set<string>();
  /** Keys that were in a loop since the last row of the time series. */
  readonly #looped = new Set<string>();

  constructor(metrics: Metrics, name: string) {
    const labels = { kind: RECONCILE_WORK, load: name };
    this.#account = metrics.work({ labels, deadlineNs: WORK_DEADLINE_NS, series: [] });
    metrics.onBacklog((nowNs) => this.#report(nowNs));
    const track = new HealthTrack('requests', name);
    metrics.health.onRow((nowNs) => this.#check(track, nowNs));
    metrics.health.add((window) => {
      const record = track.record(window);
      return record.state === 'healthy' ? [] : record;
    });
  }

  follow(queue: ItemQueue): void {
    this.#queues.push(queue);
    queue.onSuccess = (key) => {
      if (this.#looping.delete(key)) this.#account.ended.add('failed', ENDLESS, 0);
      else this.#account.succeeded();
    };
  }

  /** Takes the state of an object in etcd. */
  setOwed(key: string, isOwed: boolean, nowNs: number): void {
    if (!isOwed) this.#owed.delete(key);
    else if (!this.#owed.has(key)) this.#owed.set(key, nowNs);
  }

  markEndless(key: string): void {
    this.#looping.add(key);
    this.#looped.add(key);
  }

  /** Since when each key has been open. */
  #open(): Map<string, number> {
    const open = new Map(this.#owed);
    for (const [key, sinceNs] of this.#queues.flatMap((queue) => queue.unfinished())) {
      open.set(key, Math.min(sinceNs, open.get(key) ?? sinceNs));
    }
    return open;
  }

  #check(track: HealthTrack, nowNs: number): void {
    const open = this.#open();
    let overdue = 0;
    for (const [key, sinceNs] of open) {
      if (nowNs - sinceNs <= OVERDUE_NS || this.excuse(key)?.isLost === false) continue;
      if (!this.#queues.some((queue) => queue.isInSync(key))) overdue++;
    }
    const ill = this.#looped.size || overdue;
    const wanted = Math.max(open.size, ill);
    const reason = this.#looped.size > 0 ? 'loop' : 'backlog';
    track.set(nowNs, {
      state: ill > 0 ? 'degraded' : 'healthy',
      value: wanted - ill,
      wanted,
      reason,
    });
    this.#looped.clear();
  }

  #report(nowNs: number): void {
    for (const [key, sinceNs] of this.#open()) {
      const { isLost = true, cause = WAITING } = this.excuse(key) ?? {};
      this.#account.open.add(isLost ? 'waiting' : 'excused', cause, nowNs - sinceNs);
    }
  }
}
