/** Finds what an unknown name can mean. Every word of the name must be part of the meaning. */
import { groupsBy } from '../../../engine/core/index.ts';
import { scenarioGroup } from '../fields/scenario.ts';
import { allPaths } from '../help/explain.ts';
import {
  type ComponentSetting,
  componentSettings,
  namesOfComponent,
  settingsNamed,
} from '../short-names/components.ts';
import type { ShortName } from '../short-names/short-name.ts';
import { SHORT_NAMES } from '../short-names/table.ts';
import { fold, typosOf } from '../syntax/nearest.ts';
import type { Problem } from '../syntax/problem.ts';

/** A setting that the user may have meant. */
export interface SettingReading {
  readonly path: string;
  readonly value: string;
  /** What it sets, if its name differs from the user's. */
  readonly meaning?: string;
}

type Name = Omit<SettingReading, 'value'>;

/** These fields record a real cluster's figures, and do not change the cluster. */
const OBSERVED = 'kubernetes.calibration.';
const OF_ANY_NAME = ['kubernetes', 'k8s', 'cluster'];
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['worker', 'node'],
  ['k8s', 'kubernetes'],
  ['ram', 'memory'],
  ['mem', 'memory'],
  ['vcpu', 'cpu'],
  ['duration', 'horizon'],
]);
/** Other single words, such as `rate` or `deployment`, are in flags that have another subject. */
const DISTINCTIVE_WORDS = ['qps', 'heartbeat', 'quota', 'inflight'];
/** A percentile belongs in the value of `disk`. */
const PERCENTILE = /(?<![a-z])[pP](\d{2}(?:\.?\d{1,2})?)(?!\d)|P(\d{2,4})$/;

function firstClause(description: string): string {
  return description.split(/[:.;](?: |$)/)[0];
}

function ofShortName({ name, description }: ShortName): Name {
  return { path: name, meaning: firstClause(description) };
}

function ofComponent(setting: ComponentSetting): Name {
  const { component, name } = setting;
  const path = settingsNamed(name).length === 1 ? name : `${component}.${name}`;
  return { path, meaning: `${name} of ${component}` };
}

/** Whether the name consists of words for the short name, and of words that qualify them. */
function describes(written: string, { name, guesses, qualifiers = [] }: ShortName): boolean {
  const anyOf = (words: readonly string[]): string => `(?:${words.map(fold).join('|')})`;
  const own = anyOf([name, ...guesses]);
  const others = anyOf([...qualifiers, ...OF_ANY_NAME]);
  return new RegExp(`^${others}*${own}(?:${own}|${others})*$`).test(fold(written));
}

/** kubeAPIQPS has kube, api and qps. Plurals count as singulars. */
function wordsOf(name: string): string[] {
  const words =
    name.replace(/API(?=[A-Z])/g, 'Api').match(/k8s|[A-Z]+(?![a-z])|[A-Z]?[a-z\d]+/g) ?? [];
  return words.map((word) => word.toLowerCase().replace(/(?<=.[^ps8])s$/, ''));
}

/** The fields outside lists, and those of the first node group. */
function plainFields(): Name[] {
  const ofComponents = new Set(componentSettings().map(({ path }) => path));
  return allPaths(scenarioGroup)
    .filter(({ path, field }) => field.type !== 'group' && !ofComponents.has(path))
    .map(({ path, field }) => ({
      path: path.replace('nodeGroups[]', 'nodeGroups[0]'),
      meaning: firstClause(field.description),
    }))
    .filter(({ path }) => !/\[]|\*/.test(path) && !path.startsWith(OBSERVED));
}

function fieldsWithWords(written: string): Name[] {
  const words = wordsOf(written).map((word) => SYNONYMS.get(word) ?? word);
  const fitting = plainFields().filter(({ path }) => {
    const own = wordsOf(path.slice(path.lastIndexOf('.') + 1));
    const all = wordsOf(path);
    return own.every((word) => words.includes(word)) && words.every((word) => all.includes(word));
  });
  // etcd.disk.iops stands for etcd.walDisk.iops too.
  return groupsBy(fitting, ({ meaning }) => `${meaning}`).map(([first]) => first);
}

function componentsWithWords(written: string): Name[] {
  const words = wordsOf(written);
  if (words.length === 1 && !DISTINCTIVE_WORDS.includes(words[0])) return [];
  const fits = ({ component, name }: ComponentSetting): boolean => {
    const own = wordsOf(name);
    const all = [...own, ...namesOfComponent(component).flatMap(wordsOf), 'api', 'server'];
    const isSpecific = (word: string): boolean => !['kube', 'api', 'etcd'].includes(word);
    return (
      words.every((word) => all.includes(word)) &&
      words.some((word) => isSpecific(word) && own.includes(word))
    );
  };
  return componentSettings().filter(fits).map(ofComponent);
}

function typos(written: string): Name[] {
  const settings = componentSettings();
  const near = typosOf(
    written,
    [...SHORT_NAMES, ...settings].map(({ name }) => name),
  );
  return [
    ...SHORT_NAMES.filter(({ name }) => near.includes(name)).map(ofShortName),
    ...settings.filter(({ name }) => near.includes(name)).map(ofComponent),
  ];
}

/** The same path, with a typo fixed, in the right case, or under `kubernetes`. */
function respelled(written: string, { nearest }: Problem): Name[] {
  const steps = written.split('.').map((step) => typosOf(step, [nearest])[0] ?? step);
  const fields = plainFields().filter(({ path }) => fold(path) === fold(written));
  const isShort = ({ name }: ShortName): boolean => fold(name) === fold(written);
  return [{ path: steps.join('.') }, ...fields, ...SHORT_NAMES.filter(isShort).map(ofShortName)];
}

/** Groups of readings, the closest first. A later group matters only if no earlier one is valid. */
export function nameReadings(written: string, value: string, problem: Problem): SettingReading[][] {
  const described = SHORT_NAMES.filter((one) => describes(written, one));
  // The name exists and its value is wrong. Only a short name for the same field can take that.
  if (problem.code !== 'WT1502')
    return written.includes('.') ? [described.map((one) => ({ ...ofShortName(one), value }))] : [];
  const [label = '', digits, capital] = PERCENTILE.exec(written) ?? [];
  const rest = written.replace(label, '');
  const disk = SHORT_NAMES.filter(
    (one) => one.name === 'disk' && (fold(rest) === '' || describes(rest, one)),
  );
  if (label !== '' && disk.length > 0)
    return [[{ ...ofShortName(disk[0]), value: `p${digits ?? capital}:${value}` }]];
  const groups = [
    [...respelled(written, problem), ...settingsNamed(written).map(ofComponent)],
    described.map(ofShortName),
    written.includes('.') ? [{ path: `kubernetes.${written}` }] : [],
    [...fieldsWithWords(written), ...componentsWithWords(written)],
    typos(written),
  ];
  return groups.map((names) =>
    names.filter(({ path }) => path !== written).map((name) => ({ ...name, value })),
  );
}
