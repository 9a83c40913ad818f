/**
 * Models PodTopologySpread: the skew of matching pods across the values of a node label.
 *
 * The cache's counters hold the counts. A state is rebuilt when nodes are added, removed or
 * changed.
 *
 * Sources: kubernetes/pkg/scheduler/framework/plugins/podtopologyspread/{filtering,scoring,
 * common}.go, KEP-895, KEP-3022 (minDomains), KEP-3094 (node inclusion policies).
 */
import { log } from '../../../engine/core/index.ts';
import {
  changed,
  LABEL_HOSTNAME,
  LABEL_ZONE,
  type LabelSelector,
  matches,
  type Node,
  nodeRulesOf,
  type PodSpec,
  selectsNode,
  type TopologySpreadConstraint,
} from '../../../spec/objects/index.ts';
import { type NodeTable, ROW_KEY } from '../cache/node-table.ts';
import type { PodGroup, PodGroups, PodMatcher } from '../cache/pod-groups.ts';
import { type TopologyColumn, TopologyCounter } from '../cache/topology.ts';
import type { PodClass } from '../framework/pod-class.ts';
import {
  F_SPREAD,
  FEASIBLE,
  resolvable,
  SPREAD_NO_LABEL,
  SPREAD_SKEW,
  unresolvable,
} from '../framework/verdict.ts';
import { untolerated } from './node-filters.ts';
import { MAX_NODE_SCORE } from './resource-scores.ts';

/** podtopologyspread/plugin.go `systemDefaultConstraints`. */
export function systemDefaults(selector: LabelSelector): TopologySpreadConstraint[] {
  const base = {
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: selector,
    minDomains: 1,
    nodeAffinityPolicy: 'Honor',
    nodeTaintsPolicy: 'Ignore',
  } as const;
  return [
    changed(base, { topologyKey: LABEL_HOSTNAME, maxSkew: 3 }),
    changed(base, { topologyKey: LABEL_ZONE, maxSkew: 5 }),
  ];
}

/** Pods of a namespace that a selector matches; terminating ones do not count. */
class SpreadMatcher implements PodMatcher {
  readonly namespace: string;
  readonly selectors: readonly LabelSelector[];
  readonly key: string;

  constructor(namespace: string, selector: LabelSelector) {
    this.namespace = namespace;
    // An empty selector matches no pods (common.go `countPodsMatchSelector`).
    this.selectors = selector.requirements.length === 0 ? [] : [selector];
    this.key = JSON.stringify([namespace, selector]);
  }

  weightOf({ terminating, labels }: PodGroup): number {
    return !terminating && this.selectors.some((selector) => matches(selector, labels)) ? 1 : 0;
  }
}

interface Constraint {
  readonly spec: TopologySpreadConstraint;
  readonly column: TopologyColumn;
  readonly counter: TopologyCounter;
  readonly selfMatch: number;
  /** Eligible nodes per label value. A value without any does not count as a domain. */
  readonly domainNodes: Int32Array;
  readonly domains: number;
}

export interface SpreadContext {
  readonly table: NodeTable;
  readonly groups: PodGroups;
}

/** The state of required constraints (DoNotSchedule) for one shape of pods. */
export class SpreadFilter {
  readonly #context: SpreadContext;
  readonly #class: PodClass;
  readonly #group: PodGroup;
  readonly #specs: readonly TopologySpreadConstraint[];
  #constraints: Constraint[] = [];
  #minimum = new Float64Array(0);
  #version = -1;

  constructor(
    context: SpreadContext,
    podClass: PodClass,
    group: PodGroup,
    specs: readonly TopologySpreadConstraint[],
  ) {
    this.#context = context;
    this.#class = podClass;
    this.#group = group;
    this.#specs = specs;
  }

  get constraints(): number {
    return this.#specs.length;
  }

  preFilter(): void {
    const { table } = this.#context;
    if (this.#version !== table.version) {
      this.dispose();
      this.#version = table.version;
      this.#build();
    }
    for (let i = 0; i < this.#constraints.length; i++) {
      this.#minimum[i] = this.#minimumOf(this.#constraints[i]);
    }
  }

  filter(row: number): number {
    const constraints = this.#constraints;
    for (let i = 0; i < constraints.length; i++) {
      const { column, counter, selfMatch, spec } = constraints[i];
      if (column.valueOf[row] < 0) return unresolvable(F_SPREAD, SPREAD_NO_LABEL);
      if (counter.at(row) + selfMatch - this.#minimum[i] > spec.maxSkew) {
        return resolvable(F_SPREAD, SPREAD_SKEW);
      }
    }
    return FEASIBLE;
  }

  dispose(): void {
    for (const { counter } of this.#constraints) this.#context.groups.unwatch(counter);
    this.#constraints = [];
    this.#version = -1;
  }

  #build(): void {
    const { table, groups } = this.#context;
    const columns = this.#specs.map((spec) => table.column(spec.topologyKey));
    for (const [i, spec] of this.#specs.entries()) {
      const column = columns[i];
      const eligible = eligibleRows(table, this.#class.spec, spec, columns);
      const counter = new TopologyCounter(column, table, eligible);
      const matcher = new SpreadMatcher(this.#group.namespace, spec.labelSelector);
      groups.watch(counter, matcher);
      const domainNodes = new Int32Array(column.values.size);
      let domains = 0;
      for (const row of table.order.rows) {
        if (eligible[row] === 1 && domainNodes[column.valueOf[row]]++ === 0) domains++;
      }
      const selfMatch = matches(spec.labelSelector, this.#group.labels) ? 1 : 0;
      this.#constraints.push({ spec, column, counter, selfMatch, domainNodes, domains });
    }
    this.#minimum = new Float64Array(this.#specs.length);
  }

  /** filtering.go `minMatchNum`. */
  #minimumOf({ spec, counter, domainNodes, domains }: Constraint): number {
    if (domains < spec.minDomains) return 0;
    let least = Number.POSITIVE_INFINITY;
    const { counts } = counter;
    for (let value = 0; value < domainNodes.length; value++) {
      if (domainNodes[value] === 0) continue;
      const count = value < counts.length ? counts[value] : 0;
      if (count < least) least = count;
      if (least === 0) break;
    }
    return least;
  }
}

interface ScoredConstraint {
  readonly spec: TopologySpreadConstraint;
  readonly column: TopologyColumn;
  readonly counter: TopologyCounter;
  readonly isHostname: boolean;
  /** The last cycle with a feasible node, per label value + 1 (0: none). Unused for hostname. */
  seen: Int32Array;
}

/** The state of preferred constraints (ScheduleAnyway) for one shape of pods. */
export class SpreadScore {
  readonly #context: SpreadContext;
  readonly #class: PodClass;
  readonly #namespace: string;
  readonly #specs: readonly TopologySpreadConstraint[];
  /** Whether a node needs all topology keys. False for the system default constraints. */
  readonly #requireAll: boolean;
  #constraints: ScoredConstraint[] = [];
  #version = -1;
  #cycle = 0;
  #raw = new Float64Array(64);

  constructor(
    context: SpreadContext,
    podClass: PodClass,
    namespace: string,
    specs: readonly TopologySpreadConstraint[],
    requireAll: boolean,
  ) {
    this.#context = context;
    this.#class = podClass;
    this.#namespace = namespace;
    this.#specs = specs;
    this.#requireAll = requireAll;
  }

  get constraints(): number {
    return this.#specs.length;
  }

  /** Number of constraints that count pods in PreScore: all except those by hostname. */
  get countedConstraints(): number {
    let n = 0;
    for (const spec of this.#specs) if (spec.topologyKey !== LABEL_HOSTNAME) n++;
    return n;
  }

  /** Adds `weight` times the normalized score of each feasible row to its total. */
  score(rows: Int32Array, count: number, total: Float64Array, weight: number): void {
    if (this.#version !== this.#context.table.version) {
      this.dispose();
      this.#version = this.#context.table.version;
      this.#build();
    }
    if (this.#raw.length < count) this.#raw = new Float64Array(count * 2);
    const raw = this.#raw;
    const scored = this.#markIgnored(rows, count);
    for (const constraint of this.#constraints) this.#addScores(constraint, rows, count, scored);
    let least = Number.POSITIVE_INFINITY;
    let most = 0;
    for (let i = 0; i < count; i++) {
      const score = Math.round(raw[i]);
      raw[i] = score;
      if (score < 0) continue;
      if (score < least) least = score;
      if (score > most) most = score;
    }
    for (let i = 0; i < count; i++) {
      if (raw[i] < 0) continue;
      const normal =
        most === 0 ? MAX_NODE_SCORE : Math.floor((MAX_NODE_SCORE * (most + least - raw[i])) / most);
      total[i] += weight * normal;
    }
  }

  dispose(): void {
    for (const { counter } of this.#constraints) this.#context.groups.unwatch(counter);
    this.#constraints = [];
    this.#version = -1;
  }

  #build(): void {
    const { table, groups } = this.#context;
    const columns = this.#specs.map((spec) => table.column(spec.topologyKey));
    const required = this.#requireAll ? columns : [];
    for (const [i, spec] of this.#specs.entries()) {
      const isHostname = spec.topologyKey === LABEL_HOSTNAME;
      // A hostname constraint counts each node's own pods, regardless of inclusion policies.
      const column = isHostname ? table.column(ROW_KEY) : columns[i];
      const everywhere = isHostname || (required.length === 0 && includesAll(this.#class, spec));
      const eligible = everywhere ? null : eligibleRows(table, this.#class.spec, spec, required);
      const counter = new TopologyCounter(column, table, eligible);
      groups.watch(counter, new SpreadMatcher(this.#namespace, spec.labelSelector));
      const seen = new Int32Array(isHostname ? 0 : columns[i].values.size + 1);
      this.#constraints.push({ spec, column: columns[i], counter, isHostname, seen });
    }
  }

  /** Starts each raw score at 0, or at -1 without a required label. Returns the nodes at 0. */
  #markIgnored(rows: Int32Array, count: number): number {
    const raw = this.#raw.fill(0, 0, count);
    if (!this.#requireAll) return count;
    let scored = count;
    for (const { column } of this.#constraints) {
      for (let i = 0; i < count; i++) {
        if (raw[i] < 0 || column.valueOf[rows[i]] >= 0) continue;
        raw[i] = -1;
        scored--;
      }
    }
    return scored;
  }

  /** scoring.go `initPreScoreState`: constraints over few domains weigh less. */
  #addScores(constraint: ScoredConstraint, rows: Int32Array, count: number, scored: number): void {
    const { column, counter, spec, isHostname } = constraint;
    if (column.values.size === 0) return;
    const raw = this.#raw;
    const values = column.valueOf;
    const weight = log((isHostname ? scored : this.#countDomains(constraint, rows, count)) + 2);
    const skew = spec.maxSkew - 1;
    for (let i = 0; i < count; i++) {
      if (raw[i] >= 0 && values[rows[i]] >= 0) raw[i] += counter.at(rows[i]) * weight + skew;
    }
  }

  #countDomains({ column, seen }: ScoredConstraint, rows: Int32Array, count: number): number {
    const cycle = ++this.#cycle;
    let domains = 0;
    for (let i = 0; i < count; i++) {
      const value = column.valueOf[rows[i]] + 1;
      if (seen[value] === cycle || this.#raw[i] < 0) continue;
      seen[value] = cycle;
      domains++;
    }
    return domains;
  }
}

/** By row: 1 where a node's pods count for the constraint. */
function eligibleRows(
  table: NodeTable,
  pod: PodSpec,
  spec: TopologySpreadConstraint,
  required: readonly TopologyColumn[],
): Uint8Array {
  const keys = required.map(({ key }) => key);
  return table.maskOf(
    JSON.stringify([keys, spec.nodeAffinityPolicy, spec.nodeTaintsPolicy, nodeRulesOf(pod)]),
    (node, row) =>
      required.every((column) => column.valueOf[row] >= 0) && isIncluded(pod, spec, node),
  );
}

/** Whether the constraint's node inclusion policies admit every node. */
function includesAll(podClass: PodClass, spec: TopologySpreadConstraint): boolean {
  const byAffinity = spec.nodeAffinityPolicy === 'Honor' && podClass.hasNodeSelector;
  return !byAffinity && spec.nodeTaintsPolicy === 'Ignore';
}

/** podtopologyspread/common.go `matchNodeInclusionPolicies`. */
function isIncluded(pod: PodSpec, spec: TopologySpreadConstraint, node: Node): boolean {
  if (spec.nodeAffinityPolicy === 'Honor' && !selectsNode(pod, node.meta)) return false;
  return (
    spec.nodeTaintsPolicy !== 'Honor' || untolerated(node.spec.taints, pod.tolerations) === null
  );
}
