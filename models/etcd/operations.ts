/**
 * Models multi-step operator procedures on an etcd cluster: replacing a member and upgrading all
 * members.
 *
 * Like a careful operator or script, a procedure starts a step at once, checks every second whether
 * it has taken effect, and then starts the next. A rejected step is retried.
 *
 * An upgrade stops one member at a time, the leader last and after a leadership transfer. It
 * continues when the member is serving and has applied the committed entries. Meanwhile each member
 * behaves as its own version (docs op-guide/runtime-configuration.md, upgrades/upgrade_3_6.md).
 *
 * Not modelled: features that wait for the cluster version; downgrades.
 */

import type { EtcdMember } from './member.ts';
import type { ConfChangeKind } from './raft/index.ts';
import type { EtcdShared } from './shared.ts';
import { etcdFeatures } from './versions.ts';

const LOOK_NS = 1e9;
/** A procedure is abandoned after this many polls. */
const LOOKS_MAX = 600;
/** Maximum lag of a healthy member in entries, which allows for those in flight. */
const LAG_MAX = 1000;

export interface OperationsLinks {
  readonly members: readonly EtcdMember[];
  leader(): EtcdMember;
  changeMember(index: number, kind: ConfChangeKind): void;
  moveLeader(to: number): void;
  /** Restarts a member gracefully, with SIGTERM. */
  restart(index: number, downNs: number): void;
  event(kind: string, subject: string, detail: string): void;
}

/** Checks a procedure's progress and takes the next action. Returns true when it is complete. */
type Step = () => boolean;

interface Procedure {
  readonly subject: string;
  readonly kind: string;
  readonly step: Step;
  looks: number;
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

  /** Removes a member and its data, then adds an empty member with the same name. */
  replaceMember(index: number, learner: boolean): void {
    const { changeMember, members } = this.#links;
    const member = members[index];
    let state: 'remove' | 'add' | 'catchUp' = 'remove';
    this.#begin('replaced', member.name, () => {
      const { raft } = this.#links.leader();
      const id = index + 1;
      switch (state) {
        case 'remove':
          if (member.inCluster) changeMember(index, 'removeNode');
          else state = 'add';
          return false;
        case 'add':
          if (raft.voterIds().includes(id) || raft.learnerIds().includes(id)) state = 'catchUp';
          else changeMember(index, learner ? 'addLearner' : 'addNode');
          return false;
        default:
          if (!this.#isHealthy(member)) return false;
          if (raft.voterIds().includes(id)) return true;
          changeMember(index, 'addNode');
          return false;
      }
    });
  }

  /** Stops every member for `downNs`, one after the other, and starts it with this version. */
  upgrade(version: string, downNs: number): void {
    const features = etcdFeatures(version);
    const left = this.#links.members.filter((m) => m.inCluster).map((m) => m.index);
    let current: EtcdMember | null = null;
    this.#begin('upgraded', version, () => {
      if (current !== null && !this.#isHealthy(current)) return false;
      if (current !== null) this.#links.event('upgraded', current.name, version);
      current = null;
      if (left.length === 0) return true;
      const leader = this.#links.leader();
      if (!leader.isLeader) return false;
      const next = left.find((i) => i !== leader.index) ?? leader.index;
      if (next === leader.index && this.#handOver(next)) return false;
      left.splice(left.indexOf(next), 1);
      current = this.#links.members[next];
      current.upgrade(features);
      this.#links.restart(next, downNs);
      return false;
    });
  }

  /** Transfers leadership to a healthy voter. Returns false if there is none. */
  #handOver(from: number): boolean {
    const to = this.#links.members.find(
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

  #begin(kind: string, subject: string, step: Step): void {
    this.#procedures.push({ kind, subject, step, looks: 0 });
    this.#look(this.#procedures.length - 1);
  }

  #look(index: number): void {
    const procedure = this.#procedures[index];
    const { kind, subject } = procedure;
    if (procedure.step()) this.#links.event(kind, subject, `after ${procedure.looks} s`);
    else if (++procedure.looks >= LOOKS_MAX) this.#links.event(kind, subject, 'given up');
    else this.#shared.sim.schedule(LOOK_NS, this.#lookType, index, 0);
  }
}
