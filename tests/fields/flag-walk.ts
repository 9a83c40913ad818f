/** Walks every accepted flag, and the names in the flags that take lists. */
import * as assert from 'node:assert/strict';
import { flagRule, flagVersions, hasFlag } from '../../spec/limits/index.ts';
import { etcdFlags } from '../../src/scenario/components/etcd-flags.ts';
import { flagNamesOf } from '../../src/scenario/components/kubernetes-flags.ts';
import { flagsWithoutEffectIn } from '../../src/scenario/resolve/unread-values.ts';
import { SCENES } from './cases.ts';
import { COMPONENTS, FLAG_CASES, IGNORED_ITEMS, LIMIT_CASES } from './flag-cases.ts';
import { baselineOf, failuresIn, isNamedInNote, parse, scenarioOf, settingsOf } from './runs.ts';
import { CLUSTER } from './scenes.ts';

const VALUES = { bool: 'true', uint: '7', int: '7', duration: '7s', string: 'other' };

interface Flag {
  /** The component's field in a scenario. */
  readonly section: string;
  readonly flag: string;
  readonly value: string;
  readonly scene: string;
}

/** Values of flags that take only some words. */
const WORDS: Readonly<Record<string, string>> = {
  'authorization-mode': 'AlwaysAllow',
  'enable-admission-plugins': 'AlwaysPullImages',
  'feature-gates': 'AllAlpha=true',
  'initial-cluster-state': 'existing',
  'log-level': 'warn',
};

/** A value that the real component accepts. */
function acceptedValue(flag: string): string {
  const rule = flagRule(flag);
  if (rule === undefined) return WORDS[flag] ?? 'Other=true';
  if (rule.type === 'ports') return '30000-30001';
  if (rule.type === 'choice') return rule.among.at(-1)!;
  return rule.type === 'float' ? '0.01' : VALUES[rule.type];
}

/** The version closest to 1.35 that has the flag. */
function minorWith(flag: string): number {
  const { since, until } = flagVersions(flag);
  return Math.min(until, Math.max(since, 35));
}

const FLAGS: readonly Flag[] = [
  ...[...etcdFlags.values()].map(({ name, type, until }) => ({
    section: 'etcd',
    flag: name,
    value: WORDS[name] ?? VALUES[type],
    scene: `etcd.version="${until}"`,
  })),
  ...COMPONENTS.flatMap(({ name, section, scene }) =>
    flagNamesOf(name)
      .filter((flag) => hasFlag(name, flag, minorWith(flag)))
      .map((flag) => ({
        section,
        flag,
        value: acceptedValue(flag),
        scene: `${CLUSTER}; kubernetes.version="1.${minorWith(flag)}"; ${scene}`,
      })),
  ),
];

const nameOf = ({ section, flag }: Flag) => `${section}.${flag}`;

function trialOf({ section, flag, scene }: Flag, value: string, more: readonly string[] = []) {
  const path = `${section}.extraArgs.${flag}`;
  const before = settingsOf([SCENES[''], scene, ...more].join(';'), path);
  const scenario = scenarioOf([...before, `${path}="${value}"`]);
  // The value of a flag that no model reads is not kept.
  const isUnread = flagsWithoutEffectIn(scenario).some((one) => one.split(' ').at(-1) === flag);
  return { before, scenario, isNoted: isUnread || isNamedInNote(scenario, `${flag}=${value}`) };
}

function checkLimit(flag: Flag): void {
  const [value, ...more] = LIMIT_CASES[nameOf(flag)].split(/;\s*/);
  const { before } = trialOf(flag, value, more);
  assert.ok(parse(before).scenario === null, 'the scenario is valid without the flag');
}

/** A flag with cases must change a run in each. Any other flag needs a note, and no run. */
function checksOf(flag: Flag) {
  const name = nameOf(flag);
  if (name in LIMIT_CASES) return [{ name, check: () => checkLimit(flag) }];
  const cases = [FLAG_CASES[name] ?? []].flat();
  const ignored = IGNORED_ITEMS[name] ?? (cases.length === 0 ? [flag.value] : []);
  const notes = ignored.map((value) => ({
    name: `${name}=${value}`,
    check: () => assert.ok(trialOf(flag, value).isNoted, 'no note: add one, or add to FLAG_CASES'),
  }));
  const effects = cases.map((text) => {
    const [value, ...more] = text.split(/;\s*/);
    const check = () => {
      const { before, scenario, isNoted } = trialOf(flag, value, more);
      assert.ok(baselineOf(before).differsFrom(scenario), 'no effect');
      assert.ok(!isNoted, 'has an effect, but is reported to have none');
    };
    return { name: `${name}=${value}`, check };
  });
  return [...notes, ...effects];
}

export const flagNames = FLAGS.map(nameOf);

/** Returns a line for each flag that fails. */
export function flagFailures(): string[] {
  return failuresIn(FLAGS.flatMap(checksOf));
}
