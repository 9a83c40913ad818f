/** Tells what the name of each setting means, and in which order the settings apply. */

import { valueOfUnit } from '../../../spec/units/index.ts';
import { fullPath } from '../benchmark/short-names.ts';
import type { Reader } from '../reader/read.ts';
import type { Group } from '../schema/field.ts';
import {
  type ComponentSetting,
  isInScenario,
  settingsIn,
  settingsNamed,
} from '../short-names/components.ts';
import type { Expansion, ShortName } from '../short-names/short-name.ts';
import { SHORT_NAMES, shortNameOf } from '../short-names/table.ts';
import { type DocumentNode, entryOf, type MapNode, type ScalarNode } from '../syntax/document.ts';
import { itemsAt, nodeAt, textAt } from '../syntax/nodes.ts';
import { setAtPath } from './path.ts';
import type { Setting } from './sweep.ts';

/** With neither `short` nor `component`, the path is that of a field or a benchmark's variable. */
export interface NamedSetting extends Setting {
  readonly short?: ShortName;
  readonly component?: ComponentSetting;
  /** For a short name that is repeated: the paths that were set since its first use. */
  readonly replaced?: readonly string[];
}

/**
 * A field comes first, then a benchmark's variable. A flag that components share gives a setting
 * for each, and an error gives none.
 */
export function namedSettings(
  setting: Setting,
  root: MapNode,
  group: Group,
  reader: Reader,
): NamedSetting[] {
  const { path, value, span } = setting;
  if (fullPath(root, path) !== path && !reader.options.notVariables?.includes(path))
    return [setting];
  // `hosts` is also a list of the scenario.
  const isOfList = path === 'hosts' && (value.kind !== 'scalar' || value.isNull);
  const short = isOfList ? undefined : shortNameOf(path);
  if (short !== undefined) return [{ ...setting, short }];
  const isVariableName = fullPath(root, path) !== path;
  if (!isVariableName && 'root' in setAtPath(root, group, path, value, span)) return [setting];
  const named = settingsNamed(path);
  if (named.length === 0) return [setting];
  const present = named.filter((one) => isInScenario(one, root));
  const shared = settingsIn(root, path);
  if (shared.length > 0) return shared.map((component) => ({ ...setting, component }));
  const owners = (present.length > 0 ? present : named)
    .map(({ component }) => component)
    .join(', ');
  const message =
    present.length > 0
      ? `\`${path}\` is a setting of several components: ${owners}`
      : `\`${path}\` is a setting of ${owners}, which this scenario does not have`;
  const hint =
    present.length > 0 ? `name one, as in ${present[0].component}.${present[0].name}` : '';
  reader.problem('WT1502', path, span, message, { hint });
  return [];
}

const rankOf = ({ short }: NamedSetting): number | undefined => short && SHORT_NAMES.indexOf(short);

/** Where a short name goes among the settings before it. */
function placeOf(setting: NamedSetting, ordered: readonly NamedSetting[]): number {
  const rank = rankOf(setting) ?? Infinity;
  const firstPassable = setting.short?.comesFirst
    ? 0
    : ordered.findLastIndex(({ short }) => !short) + 1;
  const later = ordered.findIndex((one, i) => i >= firstPassable && (rankOf(one) ?? 0) > rank);
  return later < 0 ? ordered.length : later;
}

/**
 * Short names that stand together are sorted, so that their order does not matter. Only one that
 * others depend on moves ahead of a field, because a field can replace the list that a name adds
 * to. A repeated name has its last value, and sets again what a field has replaced in between.
 * If that value is null, the name is taken back.
 */
export function inOrder(settings: readonly NamedSetting[]): NamedSetting[] {
  let ordered: NamedSetting[] = [];
  for (const setting of settings) {
    const { short } = setting;
    const first = ordered.findIndex((one) => short && one.short === short);
    if (first >= 0 && setting.value.kind === 'scalar' && setting.value.isNull) {
      ordered = ordered.filter((one) => one.short !== short);
      continue;
    }
    if (first < 0 || short?.isCumulative) {
      ordered.splice(placeOf(setting, ordered), 0, setting);
      continue;
    }
    const replaced = ordered.slice(first).flatMap((one) => (one.short ? [] : one.path));
    for (const [i, one] of ordered.entries())
      if (one.short === short) ordered[i] = { ...setting, replaced: one.replaced };
    if (replaced.length > 0) ordered.push({ ...setting, replaced });
  }
  return ordered;
}

/** The values of `tree` outside the parts that it shares with `other`. */
function differing(tree: DocumentNode, other: DocumentNode | undefined): ScalarNode[] {
  if (tree === other) return [];
  if (tree.kind === 'scalar') return [tree];
  if (tree.kind === 'list') {
    const items = other?.kind === 'list' ? other.items : [];
    return tree.items.flatMap((item, i) => differing(item, items[i]));
  }
  return tree.entries.flatMap(({ key, value }) =>
    differing(value, other?.kind === 'map' ? entryOf(other, key)?.value : undefined),
  );
}

/** The values that `tree` has and `other` lacks. One that has only moved is in both. */
export function onlyIn(tree: DocumentNode, other: DocumentNode): ScalarNode[] {
  const moved = new Set(differing(other, tree));
  return differing(tree, other).filter((value) => !moved.has(value));
}

// Keeps the counts that settings give out of the growth of `nodes=`, which is for the file's.

/** A set whose `kind` is given is new, so its defaults are not the file's either. */
const OF_SET = ['kind', 'copies', 'namespaces'];
const PER_OBJECT = ['replicas', 'maxReplicas', 'parallelism', 'completions'];
const OF_LOAD = [
  ...['churn.pods', 'churn.namespaces', 'rollouts.pods', 'requests.rate', 'requests.clients'],
  ...['scale.replicas', 'scale.replicasMax', 'client.count'],
];
/** The other counts that grow. No field exempts them. `[]` stands for each item of a list. */
const ALWAYS_GROWN = [
  'kubernetes.nodeGroups[].count',
  'kubernetes.nodeGroups[].joining',
  'kubernetes.clusterAutoscaler.groups[].min',
  'kubernetes.clusterAutoscaler.groups[].max',
  'kubernetes.agents[].writes[].rate',
  'kubernetes.accumulation[].rate',
  'kubernetes.accumulation[].stored',
  'etcd.preload.keys',
];

type Found = readonly [path: string, node: DocumentNode];

function nodesAt(node: DocumentNode, pattern: string): Found[] {
  const [list, rest] = pattern.split(/\[\]\.(.*)/);
  if (rest === undefined) {
    const found = nodeAt(node, pattern);
    return found ? [[pattern, found]] : [];
  }
  return itemsAt(node, list).flatMap((item, i) =>
    nodesAt(item, rest).map(([path, found]): Found => [`${list}[${i}].${path}`, found]),
  );
}

export interface TypedCounts {
  /** The `fixed` fields that exempt the sets and the loads with such counts. */
  readonly fixed: Expansion;
  /** The counts that would grow even so. */
  readonly grown: readonly Found[];
}

/** `file` and `tree` are the scenario before and after the settings. */
export function typedCounts(file: MapNode, tree: MapNode): TypedCounts {
  const typed = new Set<DocumentNode | undefined>(onlyIn(tree, file));
  const sets = (entry: DocumentNode | undefined, ...paths: string[]): boolean =>
    paths.some((path) => typed.has(nodeAt(entry, path)));
  const fixed: Record<string, string> = {};
  const fixSet = (set: DocumentNode | undefined, path: string): void => {
    if (nodeAt(set, 'fixed') !== undefined || !sets(set, ...OF_SET, ...PER_OBJECT)) return;
    const copiesGrow = !sets(set, ...OF_SET) && valueOfUnit('number', textAt(set, 'copies')) > 1;
    fixed[`${path}.fixed`] = copiesGrow ? 'replicas' : 'all';
  };
  for (const [i, set] of itemsAt(tree, 'kubernetes.objects').entries())
    fixSet(set, `kubernetes.objects[${i}]`);
  for (const [i, load] of itemsAt(tree, 'kubernetes.load').entries()) {
    const path = `kubernetes.load[${i}]`;
    if (sets(load, 'fixed')) continue;
    if (nodeAt(load, 'perNode') === undefined) fixSet(nodeAt(load, 'create'), `${path}.create`);
    if (sets(load, ...OF_LOAD)) fixed[`${path}.fixed`] = 'true';
  }
  const others = ALWAYS_GROWN.flatMap((pattern) => nodesAt(tree, pattern));
  return { fixed, grown: others.filter(([, node]) => typed.has(node)) };
}
