/** Chooses the cluster on which a change is judged, and fills in what nobody has stated. */
import { grownCounts, workerGroups } from '../../scenario/index.ts';
import {
  at,
  compact,
  type JsonMap,
  listOf,
  mapOf,
  numberOf,
  textOf,
  textsOf,
} from '../kubernetes/json.ts';
import { nodeLabelsAskedFor } from '../kubernetes/pod-spec.ts';
import { listed } from '../listed.ts';
import type { Layer } from './layer.ts';
import { itemsAt, layered, withKubernetes } from './layers.ts';
import { laidOver, withValidPlacements } from './overlay.ts';
import type { Proposal } from './types.ts';

export interface ClusterChoice {
  /** The user's scenario files, merged. */
  readonly scenario: JsonMap;
  /** The total number of nodes. */
  readonly nodes?: number;
  readonly profile?: string;
  /** Control-plane hosts that no cluster outgrows. */
  readonly largeHost: { readonly cores: number; readonly memoryGiB: number };
}

const DEFAULT_NODES = 10;
/** A typical cluster outgrows the default rate limit and quota at a few hundred nodes. */
const TUNED_FROM_NODES = 300;
const TUNED = {
  etcd: { extraArgs: { 'quota-backend-bytes': `${8 * 2 ** 30}` } },
  kubeControllerManager: { extraArgs: { 'kube-api-qps': '100', 'kube-api-burst': '200' } },
};
const FRAME = {
  apiVersion: 'wavetank/v1alpha1',
  kind: 'Scenario',
  metadata: { name: 'change' },
};
/** Labels that every simulated node has, or can have. */
const AUTOMATIC = /^(kubernetes\.io\/(hostname|os|arch)|topology\.kubernetes\.io\/zone)$/;

const countOf = (groups: readonly JsonMap[]): number =>
  groups.reduce((sum, { count }) => sum + numberOf(count, 0), 0);

export const nodesOf = (scenario: JsonMap): number => countOf(itemsAt(scenario, 'nodeGroups'));
export const hasNodes = (scenario: JsonMap): boolean => nodesOf(scenario) > 0;

function groupsOf(scenario: JsonMap) {
  return itemsAt(scenario, 'nodeGroups').map((fields) => ({
    fields,
    count: numberOf(fields.count, 0),
    labels: textsOf(fields.labels),
    taints: listOf(fields.taints).map((taint) => ({ key: textOf(at(taint, 'key')) })),
  }));
}

export function workersOf(scenario: JsonMap): JsonMap[] {
  return workerGroups(groupsOf(scenario)).map(({ fields }) => fields);
}

function withMoreWorkers(scenario: JsonMap, factor: number): JsonMap {
  const groups = groupsOf(scenario);
  const nodeGroups = grownCounts(groups, factor).map((count, i) => {
    const { names: _, ...fields } = groups[i].fields;
    return count === groups[i].count ? groups[i].fields : { ...fields, count };
  });
  return withKubernetes(scenario, { nodeGroups });
}

/** The node labels that a set asks for and that no node has. An import keeps only some labels. */
function unknownLabels(set: JsonMap, groups: readonly JsonMap[]): string[] {
  const asked = new Set<string>();
  nodeLabelsAskedFor(mapOf(at(set, 'template', 'spec')), asked);
  const isKnown = (key: string): boolean =>
    AUTOMATIC.test(key) || groups.some((group) => at(group, 'labels', key) !== undefined);
  return [...asked].filter((key) => !isKnown(key));
}

function withoutNodeRules(set: JsonMap): JsonMap {
  const template = mapOf(set.template);
  const rules = { nodeSelector: null, affinity: null, topologySpreadConstraints: null };
  return {
    ...set,
    template: { ...template, spec: compact({ ...mapOf(template.spec), ...rules }) },
  };
}

export class Cluster {
  readonly nodes: Proposal['nodes'];
  readonly #choice: ClusterChoice;
  readonly #base: Layer;
  readonly #lower: JsonMap;
  readonly #profile: string | undefined;
  readonly #tuned: readonly string[];
  /** Both sides grow by the factor of the baseline, so that a change of the node count remains. */
  readonly #factor: number = 1;

  constructor(choice: ClusterChoice, base: Layer, head: Layer) {
    const { scenario, nodes, profile } = choice;
    const declared = [base, head].find(({ fields }) => hasNodes(fields))?.fields;
    if (hasNodes(scenario)) this.nodes = 'scenario';
    else if (declared === undefined) this.nodes = 'assumed';
    else this.nodes = nodes === undefined ? 'manifests' : 'scaled';
    if (this.nodes === 'scaled' && declared !== undefined) {
      const workers = countOf(workersOf(declared));
      this.#factor = Math.max(1, (nodes ?? 0) - nodesOf(declared) + workers) / workers;
    }
    this.#choice = choice;
    this.#base = base;
    this.#profile = profile ?? (this.#isAssumed ? 'typical' : undefined);
    const isOpen = (...path: string[]): boolean =>
      (nodes ?? 0) >= TUNED_FROM_NODES &&
      [scenario, base.fields, head.fields].every((one) => at(one, ...path) === undefined);
    const etcd = isOpen('etcd', 'extraArgs') ? TUNED.etcd : {};
    const isManagerOpen = isOpen('kubernetes', 'kubeControllerManager');
    this.#tuned = [
      ...(isManagerOpen ? ['--kube-api-qps=100 for the controller manager'] : []),
      ...(etcd === TUNED.etcd ? ['an etcd quota of 8 GiB'] : []),
    ];
    const worker = { name: 'worker', count: nodes ?? DEFAULT_NODES };
    const isOfHosts =
      this.nodes !== 'scenario' && at(declared, 'kubernetes', 'controlPlane') === undefined;
    const defaults = {
      etcd: { ...(isOfHosts && { members: 3 }), ...etcd },
      kubernetes: compact({
        controlPlane: isOfHosts ? { replicas: 3 } : undefined,
        kubeControllerManager: isManagerOpen ? TUNED.kubeControllerManager : undefined,
        nodeGroups: this.nodes === 'assumed' ? [worker] : undefined,
        production: this.#profile,
      }),
    };
    this.#lower = layered(layered(FRAME, defaults), scenario);
  }

  get #isAssumed(): boolean {
    return this.nodes === 'assumed' || this.nodes === 'scaled';
  }

  /** Whether the cluster's traffic already includes that of the add-ons that it runs. */
  get hasTraffic(): boolean {
    return this.nodes === 'scenario' || this.#profile !== undefined;
  }

  with(layer: Layer): JsonMap {
    let scenario = laidOver(this.#lower, layer, this.#base);
    if (this.#factor !== 1) scenario = withMoreWorkers(scenario, this.#factor);
    if (this.#isAssumed && at(this.#choice.scenario, 'kubernetes', 'controlPlane') === undefined) {
      const { cores, memoryGiB } = this.#choice.largeHost;
      const controlPlane = { cores, memory: `${memoryGiB}GiB` };
      scenario = layered(scenario, { kubernetes: { controlPlane } });
    }
    const free = new Set(
      this.#unplaceable(layer, scenario).map(({ template }) => at(template, 'spec')),
    );
    const objects = itemsAt(scenario, 'objects').map((set) =>
      free.has(at(set, 'template', 'spec')) ? withoutNodeRules(set) : set,
    );
    return withValidPlacements(withKubernetes(scenario, { objects }));
  }

  assumptions(head: Layer): string[] {
    const scenario = this.with(head);
    const groups = itemsAt(scenario, 'nodeGroups');
    const labels = this.#unplaceable(head, scenario).flatMap((set) => unknownLabels(set, groups));
    const settings = ['control-plane hosts that are large enough', ...this.#tuned];
    return [
      this.nodes === 'assumed' ? 'Nodes have 8 cores and 32 GiB. --over gives your own.' : '',
      this.#isAssumed ? `The ${this.#profile} profile, with ${listed(settings)}.` : '',
      this.nodes === 'manifests' && !this.hasTraffic
        ? 'No other pods or traffic. --over or --profile adds them.'
        : '',
      labels.length > 0
        ? `Every node meets the rules on the labels ${listed([...new Set(labels)])}.`
        : '',
    ].filter(Boolean);
  }

  /** Only the manifests' own nodes have all their labels, so that a missing one is a mistake. */
  #unplaceable({ fields }: Layer, scenario: JsonMap): JsonMap[] {
    const groups = itemsAt(scenario, 'nodeGroups');
    if (hasNodes(fields)) return [];
    return itemsAt(fields, 'objects').filter((set) => unknownLabels(set, groups).length > 0);
  }
}
