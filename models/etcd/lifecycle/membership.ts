/**
 * Models the membership changes that an operator requests: add, promote and remove.
 *
 * With `--strict-reconfig-check` the leader rejects a change that could lose quorum before
 * proposing it (etcd server.go `mayAddMember`, `mayRemoveMember`; a learner needs 90 % of the log
 * to be promoted, `isLearnerReady`). A removed member loses its data: etcd exits and asks for the
 * data to be deleted, and its peers do not let it rejoin.
 *
 * Not modelled: the one second between removal and exit; members that were added but never started.
 */

import type { EtcdMember } from '../member.ts';
import { type ConfChangeKind, decodeConfChange, isConfChange } from '../raft/index.ts';
import type { EtcdShared } from '../shared.ts';

/** server.go `HealthInterval`. */
const HEALTHY_AFTER_NS = 5e9;
/** server.go `readyPercentThreshold`. */
const LEARNER_READY = 0.9;
const CONF_CHANGE_BYTES = 96;

/** 'addNode' also promotes a learner, but 'promote' adds no member. */
export type MemberCommand = ConfChangeKind | 'promote';

export interface MembershipLinks {
  leader(): EtcdMember;
  /** Since when two members are connected; Infinity if they are not. */
  activeSinceNs(a: number, b: number): number;
  /** Start and kill a member's process, along with its connections. */
  boot(index: number): void;
  kill(index: number): void;
  event(kind: string, subject: string, detail: string): void;
}

export class Membership {
  readonly #shared: EtcdShared;
  readonly #members: readonly EtcdMember[];
  readonly #links: MembershipLinks;

  constructor(shared: EtcdShared, members: readonly EtcdMember[], links: MembershipLinks) {
    this.#shared = shared;
    this.#members = members;
    this.#links = links;
  }

  /** `etcdctl member add`, `promote` or `remove`. Returns why the leader refuses, or null. */
  change(index: number, command: MemberCommand): string | null {
    const kind = command === 'promote' ? 'addNode' : command;
    const leader = this.#links.leader();
    const member = this.#members[index];
    const refusal = leader.isLeader ? this.#refusal(leader, index, command) : 'no leader';
    if (refusal !== null) {
      this.#links.event('member change', member.name, `${kind}: refused, ${refusal}`);
      return refusal;
    }
    if (kind !== 'removeNode' && !member.inCluster) {
      member.inCluster = true;
      member.joins++;
      member.joinedWith = this.#members.filter(({ inCluster }) => inCluster);
      member.raft.joinIndex = leader.raft.log.lastIndex + 1;
      this.#links.boot(index);
    }
    const result = leader.raft.proposeConfChange(kind, index + 1, CONF_CHANGE_BYTES);
    this.#links.event('member change', member.name, `${kind}: ${result}`);
    leader.kick();
    return null;
  }

  /** A member applied this entry of its log. */
  onApplied(from: number, entry: number): void {
    if (!isConfChange(entry)) return;
    const change = decodeConfChange(entry);
    const member = this.#members[from];
    member.raft.applyConfChange(change.kind, change.node);
    if (change.kind === 'removeNode') {
      const removed = this.#members[change.node - 1];
      // The removed member exits once the leader's configuration no longer includes it.
      const isAddedAgain = removed.raft.joinIndex > member.applier.appliedIndex;
      if (removed.inCluster && !isAddedAgain && !this.#isKept(change.node)) {
        this.#links.kill(removed.index);
        removed.leave();
      }
    }
    if (member.inCluster) member.kick();
  }

  /** Whether the leader still lists the member, as when an old removal is replayed. */
  #isKept(node: number): boolean {
    const { raft } = this.#links.leader();
    return raft.voterIds().includes(node) || raft.learnerIds().includes(node);
  }

  #refusal(leader: EtcdMember, index: number, command: MemberCommand): string | null {
    const { scenario } = this.#shared;
    const { raft } = leader;
    const id = index + 1;
    const voters = raft.voterIds();
    const isVoter = voters.includes(id);
    const isLearner = raft.learnerIds().includes(id);
    // Raft drops the entry, and the command times out.
    if (raft.pendingConfIndex > raft.applied) return 'another change is pending';
    const isKnown = isVoter || isLearner;
    if (!isKnown && (command === 'removeNode' || command === 'promote')) return 'it is no member';
    if (command === 'removeNode') return isLearner ? null : this.#removalRefusal(leader, index);
    if (isLearner && command !== 'addLearner')
      return this.#isInSync(leader, id) ? null : 'the learner is not in sync';
    if (isKnown) return 'it is a member';
    const newQuorum = Math.min(voters.length, Math.floor((voters.length + 1) / 2) + 1);
    const needed = leader.features.addsWithQuorum ? newQuorum : voters.length;
    if (scenario.strictReconfigCheck && this.#healthyVoters(leader) < needed)
      return 'unhealthy cluster';
    const initialLearners = scenario.members.filter(({ learner }) => learner).length;
    const isFull = raft.learnerIds().length >= Math.max(scenario.maxLearners ?? 1, initialLearners);
    return command === 'addLearner' && isFull ? 'too many learners' : null;
  }

  #removalRefusal(leader: EtcdMember, index: number): string | null {
    const voters = leader.raft.voterIds().length;
    if (voters === 1) return 'it is the last member';
    const isDead = this.#activeSinceNs(leader, index) === Infinity;
    if (!this.#shared.scenario.strictReconfigCheck || isDead) return null;
    const quorumOfRest = 1 + Math.floor((voters - 1) / 2);
    return this.#healthyVoters(leader) - 1 >= quorumOfRest ? null : 'unhealthy cluster';
  }

  /** Real indexes include the entries before the run: enough for one snapshot at least. */
  #isInSync({ raft, memory }: EtcdMember, id: number): boolean {
    const { keys, scenario } = this.#shared;
    const match = raft.progressOf(id)?.match ?? 0;
    const past = keys.unloggedBytes > 0 ? Math.max(memory.past.entries, scenario.snapshotCount) : 0;
    return match > 0 && past + match >= LEARNER_READY * (past + raft.log.lastIndex);
  }

  /** Counts the leader, and the voters that have been connected to it for `HealthInterval`. */
  #healthyVoters(leader: EtcdMember): number {
    const latestNs = this.#shared.sim.nowNs - HEALTHY_AFTER_NS;
    return leader.raft.voterIds().filter((id) => this.#activeSinceNs(leader, id - 1) <= latestNs)
      .length;
  }

  /** A member connects anew after it has installed a snapshot (server.go `applySnapshot`). */
  #activeSinceNs(leader: EtcdMember, index: number): number {
    if (index === leader.index) return -Infinity;
    const { isListening, maintenance } = this.#members[index];
    if (!isListening) return Infinity;
    return Math.max(this.#links.activeSinceNs(leader.index, index), maintenance.installedNs);
  }
}
