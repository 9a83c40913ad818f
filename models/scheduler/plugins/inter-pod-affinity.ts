/**
 * Models InterPodAffinity, which matches the incoming pod's terms against running pods, and their
 * terms against the incoming pod.
 *
 * There is one counter per topology key and query. Checking a node reads the count for its value.
 *
 * Sources: kubernetes/pkg/scheduler/framework/plugins/interpodaffinity/{filtering,scoring}.go.
 */
import { sumBy } from '../../../engine/core/index.ts';
import {
  type Affinity,
  type Labels,
  matches,
  NONE,
  type PodAffinityTerm,
} from '../../../spec/objects/index.ts';
import type { NodeTable } from '../cache/node-table.ts';
import {
  type AffinityGroup,
  isOwnNamespace,
  type PodGroup,
  type PodGroups,
  termsOf,
} from '../cache/pod-groups.ts';
import { type TopologyColumn, TopologyCounter } from '../cache/topology.ts';
import {
  F_POD_AFFINITY,
  FEASIBLE,
  POD_AFFINITY,
  POD_ANTI_AFFINITY,
  POD_EXISTING_ANTI_AFFINITY,
  resolvable,
  unresolvable,
} from '../framework/verdict.ts';
import { MAX_NODE_SCORE } from './resource-scores.ts';

/** InterPodAffinityArgs.hardPodAffinityWeight. */
const HARD_POD_AFFINITY_WEIGHT = 1;

const NO_LABELS: Labels = Object.freeze({});

export interface PodAffinityContext {
  readonly table: NodeTable;
  readonly groups: PodGroups;
  namespaceLabels(namespace: string): Labels | undefined;
  /** Changes when a namespace's labels do. */
  readonly namespaceVersion: number;
}

/** framework/types.go `AffinityTerm.Matches`; `owner` is the namespace of the pod with the term. */
export function termMatchesPod(
  term: PodAffinityTerm,
  owner: string,
  namespace: string,
  labels: Labels,
  namespaceLabels: Labels,
): boolean {
  if (term.labelSelector === null) return false;
  const inNamespace = isOwnNamespace(term)
    ? namespace === owner
    : term.namespaces.includes(namespace) ||
      (term.namespaceSelector !== null && matches(term.namespaceSelector, namespaceLabels));
  return inNamespace && matches(term.labelSelector, labels);
}

/** InterPodAffinity state for one pod shape. Updated when affinity groups or namespaces change. */
export class PodAffinityState {
  readonly #context: PodAffinityContext;
  readonly #group: PodGroup;
  readonly #affinity: Affinity | null;
  #groupsSeen = -1;
  #namespacesSeen = -1;
  #placementSeen = -1;
  /** Required affinity: per topology key, counts the pods that match all terms. */
  #required: { column: TopologyColumn; counter: TopologyCounter }[] = [];
  #anti: TopologyCounter[] = [];
  /** Per topology key, counts the pods whose required anti-affinity matches the incoming pod. */
  readonly #existingByKey = new Map<string, TopologyCounter>();
  #existingAnti: TopologyCounter[] = [];
  /** Per topology key, sums the score weights of the incoming and the existing pods' terms. */
  readonly #scoreByKey = new Map<string, TopologyCounter>();
  #score: TopologyCounter[] = [];
  /** Whether all of the pod's terms select only its own namespace. */
  readonly isOwnNamespaceOnly: boolean;
  #matchesItself = false;
  #raw = new Float64Array(64);

  constructor(context: PodAffinityContext, group: PodGroup, affinity: Affinity | null) {
    this.#context = context;
    this.#group = group;
    this.#affinity = affinity;
    this.isOwnNamespaceOnly = termsOf(affinity).every(isOwnNamespace);
  }

  /** True where some node may fail the filter. */
  preFilter(): boolean {
    const { groups, namespaceVersion, table } = this.#context;
    if (this.#groupsSeen < 0 || this.#namespacesSeen !== namespaceVersion) {
      this.dispose();
      this.#namespacesSeen = namespaceVersion;
      this.#build();
      this.#placementSeen = table.placementVersion;
    }
    if (this.#groupsSeen !== groups.affinityGroups.length) {
      this.#addGroups(groups.affinityGroups.slice(this.#groupsSeen));
    }
    if (this.#placementSeen !== table.placementVersion) {
      this.#placementSeen = table.placementVersion;
      for (const counter of this.#counters()) counter.recount();
    }
    if (this.#required.length > 0) return true;
    for (const counter of this.#anti) if (counter.nonZero > 0) return true;
    for (const counter of this.#existingAnti) if (counter.nonZero > 0) return true;
    return false;
  }

  get hasScore(): boolean {
    for (const counter of this.#score) if (counter.nonZero > 0) return true;
    return false;
  }

  /** Required terms of the pod itself, which make PreFilter look at all pods. */
  get requiredTerms(): number {
    return (this.#affinity?.podRequired.length ?? 0) + (this.#affinity?.antiRequired.length ?? 0);
  }

  get preferredTerms(): number {
    return (this.#affinity?.podPreferred.length ?? 0) + (this.#affinity?.antiPreferred.length ?? 0);
  }

  get existingMatched(): number {
    return sumBy(this.#existingAnti, (counter) => counter.matched);
  }

  get ownMatched(): number {
    const required = sumBy(this.#required, ({ counter }) => counter.matched);
    return required + sumBy(this.#anti, (counter) => counter.matched);
  }

  get scoreMatched(): number {
    return sumBy(this.#score, (counter) => counter.matched);
  }

  filter(row: number): number {
    if (this.#required.length > 0 && !this.#satisfiesRequired(row)) {
      return unresolvable(F_POD_AFFINITY, POD_AFFINITY);
    }
    for (const counter of this.#anti) {
      if (counter.at(row) > 0) return resolvable(F_POD_AFFINITY, POD_ANTI_AFFINITY);
    }
    for (const counter of this.#existingAnti) {
      if (counter.at(row) > 0) return resolvable(F_POD_AFFINITY, POD_EXISTING_ANTI_AFFINITY);
    }
    return FEASIBLE;
  }

  score(rows: Int32Array, count: number, total: Float64Array, weight: number): void {
    if (this.#raw.length < count) this.#raw = new Float64Array(count * 2);
    const raw = this.#raw;
    let least = Number.POSITIVE_INFINITY;
    let most = Number.NEGATIVE_INFINITY;
    for (let i = 0; i < count; i++) {
      let score = 0;
      for (const counter of this.#score) score += counter.at(rows[i]);
      raw[i] = score;
      if (score < least) least = score;
      if (score > most) most = score;
    }
    const span = most - least;
    if (span <= 0) return;
    for (let i = 0; i < count; i++) {
      total[i] += weight * Math.trunc(MAX_NODE_SCORE * ((raw[i] - least) / span));
    }
  }

  dispose(): void {
    for (const counter of this.#counters()) this.#context.groups.unwatch(counter);
    this.#required = [];
    this.#anti = [];
    this.#existingByKey.clear();
    this.#existingAnti = [];
    this.#scoreByKey.clear();
    this.#score = [];
    this.#groupsSeen = -1;
  }

  /** filtering.go `satisfyPodAffinity`. If no pod matches yet, one that matches itself passes. */
  #satisfiesRequired(row: number): boolean {
    let podsExist = true;
    let none = true;
    for (const { column, counter } of this.#required) {
      if (column.valueOf[row] < 0) return false;
      if (counter.at(row) <= 0) podsExist = false;
      if (counter.nonZero > 0) none = false;
    }
    return podsExist || (none && this.#matchesItself);
  }

  #counters(): TopologyCounter[] {
    return [
      ...this.#required.map(({ counter }) => counter),
      ...this.#anti,
      ...this.#existingAnti,
      ...this.#score,
    ];
  }

  #build(): void {
    const { groups, table } = this.#context;
    const required = this.#affinity?.podRequired ?? NONE;
    const anti = this.#affinity?.antiRequired ?? NONE;
    for (const key of keysOf(required)) {
      const counter = this.#watchPods(key, required.map(once), true);
      this.#required.push({ column: table.column(key), counter });
    }
    this.#matchesItself = required.every((term) => this.#matchesGroup(term, this.#group));
    for (const key of keysOf(anti)) {
      const terms = anti.filter((term) => term.topologyKey === key);
      this.#anti.push(this.#watchPods(key, terms.map(once), false));
    }
    for (const key of keysOf(ownPreferences(this.#affinity).map(({ term }) => term))) {
      const terms = ownPreferences(this.#affinity).filter(({ term }) => term.topologyKey === key);
      this.#scoreByKey.set(key, this.#watchPods(key, terms, false));
    }
    this.#addGroups(groups.affinityGroupsFor(this.#group));
  }

  /** Subscribes to the affinity groups whose terms match, and marks all groups as seen. */
  #addGroups(sources: Iterable<AffinityGroup>): void {
    for (const source of sources) {
      const { affinity } = source;
      for (const term of affinity.antiRequired) {
        this.#subscribe(this.#existingByKey, term, 1, source);
      }
      for (const term of affinity.podRequired) {
        this.#subscribe(this.#scoreByKey, term, HARD_POD_AFFINITY_WEIGHT, source);
      }
      for (const { term, weight } of ownPreferences(affinity)) {
        this.#subscribe(this.#scoreByKey, term, weight, source);
      }
    }
    this.#groupsSeen = this.#context.groups.affinityGroups.length;
    this.#existingAnti = [...this.#existingByKey.values()];
    this.#score = [...this.#scoreByKey.values()];
  }

  #subscribe(
    byKey: Map<string, TopologyCounter>,
    term: PodAffinityTerm,
    weight: number,
    source: AffinityGroup,
  ): void {
    if (!this.#isMatchedBy(term, source)) return;
    const { table } = this.#context;
    const key = term.topologyKey;
    let counter = byKey.get(key);
    if (counter === undefined) {
      counter = new TopologyCounter(table.column(key), table, null);
      byKey.set(key, counter);
    }
    counter.subscribe(source, weight);
  }

  /** Counts a pod once if it matches all terms (`needsAll`), or else by those that it matches. */
  #watchPods(key: string, terms: readonly WeightedTerm[], needsAll: boolean): TopologyCounter {
    const { groups, table, namespaceVersion } = this.#context;
    const counter = new TopologyCounter(table.column(key), table, null);
    const { namespace } = this.#group;
    const version = this.isOwnNamespaceOnly ? null : namespaceVersion;
    groups.watch(counter, {
      namespace: this.isOwnNamespaceOnly ? namespace : null,
      selectors: terms.flatMap(({ term }) => term.labelSelector ?? []),
      key: JSON.stringify([namespace, version, needsAll, terms]),
      weightOf: (group) => {
        const matching = terms.filter(({ term }) => this.#matchesGroup(term, group));
        if (needsAll) return matching.length === terms.length ? 1 : 0;
        return sumBy(matching, ({ weight }) => weight);
      },
    });
    return counter;
  }

  #matchesGroup(term: PodAffinityTerm, g: PodGroup): boolean {
    const labels = this.#context.namespaceLabels(g.namespace) ?? NO_LABELS;
    return termMatchesPod(term, this.#group.namespace, g.namespace, g.labels, labels);
  }

  #isMatchedBy(term: PodAffinityTerm, source: AffinityGroup): boolean {
    const { namespace, labels } = this.#group;
    const ofNamespace = this.#context.namespaceLabels(namespace) ?? NO_LABELS;
    return termMatchesPod(term, source.namespace, namespace, labels, ofNamespace);
  }
}

interface WeightedTerm {
  readonly term: PodAffinityTerm;
  readonly weight: number;
}

/** Returns the preferred terms, with negative weights for anti-affinity. */
function ownPreferences(affinity: Affinity | null): WeightedTerm[] {
  if (affinity === null) return [];
  return [
    ...affinity.podPreferred,
    ...affinity.antiPreferred.map(({ term, weight }) => ({ term, weight: -weight })),
  ];
}

function once(term: PodAffinityTerm): WeightedTerm {
  return { term, weight: 1 };
}

function keysOf(terms: readonly PodAffinityTerm[]): string[] {
  return [...new Set(terms.map((term) => term.topologyKey))];
}
