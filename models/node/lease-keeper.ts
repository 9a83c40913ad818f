/**
 * Renews the node leases of a pool of kubelets. Each PUTs its lease every quarter of the lease
 * duration plus up to 4 % (component-helpers apimachinery/lease, pkg/kubelet/kubelet.go). A renewal
 * is one event and one call; a member stores only its last lease version and two counters.
 *
 * A failed PUT is retried at once, for five tries in total; after a conflict the lease is read
 * first. Then the lease is read (or created) until that succeeds, with a back-off of 200 ms
 * doubling to 7 s. It is created only if its owner, the Node, can be read.
 *
 * Not modelled: the further tries (six GETs) of the one renewal that finds both deleted.
 *
 * In very large clusters one PUT may represent several nodes (`LeaseCohorts`).
 */

import { mixUniform, type Stream } from '../../engine/core/index.ts';
import type { Counter } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ApiCall,
  type ApiResult,
  changed,
  type KubeObject,
  type Lease,
} from '../../spec/objects/index.ts';
import { isSuccess } from '../client-go/index.ts';
import { LeaseCohorts } from './lease-cohorts.ts';

/** Tags that identify the lease requests. */
const LEASE_PUT = 0;
const LEASE_GET = 1;
const LEASE_OWNER = 2;
export const LEASE_CREATE = 3;

const UPDATE_RETRIES_MAX = 5;
/** `backoffEnsureLease` doubles its 100 ms before the first sleep. */
const ENSURE_FIRST_NS = 200e6;
const ENSURE_MAX_NS = 7e9;
/** renewInterval = NodeLeaseDurationSeconds x 0.25 (pkg/kubelet/kubelet.go). */
const RENEW_FRACTION = 0.25;

export interface LeaseKeeperOptions {
  readonly name: string;
  readonly count: number;
  readonly leaseDurationNs: number;
  /** Sends a call of a member's heartbeat client. */
  readonly send: (member: number, call: ApiCall, tag: number) => void;
  /** Builds a new Lease object. */
  readonly make: (member: number) => Lease;
  readonly nameOf: (member: number) => string;
  readonly pathOf: (member: number) => string;
  /** How far a node's wall clock is ahead. */
  readonly clockErrorNs: (member: number) => number;
  /** Returns a node's network host. */
  readonly placeOf: (member: number) => string;
  /** Number of nodes that one PUT may renew; 1 disables grouping. */
  readonly cohort: number;
}

export class LeaseKeeper {
  readonly #o: LeaseKeeperOptions;
  readonly #sim: ModelContext['sim'];
  readonly #intervalNs: number;
  readonly #jitter: number;
  readonly #stream: number;
  readonly #renewType: number;
  /** The latest Lease version that each kubelet knows. */
  readonly #leases: (Lease | null)[];
  /** Failed PUTs of this round. */
  readonly #tries: Uint8Array;
  /** Failed rounds of PUTs. Starts at 1 for a new kubelet, which gets only one round. */
  readonly #rounds: Uint8Array;
  /** Consecutive failed Lease reads, by node. */
  readonly #ensures: Uint8Array;
  /** Count of random numbers drawn, by node. */
  readonly #draws: Int32Array;
  /** Incremented when a kubelet exits, to invalidate its timers. */
  readonly #life: Int32Array;
  readonly #failures: Counter;
  readonly #cohorts: LeaseCohorts | null;

  constructor(ctx: ModelContext, stream: Stream, options: LeaseKeeperOptions) {
    const { count } = options;
    this.#o = options;
    this.#sim = ctx.sim;
    this.#stream = stream.u32();
    this.#intervalNs = Math.round(options.leaseDurationNs * RENEW_FRACTION);
    this.#jitter = ctx.constants.get('kubelet.leaseJitter');
    this.#leases = new Array<Lease | null>(count).fill(null);
    this.#tries = new Uint8Array(count);
    this.#rounds = new Uint8Array(count);
    this.#ensures = new Uint8Array(count);
    this.#draws = new Int32Array(count);
    this.#life = new Int32Array(count);
    this.#failures = ctx.metrics.counter('wavetank_kubelet_lease_failures_total');
    const { cohort: size } = options;
    this.#cohorts = size > 1 ? new LeaseCohorts({ ...options, size }) : null;
    this.#renewType = ctx.sim.eventType(`${options.name}/renew`, (member, life) => {
      if (life === this.#life[member]) this.#renew(member);
    });
  }

  /** Starts renewals, at a random phase, for a node that is already running at time 0. */
  resume(member: number, lease: Lease): void {
    this.#leases[member] = lease;
    if (this.#cohorts?.follow(member) === true) return;
    this.#sim.schedule(
      Math.floor(this.#uniform(member) * this.#intervalNs),
      this.#renewType,
      member,
      this.#life[member],
    );
  }

  /** Starts renewals for a new kubelet, which must first read or create its lease. */
  begin(member: number): void {
    this.#leases[member] = null;
    this.#tries[member] = 0;
    this.#rounds[member] = 1;
    this.#ensures[member] = 0;
    this.#ensure(member);
  }

  end(member: number): void {
    this.#life[member]++;
    this.#leaveCohort(member);
  }

  /** Builds a new Lease object. */
  make(member: number): Lease {
    const lease = this.#o.make(member);
    return this.#cohorts === null ? lease : changed(lease, { cohort: this.#cohorts.of(member) });
  }

  /** Makes a node renew its own lease from now on, because a fault targets it. */
  tellApart(member: number): void {
    for (const left of this.#cohorts?.leave(member, true) ?? []) this.#renewNow(left);
  }

  /** Removes a node from its cohort. If it was the leader, its followers renew at once. */
  #leaveCohort(member: number): void {
    for (const left of this.#cohorts?.leave(member) ?? []) {
      if (left !== member) this.#renewNow(left);
    }
  }

  #renewNow(member: number): void {
    this.#sim.schedule(0, this.#renewType, member, this.#life[member]);
  }

  onResult(member: number, tag: number, result: ApiResult): void {
    const ok = isSuccess(result);
    if (tag === LEASE_PUT) this.#onPut(member, ok, result);
    else if (tag === LEASE_OWNER) this.#onOwner(member, ok);
    else if (ok) this.#ensured(member, result.object, tag === LEASE_CREATE);
    else if (tag === LEASE_GET && result.code === 404) this.#readOwner(member);
    else this.#ensureLater(member);
  }

  #uniform(member: number): number {
    return mixUniform(this.#stream, member, this.#draws[member]++);
  }

  /**
   * Schedules the next renewal from the end of this one (JitterUntil with `sliding`). After a
   * success (`isRenewed`), the cohort leader may take over.
   */
  #renewLater(member: number, isRenewed: boolean): void {
    this.#tries[member] = 0;
    this.#rounds[member] = 0;
    this.#ensures[member] = 0;
    if (isRenewed && this.#cohorts?.follow(member) === true) return;
    const delayNs = this.#intervalNs * (1 + this.#jitter * this.#uniform(member));
    this.#sim.schedule(Math.floor(delayNs), this.#renewType, member, this.#life[member]);
  }

  #renew(member: number): void {
    const lease = this.#leases[member];
    if (lease === null || this.#ensures[member] > 0) this.#ensure(member);
    else this.#put(member, lease);
  }

  #put(member: number, last: Lease): void {
    const cohort = this.#cohorts?.of(member);
    const lease: Lease = {
      resource: 'leases',
      meta: last.meta,
      bytes: last.bytes,
      resourceVersion: 0,
      holder: last.holder,
      durationNs: last.durationNs,
      renewNs: this.#sim.nowNs + this.#o.clockErrorNs(member),
      transitions: last.transitions,
      cohort,
    };
    const call: ApiCall = {
      verb: 'update',
      resource: 'leases',
      path: last.meta.path,
      object: lease,
      resourceVersion: last.resourceVersion,
      members: 1 + (cohort?.renews.size ?? 0),
    };
    this.#o.send(member, call, LEASE_PUT);
  }

  #onPut(member: number, ok: boolean, result: ApiResult): void {
    if (ok) {
      // An update returns the stored object.
      this.#leases[member] = result.object as Lease;
      this.#renewLater(member, true);
      return;
    }
    this.#failures.add();
    this.#leaveCohort(member);
    this.#tries[member]++;
    const last = this.#leases[member];
    if (this.#tries[member] >= UPDATE_RETRIES_MAX) {
      // Reread the lease and try one more round of PUTs, then wait for the next renewal.
      this.#tries[member] = 0;
      if (this.#rounds[member]++ === 0) this.#ensure(member);
      else this.#renewLater(member, false);
    } else if (result.code === 409 || last === null) this.#ensure(member);
    else this.#put(member, last);
  }

  #ensure(member: number): void {
    const path = this.#o.pathOf(member);
    this.#o.send(member, { verb: 'get', resource: 'leases', path }, LEASE_GET);
  }

  /** pkg/kubelet/util/nodelease.go `SetNodeOwnerFunc`. */
  #readOwner(member: number): void {
    this.#leases[member] = null;
    const path = this.#o.nameOf(member);
    this.#o.send(member, { verb: 'get', resource: 'nodes', path }, LEASE_OWNER);
  }

  /** If the Node cannot be read, `ensureLease` defers creating the lease to the next renewal. */
  #onOwner(member: number, ok: boolean): void {
    if (ok) this.#create(member);
    else this.#renewLater(member, false);
  }

  #create(member: number): void {
    const object = this.make(member);
    const { namespace } = object.meta;
    this.#o.send(member, { verb: 'create', resource: 'leases', namespace, object }, LEASE_CREATE);
  }

  #ensured(member: number, object: KubeObject | null, created: boolean): void {
    // Both GET and POST return a Lease.
    const lease = object as Lease;
    this.#leases[member] = lease;
    this.#ensures[member] = 0;
    if (created) this.#renewLater(member, true);
    else this.#put(member, lease);
  }

  #ensureLater(member: number): void {
    const failed = Math.min(this.#ensures[member], 7);
    this.#ensures[member] = failed + 1;
    const delayNs = Math.min(ENSURE_FIRST_NS * (1 << failed), ENSURE_MAX_NS);
    this.#sim.schedule(delayNs, this.#renewType, member, this.#life[member]);
  }
}
