/**
 * Checks a workload's hard constraints among its own pods: required affinity and anti-affinity, and
 * topology spread with DoNotSchedule. Pods are counted per value of the node label.
 *
 * Not modelled: pods of other workloads. Constraints that refer to them are left to the scheduler.
 */
import { assert } from '../../engine/core/index.ts';
import {
  type Labels,
  matches,
  NO_AFFINITY,
  type Node,
  nodeRulesOf,
  type ObjectMeta,
  type PodAffinityTerm,
  type PodSpec,
  selectsNode,
  type TopologySpreadConstraint,
} from '../../spec/objects/index.ts';
import { toleratesNode } from './node-rules.ts';

export type PodMeta = Pick<ObjectMeta, 'namespace' | 'labels'>;

interface Rule {
  allows(node: Labels): boolean;
  add(node: Labels): void;
}

export class SelfConstraints {
  /** Whether a rejected node stays rejected. Topology spread can allow it again later. */
  readonly isLasting: boolean;
  readonly #rules: readonly Rule[];

  constructor(spec: PodSpec, domains: Domains) {
    const { antiRequired, podRequired } = spec.affinity ?? NO_AFFINITY;
    const spread = hardSpread(spec);
    this.isLasting = spread.length === 0;
    this.#rules = [
      ...antiRequired.map((term) => new CardinalityLimit(term.topologyKey)),
      ...podRequired.map((term) => new Together(term.topologyKey)),
      ...spread.map((constraint) => new Spread(constraint, domains.of(constraint, spec))),
    ];
  }

  allows({ meta }: Node): boolean {
    for (const rule of this.#rules) if (!rule.allows(meta.labels)) return false;
    return true;
  }

  add({ meta }: Node): void {
    for (const rule of this.#rules) rule.add(meta.labels);
  }
}

export function hasSelfConstraints(spec: PodSpec): boolean {
  const { antiRequired, podRequired } = spec.affinity ?? NO_AFFINITY;
  return antiRequired.length + podRequired.length + hardSpread(spec).length > 0;
}

/** Whether a hard constraint of the pod refers to pods of other workloads. */
export function dependsOnOtherWorkloads(spec: PodSpec, { labels }: PodMeta): boolean {
  const { antiRequired, podRequired } = spec.affinity ?? NO_AFFINITY;
  const isOwn = ({ labelSelector, namespaces, namespaceSelector }: PodAffinityTerm) =>
    namespaces.length === 0 &&
    namespaceSelector === null &&
    labelSelector !== null &&
    matches(labelSelector, labels);
  if (!antiRequired.every(isOwn) || !podRequired.every(isOwn)) return true;
  return !hardSpread(spec).every(({ labelSelector }) => matches(labelSelector, labels));
}

function hardSpread({ topologySpread }: PodSpec): readonly TopologySpreadConstraint[] {
  return topologySpread.filter((c) => c.whenUnsatisfiable === 'DoNotSchedule');
}

/** Finds the topology domains of the eligible nodes (podtopologyspread/filtering.go). */
export class Domains {
  readonly #nodes: readonly Node[];
  readonly #known = new Map<string, ReadonlySet<string>>();

  constructor(nodes: readonly Node[]) {
    this.#nodes = nodes;
  }

  of(
    { topologyKey, nodeAffinityPolicy, nodeTaintsPolicy }: TopologySpreadConstraint,
    spec: PodSpec,
  ): ReadonlySet<string> {
    const keys = hardSpread(spec).map((constraint) => constraint.topologyKey);
    const policies = [nodeAffinityPolicy, nodeTaintsPolicy];
    const question = JSON.stringify([topologyKey, keys, policies, nodeRulesOf(spec)]);
    const known = this.#known.get(question);
    if (known !== undefined) return known;
    const domains = new Set<string>();
    for (const node of this.#nodes) {
      const { labels } = node.meta;
      if (keys.some((key) => labels[key] === undefined)) continue;
      if (nodeAffinityPolicy === 'Honor' && !selectsNode(spec, node.meta)) continue;
      if (nodeTaintsPolicy === 'Honor' && !toleratesNode(spec, node)) continue;
      domains.add(labels[topologyKey]);
    }
    this.#known.set(question, domains);
    return domains;
  }
}

class CardinalityLimit implements Rule {
  readonly #key: string;
  readonly #taken = new Set<string>();

  constructor(key: string) {
    this.#key = key;
  }

  allows(node: Labels): boolean {
    return !this.#taken.has(node[this.#key]);
  }

  add(node: Labels): void {
    if (node[this.#key] !== undefined) this.#taken.add(node[this.#key]);
  }
}

/** The first pod may go anywhere (interpodaffinity/filtering.go, satisfyPodAffinity). */
class Together implements Rule {
  readonly #key: string;
  readonly #taken = new Set<string>();

  constructor(key: string) {
    this.#key = key;
  }

  allows(node: Labels): boolean {
    const domain = node[this.#key];
    return domain !== undefined && (this.#taken.size === 0 || this.#taken.has(domain));
  }

  add(node: Labels): void {
    if (node[this.#key] !== undefined) this.#taken.add(node[this.#key]);
  }
}

class Spread implements Rule {
  readonly #key: string;
  readonly #maxSkew: number;
  readonly #domains: ReadonlySet<string>;
  /** Only the domains that have pods. */
  readonly #pods = new Map<string, number>();
  readonly #lacksDomains: boolean;
  /** Minimum pod count over all domains. `#withFewest` counts the domains at that minimum. */
  #fewest = 0;
  #withFewest: number;

  constructor(
    { topologyKey, maxSkew, minDomains }: TopologySpreadConstraint,
    domains: ReadonlySet<string>,
  ) {
    this.#key = topologyKey;
    this.#maxSkew = maxSkew;
    this.#domains = domains;
    this.#lacksDomains = domains.size < minDomains;
    this.#withFewest = domains.size;
  }

  allows(node: Labels): boolean {
    const domain = node[this.#key];
    if (!this.#domains.has(domain)) return false;
    const pods = this.#pods.get(domain) ?? 0;
    return pods + 1 - (this.#lacksDomains ? 0 : this.#fewest) <= this.#maxSkew;
  }

  add(node: Labels): void {
    const domain = node[this.#key];
    if (!this.#domains.has(domain)) return;
    const pods = this.#pods.get(domain) ?? 0;
    this.#pods.set(domain, pods + 1);
    if (pods > this.#fewest || --this.#withFewest > 0) return;
    this.#fewest++;
    for (const count of this.#pods.values()) if (count === this.#fewest) this.#withFewest++;
    assert(this.#withFewest > 0, 'the minimum pod count must rise by one');
  }
}
