/** Applies settings to a scenario's tree, and expands the short names among them. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { formatUnit, parseUnit } from '../../../spec/units/index.ts';
import type { Reader } from '../reader/read.ts';
import { defaultWarmupNs } from '../resolve/build.ts';
import { AUTO_HORIZON_NS } from '../resolve/horizon.ts';
import type { Group } from '../schema/field.ts';
import { inOwnUnit, pathsOf } from '../short-names/components.ts';
import {
  type Expansion,
  type FieldValue,
  hasKubernetes,
  type ShortName,
  type ShortNameContext,
  ShortValueError,
} from '../short-names/short-name.ts';
import { fittingElectionTimeout, HEARTBEAT_PATH } from '../short-names/timers.ts';
import type { DocumentNode, MapNode } from '../syntax/document.ts';
import { isInside } from '../syntax/field-path.ts';
import { nodeAt, textAt, textOf } from '../syntax/nodes.ts';
import type { SourceSpan } from '../syntax/problem.ts';
import { mapNode, scalar } from './axis-text.ts';
import { lostWaits } from './lost-waits.ts';
import { inOrder, type NamedSetting, namedSettings } from './named-settings.ts';
import { setAtPath } from './path.ts';
import type { Setting } from './sweep.ts';
import { onlyIn } from './tree-changes.ts';

type Reports = Pick<Reader, 'options' | 'problem' | 'note'>;

function isNode(value: object): value is DocumentNode {
  return 'span' in value && 'kind' in value;
}

function nodeOf(value: FieldValue, span: SourceSpan): DocumentNode {
  if (value === null) return { ...scalar('null', span), isNull: true };
  if (typeof value !== 'object') return scalar(`${value}`, span);
  if (Array.isArray(value))
    return { kind: 'list', items: value.map((one) => nodeOf(one, span)), span };
  if (isNode(value)) return value;
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return mapNode(
    entries.map(([key, inner]) => [key, nodeOf(inner ?? null, span)]),
    span,
  );
}

function settingsOf(fields: Expansion, { value, span }: Setting): Setting[] {
  return Object.entries(fields).map(([path, one]) => ({
    path,
    value: nodeOf(one, value.span),
    span,
  }));
}

/** One second after the warm-up that the scenario has once all settings apply. */
function startNsOf(root: MapNode, settings: readonly Setting[]): number {
  const [warmupNs, horizonNs] = ['warmup', 'horizon'].map((key) => {
    const set = settings.findLast(({ path }) => path === key);
    const text = set ? textOf(set.value) : textAt(root, key);
    const parsed = parseUnit('duration', text);
    return 'value' in parsed ? parsed.value : undefined;
  });
  return (warmupNs ?? defaultWarmupNs(horizonNs ?? AUTO_HORIZON_NS.min)) + NS_PER_S;
}

function contextOf(
  setting: NamedSetting,
  tree: MapNode,
  all: readonly NamedSetting[],
  reader: Reports,
): ShortNameContext {
  const { profiles, reader: read, hasFormerDefaults } = reader.options;
  return {
    tree,
    start: formatUnit('duration', startNsOf(tree, all)),
    profiles,
    hasFormerDefaults,
    given: (name) => {
      const other = all.findLast(({ short }) => short?.name === name);
      return other && textOf(other.value);
    },
    finalAt: (field) => all.findLast(({ path }) => path === field)?.value ?? nodeAt(tree, field),
    isNamed: (field) => all.some(({ component }) => component?.path === field),
    isFile: (file) => 'text' in read(file, undefined, 'disk'),
    note: (kind, text) => reader.note({ path: setting.path, kind, text, isSet: true }),
  };
}

function expanded(
  short: ShortName,
  setting: Setting,
  context: ShortNameContext,
  reader: Reports,
): Setting[] {
  const { value } = setting;
  try {
    if (textOf(value) === '') throw new ShortValueError('a single value is expected');
    if (short.needsKubernetes && !hasKubernetes(context.tree))
      throw new ShortValueError('this scenario has no Kubernetes, only etcd');
    return settingsOf(short.expand(textOf(value), context), setting);
  } catch (error) {
    if (!(error instanceof ShortValueError)) throw error;
    const { typos = [], ...own } = error.details;
    const details = {
      expected: `such as ${short.examples.join(', ')}`,
      nearest: typos.join(' or '),
      ...own,
    };
    reader.problem('WT1006', short.name, value.span, error.message, details);
    return [];
  }
}

/** The ordinary fields that a setting stands for. */
function fieldsOf(
  setting: NamedSetting,
  tree: MapNode,
  all: readonly NamedSetting[],
  reader: Reports,
): Setting[] {
  const { short, component, value, replaced } = setting;
  if (component !== undefined) {
    const text = textOf(value);
    const own = text === '' ? value : scalar(inOwnUnit(component, text), value.span);
    const paths = pathsOf(component, tree);
    if (paths.length === 0) {
      const text = `kube-proxy.mode=${component.mode} before it`;
      reader.note({ path: setting.path, kind: 'without-effect', text, isSet: true });
    }
    return paths.map((path) => ({ ...setting, path, value: own }));
  }
  if (short === undefined) return [setting];
  const fields = expanded(short, setting, contextOf(setting, tree, all, reader), reader);
  return replaced
    ? fields.filter(({ path }) => replaced.some((one) => isInside(path, one)))
    : fields;
}

interface AppliedSetting {
  readonly setting: NamedSetting;
  readonly fields: readonly Setting[];
}

class SettingsApplier {
  tree: MapNode;
  /** The names of the settings whose field a later one has set again. */
  readonly overruled = new Set<string>();
  readonly #group: Group;
  readonly #reader: Reports;
  /** The setting that each value of the tree is from. */
  readonly #origins = new Map<DocumentNode, AppliedSetting>();
  /** For a setting, the later one that replaced a list or a group with its fields. */
  readonly #erasedBy = new Map<string, string>();

  constructor(root: MapNode, group: Group, reader: Reports) {
    this.tree = root;
    this.#group = group;
    this.#reader = reader;
  }

  apply(all: readonly NamedSetting[]): void {
    const failed: Setting[] = [];
    for (const setting of all) {
      const fields = fieldsOf(setting, this.tree, all, this.#reader);
      const before = this.tree;
      failed.push(...fields.filter((field) => !this.#set(field, false)));
      if (all.length > 1) this.#settle({ setting, fields }, before);
    }
    // A setting can name an item that a later short name adds.
    for (const field of failed) this.#set(field, true);
    const heartbeat = all.findLast(({ component }) => component?.path === HEARTBEAT_PATH);
    if (heartbeat !== undefined) {
      const timeout = fittingElectionTimeout(contextOf(heartbeat, this.tree, all, this.#reader));
      for (const field of settingsOf(timeout, heartbeat)) this.#set(field, true);
    }
    for (const [path, later] of this.#erasedBy) {
      const text = `to stand after ${later}, which replaces it`;
      this.#reader.note({ path, kind: 'without-effect', text, isSet: true });
    }
  }

  #set({ path, value, span }: Setting, reports: boolean): boolean {
    const result = setAtPath(this.tree, this.#group, path, value, span);
    if ('root' in result) this.tree = result.root;
    else if (reports)
      this.#reader.problem('WT1502', path, span, result.error.message, result.error);
    return 'root' in result;
  }

  /** Decides about the earlier settings that have lost a value to `later`. */
  #settle(later: AppliedSetting, before: MapNode): void {
    const { short, path } = later.setting;
    const added = onlyIn(this.tree, before);
    const losers = new Set(
      onlyIn(before, this.tree).flatMap((one) => this.#origins.get(one) ?? []),
    );
    for (const value of added) this.#origins.set(value, later);
    this.overruled.delete(path);
    this.#erasedBy.delete(path);
    for (const { setting, fields } of losers) {
      if (setting.path === path) continue;
      if (setting.short !== undefined) {
        if (short === undefined && fields.some((field) => isInside(field.path, path)))
          this.#erasedBy.set(setting.path, path);
        continue;
      }
      const without = this.tree;
      const isBack = fields.every((field) => this.#set(field, false));
      const isSameField = onlyIn(without, this.tree).some((value) => added.includes(value));
      // A short name stands for some fields of a group, and leaves the others as they were set.
      if (short !== undefined && isBack && !isSameField) continue;
      this.tree = without;
      if (isSameField) this.overruled.add(setting.path);
      else this.#erasedBy.set(setting.path, path);
    }
  }
}

/** Applies the settings in order, and reports a wrong path. A sweep varies those of `axes`. */
export function applySettings(
  root: MapNode,
  group: Group,
  settings: readonly Setting[],
  reader: Reader,
  axes: readonly Setting[] = [],
): MapNode {
  const applier = new SettingsApplier(root, group, reader);
  const named = settings.flatMap((one) => namedSettings(one, root, group, reader));
  applier.apply(inOrder(named));
  const { tree } = applier;
  const repairs = lostWaits(root, tree);
  const whole = repairs.length === 0 ? tree : applySettings(tree, group, repairs, reader);
  const namesOf = (some: readonly NamedSetting[]): string[] =>
    some.map(({ short, component, path }) => short?.name ?? component?.path ?? path);
  const varied = named.filter(({ path }) => axes.some((axis) => axis.path === path));
  reader.asked = {
    set: namesOf(named.filter((one) => !varied.includes(one))),
    varied: namesOf(varied),
  };
  reader.overruled = [...applier.overruled];
  return whole;
}
