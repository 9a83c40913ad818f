/**
 * Records why etcd elected a new leader. The election timeout is a limit only if the old leader
 * could have gone on: it ran, reached a quorum and did not hand its role over.
 */
import { WaitTrail } from '../../engine/metrics/index.ts';
import type { EtcdMember } from './member.ts';
import { type RaftWaits, Route } from './raft-waits.ts';
import type { EtcdShared } from './shared.ts';

export class ElectionWaits {
  readonly #shared: EtcdShared;
  readonly #cluster: string;
  readonly #raft: RaftWaits;
  /** For each member without a leader: what held the heartbeats up; null if none could come. */
  readonly #silences = new Map<number, WaitTrail | null>();
  /** The last transfer of leadership. Raft gives it up after an election timeout. */
  #transfer = { to: -1, untilNs: 0 };

  constructor(shared: EtcdShared, cluster: string, raft: RaftWaits) {
    this.#shared = shared;
    this.#cluster = cluster;
    this.#raft = raft;
  }

  onTransfer(to: number): void {
    const { sim, scenario } = this.#shared;
    this.#transfer = { to, untilNs: sim.nowNs + scenario.electionTimeoutNs };
  }

  onBooted(member: number): void {
    this.#silences.set(member, null);
  }

  /** Called whenever a member's role changes and it knows no leader. */
  onLeaderLost(member: number, leader: EtcdMember): void {
    if (this.#silences.has(member)) return;
    // A leader that has stepped down is silent for its own reason.
    const ofLeader = this.#silences.get(leader.index);
    this.#silences.set(member, ofLeader === undefined ? this.#silenceOf(member, leader) : ofLeader);
  }

  #silenceOf(member: number, leader: EtcdMember): WaitTrail | null {
    const { sim, scenario } = this.#shared;
    const fromNs = Math.max(0, sim.nowNs - scenario.electionTimeoutNs);
    const couldLead =
      leader.isListening &&
      leader.inCluster &&
      leader.raft.transferee === 0 &&
      this.#raft.reachesQuorum(member, leader.index);
    if (!couldLead) return null;
    const silence = new WaitTrail();
    const route = member === leader.index ? Route.rounds : Route.relay;
    this.#raft.divide(member, route, fromNs, sim.nowNs, silence);
    return silence;
  }

  /** `hasWon` is true if the member has just replaced an earlier leader. */
  onLeaderFound(member: number, hasWon: boolean): void {
    const { metrics, sim } = this.#shared;
    const silence = this.#silences.get(member);
    this.#silences.delete(member);
    const wasAsked = member === this.#transfer.to && sim.nowNs <= this.#transfer.untilNs;
    if (hasWon && silence && !wasAsked)
      metrics.waits.stop('election-timeout', this.#cluster, sim.nowNs, silence);
  }
}
