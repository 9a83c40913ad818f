/** The reference page of the scenario fields. */

import { type UnitKind, unitWords } from '../spec/units/index.ts';
import { markdownTable } from '../src/report/render/markdown.ts';
import { etcdFlags, modelledFlags } from '../src/scenario/components/etcd-flags.ts';
import { distributionGroup } from '../src/scenario/fields/distribution.ts';
import { scenarioGroup } from '../src/scenario/fields/scenario.ts';
import { defaultOf, fileGroups, groupInside, typeOf } from '../src/scenario/help/explain.ts';
import { numberWords } from '../src/scenario/schema/descriptions.ts';
import type { Field, Group } from '../src/scenario/schema/field.ts';
import { fieldsUsedIn, guideTexts, subfieldsOf } from './guide-fields.ts';

/** A longer list of choices is left to `wavetank explain`. */
const CHOICES_MAX = 8;
/** A group of at most this many fields stands in the table of the only field that holds it. */
const INLINE_FIELDS_MAX = 10;
/** Each of these keeps its section: another page links to it, or its text needs its heading. */
const OWN_SECTION = ['service', 'observed', 'crds', 'benchmark', 'load client', 'agent client'];
/** These groups repeat the fields of another, and refer to it. */
const COPIES = ['base', 'times'];
/** A group refers to an earlier one if they have at least this many fields in common. */
const SHARED_FIELDS_MIN = 5;

/** A field names the fault or load types that take it, if they are at most this many. */
const USES_MAX = 3;
const HEADS = ['field', 'type (default)', 'meaning'];

type Entry = readonly [name: string, field: Field];
/** Whether a field of a group stands under "Common fields". */
type IsCommon = (group: Group, name: string) => boolean;

const code = (text: string): string => (text === '' ? '' : `\`${text}\``);
const codes = (names: readonly string[]): string => names.map(code).join(', ');
const cell = (text: string): string => text.replace(/\|/g, '\\|').replace(/\n/g, ' ');
const link = ({ name }: Group): string => `[${name}](#${name.toLowerCase().replaceAll(' ', '-')})`;
const table = (heads: readonly string[], rows: readonly string[][]): string =>
  markdownTable(heads, rows).join('\n');

/**
 * Lists each group once, depth first, with the first path to it. Size and duration distributions
 * share one entry.
 */
function groupPaths(): Map<Group, string> {
  const paths = new Map<Group, string>();
  const visit = (met: Group, path: string): void => {
    const group: Group = met.name === 'sizeDistribution' ? distributionGroup('duration') : met;
    if (paths.keys().some((known) => known.name === group.name)) return;
    paths.set(group, path);
    for (const [name, field] of Object.entries(group.fields)) {
      const inside = groupInside(field);
      if (inside !== null) visit(inside, `${path}.${name}`);
    }
  };
  for (const root of fileGroups) visit(root, root.name);
  return paths;
}

const PATHS = groupPaths();
const GROUPS = [...PATHS.keys()];

const sharedNames = (a: Group, b: Group): string[] =>
  Object.keys(a.fields).filter(
    (name) =>
      Object.hasOwn(b.fields, name) && b.fields[name].description === a.fields[name].description,
  );

/** The groups that refer to another, or that another refers to. They need a section. */
const SHARING = new Set(
  GROUPS.filter((group) =>
    GROUPS.some(
      (other) => other !== group && sharedNames(group, other).length >= SHARED_FIELDS_MIN,
    ),
  ).map(({ name }) => name),
);

function isInline({ name, fields }: Group): boolean {
  const holders = GROUPS.filter((group) => !COPIES.includes(group.name))
    .flatMap((group) => Object.values(group.fields))
    .filter((field) => subfieldsOf(field)?.name === name);
  if (holders.length !== 1 || [...OWN_SECTION, ...COPIES].includes(name)) return false;
  return Object.keys(fields).length <= INLINE_FIELDS_MAX && !SHARING.has(name);
}

function sentencesOf(text: string): string[] {
  return text.split(/(?<=\.) /);
}

/**
 * The first sentence without a closing example or reason, and the sentences that go on to describe
 * further choices, as in "shared: ...".
 */
function shortMeaning({ description }: Field): string {
  const [first, ...rest] = sentencesOf(description);
  const isChoice = (sentence: string): boolean => /^[\w-]+: /.test(sentence);
  return [
    first.replace(/, (such as|as in|so that) .*/, '.'),
    ...(isChoice(first) ? rest.filter(isChoice) : []),
  ].join(' ');
}

function typeCell(field: Field): string {
  if (field.names === 'target') return '[target](../models/faults.md#targets)';
  const group = subfieldsOf(field);
  switch (field.type) {
    case 'distribution':
      return `[distribution](#distribution)${field.unit === 'bytes' ? ' of sizes' : ''}`;
    case 'group':
      return group === null || isInline(group) ? 'fields' : link(group);
    case 'list':
    case 'map': {
      const item = field.item === undefined ? 'fields' : typeCell(field.item);
      if (field.type === 'map') return `${field.keys ?? 'name'}: ${item}`;
      return `\\[${item}]`;
    }
    case 'enum': {
      const values = field.values ?? [];
      if (values.length > CHOICES_MAX) return 'choice';
      return `${values.join(', ')}${field.or ? `, or ${field.or}` : ''}`;
    }
    case 'string':
      return 'text';
    case 'boolean':
    case 'names':
    case 'flags':
    case 'pair':
    case 'any':
      return field.type;
    case 'groups':
      return '\\[names]';
  }
  if (field.type !== 'integer' && !Object.hasOwn(unitWords, field.type)) return typeOf(field);
  const words = numberWords(field);
  return [field.type, ...(words.length > CHOICES_MAX ? ['choice'] : words)].join(', ');
}

function defaultCell(field: Field): string {
  const isLiteral = field.required !== true && field.defaultNote === undefined && field.default;
  if (!isLiteral) return defaultOf(field);
  const lognormal = /^{ lognormal: { p50: (\S+), p99: (\S+) } }$/.exec(defaultOf(field));
  return lognormal ? `p50 ${lognormal[1]}, p99 ${lognormal[2]}` : code(defaultOf(field));
}

function row(name: string, field: Field, meaning: string): string[] {
  const type = typeCell(field);
  const standard = `\\${defaultOf(field)}` === type ? 'all' : defaultCell(field);
  const words = type.split(', ');
  const isWord = (word: string): boolean => word === defaultOf(field);
  const withDefault = words.some(isWord)
    ? words.map((word) => (isWord(word) ? `**${word}**` : word)).join(', ')
    : `${type} (${standard})`;
  return [code(name), standard === '' ? type : withDefault, meaning].map(cell);
}

/** The row of a field, and those of its inline group. */
function rowsOf([name, field]: Entry, isCommon: IsCommon): string[][] {
  const meaning = shortMeaning(field);
  const uses = field.only ?? [];
  const needsUses = uses.length <= USES_MAX && uses.some((use) => !meaning.includes(use));
  const text = needsUses ? `${codes(uses)}: ${meaning}` : meaning;
  const group = subfieldsOf(field);
  if (group === null || !isInline(group)) return [row(name, field, text)];
  const further = [...sentencesOf(group.description).slice(1), ...rulesOf(group)];
  const own = row(name, field, [text, ...further].join(' '));
  const inner = Object.entries(group.fields)
    .filter(([subname]) => !isCommon(group, subname))
    .flatMap(([subname, subfield]) => rowsOf([`${name}.${subname}`, subfield], isCommon));
  return [own, ...inner];
}

function fieldTable(entries: readonly Entry[], isCommon: IsCommon): string[] {
  const all = entries.flatMap((entry) => rowsOf(entry, isCommon));
  // Fields that several inline groups share, such as their probes, have one row.
  const keyOf = ([path, type, meaning]: string[]): string =>
    meaning.split(' ').length > 3 ? `${path.split('.').at(-1)} ${type} ${meaning}` : path;
  const rows = [...Map.groupBy(all, keyOf).values()].map((same) => [
    same.map(([path]) => path).join(', '),
    ...same[0].slice(1),
  ]);
  return rows.length === 0 ? [] : [table(HEADS, rows)];
}

function rulesOf({ shorthand, wordShorthand, listShorthand, choose }: Group): string[] {
  const among = choose?.among ?? [];
  const alternatives = among.length > CHOICES_MAX ? 'the alternatives' : codes(among);
  return [
    shorthand && `A single value sets ${code(shorthand)}.`,
    wordShorthand && `A value other than true or false sets ${code(wordShorthand)}.`,
    listShorthand && `A list sets ${code(listShorthand)}.`,
    choose && `Set ${choose.required ? 'exactly' : 'at most'} one of ${alternatives}.`,
  ].filter((rule) => rule !== undefined);
}

/** The earlier group that has the most fields of this one, and the names of those fields. */
function closestEarlier(group: Group): { earlier: Group; shared: string[] } | undefined {
  const printed = (field: Field): string => `${typeCell(field)} ${field.description}`;
  const isShared = (earlier: Group, name: string): boolean =>
    Object.hasOwn(earlier.fields, name) &&
    printed(earlier.fields[name]) === printed(group.fields[name]);
  return GROUPS.slice(0, GROUPS.indexOf(group))
    .map((earlier) => ({
      earlier,
      shared: Object.keys(group.fields).filter((name) => isShared(earlier, name)),
    }))
    .filter(({ shared }) => shared.length >= SHARED_FIELDS_MIN)
    .sort((a, b) => b.shared.length - a.shared.length)[0];
}

function sharedSentences(group: Group, earlier: Group, shared: readonly string[]): string[] {
  const lacking = Object.keys(earlier.fields).filter((name) => !shared.includes(name));
  const except = lacking.length === 0 ? '' : `, except ${codes(lacking)}`;
  const defaults = shared
    .filter((name) => defaultOf(group.fields[name]) !== defaultOf(earlier.fields[name]))
    .map((name) => `${code(name)} ${defaultCell(group.fields[name]) || 'none'}`);
  return [
    lacking.length > shared.length
      ? `It has these fields of ${link(earlier)}: ${codes(shared)}.`
      : `It has the fields of ${link(earlier)}${except}.`,
    ...(defaults.length === 0 ? [] : [`Other defaults: ${defaults.join(', ')}.`]),
  ];
}

/** The field that holds a group describes it, so the section adds only further sentences. */
function introduction(group: Group): string {
  if (fileGroups.includes(group)) return group.description;
  const path = PATHS.get(group)?.replace(/^scenario\./, '') ?? '';
  return [`At ${code(path)}.`, ...sentencesOf(group.description).slice(1)].join(' ');
}

function groupSection(group: Group, isCommon: IsCommon): string[] {
  const closest = closestEarlier(group);
  const own = Object.entries(group.fields).filter(([name]) => !closest?.shared.includes(name));
  // Many alternatives, such as the types of fault, have a table of their own, and none is left out.
  const among = group.choose?.among ?? [];
  const isListed = (name: string): boolean => among.length > CHOICES_MAX && among.includes(name);
  const alternatives = own.filter(([name]) => isListed(name));
  const leading = own.map(([name]) => name).filter((name) => isCommon(group, name));
  const others = own.filter(([name]) => !isListed(name) && !leading.includes(name));
  const text = [
    introduction(group),
    ...(closest ? sharedSentences(group, closest.earlier, closest.shared) : []),
    ...(leading.length > 0 ? [`[Common fields](#common-fields): ${codes(leading)}.`] : []),
    ...rulesOf(group),
  ];
  const hasBoth = alternatives.length > 0 && others.length > 0;
  return [
    `### ${group.name}`,
    text.join('\n'),
    ...fieldTable(alternatives, isCommon),
    ...(hasBoth ? ['Further fields:'] : []),
    ...fieldTable(others, isCommon),
  ];
}

interface PlacedField {
  readonly path: string;
  readonly group: Group;
  readonly name: string;
}

/** The fields at these paths that hold a value, in the order of the schema. */
function fieldsAt(paths: ReadonlySet<string>, group: Group, above = ''): PlacedField[] {
  return Object.entries(group.fields).flatMap(([name, field]) => {
    const path = above + name;
    const inside = subfieldsOf(field);
    if (inside === null) return paths.has(path) ? [{ path, group, name }] : [];
    return fieldsAt(paths, inside, `${path}.`);
  });
}

const expressions = `## Expressions

An expectation is a statistic, an operator and a value, as in \`rate >= 900/s\`. The field
\`thresholds.expect\` above lists them, and any quantile works. A metric is a name with labels in
Prometheus syntax: \`wavetank_client_requests{op="put"}\`.

| window | from | to |
|---|---|---|
| \`all\` | end of the warm-up | horizon |
| \`before(fault)\` | end of the warm-up | start of the fault |
| \`during(fault)\` | start of the fault | its end |
| \`after(fault)\` | end of the fault, or its start if it never ends | horizon |
| \`10s..40s\`, \`10s..\` | the first time | the second, or the horizon |

An offset moves the edge at the fault: \`after(stall)+10s\`, \`before(stall)-1s\`. A repeating fault
lasts from its first start to its last end.`;

const paths =
  '## Paths\n\n`-s PATH=VALUE`, sweep axes and `wavetank explain PATH` use the same dotted ' +
  'paths. Select a list\nitem by name or index: `workload.writers.rate` or ' +
  '`workload[0].rate`. Put names that contain dots\nin brackets: ' +
  '`hosts["a.example.com"].cores`. The value is YAML:\n`-s etcd.disk.fsync.constant=25ms`, ' +
  "`-s 'faults=[]'`. Setting one of several alternative fields\nremoves the others. " +
  '`hosts.+etcd/0.cores=8` adds the item `etcd/0` if the list does not have it.';

function valueSection(): string[] {
  const kinds: readonly UnitKind[] = [
    'duration',
    'bytes',
    'rate',
    'ratio',
    'ppm',
    'bandwidth',
    'cpu',
  ];
  return [
    '## Values',
    'A number needs a unit unless its field implies one: `25` is no duration. Durations can be\n' +
      'compound, as in `1m30s`. `unlimited` and `forever` mean no limit.',
    [
      ...kinds.map((kind) => `- ${kind}: ${unitWords[kind].replace(/^.*? such as /, '')}`),
      '- \\[text]: a list of that type; `key: text` is a mapping',
      '- names: a name, or a list of names; pair: a list of two names',
      '- flags: a mapping of flags to their values',
      '- choice: one of the names that `wavetank explain PATH` lists',
      '- a default is in parentheses or bold; one with a p50 and a p99 is lognormal',
    ].join('\n'),
  ];
}

function flagSection(): string[] {
  const rows = Object.entries(modelledFlags).map(([name, { text, value }]) => {
    const flag = etcdFlags.get(name);
    return [code(name), `${flag?.since}–${flag?.until}`, code(value), cell(text)];
  });
  const others = [...etcdFlags.keys()].filter((name) => !Object.hasOwn(modelledFlags, name));
  return [
    '## etcd flags',
    "Set flags under `etcd.extraArgs`, in etcd's own units. These flags are modelled:",
    table(['flag', 'versions', 'default', 'meaning'], rows),
    `etcd's other ${others.length} flags are accepted and have no effect, which the answer reports.\n` +
      '`wavetank explain FLAG` prints the versions that have a flag.',
  ];
}

export function scenarioPage(): string[] {
  const used = fieldsAt(new Set(guideTexts().flatMap(fieldsUsedIn)), scenarioGroup);
  const indexOf = (group: Group, name: string): number =>
    used.findIndex((one) => one.group.name === group.name && one.name === name);
  const leading = used.filter(({ group, name }, i) => indexOf(group, name) === i);
  const isCommon: IsCommon = (group, name) => indexOf(group, name) >= 0;
  return [
    '# Scenario files',
    'This page has every field. `wavetank explain PATH` adds the full description, the range, an\n' +
      "example, the conditions of an effect and the real component's flag. `wavetank schema` prints the\n" +
      'JSON Schema for editors.',
    '[Common fields](#common-fields) · [values](#values) · [paths](#paths) ·\n' +
      '[expressions](#expressions) · [etcd](#etcd) · [Kubernetes](#kubernetes) · [loads](#load) ·\n' +
      '[faults](#fault) · [experiments](#experiment) · [etcd flags](#etcd-flags)',
    '## Common fields',
    'The guides use these fields, and [short names](short-names.md#short-names) set the most\n' +
      'frequent ones. The paths leave out [the names of list items](#paths).',
    table(
      HEADS,
      leading.map(({ path, group: { fields }, name }) =>
        row(path, fields[name], fields[name].description),
      ),
    ),
    ...valueSection(),
    paths,
    expressions,
    '## Other fields',
    ...GROUPS.filter((group) => !isInline(group)).flatMap((group) => groupSection(group, isCommon)),
    ...flagSection(),
  ];
}
