/**
 * Renews node leases in cohorts in very large clusters. The first node of a cohort leads, and its
 * PUT represents one per member. The full request cost is charged for each; only events are saved.
 *
 * A member follows the leader only if its own last PUT succeeded. Anything unusual (a stop, an
 * error, a fault that singles out the node) removes it from the cohort. So a crashed node is not in
 * the next renewal, and its lease goes stale as it would on its own.
 */
import type { LeaseCohort } from '../../spec/objects/index.ts';

export interface LeaseCohortsOptions {
  readonly count: number;
  /** Members of a cohort; > 1. */
  readonly size: number;
  readonly nameOf: (member: number) => string;
  readonly pathOf: (member: number) => string;
  /** Returns a node's network host. Only nodes on the same host renew together. */
  readonly placeOf: (member: number) => string;
}

const [ALONE, LEADS, IS_LED, APART] = [0, 1, 2, 3];

export class LeaseCohorts {
  readonly #o: LeaseCohortsOptions;
  readonly #state: Uint8Array;
  /** Cached `Lease.cohort` for a PUT that renews no other lease, by cohort. */
  readonly #alone: (LeaseCohort | undefined)[];
  /** Cached `Lease.cohort` for the leader's PUT, by cohort. Cleared when membership changes. */
  readonly #together: (LeaseCohort | undefined)[];

  constructor(options: LeaseCohortsOptions) {
    this.#o = options;
    this.#state = new Uint8Array(options.count);
    const cohorts = Math.ceil(options.count / options.size);
    this.#alone = new Array(cohorts);
    this.#together = new Array(cohorts);
  }

  /** Called after a node renews its own lease. Returns true if its leader takes over renewal. */
  follow(member: number): boolean {
    const leader = this.#leaderOf(member);
    if (this.#state[member] === APART) return false;
    if (member === leader) {
      this.#state[member] = LEADS;
      return false;
    }
    if (this.#state[leader] !== LEADS) return false;
    if (this.#o.placeOf(member) !== this.#o.placeOf(leader)) return false;
    this.#set(member, IS_LED);
    return true;
  }

  /**
   * Removes a node from its cohort until the next `follow`, or permanently (`forEver`) if a fault
   * targets it. Returns the nodes that must resume their own renewals.
   */
  leave(member: number, forEver = false): readonly number[] {
    const before = this.#state[member];
    if (before === APART) return [];
    this.#set(member, forEver ? APART : ALONE);
    if (before === IS_LED) return [member];
    return before === LEADS ? this.#disband(member) : [];
  }

  /** Returns the `Lease.cohort` value for the node's next PUT. */
  of(member: number): LeaseCohort {
    const leader = this.#leaderOf(member);
    const leads = this.#state[member] === LEADS;
    const known = leads ? this.#together : this.#alone;
    const index = leader / this.#o.size;
    let cohort = known[index];
    if (cohort === undefined) {
      const renews = leads ? this.#led(leader).map((led) => this.#o.nameOf(led)) : [];
      cohort = { leader: this.#o.pathOf(leader), renews: new Set(renews) };
      known[index] = cohort;
    }
    return cohort;
  }

  #disband(leader: number): readonly number[] {
    const left = this.#led(leader);
    for (const member of left) this.#set(member, ALONE);
    return left;
  }

  #led(leader: number): number[] {
    const { count, size } = this.#o;
    const led: number[] = [];
    for (let member = leader + 1; member < Math.min(count, leader + size); member++) {
      if (this.#state[member] === IS_LED) led.push(member);
    }
    return led;
  }

  #leaderOf(member: number): number {
    return member - (member % this.#o.size);
  }

  #set(member: number, state: number): void {
    this.#state[member] = state;
    this.#together[this.#leaderOf(member) / this.#o.size] = undefined;
  }
}
