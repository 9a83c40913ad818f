/**
 * Picks the member for a client's next request, according to the workload's `target`.
 *
 * A client with several endpoints uses only those whose connection is ready, as gRPC's round-robin
 * balancer does. A member that hangs keeps its connection, and so its share of the requests.
 * Evidence: validation/etcd/README.md, "Client failover".
 */

import type { Stream } from '../../engine/core/index.ts';
import type { WorkloadScenario } from '../../spec/scenario/index.ts';
import type { ClientPort, EtcdCluster } from '../etcd/index.ts';

const SEVERAL_ENDPOINTS: readonly string[] = ['all', 'random', 'follower'];

export class Targets {
  readonly failsOver: boolean;
  /** Whether the client uses the chosen member even if that member is down. */
  readonly isFixed: boolean;
  readonly #cluster: EtcdCluster;
  readonly #target: string;
  readonly #choice: Stream;
  readonly #needsVoter: boolean;
  #roundRobin = 0;

  constructor(cluster: EtcdCluster, { name, target, pinned, op, consistency }: WorkloadScenario) {
    this.#cluster = cluster;
    this.#target = target;
    this.#needsVoter = op !== 'range' || consistency !== 'serializable';
    this.#choice = cluster.shared.sim.stream(`workload/${name}/target`);
    this.failsOver = SEVERAL_ENDPOINTS.includes(target) && pinned !== true;
    this.isFixed = !this.failsOver && target !== 'leader';
  }

  /** Returns the next of the endpoints that are ready, or -1 if none is. */
  nextReady(port: ClientPort): number {
    const { length } = this.#cluster.members;
    let ready = 0;
    for (let member = 0; member < length; member++) if (this.#isReady(port, member)) ready++;
    if (ready === 0) return -1;
    let skip = this.#target === 'random' ? this.#choice.below(ready) : this.#roundRobin++ % ready;
    let member = 0;
    while (!this.#isReady(port, member) || skip-- > 0) member++;
    return member;
  }

  #isReady(port: ClientPort, member: number): boolean {
    const { members, leaderIndex } = this.#cluster;
    if (this.#target === 'follower' && member === leaderIndex && members.length > 1) return false;
    return members[member].inCluster && port.isConnected(member) && !this.refuses(member);
  }

  /**
   * A learner serves only serializable reads (etcd v3rpc/util.go `isRPCSupportedForLearner`).
   * clientv3 sends any other request to its next endpoint.
   */
  refuses(member: number): boolean {
    return this.#needsVoter && this.#cluster.members[member].raft.isLearner;
  }

  /** Returns the next member, ready or not. */
  next(): number {
    const { members } = this.#cluster;
    switch (this.#target) {
      case 'leader':
        return this.#cluster.leaderIndex;
      case 'all':
        return this.#roundRobin++ % members.length;
      case 'random':
        return this.#choice.below(members.length);
      case 'follower': {
        if (members.length === 1) return 0;
        const k = this.#roundRobin++ % (members.length - 1);
        return k < this.#cluster.leaderIndex ? k : k + 1;
      }
      default:
        return this.#cluster.indexOf(this.#target);
    }
  }
}
