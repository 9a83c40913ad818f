/** Imports objects without pods: services, policy, storage, and objects modelled only by size. */

import {
  type KindWith,
  type KindWithout,
  kindIs,
  kindsWith,
  LABEL_NAME,
} from '../../../spec/objects/index.ts';
import { formatUnit, readPodSpec } from '../../scenario/index.ts';
import type { Place } from '../diagnostics.ts';
import { PRESET_RESOURCES } from './batch/kinds.ts';
import type { CrdCollector } from './crds.ts';
import {
  at,
  compact,
  type Json,
  type JsonMap,
  keyOf,
  listOf,
  numberOf,
  textOf,
  textsOf,
} from './json.ts';
import { groupOf, isBuiltInGroup, kindOf } from './kinds.ts';
import { SELECTS_NOTHING } from './manifests/label-selector.ts';
import { quotaFields } from './quotas.ts';
import type { ImportTally, NoteTaker } from './tally.ts';
import { type ImportedWorkload, type NamedObject, pathKey } from './workloads.ts';

export interface OtherObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly bytes: number;
  readonly place: Place;
  /** Scenario fields of the object, or null if only its size and count are imported. */
  readonly fields: JsonMap | null;
  /** The API group of a custom resource, or '' for built-in groups. */
  readonly group: string;
  readonly immutable?: true;
}

/** These are read elsewhere, or the model's components create them. */
const NOT_BY_SIZE = ['CustomResource', 'CustomResourceDefinition', 'ServiceAccount', 'Lease'];
/** Kinds of which only the count and size are imported. */
const BY_SIZE: readonly string[] = kindsWith('declarable').filter(
  (kind) => !kindIs(kind, 'actedOn') && !NOT_BY_SIZE.includes(kind),
);
/** Read by `workload-fields.ts` and `storage.ts`. */
type ReadElsewhere =
  | KindWith<'workload'>
  | 'Pod'
  | 'Service'
  | 'PersistentVolume'
  | 'PersistentVolumeClaim'
  | 'StorageClass';
/** Default CPU utilization target of a HorizontalPodAutoscaler without metrics. */
const TARGET_PERCENT = 80;

export function otherOf(kind: string, object: NamedObject, note: NoteTaker): OtherObject {
  const { value, name, namespace, bytes, place } = object;
  const group = groupOf(value);
  return {
    kind,
    name,
    namespace,
    bytes,
    place,
    fields: otherFieldsOf(kind, value, note),
    group: isBuiltInGroup(group) ? '' : group,
    immutable: immutableOf(kind, value),
  };
}

export function immutableOf(kind: string, { immutable }: JsonMap): true | undefined {
  return ((kind === 'ConfigMap' || kind === 'Secret') && immutable === true) || undefined;
}

const quantityText = (value: Json | undefined): string | undefined =>
  typeof value === 'number' || typeof value === 'string' ? String(value) : undefined;

export function otherFieldsOf(kind: string, value: JsonMap, note: NoteTaker): JsonMap | null {
  if (!kindIs(kind, 'declarable')) return null;
  const spec = value.spec;
  switch (kind) {
    case 'PodDisruptionBudget':
      // Keep the raw selector. budgets.ts converts it to labels once all pods are known.
      return compact({
        selector: at(spec, 'selector') ?? { matchLabels: SELECTS_NOTHING },
        minAvailable: quantityText(at(spec, 'minAvailable')),
        maxUnavailable: quantityText(at(spec, 'maxUnavailable')),
      });
    case 'HorizontalPodAutoscaler':
      if (at(spec, 'behavior')) note('behavior is not modelled and is skipped', '');
      return autoscalerFields(value);
    case 'PriorityClass':
      return { value: typeof value.value === 'number' ? value.value : 0 };
    case 'ResourceQuota':
      return quotaFields(spec, note);
    case 'Namespace': {
      const { [LABEL_NAME]: _, ...labels } = textsOf(at(value, 'metadata', 'labels'));
      return { labels };
    }
    default:
      kind satisfies KindWithout<'actedOn'> | ReadElsewhere;
      return null;
  }
}

function autoscalerFields({ spec, status }: JsonMap): JsonMap {
  const cpuOf = (metrics: Json | undefined) =>
    listOf(metrics).find((metric) => at(metric, 'resource', 'name') === 'cpu');
  const cpu = cpuOf(at(spec, 'metrics'));
  const percent =
    at(cpu, 'resource', 'target', 'averageUtilization') ??
    at(cpu, 'resource', 'targetAverageUtilization') ??
    at(spec, 'targetCPUUtilizationPercentage');
  // Only autoscalers with a CPU utilization target are modelled.
  if (percent === undefined && listOf(at(spec, 'metrics')).length > 0) return {};
  const current =
    at(cpuOf(at(status, 'currentMetrics')), 'resource', 'current', 'averageUtilization') ??
    at(status, 'currentCPUUtilizationPercentage');
  const target = numberOf(percent, TARGET_PERCENT);
  return compact({
    // With several metrics, another one may set the replica count. Assume CPU is on target.
    usedPercent: listOf(at(spec, 'metrics')).length > 1 ? target : numberOf(current, target),
    target: textOf(at(spec, 'scaleTargetRef', 'name')),
    targetKind: kindOf(at(spec, 'scaleTargetRef')),
    replicas: Math.max(1, numberOf(at(spec, 'minReplicas'), 1)),
    maxReplicas: Math.max(1, numberOf(at(spec, 'maxReplicas'), 10)),
    targetCpuUtilization: percent === undefined ? undefined : `${target}%`,
  });
}

/** Returns the total CPU use of an autoscaled workload, which its replicas share. */
function demandOf({ spec, fields }: ImportedWorkload, usedPercent: number): string {
  const { containers } = readPodSpec(spec, {}).spec;
  const milli = containers.reduce((sum, { requests }) => sum + requests.cpuMilli, 0);
  return formatUnit('cpu', Math.floor((numberOf(fields.replicas, 1) * milli * usedPercent) / 100));
}

function targetOf({ namespace, fields }: OtherObject): string {
  return pathKey(textOf(fields?.targetKind), namespace, textOf(fields?.target));
}

/** If a kind spans more namespaces than this, its objects form one set, not one per namespace. */
const NAMESPACES_APART_MAX = 50;

interface Bucket {
  readonly set: Record<string, Json>;
  readonly namespaces: Set<string>;
  copies: number;
  bytes: number;
}

/** Limit on individually listed Secrets and ConfigMaps, to keep the scenario file small. */
const MOUNTED_MAX = 20_000;

/** Finds mounted Secrets and ConfigMaps. Kubelets read them by name, so they are not merged. */
function mountedKeys(workloads: Iterable<ImportedWorkload>): Set<string> {
  const keys = new Set<string>();
  for (const { namespace, spec } of workloads) {
    for (const volume of listOf(spec.volumes)) {
      const [secret, map] = [at(volume, 'secret', 'secretName'), at(volume, 'configMap', 'name')];
      if (secret) keys.add(pathKey('Secret', namespace, textOf(secret)));
      if (map) keys.add(pathKey('ConfigMap', namespace, textOf(map)));
    }
    if (keys.size >= MOUNTED_MAX) break;
  }
  return keys;
}

/** The name of the sets into which the objects of a kind are merged. */
export const setNameOf = (kind: string): string => kind.toLowerCase().replace(/\.|$/, 's$&');

/** Finds the resource of each custom object, and a name for the sets of its kind. */
class CustomSets {
  readonly #crds: CrdCollector;
  /** The group of the first kind with each set name. */
  readonly #groups = new Map<string, string>();

  constructor(crds: CrdCollector) {
    this.#crds = crds;
  }

  of({ kind, group }: OtherObject): { readonly resource: string; readonly name: string } {
    const resource = this.#crds.resourceOf(kind.split('.')[0], group);
    const name = setNameOf(kind);
    if (!this.#groups.has(name)) this.#groups.set(name, group);
    return {
      resource: PRESET_RESOURCES.includes(resource) ? '' : resource,
      name: this.#groups.get(name) === group || resource === '' ? name : resource,
    };
  }
}

/**
 * Groups non-workload objects into object sets. `workloads` resolves autoscaler targets. An object
 * of an `operated` resource keeps its name.
 */
export function otherSets(
  others: readonly OtherObject[],
  workloads: ReadonlyMap<string, ImportedWorkload>,
  crds: CrdCollector,
  tally: ImportTally,
  operated: readonly string[],
): readonly JsonMap[] {
  const custom = new CustomSets(crds);
  const buckets = new Map<string, Bucket>();
  const mounted = mountedKeys(workloads.values());
  const apart = new Map<string, Set<string>>();
  for (const { kind, namespace } of others) {
    apart.set(kind, (apart.get(kind) ?? new Set()).add(namespace));
  }
  for (const other of others) {
    const own = other.group === '' ? undefined : custom.of(other);
    const { resource = '', name: merged = setNameOf(other.kind) } = own ?? {};
    const kind = setKindOf(other, crds.kinds, tally, operated.includes(resource));
    if (kind === '') continue;
    if (isLeftOut(other, workloads, tally)) continue;
    tally.used(other.kind);
    const many = (apart.get(other.kind)?.size ?? 0) > NAMESPACES_APART_MAX;
    const { targetKind: _, usedPercent, ...fields } = other.fields ?? {};
    const scaled = workloads.get(targetOf(other));
    const cpuDemand = scaled && demandOf(scaled, numberOf(usedPercent, 0));
    // Avoid a name clash with the merged sets, which are named `secrets` and `configmaps`.
    const isMounted =
      mounted.has(pathKey(kind, other.namespace, other.name)) &&
      !/^(secrets|configmaps)(-\d+)?$/.test(other.name);
    const named = other.fields !== null || isMounted || operated.includes(resource);
    const name = named ? other.name : merged;
    const namespace = many && !named ? 'imported' : other.namespace;
    const key = keyOf([kind, other.kind, resource, namespace, named ? name : '', fields]);
    const immutable = isMounted ? other.immutable : undefined;
    const bucket: Bucket = buckets.get(key) ?? {
      set: compact({ kind, resource, name, namespace, ...fields, cpuDemand, immutable }) as Record<
        string,
        Json
      >,
      namespaces: new Set(),
      copies: 0,
      bytes: 0,
    };
    bucket.copies++;
    bucket.bytes += other.bytes;
    bucket.namespaces.add(other.namespace);
    buckets.set(key, bucket);
  }
  return [...buckets.values()].map(({ set, namespaces, copies, bytes }) =>
    compact({
      ...set,
      copies: copies === 1 ? undefined : copies,
      namespaces: namespaces.size > 1 ? namespaces.size : undefined,
      size: formatUnit('bytes', Math.max(100, Math.round(bytes / copies))),
    }),
  );
}

/** Returns an object's kind in the scenario. An unsupported kind counts as skipped and gives ''. */
function setKindOf(
  other: OtherObject,
  crds: ReadonlySet<string>,
  tally: ImportTally,
  isKnown: boolean,
): string {
  if (other.fields !== null || BY_SIZE.includes(other.kind)) return other.kind;
  if (other.group === '' && !crds.has(other.kind)) {
    tally.unstored(other.kind, 'no modelled component reads this kind');
    return '';
  }
  if (!crds.has(other.kind) && !isKnown) {
    const reason = 'unknown kind: treated as a custom resource of the same size';
    tally.note('warning', other.place, other.kind, reason);
  }
  tally.customKinds.add(other.kind);
  return 'CustomResource';
}

function isLeftOut(
  other: OtherObject,
  workloads: ReadonlyMap<string, ImportedWorkload>,
  tally: ImportTally,
): boolean {
  if (other.kind === 'PriorityClass' && other.name.startsWith('system-')) {
    tally.skipped(other.kind, 'every cluster has it');
    return true;
  }
  if (other.kind === 'ConfigMap' && other.name === 'kube-root-ca.crt') {
    tally.skipped(other.kind, 'the simulated components create it');
    return true;
  }
  if (other.kind !== 'HorizontalPodAutoscaler') return false;
  const name = `${other.namespace}/${other.name}`;
  if (other.fields?.target === undefined) {
    tally.refuse(other.kind, 'it does not scale on CPU utilization', other.place, name);
    return true;
  }
  const target = targetOf(other);
  if (workloads.has(target)) return false;
  tally.refuse(other.kind, 'its scale target is not in the dump', other.place, name, target);
  return true;
}
