/**
 * Records where one client's requests to etcd wait. Time inside a member is recorded for that
 * member as a whole. Its stages block each other, so the diagnosis divides that time among the
 * member's disks, CPU and links by their own delays.
 */
import { type Labels, type WaitProfile, WaitTrail } from '../../engine/metrics/index.ts';
import type { ClientPort } from './client-port.ts';
import type { EtcdCluster } from './cluster.ts';
import { RequestStages, stageNames, stagesOf } from './request-stages.ts';
import { Op, Outcome, type OutcomeCode } from './requests.ts';

const stage = (name: (typeof stageNames)[number]): number => stageNames.indexOf(name);
const CLIENT_QUEUE = stage('client queue');
const NETWORK_IN = stage('network in');
const RAFT_LOOP = stage('raft loop wait');
const WAL_FSYNC = stage('WAL fsync');
const FOLLOWER = stage('follower');
const RESPONSE = stage('response');
const PEER_NETWORK = stage('peer network');

export class EtcdWaits {
  /** The stages of the request that was recorded last, if it succeeded. */
  readonly stages: RequestStages;
  readonly #cluster: EtcdCluster;
  readonly #trail = new WaitTrail();
  readonly #reads: WaitProfile;
  readonly #writes: WaitProfile;
  readonly #members: readonly number[];
  /** The configured round trip to each member. A delay that a fault adds is not included. */
  readonly #rttNs: readonly number[];
  readonly #client: number;
  readonly #clientLatency: number;
  readonly #peerLatency: number;
  readonly #followers: number;
  readonly #kms: number;
  readonly #tooLarge: number;

  /** `workload` is '' for an API server. `process` is the client's process. */
  constructor(cluster: EtcdCluster, port: ClientPort, workload: string, process: string) {
    const { network, metrics } = cluster.shared;
    const { waits } = metrics;
    const labels = (op: string): Labels => ({ workload, op });
    this.#cluster = cluster;
    this.stages = new RequestStages(cluster);
    this.#reads = waits.profile('etcd requests', labels('read'));
    this.#writes = waits.profile('etcd requests', labels('write'));
    this.#members = cluster.members.map(({ name }) => waits.place('process', name));
    const from = network.host(port.networkHost);
    this.#rttNs = cluster.members.map(({ name }) => network.rttNs(from, network.host(name)));
    this.#client = waits.place('process', process);
    this.#clientLatency = waits.place('client-latency');
    this.#peerLatency = waits.place('peer-latency');
    this.#followers = waits.place('followers');
    this.#kms = waits.place('kms');
    this.#tooLarge = waits.place('etcd-request-size');
  }

  /** Records a request that has just ended. `kmsNs` of its time in the client was for the KMS. */
  record(slot: number, outcome: OutcomeCode, kmsNs = 0): void {
    const { requests, sim } = this.#cluster.shared;
    const trail = this.#trail;
    const member = requests.member[slot];
    trail.reset();
    if (outcome === Outcome.ok || outcome === Outcome.notFound) this.#addStages(slot, kmsNs);
    else if (outcome === Outcome.tooLarge) trail.refusedBy = this.#tooLarge;
    else if (member >= 0) trail.add(this.#members[member], sim.nowNs - requests.planned[slot]);
    const profile = requests.op[slot] === Op.range ? this.#reads : this.#writes;
    profile.record(trail, requests.copies[slot]);
  }

  #addStages(slot: number, kmsNs: number): void {
    const { shared, leaderIndex } = this.#cluster;
    const { requests } = shared;
    const trail = this.#trail;
    const { lengths } = this.stages;
    this.stages.measure(slot, shared.sim.nowNs);
    const member = requests.member[slot];
    const stages = stagesOf(requests.op[slot]);
    let leaderNs = 0;
    let memberNs = 0;
    for (let i = 0; i < stages.length; i++) {
      const one = stages[i];
      if (one === RAFT_LOOP || one === WAL_FSYNC) leaderNs += lengths[one];
      else if (one === FOLLOWER) trail.add(this.#followers, lengths[one]);
      else if (one !== CLIENT_QUEUE && one !== RESPONSE && one !== PEER_NETWORK) {
        memberNs += lengths[one];
      }
    }
    const inNs = Math.min(lengths[NETWORK_IN], this.#rttNs[member] / 2);
    const outNs = Math.min(lengths[RESPONSE], this.#rttNs[member] / 2);
    trail.add(this.#members[leaderIndex] ?? this.#members[member], leaderNs);
    trail.add(this.#members[member], memberNs - inNs);
    trail.add(this.#peerLatency, lengths[PEER_NETWORK]);
    trail.add(this.#clientLatency, Math.round(inNs + outNs));
    trail.add(this.#kms, kmsNs);
    trail.add(this.#client, lengths[CLIENT_QUEUE] + lengths[RESPONSE] - outNs - kmsNs);
  }
}
