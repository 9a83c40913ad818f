/** Reads the current round-trip times between etcd members, to attribute latency to distance. */
import type { EtcdCluster } from './cluster.ts';

/** Round trips change only with faults and elections, so they are not read for every request. */
const REFRESH_NS = 100e6;

export class PeerDelays {
  /** Mean round trip from the leader to each member. */
  readonly leaderRttNs: Float64Array;
  /** Mean round trip from the leader to the nearest quorum of running voters. */
  quorumRttNs = 0;
  readonly #cluster: EtcdCluster;
  readonly #hosts: readonly number[];
  #leader = -1;
  #readNs = 0;

  constructor(cluster: EtcdCluster) {
    this.#cluster = cluster;
    this.#hosts = cluster.members.map(({ name }) => cluster.shared.network.host(name));
    this.leaderRttNs = new Float64Array(cluster.members.length);
  }

  refresh(nowNs: number): void {
    const { leaderIndex: leader, members, shared } = this.#cluster;
    if (leader === this.#leader && nowNs - this.#readNs < REFRESH_NS) return;
    this.#leader = leader;
    this.#readNs = nowNs;
    for (const [i, host] of this.#hosts.entries()) {
      const rttNs = i === leader ? 0 : shared.network.rttNs(this.#hosts[leader], host);
      this.leaderRttNs[i] = Math.round(rttNs);
    }
    const voters = members.filter((member) => member.inCluster && !member.raft.isLearner);
    const nearest = voters.filter(({ isUp }) => isUp).map(({ index }) => this.leaderRttNs[index]);
    this.quorumRttNs = nearest.sort((a, b) => a - b)[voters.length >> 1] ?? 0;
  }
}
