/** Splits the latency of a finished request into named stages, from the times in its row. */
import type { EtcdCluster } from './cluster.ts';
import { PeerDelays } from './peer-delays.ts';
import { Op, type RequestTable } from './requests.ts';

/** The latency stages of a request. Each kind of request passes through only some of them. */
export const stageNames = [
  'client queue', // timer delay and client CPU time before the request is sent
  'network in', // travel to the member, including its gRPC handling
  'leader or admission wait', // from arrival at the member until the Raft proposal
  'raft loop wait', // until the leader's Raft loop takes the proposal
  'WAL fsync', // until the leader's WAL fsync ends
  'follower', // until a quorum has the entry; 0 if the followers were faster than the leader
  'next Ready', // from the commit until the serving member queues the entry for apply
  'apply wait', // waiting for earlier applies and for a backend commit
  'apply',
  'read index', // from arrival at the member until the read may proceed
  'read', // reading the keys from the store
  'response', // from the member's response until the client receives it
  'peer network', // travel between members, subtracted from the stages in which it happens
] as const;

const WRITE_STAGES = [0, 1, 2, 3, 4, 5, 6, 7, 8, 11, 12];
const READ_STAGES = [0, 1, 9, 10, 11, 12];
/** Stages of a lease renewal. It skips Raft, but waits until committed entries are applied. */
const RENEWAL_STAGES = [0, 1, 7, 8, 11, 12];

export function stagesOf(op: number): readonly number[] {
  if (op === Op.leaseKeepAlive) return RENEWAL_STAGES;
  return op === Op.range ? READ_STAGES : WRITE_STAGES;
}

export class RequestStages {
  /** The time in each stage of `stagesOf(op)`, for the request that was measured last. */
  readonly lengths = new Float64Array(stageNames.length);
  readonly #requests: RequestTable;
  readonly #peers: PeerDelays;

  constructor(cluster: EtcdCluster) {
    this.#peers = new PeerDelays(cluster);
    this.#requests = cluster.shared.requests;
  }

  /** Measures the request in `slot`, whose response has just arrived. */
  measure(slot: number, now: number): void {
    const stages = stagesOf(this.#requests.op[slot]);
    this.#split(slot, now, stages);
    this.#peers.refresh(now);
    this.lengths[12] = this.#takeNetwork(slot, stages);
  }

  #split(slot: number, now: number, stages: readonly number[]): void {
    const r = this.#requests;
    const lengths = this.lengths;
    lengths[0] = r.sent[slot] - r.planned[slot];
    lengths[1] = r.arrived[slot] - r.sent[slot];
    const responded = r.responded[slot];
    if (stages !== WRITE_STAGES) {
      const [, , wait, work] = stages;
      lengths[wait] = r.applying[slot] - r.arrived[slot];
      lengths[work] = r.applied[slot] - r.applying[slot];
    } else {
      // A leader change can leave timestamps unset. Use an adjacent timestamp instead.
      const applied = r.applied[slot] >= 0 ? r.applied[slot] : responded;
      const applying = r.applying[slot] >= 0 ? r.applying[slot] : applied;
      const handed = r.handed[slot] >= 0 ? r.handed[slot] : applying;
      const proposed = r.proposed[slot] >= 0 ? r.proposed[slot] : r.arrived[slot];
      const batched = between(r.batched[slot], proposed, handed);
      const synced = between(r.synced[slot], batched, handed);
      const committed = between(r.committed[slot], synced, handed);
      lengths[2] = proposed - r.arrived[slot];
      lengths[3] = batched - proposed;
      lengths[4] = synced - batched;
      lengths[5] = committed - synced;
      lengths[6] = handed - committed;
      lengths[7] = applying - handed;
      lengths[8] = applied - applying;
    }
    lengths[11] = now - responded;
  }

  /** Removes the travel time between members from the stages, and returns it. */
  #takeNetwork(slot: number, stages: readonly number[]): number {
    const r = this.#requests;
    const { leaderRttNs, quorumRttNs } = this.#peers;
    const oneWayNs = Math.round(leaderRttNs[r.member[slot]] / 2);
    if (stages === RENEWAL_STAGES) return this.#take(7, oneWayNs) + this.#take(8, oneWayNs);
    // A follower forwards a write to the leader, and later hears that it was committed.
    if (stages === WRITE_STAGES)
      return this.#take(3, oneWayNs) + this.#take(5, quorumRttNs) + this.#take(6, oneWayNs);
    // A linearizable read first waits for the rest of the round that was running when it arrived.
    const roundNs = r.serializable[slot] === 1 ? 0 : 2 * oneWayNs + quorumRttNs;
    return this.#take(
      9,
      roundNs + between(r.batched[slot] + roundNs - r.arrived[slot], 0, roundNs),
    );
  }

  #take(stage: number, wantedNs: number): number {
    const takenNs = between(this.lengths[stage], 0, wantedNs);
    this.lengths[stage] -= takenNs;
    return takenNs;
  }
}

/** Clamps `value` to [low, high]. Returns `low` for NaN. */
function between(value: number, low: number, high: number): number {
  if (!(value >= low)) return low;
  return Math.min(value, high);
}
