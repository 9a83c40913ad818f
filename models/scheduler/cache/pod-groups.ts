/**
 * Groups pods that selectors and affinity terms cannot distinguish (same namespace, labels and
 * terminating state), and pods with identical affinity terms of their own.
 *
 * Selectors are matched once per group instead of once per pod. Pods with unique labels are a group
 * each, so counters with the same selectors also share one selection of groups.
 */
import {
  type Affinity,
  isBeingDeleted,
  type LabelSelector,
  type Labels,
  type Pod,
  type PodAffinityTerm,
} from '../../../spec/objects/index.ts';
import { ByLabel, BySelector } from './label-indexes.ts';
import { type PodCountSink, PodSource, type TopologyCounter } from './topology.ts';

/** The number of bound or assumed pods in one namespace. */
export interface NamespacePods {
  pods: number;
}

export class PodGroup extends PodSource {
  readonly id: number;
  readonly namespace: string;
  readonly space: NamespacePods;
  readonly labels: Labels;
  readonly terminating: boolean;

  constructor(
    id: number,
    namespace: string,
    space: NamespacePods,
    labels: Labels,
    terminating: boolean,
  ) {
    super();
    this.id = id;
    this.namespace = namespace;
    this.space = space;
    this.labels = labels;
    this.terminating = terminating;
  }
}

export class AffinityGroup extends PodSource {
  readonly namespace: string;
  readonly affinity: Affinity;
  readonly hasRequiredAnti: boolean;

  constructor(namespace: string, affinity: Affinity) {
    super();
    this.namespace = namespace;
    this.affinity = affinity;
    this.hasRequiredAnti = affinity.antiRequired.length > 0;
  }
}

/** Selects and weights the pod groups that a topology counter counts. */
export interface PodMatcher {
  /** Returns the weight of each pod in the group; 0 if the group does not match. */
  weightOf(group: PodGroup): number;
  /** The only namespace that can match; null for any. */
  readonly namespace: string | null;
  /** A group with a weight matches at least one of these. */
  readonly selectors: readonly LabelSelector[];
  /** Matchers with the same key give the same weights. */
  readonly key: string;
}

interface PlacedPod {
  readonly pod: Pod;
  readonly row: number;
  group: PodGroup | null;
}

/** The pods that a matcher selects, summed by weight over their groups. */
class Selection implements PodCountSink {
  readonly matcher: PodMatcher;
  readonly counters = new Set<TopologyCounter>();
  readonly #groups: PodGroup[] = [];
  readonly #byWeight = new Map<number, PodSource>();

  constructor(matcher: PodMatcher) {
    this.matcher = matcher;
  }

  offer(group: PodGroup): void {
    const weight = this.matcher.weightOf(group);
    if (weight === 0) return;
    this.#groups.push(group);
    group.subscribe(this, weight);
  }

  feed(counter: TopologyCounter): void {
    this.counters.add(counter);
    for (const [weight, source] of this.#byWeight) counter.subscribe(source, weight);
  }

  add(row: number, pods: number, weight: number): void {
    let source = this.#byWeight.get(weight);
    if (source === undefined) {
      source = new PodSource();
      this.#byWeight.set(weight, source);
      for (const counter of this.counters) counter.subscribe(source, weight);
    }
    source.add(row, pods);
  }

  dispose(): void {
    for (const group of this.#groups) group.unsubscribe(this);
  }
}

interface NamespaceGroups {
  readonly space: NamespacePods;
  readonly groups: ByLabel<PodGroup>;
}

export class PodGroups {
  readonly #byLabels = new WeakMap<Labels, PodGroup[]>();
  readonly #byContent = new Map<string, PodGroup>();
  readonly #byNamespace = new Map<string, NamespaceGroups>();
  /** By the matcher's key. A selection lasts as long as it has a counter. */
  readonly #selections = new Map<string, Selection>();
  readonly #selectionOf = new Map<TopologyCounter, Selection>();
  readonly #selecting = new BySelector<Selection>();
  /** Number of selections over all namespaces. */
  #wideSelections = 0;
  readonly #affinityBySelector = new BySelector<AffinityGroup>();
  readonly #affinityByIdentity = new WeakMap<Affinity, AffinityGroup[]>();
  readonly #affinityByContent = new Map<string, AffinityGroup>();
  readonly affinityGroups: AffinityGroup[] = [];
  /** The pods of namespaces in which nothing has happened yet. They are grouped on first use. */
  readonly #ungrouped = new Map<string, PlacedPod[]>();
  #count = 0;

  add(placed: PlacedPod): void {
    const { namespace } = placed.pod.meta;
    if (this.#ungrouped.get(namespace)?.push(placed) !== undefined) return;
    if (this.#wideSelections > 0 || this.#byNamespace.has(namespace)) this.#countPod(placed, 1);
    else this.#ungrouped.set(namespace, [placed]);
  }

  remove(placed: PlacedPod): void {
    this.#countPod(placed, -1);
  }

  groupOf(placed: PlacedPod): PodGroup {
    const { pod } = placed;
    placed.group ??= this.intern(pod.meta.namespace, pod.meta.labels, isBeingDeleted(pod));
    return placed.group;
  }

  #countPod(placed: PlacedPod, change: number): void {
    const group = this.groupOf(placed);
    group.add(placed.row, change);
    group.space.pods += change;
  }

  #groupPodsIn(namespace: string): void {
    const pods = this.#ungrouped.get(namespace);
    if (pods === undefined) return;
    this.#ungrouped.delete(namespace);
    for (const placed of pods) this.#countPod(placed, 1);
  }

  intern(namespace: string, labels: Labels, terminating: boolean): PodGroup {
    this.#groupPodsIn(namespace);
    let known = this.#byLabels.get(labels);
    if (known === undefined) {
      known = [];
      this.#byLabels.set(labels, known);
    }
    for (const group of known) {
      if (group.terminating === terminating && group.namespace === namespace) return group;
    }
    const key = contentOf(namespace, labels, terminating);
    let group = this.#byContent.get(key);
    if (group === undefined) {
      group = this.#create(namespace, labels, terminating);
      this.#byContent.set(key, group);
    }
    known.push(group);
    return group;
  }

  internAffinity(namespace: string, affinity: Affinity): AffinityGroup | null {
    if (!hasPodTerms(affinity)) return null;
    let known = this.#affinityByIdentity.get(affinity);
    if (known === undefined) {
      known = [];
      this.#affinityByIdentity.set(affinity, known);
    }
    for (const group of known) if (group.namespace === namespace) return group;
    const { podRequired, podPreferred, antiRequired, antiPreferred } = affinity;
    const terms = [podRequired, podPreferred, antiRequired, antiPreferred];
    const key = `${namespace}\n${JSON.stringify(terms)}`;
    let group = this.#affinityByContent.get(key);
    if (group === undefined) {
      group = new AffinityGroup(namespace, affinity);
      this.#affinityByContent.set(key, group);
      this.affinityGroups.push(group);
      for (const term of termsOf(affinity)) {
        const scope = isOwnNamespace(term) ? namespace : null;
        if (term.labelSelector !== null) {
          this.#affinityBySelector.add(group, scope, term.labelSelector);
        }
      }
    }
    known.push(group);
    return group;
  }

  /** Returns the affinity groups with a term that can match these pods, and possibly others. */
  affinityGroupsFor({ namespace, labels }: PodGroup): Iterable<AffinityGroup> {
    return this.#affinityBySelector.candidates(namespace, labels);
  }

  /** Subscribes a counter to all current and future pods that match. */
  watch(counter: TopologyCounter, matcher: PodMatcher): void {
    const selection = this.#selections.get(matcher.key) ?? this.#select(matcher);
    this.#selectionOf.set(counter, selection);
    selection.feed(counter);
  }

  unwatch(counter: TopologyCounter): void {
    counter.dispose();
    const selection = this.#selectionOf.get(counter);
    if (selection === undefined) return;
    this.#selectionOf.delete(counter);
    selection.counters.delete(counter);
    if (selection.counters.size > 0) return;
    selection.dispose();
    this.#selections.delete(selection.matcher.key);
    this.#selecting.delete(selection);
    if (selection.matcher.namespace === null) this.#wideSelections--;
  }

  #select(matcher: PodMatcher): Selection {
    const { namespace, selectors } = matcher;
    for (const name of namespace === null ? this.#ungrouped.keys() : [namespace]) {
      this.#groupPodsIn(name);
    }
    const selection = new Selection(matcher);
    const spaces = namespace === null ? this.#byNamespace.values() : [this.#namespace(namespace)];
    for (const { groups } of spaces) {
      const candidates = new Set(selectors.flatMap((selector) => groups.candidates(selector)));
      for (const group of candidates) selection.offer(group);
    }
    this.#selections.set(matcher.key, selection);
    for (const selector of selectors) this.#selecting.add(selection, namespace, selector);
    if (namespace === null) this.#wideSelections++;
    return selection;
  }

  #namespace(name: string): NamespaceGroups {
    let known = this.#byNamespace.get(name);
    if (known === undefined) {
      known = { space: { pods: 0 }, groups: new ByLabel() };
      this.#byNamespace.set(name, known);
    }
    return known;
  }

  #create(namespace: string, labels: Labels, terminating: boolean): PodGroup {
    const { space, groups } = this.#namespace(namespace);
    const group = new PodGroup(++this.#count, namespace, space, labels, terminating);
    groups.add(group);
    for (const selection of this.#selecting.candidates(namespace, labels)) selection.offer(group);
    return group;
  }
}

export function termsOf(affinity: Affinity | null): PodAffinityTerm[] {
  if (affinity === null) return [];
  const preferred = [...affinity.podPreferred, ...affinity.antiPreferred];
  return [...affinity.podRequired, ...affinity.antiRequired, ...preferred.map(({ term }) => term)];
}

/** Whether a term selects only pods in the namespace of the pod that has it. */
export function isOwnNamespace(term: PodAffinityTerm): boolean {
  return term.namespaces.length === 0 && term.namespaceSelector === null;
}

export function hasPodTerms(affinity: Affinity): boolean {
  return (
    affinity.podRequired.length > 0 ||
    affinity.podPreferred.length > 0 ||
    affinity.antiRequired.length > 0 ||
    affinity.antiPreferred.length > 0
  );
}

function contentOf(namespace: string, labels: Labels, terminating: boolean): string {
  const parts = [namespace, terminating ? 'terminating' : ''];
  for (const key of Object.keys(labels).sort()) parts.push(key, labels[key]);
  return parts.join('\0');
}
