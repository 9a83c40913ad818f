/**
 * Models the cloud provider's API. Calls take time and are rate limited by one token bucket per
 * kind of call, as clouds document (Amazon EC2 API throttling: a bucket of 100, refilled at 20/s).
 * Normally the provider's own limiter keeps to that rate, so calls wait. While the API is down, or
 * throttled below the rate that the provider expects, calls are rejected after a round trip. The
 * SDK retries three times, after 0.5 s to 1 s, doubling each time (aws-sdk-go
 * client/default_retryer.go), and then returns the error.
 *
 * Not modelled: resource quotas, eventual consistency, regions.
 */

import type { Stream, Waitable } from '../../engine/core/index.ts';
import { NS_PER_S } from '../../engine/core/index.ts';
import { createSampler, type Sampler } from '../../engine/dist/index.ts';
import type { Counter, Tally } from '../../engine/metrics/index.ts';
import { type ModelContext, TokenBucket } from '../../engine/resource/index.ts';
import type { CloudApiScenario } from '../../spec/scenario/index.ts';

export const cloudCalls = [
  'describe',
  'createRoute',
  'createLoadBalancer',
  'updateLoadBalancer',
  'deleteLoadBalancer',
  'createInstance',
  'deleteInstance',
  'createVolume',
  'deleteVolume',
  'attachVolume',
  'detachVolume',
] as const;
export type CloudCall = (typeof cloudCalls)[number];

/** The error of a cloud API call; '' for success. */
export type CloudError = '' | 'Unavailable' | 'RequestLimitExceeded';

/** One attempt plus the SDK's three retries. */
const TRIES_MAX = 4;
const RETRY_NS = 500e6;

interface Kind {
  readonly bucket: TokenBucket;
  /** Earliest time of the next call while the cloud API is throttled. */
  allowedNs: number;
  readonly latency: Sampler;
  readonly calls: Counter;
  readonly errors: Counter;
  readonly duration: Tally;
}

export class Cloud {
  readonly #ctx: ModelContext;
  /** Names of the nodes that have a route, as ListRoutes returns them. */
  readonly routes = new Set<string>();
  readonly #kinds = new Map<CloudCall, Kind>();
  readonly #boot: Sampler;
  readonly #refusal: Sampler;
  readonly #retries: Stream;
  #isDown = false;
  /** Calls per second of each kind during a throttling fault; Infinity otherwise. */
  #throttleQps = Number.POSITIVE_INFINITY;

  constructor(ctx: ModelContext, scenario: CloudApiScenario) {
    this.#ctx = ctx;
    const { metrics, sim } = ctx;
    const latencies = {
      describe: scenario.describeLatency,
      createRoute: scenario.routeLatency,
      createLoadBalancer: scenario.loadBalancerLatency,
      updateLoadBalancer: scenario.loadBalancerHostsLatency,
      deleteLoadBalancer: scenario.loadBalancerLatency,
      createInstance: scenario.describeLatency,
      deleteInstance: scenario.describeLatency,
      createVolume: scenario.volumeProvision,
      deleteVolume: scenario.volumeProvision,
      attachVolume: scenario.volumeAttach,
      detachVolume: scenario.volumeAttach,
    };
    // One limit for attaching and detaching (attachQps).
    const attaching = new TokenBucket(ctx, 'cloud/attachVolume', {
      limit: { kind: 'cloud-rate-limit', name: 'attachVolume' },
      ratePerSecond: scenario.volumeAttachQps,
      burst: Math.max(1, Math.floor(scenario.volumeAttachQps)),
    });
    const bucketOf = (call: CloudCall) =>
      new TokenBucket(ctx, `cloud/${call}`, {
        limit: { kind: 'cloud-rate-limit', name: call },
        ratePerSecond: scenario.apiQps,
        burst: scenario.apiBurst,
      });
    for (const call of cloudCalls) {
      this.#kinds.set(call, {
        bucket: isAttaching(call) ? attaching : bucketOf(call),
        allowedNs: 0,
        latency: createSampler(latencies[call], sim.stream(`cloud/${call}`)),
        calls: metrics.counter(
          'wavetank_cloud_calls_total',
          { call },
          {
            help: 'Cloud API calls by type.',
          },
        ),
        errors: metrics.counter(
          'wavetank_cloud_call_errors_total',
          { call },
          {
            help: 'Cloud API attempts that were rejected or failed.',
          },
        ),
        duration: metrics.tally(
          'wavetank_cloud_call_duration_seconds',
          { call },
          {
            unit: 'ns',
            help: 'Latency of cloud API calls, including rate-limit waits.',
          },
        ),
      });
    }
    this.#boot = createSampler(scenario.instanceBoot, sim.stream('cloud/boot'));
    this.#refusal = createSampler(scenario.describeLatency, sim.stream('cloud/refusal'));
    this.#retries = sim.stream('cloud/retries');
  }

  /** Starts or ends an outage in which every call fails. */
  setDown(isDown: boolean): void {
    this.#isDown = isDown;
  }

  /** Rejects calls of each kind above `qps` per second. Null ends the throttling. */
  setThrottle(qps: number | null): void {
    this.#throttleQps = qps ?? Number.POSITIVE_INFINITY;
    for (const kind of this.#kinds.values()) kind.allowedNs = this.#ctx.sim.nowNs;
  }

  /** Makes a rate-limited call with SDK retries. Returns the error, or '' on success. */
  *call(call: CloudCall): Generator<number | Waitable, CloudError, void> {
    const kind = this.#kinds.get(call);
    if (kind === undefined) throw new Error(`the cloud has no call ${call}`);
    const { sim } = this.#ctx;
    const beganNs = sim.nowNs;
    yield kind.bucket.taken(1);
    for (let failed = 1; ; failed++) {
      const error = this.#refused(kind);
      if (error === '') break;
      kind.errors.add();
      yield this.#refusal.next(sim.nowNs);
      if (failed === TRIES_MAX) return error;
      const factor = 1 << (failed - 1);
      yield Math.floor(RETRY_NS * factor * (1 + this.#retries.uniform()));
    }
    yield kind.latency.next(sim.nowNs);
    kind.calls.add();
    kind.duration.record(sim.nowNs - beganNs);
    return '';
  }

  #refused(kind: Kind): CloudError {
    if (this.#isDown) return 'Unavailable';
    const { nowNs } = this.#ctx.sim;
    if (this.#throttleQps === Number.POSITIVE_INFINITY) return '';
    if (nowNs < kind.allowedNs) return 'RequestLimitExceeded';
    kind.allowedNs = nowNs + Math.round(NS_PER_S / this.#throttleQps);
    return '';
  }

  /** Samples the time from requesting an instance until its kubelet starts. */
  bootNs(): number {
    return this.#boot.next(this.#ctx.sim.nowNs);
  }
}

function isAttaching(call: CloudCall): boolean {
  return call === 'attachVolume' || call === 'detachVolume';
}
