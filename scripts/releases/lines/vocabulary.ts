/** Asks a release what it offers: its help, lists, schema, manual and examples. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { filesIn } from '../outcome.ts';
import type { BuildProcess } from './build-process.ts';
import { type Command, commandNames, commandOf } from './help.ts';
import { type Field, fieldsOf, isMap, type Tree } from './tree.ts';

export interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly type?: unknown;
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly default?: unknown;
  readonly examples?: readonly unknown[];
}

/** Values by the name of a flag or a setting. */
export type Values = ReadonlyMap<string, readonly string[]>;

export interface Vocabulary {
  readonly commands: readonly Command[];
  /** A name for each command line in its help and manual. */
  readonly shownCommands: readonly string[];
  readonly clusters: readonly string[];
  /** The paths of its example scenarios. */
  readonly examples: readonly string[];
  readonly schema: Schema;
  /** Its example scenarios and the bases of its experiments. */
  readonly scenarios: readonly Tree[];
  /** The fields that many of those set. A list is one field. */
  readonly commonFields: Values;
  /** What its help and manual give after `-s`, `@` and `--vary`. */
  readonly shownSettings: Values;
  readonly shortNames: Values;
  readonly shownFlags: Values;
}

const CPU_SECONDS_MAX = 120;
const COMMON_SHARE = 0.25;
const HEAD = ['apiVersion', 'kind', 'metadata'];
const SETTING = /(?:-s |--vary |@|`)'?([a-zA-Z][\w./+[\]-]*)=([^\s'`@]+)/g;
const FLAG_VALUE = /(?<= )(--[a-z-]+) (?:'([^']+)'|(\w[^\s`]*))/g;

function grouped(pairs: readonly (readonly [name: string, value: string])[]): Values {
  const groups = new Map<string, string[]>();
  for (const [name, value] of pairs) groups.set(name, [...(groups.get(name) ?? []), value]);
  return groups;
}

function textsIn(root: string, folder: string, pattern: RegExp): [path: string, text: string][] {
  return filesIn(join(root, folder))
    .filter((path) => pattern.test(path))
    .map((path) => [`${folder}/${path}`, readFileSync(join(root, folder, path), 'utf8')]);
}

function bodyOf(text: string): Tree[] {
  const file = parse(text, { merge: true });
  const scenario = file.kind === 'Scenario' ? file : file.base;
  if (!isMap(scenario)) return [];
  return [Object.fromEntries(Object.entries(scenario).filter(([key]) => !HEAD.includes(key)))];
}

function commonFieldsOf(scenarios: readonly Tree[]): Values {
  const fields: Field[] = scenarios.flatMap((scenario) =>
    fieldsOf(scenario, { entersLists: false }),
  );
  const all = grouped(fields.map(({ path, text }) => [path, text]));
  return new Map([...all].filter(([, values]) => values.length >= COMMON_SHARE * scenarios.length));
}

/** An axis or a range gives each of its values. */
function settingsIn(text: string): [path: string, value: string][] {
  return [...text.matchAll(SETTING)].flatMap(([, path, values]) =>
    (/^[[{]/.test(values) ? [values] : values.split(/,|\.\./))
      .filter(Boolean)
      .map((value): [string, string] => [path, value]),
  );
}

function listedNames(list: string): [name: string, value: string][] {
  return [...list.matchAll(/^ {2}(\w+) .*Such as (.*)$/gm)].flatMap(([, name, values]) =>
    values.split(/ {2,}/).map((value): [string, string] => [name, value]),
  );
}

export async function vocabularyOf(build: BuildProcess): Promise<Vocabulary> {
  const { root } = build;
  const printed = async (...argv: string[]): Promise<string> => {
    const reply = await build.ask(argv, CPU_SECONDS_MAX);
    if (reply === undefined) throw new Error(`The release does not answer: ${argv.join(' ')}`);
    return reply.out;
  };
  const helps = new Map<string, string>();
  for (const name of commandNames(await printed('--help', '--all')))
    helps.set(name, await printed(name, '--help'));
  const manual = [
    ...helps.values(),
    readFileSync(join(root, 'README.md'), 'utf8'),
    ...textsIn(root, 'docs', /^(guide|reference)\/.*\.md$/).map(([, text]) => text),
  ].join('\n');
  const examples = textsIn(root, 'examples', /^[^/]+\.yaml$/);
  const experiments = textsIn(root, 'experiments', /experiment\.yaml$/);
  const scenarios = [...examples, ...experiments].flatMap(([, text]) => bodyOf(text));
  const schema: Schema = JSON.parse(await printed('schema'));
  const topFields = Object.keys(schema.$defs?.scenario.properties ?? {});
  const isField = ([path]: [string, string]): boolean => topFields.includes(path.split(/[.[]/)[0]);
  const shown = settingsIn(manual);
  // Before `list names`, only the manual had the short names. The release knows which are real.
  const names = listedNames(await printed('list', 'names'));
  for (const setting of shown.filter((one) => !isField(one))) {
    const reply = await build.ask(
      ['validate', 'cluster.yaml', '-s', setting.join('=')],
      CPU_SECONDS_MAX,
    );
    if (reply?.code === 0) names.push(setting);
  }
  const flags = [...manual.matchAll(FLAG_VALUE)];
  return {
    commands: [...helps].map(([name, help]) => commandOf(name, help)),
    shownCommands: manual.match(/(?<=wavetank )[a-z-]+/g) ?? [],
    clusters: (await printed('list', 'clusters')).match(/(?<=^ {2})\S+/gm) ?? [],
    examples: examples.map(([path]) => path),
    schema,
    scenarios,
    commonFields: commonFieldsOf(scenarios),
    shownSettings: grouped(shown.filter(isField)),
    shortNames: grouped(names),
    shownFlags: grouped(flags.map(([, flag, quoted, bare]) => [flag, quoted ?? bare])),
  };
}
