/** Models a member's on-disk state across restarts, and builds the Raft node from it on start. */
import type { Stream } from '../../../engine/core/index.ts';
import { type MessagePool, Raft, type RaftPersisted } from '../raft/index.ts';
import type { EtcdShared } from '../shared.ts';

/** raft.go `maxInflightMsgs`, `maxSizePerMsg` as etcd sets them. */
const MAX_INFLIGHT = 512;
const MAX_MESSAGE_BYTES = 1024 * 1024;

export interface InitialCluster {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
}

export class DataDirectory {
  /** Index up to which the backend file was complete when the process stopped. */
  backendIndex = 0;
  /** Whether the data was lost. The leader may still assume that this member has its entries. */
  isLost = false;
  /** Whether the data was lost, and no start has written a new WAL since. */
  isWiped = false;
  readonly #shared: EtcdShared;
  readonly #id: number;
  readonly #pool: MessagePool;
  readonly #timeouts: Stream;
  /** The configuration that a member without data starts from. */
  #initial: InitialCluster;

  constructor(
    shared: EtcdShared,
    member: { readonly name: string; readonly index: number },
    pool: MessagePool,
    initial: InitialCluster,
  ) {
    this.#shared = shared;
    this.#id = member.index + 1;
    this.#pool = pool;
    this.#initial = initial;
    this.#timeouts = shared.sim.stream(`${member.name}/electionTimeout`);
  }

  /** An empty directory, for a new member or a restore from a snapshot. */
  create(initial: InitialCluster = this.#initial): Raft {
    this.#initial = initial;
    this.backendIndex = 0;
    this.isLost = false;
    this.isWiped = false;
    return this.#createRaft(null);
  }

  /** `committedIndex`: what was applied at the last backend commit (etcd `consistentIndex`). */
  afterCrash(crashed: Raft, committedIndex: number, loseData: boolean): Raft {
    const persisted = crashed.crash();
    this.backendIndex = loseData ? 0 : Math.max(persisted.log.offset, committedIndex);
    this.isLost ||= loseData;
    this.isWiped ||= loseData;
    const applied = Math.min(this.backendIndex, persisted.commit);
    const raft = this.#createRaft(loseData ? null : { ...persisted, applied });
    raft.joinIndex = crashed.joinIndex;
    return raft;
  }

  #createRaft(persisted: RaftPersisted | null): Raft {
    const { scenario, features } = this.#shared;
    return new Raft(
      {
        id: this.#id,
        ...this.#initial,
        electionTicks: Math.max(
          2,
          Math.floor(scenario.electionTimeoutNs / scenario.heartbeatIntervalNs),
        ),
        heartbeatTicks: 1,
        preVote: scenario.preVote,
        checkQuorum: true,
        selfAck: features.selfAck,
        maxInflight: MAX_INFLIGHT,
        maxMessageBytes: MAX_MESSAGE_BYTES,
        random: (n) => this.#timeouts.below(n),
        pool: this.#pool,
      },
      persisted,
    );
  }
}
