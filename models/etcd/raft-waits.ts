/**
 * Explains a wait for Raft from what its stations did at that time.
 *
 * A message passes each member's inbox and Raft loop, and the paths between the members. At each
 * station it waits for about one step, such as a WAL sync. A wait is divided in proportion to the
 * steps that were in progress. What exceeds a few passes of all stations stays unexplained.
 */
import { DOUBLE_ZERO } from '../../engine/core/index.ts';
import {
  instantOf,
  instantsIn,
  PASSES_MAX,
  SpanHistory,
  WaitTrail,
} from '../../engine/metrics/index.ts';
import type { PathWaits } from '../network/index.ts';
import type { EtcdMember } from './member.ts';
import type { EtcdShared } from './shared.ts';

export interface RaftRoute {
  /** One-way trips between the member and the leader, and between the leader and a quorum. */
  readonly memberTrips: number;
  readonly quorumTrips: number;
  /** Whether the leader's Raft loop is a station. */
  readonly hasLoop: boolean;
}

export const Route = {
  /** A proposal to the leader, or its commit back to the member. */
  relay: { memberTrips: 1, quorumTrips: 0, hasLoop: true },
  leader: { memberTrips: 0, quorumTrips: 0, hasLoop: true },
  quorum: { memberTrips: 0, quorumTrips: 2, hasLoop: false },
  renewal: { memberTrips: 2, quorumTrips: 0, hasLoop: false },
  /** The rest of the running ReadIndex round, and then a whole one. */
  rounds: { memberTrips: 3, quorumTrips: 3, hasLoop: true },
} as const satisfies Record<string, RaftRoute>;

export class RaftWaits {
  readonly #shared: EtcdShared;
  readonly #members: readonly EtcdMember[];
  readonly #paths: readonly (readonly (PathWaits | null)[])[];
  /** The value is the index of the latest leader. */
  readonly #leaders = new SpanHistory();
  readonly #steps = new WaitTrail();
  readonly #followerNs: Float64Array;
  readonly #peerLatency: number;
  /** The mean latencies of the trips in `#steps`. */
  #tripsNs = DOUBLE_ZERO;

  constructor(shared: EtcdShared, members: readonly EtcdMember[], leader: number) {
    const { network, metrics } = shared;
    const hosts = members.map(({ name }) => network.host(name));
    this.#shared = shared;
    this.#members = members;
    this.#paths = hosts.map((from, i) =>
      hosts.map((to, j) => (i === j ? null : network.waitsOf(from, to))),
    );
    this.#followerNs = new Float64Array(members.length);
    this.#peerLatency = metrics.waits.place('peer-latency');
    this.onLeader(leader);
  }

  onLeader(index: number): void {
    this.#leaders.begin(this.#shared.sim.nowNs, index);
  }

  /** Divides `waitNs` for a route, which a request at `member` spent between two times. */
  divide(
    member: number,
    route: RaftRoute,
    fromNs: number,
    toNs: number,
    into: WaitTrail,
    waitNs: number = toNs - fromNs,
  ): void {
    const stayNs = toNs - fromNs;
    if (!(stayNs > 0)) return;
    const instants = instantsIn(stayNs);
    this.#steps.reset();
    this.#tripsNs = 0;
    for (let i = 0; i < instants; i++)
      this.#addStations(member, route, instantOf(fromNs, stayNs / instants, i), stayNs);
    const tripsNs = Math.min(waitNs, this.#tripsNs / instants);
    const stepsNs = Math.min(waitNs - tripsNs, (PASSES_MAX * this.#steps.totalNs) / instants);
    // While all stations are idle, the request waits for the trips of other messages.
    const restNs = waitNs - tripsNs - stepsNs;
    const othersNs = Math.min(restNs, (PASSES_MAX - 1) * tripsNs);
    into.add(this.#peerLatency, tripsNs + othersNs);
    into.addLike(this.#steps, stepsNs);
    into.add(this.#shared.metrics.waits.unexplained, restNs - othersNs);
  }

  /** Whether a member can exchange messages with the leader now, and the leader with a quorum. */
  reachesQuorum(member: number, leader: number): boolean {
    const { nowNs } = this.#shared.sim;
    const follower = this.#lastOfQuorum(leader, nowNs);
    return (
      !this.#members[leader].process.outages.has(nowNs) &&
      this.#roundNs(leader, member, nowNs) + this.#roundNs(leader, follower, nowNs) < Infinity
    );
  }

  #addStations(member: number, route: RaftRoute, atNs: number, nsMax: number): void {
    const leader = this.#leaders.valueAt(atNs, member);
    this.#addMember(leader, route.hasLoop, atNs, nsMax);
    if (route.memberTrips > 0) this.#addPeer(leader, member, route.memberTrips, atNs, nsMax);
    if (route.quorumTrips > 0)
      this.#addPeer(leader, this.#lastOfQuorum(leader, atNs), route.quorumTrips, atNs, nsMax);
  }

  #addMember(index: number, hasLoop: boolean, atNs: number, nsMax: number): void {
    const { process, loop, inboxWaits } = this.#members[index];
    const steps = this.#steps;
    if (process.outages.has(atNs)) {
      steps.add(this.#shared.metrics.waits.unavailable, nsMax);
      return;
    }
    inboxWaits.addWait(atNs, Math.min(nsMax, inboxWaits.stepNs(atNs)), steps);
    if (hasLoop) loop.waits.addWait(atNs, Math.min(nsMax, loop.waits.stepNs(atNs)), steps);
  }

  #addPeer(leader: number, peer: number, trips: number, atNs: number, nsMax: number): void {
    const out = this.#paths[leader][peer];
    if (out === null) return;
    this.#tripsNs += trips * out.latencyNs;
    out.addDelay(atNs, nsMax, this.#peerLatency, this.#steps);
    this.#paths[peer][leader]!.addDelay(atNs, nsMax, this.#peerLatency, this.#steps);
    this.#addMember(peer, true, atNs, nsMax);
  }

  /** The time of one pass from the leader to a peer and back; Infinity if there is no way. */
  #roundNs(leader: number, peer: number, atNs: number): number {
    const out = this.#paths[leader][peer];
    if (out === null) return 0;
    const { process, loop, inboxWaits } = this.#members[peer];
    if (process.outages.has(atNs)) return Infinity;
    const delayNs = out.delayNs(atNs) + this.#paths[peer][leader]!.delayNs(atNs);
    return 2 * out.latencyNs + delayNs + inboxWaits.stepNs(atNs) + loop.waits.stepNs(atNs);
  }

  /** The slowest voter of the fastest quorum. */
  #lastOfQuorum(leader: number, atNs: number): number {
    const members = this.#members;
    const roundsNs = this.#followerNs;
    let voters = 0;
    for (let i = 0; i < members.length; i++) {
      const isVoter = members[i].inCluster && !members[i].raft.isLearner;
      roundsNs[i] = isVoter ? this.#roundNs(leader, i, atNs) : Number.NaN;
      if (isVoter) voters++;
    }
    let last = leader;
    for (let votes = 0; 2 * votes <= voters; votes++) {
      let fastestNs = Infinity;
      for (let i = 0; i < members.length; i++) {
        if (!(roundsNs[i] <= fastestNs)) continue;
        last = i;
        fastestNs = roundsNs[i];
      }
      roundsNs[last] = Number.NaN;
    }
    return last;
  }
}
