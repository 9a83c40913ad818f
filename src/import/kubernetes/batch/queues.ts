/** Imports Kueue's queues, and finds the ClusterQueue of a Job. */
import type { ResourceList } from '../../../../spec/objects/index.ts';
import { formatUnit, milliOf, parseQuantity, unitsOf } from '../../../scenario/index.ts';
import { listed } from '../../listed.ts';
import { at, compact, type Json, type JsonMap, listOf, mapOf, textOf } from '../json.ts';
import type { NoteTaker } from '../tally.ts';

export interface ImportedQueue {
  /** Its entry in the preset's `queues`. */
  readonly fields: JsonMap;
  /** Its manifest's spec. Absent for a queue of the cluster's scenario. */
  readonly spec?: JsonMap;
}

const resourcesOf = (flavor: Json): readonly Json[] => listOf(at(flavor, 'resources'));
const flavorsOf = (group: Json): readonly Json[] => listOf(at(group, 'flavors'));
const canBorrow = ({ cohort, cohortName }: JsonMap = {}): boolean => Boolean(cohort || cohortName);
const isStopped = (spec: Json | undefined): boolean =>
  textOf(at(spec, 'stopPolicy'), 'None') !== 'None';

/** In billionths, summed over the flavors. */
function nominalQuotas(spec: JsonMap): Map<string, bigint> {
  const quotas = new Map<string, bigint>();
  for (const resource of listOf(spec.resourceGroups).flatMap(flavorsOf).flatMap(resourcesOf)) {
    const name = textOf(at(resource, 'name'));
    const nano = parseQuantity(textOf(at(resource, 'nominalQuota'))) ?? 0n;
    quotas.set(name, (quotas.get(name) ?? 0n) + nano);
  }
  return quotas;
}

function queueFields(name: string, spec: JsonMap): JsonMap {
  const quotas = Object.fromEntries(nominalQuotas(spec));
  const { cpu, memory, pods: _, 'ephemeral-storage': __, ...others } = quotas;
  return compact({
    name,
    cpu: cpu === undefined ? undefined : formatUnit('cpu', milliOf(cpu)),
    memory: memory === undefined ? undefined : formatUnit('bytes', unitsOf(memory)),
    extended: Object.fromEntries(Object.entries(others).map(([key, nano]) => [key, unitsOf(nano)])),
    strategy: spec.queueingStrategy === 'StrictFIFO' ? 'StrictFIFO' : undefined,
  });
}

/** What one pod requests, in the units of `nominalQuotas`. */
function requestedNanos({ cpuMilli, memoryBytes, extended }: ResourceList): [string, number][] {
  return Object.entries({ cpu: cpuMilli / 1000, memory: memoryBytes, ...extended })
    .filter(([, amount]) => amount > 0)
    .map(([name, amount]) => [name, Math.round(amount * 1e9)]);
}

export class Queues {
  readonly #queues = new Map<string, ImportedQueue>();
  readonly #ofCluster: readonly JsonMap[];
  /** The specs of LocalQueues, by namespace and name. */
  readonly #local = new Map<string, JsonMap>();
  readonly #flavors = new Map<string, JsonMap>();
  readonly #priorities = new Map<string, number>();

  constructor(ofCluster: readonly JsonMap[]) {
    this.#ofCluster = ofCluster;
  }

  /** The preset's `queues`. */
  get fields(): JsonMap[] {
    return [...this.#queues.values()].map(({ fields }) => fields);
  }

  add(kind: string, namespace: string, name: string, value: JsonMap): void {
    const spec = mapOf(value.spec);
    if (kind === 'ClusterQueue') this.#queues.set(name, { fields: queueFields(name, spec), spec });
    else if (kind === 'LocalQueue') this.#local.set(`${namespace}/${name}`, spec);
    else if (kind === 'ResourceFlavor') this.#flavors.set(name, spec);
    else if (typeof value.value === 'number') this.#priorities.set(name, value.value);
  }

  priorityOf(name: string): number | undefined {
    return this.#priorities.get(name);
  }

  /** The queue, or why it admits nothing. Without a LocalQueue, the label is its name. */
  find(namespace: string, label: string): ImportedQueue | string {
    const local = this.#local.get(`${namespace}/${label}`);
    const name = textOf(local?.clusterQueue, label);
    const fields = this.#ofCluster.find((one) => one.name === name);
    if (fields !== undefined && !this.#queues.has(name)) this.#queues.set(name, { fields });
    const queue = this.#queues.get(name);
    if (queue === undefined)
      return `${local ? 'ClusterQueue' : 'LocalQueue'} ${name} is not in the input`;
    return isStopped(local) || isStopped(queue.spec) ? `the queue ${label} is stopped` : queue;
  }

  /** The features of a ClusterQueue that the model lacks. */
  unmodelled({ spec }: ImportedQueue): string[] {
    if (spec === undefined) return [];
    const { preemption, resourceGroups, namespaceSelector } = spec;
    const policies = ['withinClusterQueue', 'reclaimWithinCohort'].map((key) =>
      at(preemption, key),
    );
    const flavors = listOf(resourceGroups).flatMap(flavorsOf);
    const quotas = nominalQuotas(spec);
    const used = {
      'borrowing in a cohort': canBorrow(spec),
      preemption: policies.some((policy) => textOf(policy, 'Never') !== 'Never'),
      'fair sharing': spec.fairSharing ?? spec.admissionScope,
      'admission checks': listOf(spec.admissionChecks).length > 0 || spec.admissionChecksStrategy,
      'a choice of flavors': listOf(resourceGroups).some((one) => flavorsOf(one).length > 1),
      topology: flavors.some((one) => this.#flavorOf(one).topologyName),
      'a namespace selector': Object.keys(mapOf(namespaceSelector)).length > 0,
      'a quota of pods or ephemeral storage': quotas.has('pods') || quotas.has('ephemeral-storage'),
    };
    return Object.entries(used).flatMap(([feature, isUsed]) => (isUsed ? feature : []));
  }

  #flavorOf(quota: Json): JsonMap {
    return this.#flavors.get(textOf(at(quota, 'name'))) ?? {};
  }

  /** Whether only borrowed quota can hold so many pods. */
  needsBorrowing({ spec }: ImportedQueue, requests: ResourceList, pods: number): boolean {
    const quotas = nominalQuotas(spec ?? {});
    return (
      canBorrow(spec) &&
      requestedNanos(requests).some(([name, nano]) => pods * nano > (quotas.get(name) ?? Infinity))
    );
  }

  /** The PodSpec with the node labels and tolerations of its flavors, which Kueue adds. */
  admitted(
    { spec }: ImportedQueue,
    pod: JsonMap,
    requests: ResourceList,
    note: NoteTaker,
  ): JsonMap {
    if (spec === undefined) return pod;
    const names = requestedNanos(requests).map(([name]) => name);
    const quotas = nominalQuotas(spec);
    const uncovered = names.filter((name) => !quotas.has(name));
    if (uncovered.length > 0)
      note(
        'by default, Kueue admits nothing that requests a resource without quota',
        listed(uncovered),
      );
    if (!spec.namespaceSelector)
      note('its ClusterQueue has no namespaceSelector, so the real one admits nothing', '');
    const choices = listOf(spec.resourceGroups)
      .map(flavorsOf)
      .filter((all) =>
        all.flatMap(resourcesOf).some((one) => names.includes(textOf(at(one, 'name')))),
      )
      .map((all) => all.map((one) => this.#flavorOf(one)));
    const labels = choices.flatMap((all) => (all.length === 1 ? [mapOf(all[0].nodeLabels)] : []));
    return compact({
      ...pod,
      nodeSelector: Object.assign({}, ...labels, pod.nodeSelector),
      tolerations: [pod, ...choices.flat()].flatMap(({ tolerations }) => listOf(tolerations)),
    });
  }
}
