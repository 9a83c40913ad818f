/**
 * Runs the scheduler's filters to check whether pods would fit with a node added or removed.
 *
 * It uses the cache of a scheduler that never schedules, fed by the caller's informers. Nodes and
 * pods are moved in that cache, and moved back before anything else reads it.
 *
 * Not modelled: the choice among feasible nodes. The model takes any; the real one goes round
 * robin.
 *
 * Source: kubernetes/autoscaler cluster-autoscaler/simulator/cluster.go (SimulateNodeRemoval,
 * findPlaceFor), simulator/scheduling/hinting_simulator.go.
 */
import { assert } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import type { Node, Pod, PodSpec } from '../../spec/objects/index.ts';
import type { InformerFactory } from '../client-go/index.ts';
import type { PodEntry } from './cache/pod-entry.ts';
import { ClusterView } from './cluster-view.ts';
import { cycleCosts } from './constants.ts';
import { Algorithm, type Nominations } from './framework/algorithm.ts';
import { defaultProfile, defaultWeights, profileOf } from './framework/profile.ts';
import { SchedulerState } from './state.ts';
import { featuresOf } from './versions.ts';

/** Filters decide alone. */
const FILTERS = profileOf({
  ...defaultProfile,
  weights: Object.fromEntries(Object.keys(defaultWeights).map((name) => [name, 0])),
  defaultSpread: false,
});
const NOBODY: Nominations = Object.freeze({ count: 0, on: () => [] });

/** A node that was taken away, and what became of its pods. */
interface Move {
  readonly node: Node;
  readonly lifted: readonly PodEntry[];
  readonly placed: readonly PodEntry[];
}

export class SchedulingSimulation {
  readonly #view: ClusterView;
  readonly #fresh: () => [SchedulerState, Algorithm];
  #state: SchedulerState;
  #algorithm: Algorithm;
  readonly #moves: Move[] = [];
  /** Undoes `addNode` and `fit`, the last one first. */
  readonly #trial: (() => void)[] = [];
  #lastTaken = '';
  /** Where a pod found room, by uid: tried first, so that answers do not flap. */
  #hints = new Map<number, string>();
  #newHints = new Map<number, string>();

  /**
   * Before the factory starts: it asks for what filters look at. Pods below `priorityMin` are as if
   * they were not there.
   */
  constructor(
    { constants, sim }: ModelContext,
    name: string,
    factory: InformerFactory,
    priorityMin: number,
  ) {
    this.#view = new ClusterView(factory, {
      get nowNs() {
        return sim.nowNs;
      },
      priorityMin,
      onQueued: () => {},
      onChange: () => {},
    });
    const ties = sim.stream(`${name}/ties`);
    // Its queue and its scores are not used, so any version will do.
    const features = featuresOf('1.28');
    const costs = cycleCosts(constants, features);
    // Without a profile every pod is another scheduler's: nothing is queued.
    const scenario = {
      profiles: [],
      percentageOfNodesToScore: 0,
      podInitialBackoffNs: 0,
      podMaxBackoffNs: 0,
    };
    const parts = { scenario, features, costs, ties, offsets: ties, plugins: [] };
    const options = { percentageOfNodesToScore: 0, costs };
    this.#fresh = () => {
      const state = new SchedulerState(parts);
      return [state, new Algorithm(state.cache, FILTERS, options, { next: 0 }, ties)];
    };
    [this.#state, this.#algorithm] = this.#fresh();
  }

  /** The informers are full. */
  start(): void {
    this.#view.attach(this.#state);
  }

  /** The informers are emptied: so is this, until the next `start`. */
  stop(): void {
    this.#view.detach();
    [this.#state, this.#algorithm] = this.#fresh();
  }

  /** Pods that run on the node, those that were moved there included. */
  podsOn(node: string): readonly Pod[] {
    const { pods, rowOf } = this.#state.cache.table;
    const row = rowOf.get(node);
    return row === undefined ? [] : pods[row].map(({ pod }) => pod);
  }

  /** Requested over allocatable: of cpu or memory, whichever is more. */
  utilization(node: string): number {
    const { allocCpu, allocMemory, rowOf, usedCpu, usedMemory } = this.#state.cache.table;
    const row = rowOf.get(node);
    if (row === undefined) return 0;
    return Math.max(usedCpu[row] / allocCpu[row], usedMemory[row] / allocMemory[row]);
  }

  /** As if this node were there, and not the one that it stands for; until `takeBack`. */
  addNode(node: Node, inPlaceOf = ''): void {
    const { cache } = this.#state;
    const hidden = cache.table.nodes[cache.table.rowOf.get(inPlaceOf) ?? -1] ?? null;
    cache.removeNode(inPlaceOf);
    cache.setNode(node);
    this.#lastTaken = node.meta.name;
    this.#trial.push(() => {
      cache.removeNode(node.meta.name);
      if (hidden !== null) cache.setNode(hidden);
    });
  }

  /** Whether a waiting pod finds room, first where the last one did; it has it until `takeBack`. */
  fit(pod: Pod): boolean {
    const { cache } = this.#state;
    const hinted = { ...pod, status: { ...pod.status, nominatedNodeName: this.#lastTaken } };
    const { row } = this.#algorithm.schedule(hinted, NOBODY);
    if (row < 0) return false;
    const entry = cache.place(pod, row);
    this.#lastTaken = cache.table.names[row];
    this.#trial.push(() => cache.lift(entry));
    return true;
  }

  /**
   * Those of these waiting pods that do not `fit`, side by side with the others. As soon as one
   * finds no room, none of its template is tried (hinting_simulator.go, similar pods).
   */
  withoutRoom(pods: readonly Pod[]): Pod[] {
    const refused = new Set<PodSpec>();
    return pods.filter((pod) => {
      if (!refused.has(pod.spec) && !this.fit(pod)) refused.add(pod.spec);
      return refused.has(pod.spec);
    });
  }

  /** The last so many nodes that were added and pods that were fitted are not there any more. */
  takeBack(count = this.#trial.length): void {
    for (let i = 0; i < count; i++) this.#trial.pop()?.();
  }

  /**
   * Takes the node away and finds room for these of its pods. Where all fit they stay there, and
   * the node stays away, until `restore`; otherwise nothing has changed. A node that is not there
   * is away already.
   */
  moveAway(name: string, pods: readonly Pod[]): boolean {
    const { cache } = this.#state;
    const row = cache.table.rowOf.get(name);
    const node = row === undefined ? null : cache.table.nodes[row];
    if (node === null) return true;
    const lifted = pods.flatMap((pod) => cache.podOf(pod.meta.uid) ?? []);
    for (const entry of lifted) cache.lift(entry);
    cache.removeNode(name);
    const placed: PodEntry[] = [];
    const move = { node, lifted, placed };
    for (const { pod } of lifted) {
      const entry = this.#place(pod);
      if (entry === null) {
        this.#undo(move);
        return false;
      }
      placed.push(entry);
    }
    this.#moves.push(move);
    return true;
  }

  /** Everything is where the informers have it. */
  restore(): void {
    for (let move = this.#moves.pop(); move !== undefined; move = this.#moves.pop()) {
      this.#undo(move);
    }
    this.#hints = this.#newHints;
    this.#newHints = new Map();
  }

  #place(pod: Pod): PodEntry | null {
    const { uid } = pod.meta;
    const { cache } = this.#state;
    const nominatedNodeName = this.#hints.get(uid) ?? '';
    const free = { ...pod, nodeName: '', status: { ...pod.status, nominatedNodeName } };
    const { row } = this.#algorithm.schedule(free, NOBODY);
    if (row < 0) return null;
    this.#newHints.set(uid, cache.table.names[row]);
    return cache.place(free, row);
  }

  #undo({ lifted, node, placed }: Move): void {
    const { cache } = this.#state;
    for (const entry of placed) cache.lift(entry);
    cache.setNode(node);
    for (const entry of lifted) {
      assert(cache.podOf(entry.pod.meta.uid) === undefined, 'a pod is in one place');
      cache.putBack(entry);
    }
  }
}
