/**
 * Models multi-step operator procedures on an etcd cluster: adding or replacing a member, a rolling
 * defragmentation, the wait for a restored cluster, and an upgrade.
 *
 * The operator is a script without pauses. It starts a step when the previous one has taken effect,
 * and repeats a refused command every second (docs op-guide/runtime-configuration.md).
 *
 * An upgrade stops one member at a time, the leader last and after a leadership transfer. It checks
 * every second whether the member is serving and has applied the committed entries. Meanwhile each
 * member behaves as its own version (docs upgrades/upgrade_3_6.md).
 *
 * Not modelled: the time to provide a machine; features that wait for the cluster version;
 * downgrades.
 */

import { NS_PER_S } from '../../engine/core/index.ts';
import { raiseOmission } from '../../spec/limits/index.ts';
import type { MemberCommand } from './lifecycle/membership.ts';
import type { EtcdMember } from './member.ts';
import type { EtcdShared } from './shared.ts';
import { etcdFeatures } from './versions.ts';

/** The resolution of a procedure's times. */
const LOOK_NS = 10e6;
const RETRY_NS = NS_PER_S;
/** A procedure is abandoned after this time. */
const PROCEDURE_NS_MAX = 6 * 3600 * NS_PER_S;
/** Maximum lag of a healthy member in entries, which allows for those in flight. */
const LAG_MAX = 1000;
/** etcdctl's default --command-timeout. */
const COMMAND_TIMEOUT_NS = 5e9;
const NO_LEADER = 'etcd has no leader';

export interface OperationsLinks {
  readonly members: readonly EtcdMember[];
  leader(): EtcdMember;
  /** Returns why the command was refused, or null. */
  changeMember(index: number, command: MemberCommand): string | null;
  moveLeader(to: number): void;
  /** Restarts a member gracefully, with SIGTERM. */
  restart(index: number, downNs: number): void;
  isRestoring(): boolean;
  hasSpareVoter(): boolean;
  /** The share of a snapshot that the member has received; null if none is on its way. */
  snapshotProgress(member: EtcdMember): number | null;
  event(kind: string, subject: string, detail: string): void;
}

/** A procedure as its operator sees it. */
export interface ProcedureState {
  /** What it waits for. */
  obstacle: string;
  /** For how long so far the loss of one more voter would have left no quorum. */
  noSpareNs: number;
  /** null while it runs, and '' after a success. */
  failure: string | null;
  onEnd: (failure: string) => void;
}

/** Yields what it waits for, until the next look. Returns why it failed, or ''. */
type Script<Result = string> = Generator<string, Result>;

interface Procedure {
  readonly kind: string;
  readonly subject: string;
  readonly script: Script;
  readonly beganNs: number;
  readonly lookNs: number;
  readonly operation: ProcedureState;
}

export class Operations {
  readonly #shared: EtcdShared;
  readonly #links: OperationsLinks;
  readonly #procedures: Procedure[] = [];
  readonly #lookType: number;

  constructor(shared: EtcdShared, name: string, links: OperationsLinks) {
    this.#shared = shared;
    this.#links = links;
    this.#lookType = shared.sim.eventType(`${name}/operation`, (i) => this.#look(i));
  }

  /** Adds an empty member, with a single try, and waits until it serves. */
  addMember(index: number, learner: boolean): ProcedureState {
    const member = this.#links.members[index];
    return this.#begin('added', member.name, this.#add(member, learner));
  }

  /** Removes a member and its data, then adds an empty member with the same name. */
  replaceMember(index: number, learner: boolean): ProcedureState {
    const member = this.#links.members[index];
    return this.#begin('replaced', member.name, this.#replace(member, learner));
  }

  /** Moves the leadership away and removes a member. A learner joins once it `hasMachine`. */
  replaceMachine(index: number, hasMachine: () => boolean): ProcedureState {
    const member = this.#links.members[index];
    return this.#begin('replaced', member.name, this.#replaceMachine(member, hasMachine));
  }

  /** Adds a learner, and promotes it once it has caught up. */
  join(index: number): ProcedureState {
    const member = this.#links.members[index];
    return this.#begin('added', member.name, this.#rejoin(member, true));
  }

  /** Moves the leadership away and removes a member. */
  leave(index: number): ProcedureState {
    const member = this.#links.members[index];
    return this.#begin('removed', member.name, this.#leave(member));
  }

  /** Defragments one member at a time, the leader last. It stops at the first failure. */
  defragment(members: readonly EtcdMember[]): ProcedureState {
    const names = members.map(({ name }) => name).join(' ');
    return this.#begin('defragmented', names, this.#defragment(members));
  }

  /** Waits until a restore has ended and every member serves. */
  awaitRestore(target: string): ProcedureState {
    return this.#begin('serving', target, this.#awaitRestore());
  }

  /** Stops every member for `downNs`, one after the other, and starts it with this version. */
  upgrade(version: string, downNs: number): ProcedureState {
    return this.#begin('upgraded', version, this.#upgrade(version, downNs), RETRY_NS);
  }

  *#add(member: EtcdMember, learner: boolean): Script {
    const refusal = this.#links.changeMember(member.index, learner ? 'addLearner' : 'addNode');
    if (refusal !== null) return refusedText(member, refusal);
    return yield* this.#catchUp(member);
  }

  *#leave(member: EtcdMember): Script {
    // Cluster API prefers the newest machine, so that the leadership moves only once in a roll.
    const newestFirst = this.#links.members.toSorted((a, b) => b.joins - a.joins);
    while (member.isLeader && this.#handOver(member.index, newestFirst))
      yield `${member.name} still leads`;
    yield* this.#change(member, 'removeNode', 'none');
    return '';
  }

  *#replaceMachine(member: EtcdMember, hasMachine: () => boolean): Script {
    yield* this.#leave(member);
    return yield* this.#replace(member, true, hasMachine);
  }

  *#replace(member: EtcdMember, learner: boolean, hasMachine = (): boolean => true): Script {
    yield* this.#change(member, 'removeNode', 'none');
    this.#setReplacing(member, true);
    while (!hasMachine()) yield `${member.name} has no machine`;
    const failure = yield* this.#rejoin(member, learner);
    this.#setReplacing(member, false);
    return failure;
  }

  #setReplacing(member: EtcdMember, isReplacing: boolean): void {
    member.isBeingReplaced = isReplacing;
    this.#shared.metrics.health.check(this.#shared.sim.nowNs);
  }

  *#rejoin(member: EtcdMember, learner: boolean): Script {
    if (learner) {
      yield* this.#change(member, 'addLearner', 'learner');
      const failure = yield* this.#catchUp(member);
      if (failure !== '') return failure;
    }
    yield* this.#change(member, learner ? 'promote' : 'addNode', 'voter');
    return yield* this.#catchUp(member);
  }

  /** Repeats a command until the leader lists the member in this role. */
  *#change(member: EtcdMember, command: MemberCommand, role: Role): Script<void> {
    const { sim } = this.#shared;
    let retryNs = 0;
    let refusal: string | null = null;
    while (roleOf(member, this.#links.leader()) !== role) {
      if (sim.nowNs >= retryNs && isSettled(this.#links.leader())) {
        refusal = this.#links.changeMember(member.index, command);
        retryNs = sim.nowNs + RETRY_NS;
      }
      if (!this.#links.leader().isLeader) yield NO_LEADER;
      else if (refusal !== null) yield refusedText(member, refusal);
      else yield `the change of ${member.name} is not committed`;
    }
  }

  *#catchUp(member: EtcdMember): Script {
    while (!member.isReady || !this.#isHealthy(member)) {
      if (!member.inCluster) return `${member.name} was removed`;
      yield this.#obstacleOf(member);
    }
    return '';
  }

  #obstacleOf(member: EtcdMember): string {
    const { name, isUp, isListening, maintenance, space } = member;
    if (space.shortage?.of === 'snapshot') return `the disk of ${name} is too small`;
    if (!isListening) return `${name} is ${isUp ? 'starting' : 'down'}`;
    const share = this.#links.snapshotProgress(member);
    if (share === 1) return `${name} is syncing the database to its disk`;
    if (share !== null) return `${name} has received ${Math.floor(100 * share)} % of the database`;
    if (maintenance.isInstalling) return `${name} is loading the database`;
    if (member.publication.awaitsRetry) return `${name} waits to announce itself again`;
    return this.#links.leader().isLeader ? `${name} is behind the leader` : NO_LEADER;
  }

  *#defragment(members: readonly EtcdMember[]): Script {
    const leaderLast = [...members].sort((a, b) => Number(a.isLeader) - Number(b.isLeader));
    const { sim, metrics } = this.#shared;
    for (const member of leaderLast) {
      const { name, process, maintenance } = member;
      const { incarnation } = process;
      if (!member.isListening) return `${name} is down`;
      const timeoutNs = sim.nowNs + COMMAND_TIMEOUT_NS;
      maintenance.defrag();
      while (process.isCurrent(incarnation) && maintenance.isDefragmenting)
        yield `${name} is defragmenting`;
      if (sim.nowNs > timeoutNs && member !== leaderLast.at(-1))
        raiseOmission(metrics, 'defrag-timeout');
      if (!process.isCurrent(incarnation)) return `${name} exited`;
      if (maintenance.hasDefragFailed) return `the disk of ${name} has no room for a copy`;
      while (member.applyGap > LAG_MAX) yield this.#obstacleOf(member);
    }
    return '';
  }

  *#awaitRestore(): Script {
    while (this.#links.isRestoring()) yield 'the snapshot is being copied';
    for (const member of this.#links.members) if (member.inCluster) yield* this.#catchUp(member);
    return '';
  }

  *#upgrade(version: string, downNs: number): Script {
    const left = this.#links.members.filter((m) => m.inCluster);
    while (left.length > 0) {
      const leader = this.#links.leader();
      const next = left.find((member) => member !== leader) ?? leader;
      if (!leader.isLeader || (next === leader && this.#handOver(next.index))) {
        yield NO_LEADER;
        continue;
      }
      left.splice(left.indexOf(next), 1);
      next.upgrade(etcdFeatures(version));
      this.#links.restart(next.index, downNs);
      do yield this.#obstacleOf(next);
      while (!this.#isHealthy(next));
      this.#links.event('upgraded', next.name, version);
    }
    return '';
  }

  /** Transfers leadership to a healthy voter. Returns false if there is none. */
  #handOver(from: number, candidates = this.#links.members): boolean {
    const to = candidates.find(
      (m) => m.index !== from && m.inCluster && !m.raft.isLearner && this.#isHealthy(m),
    );
    if (to === undefined) return false;
    this.#links.moveLeader(to.index);
    return true;
  }

  /** Whether the member is listening, knows a leader, and is within `LAG_MAX` of its commit. */
  #isHealthy(member: EtcdMember): boolean {
    const leader = this.#links.leader();
    if (!member.isListening || member.isClosing) return false;
    if (member.raft.lead === 0 || !leader.isLeader) return false;
    return member.applier.appliedIndex + LAG_MAX >= leader.raft.committed;
  }

  #begin(kind: string, subject: string, script: Script, lookNs = LOOK_NS): ProcedureState {
    const operation = { obstacle: '', noSpareNs: 0, failure: null, onEnd: () => {} };
    const beganNs = this.#shared.sim.nowNs;
    this.#procedures.push({ kind, subject, script, beganNs, lookNs, operation });
    this.#look(this.#procedures.length - 1);
    return operation;
  }

  #look(index: number): void {
    const { sim } = this.#shared;
    const { kind, subject, script, beganNs, lookNs, operation } = this.#procedures[index];
    const tookNs = sim.nowNs - beganNs;
    const { done, value } = script.next();
    if (done || tookNs >= PROCEDURE_NS_MAX) {
      this.#links.event(kind, subject, value === '' ? `after ${tookNs / NS_PER_S} s` : 'given up');
      operation.failure = value;
      operation.onEnd(value);
      return;
    }
    operation.obstacle = value;
    if (!this.#links.hasSpareVoter()) operation.noSpareNs += lookNs;
    sim.schedule(lookNs, this.#lookType, index, 0);
  }
}

type Role = 'voter' | 'learner' | 'none';

/** Whether it leads and has applied all changes of members. Until then, raft drops another. */
function isSettled({ isLeader, applier, raft }: EtcdMember): boolean {
  return isLeader && Math.min(applier.appliedIndex, raft.applied) >= raft.pendingConfIndex;
}

function roleOf({ index }: EtcdMember, leader: EtcdMember): Role | 'unknown' {
  if (!isSettled(leader)) return 'unknown';
  if (leader.raft.voterIds().includes(index + 1)) return 'voter';
  return leader.raft.learnerIds().includes(index + 1) ? 'learner' : 'none';
}

function refusedText({ name }: EtcdMember, refusal: string): string {
  return `etcd refused the change of ${name} (${refusal})`;
}
