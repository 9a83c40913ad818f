/**
 * A client that measures what a fault does to clients. It patches its own object once per second,
 * without a timeout or a retry, and has an informer on the objects of all canaries.
 */
import { NS_PER_S } from '../../engine/core/index.ts';
import { changed, type Lease, metaOf } from '../../spec/objects/index.ts';
import { type ApiClient, type ClientLibrary, isSuccess } from '../client-go/index.ts';

export type PeriodNs = readonly [fromNs: number, toNs: number];

export interface CanaryRecord {
  /** Whether it connects as kubectl does, or as a pod does. */
  readonly path: 'user' | 'pod';
  readonly writes: number;
  /** Each write that failed, or that hung when the run ended. */
  readonly failed: readonly PeriodNs[];
  /** Each write that succeeded after a hang. */
  readonly slow: readonly PeriodNs[];
  readonly longestNs: number;
  /** The periods in which its informer got no change. */
  readonly stale: readonly PeriodNs[];
  /** The latencies of its first and of its last successful writes. */
  readonly earlyNs: readonly number[];
  readonly lateNs: readonly number[];
}

export const CANARY_PERIOD_NS = NS_PER_S;
/** A shorter wait for a response or for a change is no hang. */
const HANG_NS = 2 * NS_PER_S;
/** The early writes end before a drill begins, and the late ones begin after its recovery. */
const WRITES_KEPT = { early: 4, late: 15 } as const;
const NAMESPACE = 'kube-public';
const OBJECT_BYTES = 300;

export class Canary {
  readonly object: Lease;
  readonly #library: ClientLibrary;
  readonly #client: ApiClient;
  readonly #path: CanaryRecord['path'];
  /** The send times of the writes without a response. */
  readonly #open = new Set<number>();
  readonly #failed: PeriodNs[] = [];
  readonly #slow: PeriodNs[] = [];
  readonly #stale: PeriodNs[] = [];
  readonly #earlyNs: number[] = [];
  readonly #lateNs: number[] = [];
  #writes = 0;
  #longestNs = 0;
  #version = 0;
  #changedNs = 0;

  constructor(
    library: ClientLibrary,
    client: ApiClient,
    path: CanaryRecord['path'],
    index: number,
  ) {
    this.#library = library;
    this.#client = client;
    this.#path = path;
    this.object = {
      resource: 'leases',
      meta: metaOf(library.uids, 0, { name: `canary-${path}-${index}`, namespace: NAMESPACE }),
      bytes: OBJECT_BYTES,
      resourceVersion: 0,
      holder: '',
      durationNs: CANARY_PERIOD_NS,
      renewNs: 0,
      transitions: 0,
    };
  }

  watch(): void {
    const reflector = this.#library.reflector(
      this.#client,
      'leases',
      { namespace: NAMESPACE },
      { replace: (items) => this.#saw(items), events: (events) => this.#saw(events) },
    );
    reflector.start(true);
  }

  /** A server without etcd answers a list from its cache, which ends no stale period. */
  #saw(changes: readonly { readonly resourceVersion: number }[]): void {
    const version = Math.max(...changes.map(({ resourceVersion }) => resourceVersion));
    if (version === this.#version) return;
    const { nowNs } = this.#library.ctx.sim;
    this.#stale.push(...this.#hangSince(this.#changedNs));
    this.#version = version;
    this.#changedNs = nowNs;
  }

  #hangSince(fromNs: number): PeriodNs[] {
    const { nowNs } = this.#library.ctx.sim;
    return nowNs - fromNs > HANG_NS ? [[fromNs, nowNs]] : [];
  }

  write(): void {
    const { sim } = this.#library.ctx;
    const sentNs = sim.nowNs;
    this.#writes++;
    this.#open.add(sentNs);
    this.#client.call(
      {
        verb: 'patch',
        resource: 'leases',
        path: this.object.meta.path,
        mutate: (current) => changed(current as Lease, { renewNs: sentNs }),
      },
      (result) => {
        this.#open.delete(sentNs);
        this.#longestNs = Math.max(this.#longestNs, sim.nowNs - sentNs);
        if (isSuccess(result)) this.#succeeded(sentNs);
        else this.#failed.push([sentNs, sim.nowNs]);
      },
    );
  }

  #succeeded(sentNs: number): void {
    const latencyNs = this.#library.ctx.sim.nowNs - sentNs;
    this.#slow.push(...this.#hangSince(sentNs));
    if (this.#earlyNs.length < WRITES_KEPT.early) this.#earlyNs.push(latencyNs);
    if (this.#lateNs.push(latencyNs) > WRITES_KEPT.late) this.#lateNs.shift();
  }

  record(): CanaryRecord {
    const hanging = [...this.#open].flatMap((sentNs) => this.#hangSince(sentNs));
    return {
      path: this.#path,
      writes: this.#writes,
      failed: [...this.#failed, ...hanging],
      slow: this.#slow,
      longestNs: Math.max(this.#longestNs, ...hanging.map(([fromNs, toNs]) => toNs - fromNs)),
      stale: [...this.#stale, ...this.#hangSince(this.#changedNs)],
      earlyNs: this.#earlyNs,
      lateNs: this.#lateNs,
    };
  }
}
