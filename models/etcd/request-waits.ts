/**
 * Records why one client's requests to etcd wait. The times in a request's row tell where it was,
 * and the histories of the locks, loops and paths there tell what they waited for.
 */
import {
  instantOf,
  instantsIn,
  type Labels,
  type WaitProfile,
  type WaitSource,
  type WaitTrail,
} from '../../engine/metrics/index.ts';
import type { PathWaits } from '../network/index.ts';
import type { ClientPort } from './client-port.ts';
import type { EtcdCluster } from './cluster.ts';
import type { EtcdMember } from './member.ts';
import { type RaftRoute, Route } from './raft-waits.ts';
import { Op, Outcome, type OutcomeCode } from './requests.ts';

/** When a stage ended. One that the request never finished lasts until `latestNs`. */
function endOf(stampNs: number, earliestNs: number, latestNs: number): number {
  return stampNs < latestNs ? Math.max(stampNs, earliestNs) : latestNs;
}

export class EtcdWaits implements WaitSource {
  readonly #cluster: EtcdCluster;
  readonly #reads: WaitProfile;
  readonly #writes: WaitProfile;
  /** By member. */
  readonly #pathsOut: readonly PathWaits[];
  readonly #pathsBack: readonly PathWaits[];
  readonly #client: number;
  readonly #kms: number;
  readonly #tooLarge: number;
  /** The request that is being recorded. */
  #slot = 0;
  #kmsNs = 0;

  /** `workload` is '' for an API server. `process` is the client's process. */
  constructor(cluster: EtcdCluster, port: ClientPort, workload: string, process: string) {
    const { network, metrics } = cluster.shared;
    const { waits } = metrics;
    const labels = (op: string): Labels => ({ workload, op });
    this.#cluster = cluster;
    this.#reads = waits.profile('etcd requests', labels('read'));
    this.#writes = waits.profile('etcd requests', labels('write'));
    const own = network.host(port.networkHost);
    const hosts = cluster.members.map(({ name }) => network.host(name));
    this.#pathsOut = hosts.map((host) => network.waitsOf(own, host));
    this.#pathsBack = hosts.map((host) => network.waitsOf(host, own));
    this.#client = waits.place('process', process);
    this.#kms = waits.place('kms');
    this.#tooLarge = waits.place('etcd-request-size');
  }

  /** Records a request that has just ended. `kmsNs` of its time in the client was for the KMS. */
  record(slot: number, outcome: OutcomeCode, kmsNs = 0): void {
    const { requests, sim } = this.#cluster.shared;
    const profile = requests.op[slot] === Op.range ? this.#reads : this.#writes;
    this.#slot = slot;
    this.#kmsNs = kmsNs;
    profile.recordStay(this, requests.planned[slot], sim.nowNs, requests.copies[slot]);
    if (outcome === Outcome.tooLarge) profile.refused(this.#tooLarge, requests.copies[slot]);
  }

  divide(fromNs: number, toNs: number, into: WaitTrail): void {
    const { shared, members } = this.#cluster;
    const { requests } = shared;
    const slot = this.#slot;
    const client = shared.metrics.waits.sourceOf(this.#client);
    const member = members[requests.member[slot]];
    const sentNs = endOf(requests.sent[slot], fromNs, toNs);
    const kmsNs = Math.min(this.#kmsNs, sentNs - fromNs);
    into.add(this.#kms, kmsNs);
    if (member !== undefined && requests.attempts[slot] > 0)
      this.#behindStore(member, Route.rounds, fromNs + kmsNs, sentNs, into);
    else client.divide(fromNs + kmsNs, sentNs, into);
    if (sentNs === toNs) return;
    const respondedNs = endOf(requests.responded[slot], sentNs, toNs);
    const arrivedNs = endOf(requests.arrived[slot], sentNs, respondedNs);
    const { waits: server } = member.process;
    server.divide(this.#pathsOut[member.index].addTrip(sentNs, arrivedNs, into), arrivedNs, into);
    this.#inMember(member, arrivedNs, respondedNs, into);
    const leftNs = endOf(requests.left[slot], respondedNs, toNs);
    server.divide(respondedNs, leftNs, into);
    client.divide(this.#pathsBack[member.index].addTrip(leftNs, toNs, into), toNs, into);
  }

  #inMember(member: EtcdMember, fromNs: number, toNs: number, into: WaitTrail): void {
    const { shared, raftWaits: raft } = this.#cluster;
    const { requests } = shared;
    const slot = this.#slot;
    const { index } = member;
    if (requests.op[slot] === Op.leaseKeepAlive) {
      this.#behindStore(member, Route.renewal, fromNs, toNs, into);
      return;
    }
    if (requests.op[slot] === Op.range) {
      const readNs = endOf(requests.applying[slot], fromNs, toNs);
      const isLocal = requests.serializable[slot] === 1;
      const confirmedNs = isLocal ? fromNs : endOf(requests.handed[slot], fromNs, readNs);
      this.#behindStore(member, Route.rounds, fromNs, confirmedNs, into);
      this.#behindStore(member, Route.relay, confirmedNs, readNs, into);
      member.process.waits.divide(readNs, toNs, into);
      return;
    }
    const handedNs = endOf(requests.handed[slot], fromNs, toNs);
    const committedNs = endOf(requests.committed[slot], fromNs, handedNs);
    const syncedNs = endOf(requests.synced[slot], fromNs, committedNs);
    const batchedNs = endOf(requests.batched[slot], fromNs, syncedNs);
    raft.divide(index, Route.relay, fromNs, batchedNs, into);
    raft.divide(index, Route.leader, batchedNs, syncedNs, into);
    raft.divide(index, Route.quorum, syncedNs, committedNs, into);
    raft.divide(index, Route.relay, committedNs, handedNs, into);
    this.#behindStore(member, Route.relay, handedNs, toNs, into);
  }

  /** A wait for the holder of the backend's lock, and for `route` while the lock is free. */
  #behindStore(
    { backend, readIndex, index }: EtcdMember,
    route: RaftRoute,
    fromNs: number,
    toNs: number,
    into: WaitTrail,
  ): void {
    const instants = instantsIn(toNs - fromNs);
    const partNs = (toNs - fromNs) / instants;
    let freeParts = 0;
    for (let i = 0; i < instants; i++) {
      const atNs = instantOf(fromNs, partNs, i);
      // A ReadIndex round waits for a quorum first, and only then for the apply worker.
      const needsStore = route !== Route.rounds || readIndex.awaitingApply.has(atNs);
      if (!needsStore || !backend.waits.addWait(atNs, partNs, into)) freeParts++;
    }
    if (freeParts > 0)
      this.#cluster.raftWaits.divide(index, route, fromNs, toNs, into, freeParts * partNs);
  }
}
