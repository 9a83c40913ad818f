/** Applies settings to a scenario's tree, and expands the short names among them. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { formatUnit, parseUnit } from '../../../spec/units/index.ts';
import { mapNode, scalar } from '../axis-text.ts';
import { defaultWarmupNs } from '../build.ts';
import type { DocumentNode, MapNode } from '../document.ts';
import type { Group } from '../field.ts';
import { AUTO_HORIZON_NS } from '../horizon.ts';
import { lostWaits } from '../lost-waits.ts';
import { isInside, setAtPath } from '../path.ts';
import type { SourceSpan } from '../problem.ts';
import type { Reader } from '../read.ts';
import type { Setting } from '../sweep.ts';
import { inOwnUnit, pathsOf } from './components.ts';
import { fittingElectionTimeout, HEARTBEAT_PATH } from './links.ts';
import { inOrder, type NamedSetting, namedSetting, namesFirst } from './named-settings.ts';
import {
  type Expansion,
  type FieldValue,
  hasKubernetes,
  type ShortName,
  type ShortNameContext,
  ShortValueError,
  textAt,
  textOf,
} from './short-name.ts';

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
    if (text === 'auto') return AUTO_HORIZON_NS.min;
    return 'value' in parsed ? parsed.value : undefined;
  });
  return (warmupNs ?? defaultWarmupNs(horizonNs ?? Infinity)) + NS_PER_S;
}

function contextOf(
  setting: NamedSetting,
  tree: MapNode,
  all: readonly NamedSetting[],
  reader: Reports,
): ShortNameContext {
  const { profiles, reader: read, hasFormerDefaults } = reader.options;
  const earlier = all
    .slice(0, all.indexOf(setting))
    .filter(({ short, component }) => !short && !component);
  return {
    tree,
    start: formatUnit('duration', startNsOf(tree, all)),
    profiles,
    hasFormerDefaults,
    given: (name) => {
      const other = all.findLast(({ short }) => short?.name === name);
      return other && textOf(other.value);
    },
    earlier: Object.fromEntries(earlier.map(({ path, value }) => [path, value])),
    isNamed: (field) => all.some(({ component }) => component?.path === field),
    isFile: (file) => 'text' in read(file, undefined, 'disk'),
    note: (kind, text) => reader.note({ path: setting.path, kind, text }),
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
      reader.note({ path: setting.path, kind: 'without-effect', text });
    }
    return paths.map((path) => ({ ...setting, path, value: own }));
  }
  if (short === undefined) return [setting];
  const fields = expanded(short, setting, contextOf(setting, tree, all, reader), reader);
  return replaced
    ? fields.filter(({ path }) => replaced.some((one) => isInside(path, one)))
    : fields;
}

class SettingsApplier {
  tree: MapNode;
  readonly #group: Group;
  readonly #reader: Reports;
  /** The fields that each short name has set, and that no later setting has replaced. */
  readonly #ofShortNames = new Map<string, string[]>();
  /** For each short name, the later setting that replaced a list or a group with its fields. */
  readonly #replacedBy = new Map<string, string>();

  constructor(root: MapNode, group: Group, reader: Reports) {
    this.tree = root;
    this.#group = group;
    this.#reader = reader;
  }

  apply(all: readonly NamedSetting[]): void {
    const failed: Setting[] = [];
    for (const setting of all) {
      const fields = fieldsOf(setting, this.tree, all, this.#reader);
      failed.push(...fields.filter((field) => !this.#set(field, false)));
      this.#track(setting, fields);
    }
    // A setting can name an item that a later short name adds.
    for (const field of failed) this.#set(field, true);
    const heartbeat = all.findLast(({ component }) => component?.path === HEARTBEAT_PATH);
    if (heartbeat !== undefined) {
      const timeout = fittingElectionTimeout(contextOf(heartbeat, this.tree, all, this.#reader));
      for (const field of settingsOf(timeout, heartbeat)) this.#set(field, true);
    }
    for (const [path, later] of this.#replacedBy) {
      const text = `the later setting ${later} replaces what it set there`;
      this.#reader.note({ path, kind: 'approximated', text });
    }
  }

  #set({ path, value, span }: Setting, reports: boolean): boolean {
    const result = setAtPath(this.tree, this.#group, path, value, span);
    if ('root' in result) this.tree = result.root;
    else if (reports)
      this.#reader.problem('WT1502', path, span, result.error.message, result.error);
    return 'root' in result;
  }

  #track({ short, path }: NamedSetting, fields: readonly Setting[]): void {
    if (short !== undefined) {
      const earlier = this.#ofShortNames.get(short.name) ?? [];
      this.#ofShortNames.set(short.name, [...earlier, ...fields.map((field) => field.path)]);
      this.#replacedBy.delete(short.name);
      return;
    }
    for (const [name, paths] of this.#ofShortNames)
      if (paths.some((one) => isInside(one, path))) this.#replacedBy.set(name, path);
  }
}

/** The settings in order, or with their short names first if only that order applies. */
function applicableOrder(
  root: MapNode,
  group: Group,
  named: readonly NamedSetting[],
  reader: Reader,
): NamedSetting[] {
  const applies = (all: readonly NamedSetting[]): boolean => {
    let problems = 0;
    const trial = { options: reader.options, problem: () => problems++, note: () => {} };
    new SettingsApplier(root, group, trial).apply(all);
    return problems === 0;
  };
  const [usual, other] = [inOrder(named), namesFirst(named)];
  const moved = other.find((one, i) => one.path !== usual[i].path);
  if (moved === undefined || applies(usual) || !applies(other)) return usual;
  const text = 'it applies before an earlier setting, because a later one needs that';
  reader.note({ path: moved.path, kind: 'approximated', text });
  return other;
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
  const named = settings.flatMap((one) => namedSetting(one, root, group, reader) ?? []);
  applier.apply(applicableOrder(root, group, named, reader));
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
  return whole;
}
