/**
 * Models the token refresh of running pods, at 80 % of the lifetime (3607 s) minus jitter: about
 * every 48 minutes (pkg/kubelet/token). In steady state the refreshes of many pods are a Poisson
 * process, so a pool samples the time and pod of the next one. A failed refresh is retried at each
 * sync of its pod (token_manager.go `GetServiceAccountToken`).
 *
 * A kubelet computes a token's age from its own clock and the API server's issue time. If its clock
 * is ahead, it refreshes too early. After a forward step, tokens that are now due are requested as
 * their pods sync, within 60 to 90 s. From 48 minutes ahead, every sync of every pod requests a
 * token, indefinitely. If its clock is behind, it refreshes later.
 *
 * Not modelled: drift between two refreshes; clock differences among API servers.
 */
import { mixUniform, type Stream } from '../../../engine/core/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import { type ApiCall, type ApiResult, pathOf } from '../../../spec/objects/index.ts';
import { isSuccess } from '../../client-go/index.ts';
import type { Clock } from '../../machine/index.ts';
import type { Op, OpTable } from '../op-table.ts';
import { usesToken } from './mounted-objects.ts';
import { tokenCall } from './pod-volumes.ts';
import type { PodWorker } from './pod-worker.ts';
import type { PodWorkers } from './pod-workers.ts';

export interface TokenRefreshOptions {
  readonly pods: PodWorkers;
  readonly ops: OpTable;
  /** Number of token refreshes that one request represents. */
  readonly cohort: number;
  readonly send: (member: number, call: ApiCall, op: number) => void;
}

/** Longest wait before the time of the next refresh is sampled again. */
const IDLE_NS = 10e9;
/** Mean time between two syncs of a pod: --sync-frequency 1 min and half of it as jitter. */
const SYNC_NS = 75e9;

/** State of a node with clock skew. */
interface Followed {
  readonly clock: Clock;
  aheadNs: number;
  /** End of the burst of refreshes after a forward clock step. */
  burstEndNs: number;
  /** Fraction of the node's tokens that the burst refreshes. */
  burst: number;
}

export class TokenRefresh {
  readonly #sim: ModelContext['sim'];
  readonly #o: TokenRefreshOptions;
  readonly #stream: Stream;
  readonly #type: number;
  readonly #name: string;
  /** Interval between two refreshes of one pod's token. */
  readonly #everyNs: number;
  readonly #followed = new Map<number, Followed>();
  /** Number of failed refreshes to retry at the pod's next sync, by worker serial. */
  readonly #overdue = new Map<number, number>();
  readonly #againType: number;
  #followedType = -1;

  constructor(ctx: ModelContext, name: string, stream: Stream, o: TokenRefreshOptions) {
    this.#sim = ctx.sim;
    this.#o = o;
    this.#stream = stream;
    this.#name = name;
    const ratio = ctx.constants.get('kubelet.tokenRefreshRatio');
    this.#everyNs = ctx.constants.get('kubelet.tokenLifeNs') * ratio;
    this.#type = ctx.sim.eventType(`${name}/token`, (due) => this.#renew(due));
    this.#againType = ctx.sim.eventType(`${name}/tokenAgain`, (slot, serial) =>
      this.#again(slot, serial),
    );
  }

  start(): void {
    this.#plan();
  }

  /** Starts tracking a node's clock skew. */
  follow(member: number, clock: Clock): void {
    if (this.#followed.has(member)) return;
    if (this.#followedType < 0) {
      const name = `${this.#name}/tokenByClock`;
      this.#followedType = this.#sim.eventType(name, (of, due) => this.#byClock(of, due));
    }
    this.#followed.set(member, { clock, aheadNs: 0, burstEndNs: 0, burst: 0 });
    this.#planByClock(member);
  }

  /** Retries a failed refresh. A missing service account counts as success, as at pod startup. */
  onResult({ slot, serial, detail: members }: Op, result: ApiResult): void {
    if (isSuccess(result) || result.code === 404 || this.#overdue.has(serial)) return;
    this.#overdue.set(serial, members);
    const delayNs = Math.round(SYNC_NS * (0.8 + 0.4 * this.#stream.uniform()));
    this.#sim.schedule(delayNs, this.#againType, slot, serial);
  }

  #again(slot: number, serial: number): void {
    const members = this.#overdue.get(serial) ?? 1;
    this.#overdue.delete(serial);
    const worker = this.#o.pods.workerOf(slot);
    if (worker?.serial === serial) this.#ask(worker, members);
  }

  #plan(): void {
    const count = this.#o.pods.slots / this.#o.cohort;
    const gapNs =
      count === 0 ? Infinity : this.#stream.exponentialInverse() * (this.#everyNs / count);
    // Resample long gaps, because the pod count changes. The exponential is memoryless.
    if (gapNs > IDLE_NS) this.#sim.schedule(IDLE_NS, this.#type, 0);
    else this.#sim.schedule(Math.round(gapNs), this.#type, 1);
  }

  #renew(due: number): void {
    this.#plan();
    if (due === 0) return;
    const worker = this.#o.pods.atRandom(mixUniform(this.#stream.u32(), 0, 0));
    if (worker === null) return;
    const behindNs = -this.clockErrorNs(worker.member);
    if (behindNs > 0 && this.#stream.uniform() * (this.#everyNs + behindNs) > this.#everyNs) return;
    this.#ask(worker, this.#o.cohort);
  }

  #ask(worker: PodWorker, members: number): void {
    if (worker.state !== 'running' || !usesToken(worker.pod.spec)) return;
    const { member, slot, serial, pod } = worker;
    if (this.#overdue.has(serial)) return;
    const path = pathOf(pod.meta.namespace, pod.spec.serviceAccount);
    const op = this.#o.ops.begin('tokenRefresh', member, slot, serial, members);
    this.#o.send(member, tokenCall(path, pod.meta.uid, members), op);
  }

  // --- Nodes with clock skew ---

  /** How far a node's wall clock is ahead of true time. */
  clockErrorNs(member: number): number {
    const followed = this.#followed.get(member);
    return followed === undefined ? 0 : followed.clock.wallNs() - this.#sim.nowNs;
  }

  /** Schedules the extra refreshes caused by a clock that is ahead. */
  #planByClock(member: number): void {
    const followed = this.#followed.get(member)!;
    const { nowNs } = this.#sim;
    const aheadNs = Math.max(0, followed.clock.wallNs() - nowNs);
    const joltNs = aheadNs - followed.aheadNs;
    followed.aheadNs = aheadNs;
    if (joltNs > 1e9) {
      followed.burst = Math.min(1, joltNs / this.#everyNs);
      followed.burstEndNs = nowNs + SYNC_NS;
    }
    const pods = this.#o.pods.ofMember(member).length;
    const gapNs = this.#stream.exponentialInverse() / (pods * this.#perPod(followed));
    if (gapNs > IDLE_NS) this.#sim.schedule(IDLE_NS, this.#followedType, member, 0);
    else this.#sim.schedule(Math.round(gapNs), this.#followedType, member, 1);
  }

  /** Rate of extra token requests per pod, per ns. */
  #perPod({ aheadNs, burst, burstEndNs }: Followed): number {
    const every = Math.max(SYNC_NS, this.#everyNs - aheadNs);
    const steady = aheadNs === 0 ? 0 : 1 / every - 1 / this.#everyNs;
    const jolt = this.#sim.nowNs < burstEndNs ? burst / SYNC_NS : 0;
    return Math.max(steady, jolt);
  }

  #byClock(member: number, due: number): void {
    this.#planByClock(member);
    if (due === 0) return;
    const pods = this.#o.pods.ofMember(member);
    const worker = pods[Math.floor(this.#stream.uniform() * pods.length)];
    if (worker !== undefined) this.#ask(worker, 1);
  }
}
