/** Reports the ranked changes of `wavetank advise` as text, Markdown or JSON. */

import type { ConstantEntry } from '../../engine/core/index.ts';
import {
  bestOf,
  type DecidingConstant,
  type Effect,
  type Goal,
  type GoalAdvice,
  type RemedyTrial,
} from '../analyze/index.ts';
import { remedyBrief } from './diagnosis/remedy-trial.ts';
import { formatBytes, formatSeconds, formatValue, NONE } from './format.ts';
import {
  left,
  lines,
  type Report,
  right,
  type Section,
  type Span,
  span,
  type Tone,
  table,
} from './report.ts';

export interface Advice {
  readonly name: string;
  readonly command: string;
  readonly seeds: number;
  /** Number of samples of the constants. */
  readonly samples: number;
  /** The remedy of the diagnosis, which is also the first change of each goal. */
  readonly remedy?: RemedyTrial | null;
  readonly goals: readonly GoalAdvice[];
  /** Changes that do not apply to the scenario, with the reasons. */
  readonly impossible: readonly { readonly name: string; readonly reason: string }[];
  /** The command that repeats each comparison, by change name. */
  readonly repeats: Readonly<Record<string, string>>;
  /** The constants that a verdict depends on. */
  readonly constants: Readonly<Record<string, ConstantEntry>>;
}

export const EFFECT_VERDICTS: Readonly<
  Record<Effect['verdict'], { readonly text: string; readonly tone: Tone }>
> = {
  better: { text: '✓ better', tone: 'good' },
  undecided: { text: '? undecided', tone: 'warn' },
  none: { text: '~ no difference', tone: 'dim' },
  worse: { text: '✗ worse', tone: 'bad' },
};

export function percentChange(value: number | null | undefined): string {
  if (value === null || value === undefined) return NONE;
  const percent = value * 100;
  const digits = Math.abs(percent) < 10 ? 1 : 0;
  return `${value > 0 ? '+' : ''}${percent.toFixed(digits)} %`;
}

/** Formats an interval as `-41 % .. -35 %`; '' if a bound is missing. */
export function percentRange(low: number | null, high: number | null): string {
  return low === null || high === null ? '' : `${percentChange(low)} .. ${percentChange(high)}`;
}

function seedRange({ paired }: Effect): string {
  if (paired === null || paired.before.mean === 0) return '';
  const { low, high } = paired.difference;
  const of = (bound: number | null) => (bound === null ? null : bound / paired.before.mean);
  return percentRange(of(low), of(high));
}

function constantsRange({ underConstants: changes }: Effect): string {
  return changes.length === 0 ? '' : percentRange(Math.min(...changes), Math.max(...changes));
}

function constantValue(value: number, { unit }: ConstantEntry): string {
  if (unit === 'ns') return formatSeconds(value / 1e9);
  if (unit === 'bytes') return formatBytes(value);
  if (unit === 'bytesPerSecond') return `${formatBytes(value)}/s`;
  return `${Number(value.toPrecision(3))}`;
}

/** Tells the user which model constant to measure, and between which values the result flips. */
export function measurement(
  { name, from, to }: DecidingConstant,
  constants: Readonly<Record<string, ConstantEntry>>,
): string {
  const entry = constants[name];
  return (
    `measure ${name} and set it in \`constants\`: the result is true at ` +
    `${constantValue(from, entry)} but not at ${constantValue(to, entry)} (${entry.mark}: ` +
    `${entry.source})`
  );
}

export function goalText({ threshold, word }: Goal): string {
  const { metric, window } = threshold;
  return `${word} of ${metric}${window.text === 'all' ? '' : `, ${window.text}`}`;
}

const CANDIDATES_MAX = 3;

/** Describes changes that may beat the best one but need more seeds, or says that none helps. */
export function unconfirmedTexts({ goal, effects }: GoalAdvice, { seeds }: Advice): string[] {
  const best = bestOf(effects);
  const open = effects
    .slice(0, best === null ? effects.length : effects.indexOf(best))
    .filter(({ verdict, change }) => verdict === 'undecided' && !change.lessSafe);
  if (open.length === 0)
    return best === null ? ['No change improves this without reducing fault tolerance.'] : [];
  const sign = goal.smallerIsBetter ? -1 : 1;
  const candidates = open
    .filter(({ paired }) => sign * (paired?.difference.mean ?? 0) > 0)
    .slice(0, CANDIDATES_MAX)
    .map(({ change, paired }) => `${change.name} (${percentChange(paired?.relativeChange)})`);
  const named = candidates.length === 0 ? '' : ` Candidates: ${candidates.join('; ')}.`;
  return [`Inconclusive: the runs vary too much.${named} Repeat with --seeds ${4 * seeds}.`];
}

function sentence({ goal, effects }: GoalAdvice, advice: Advice): Span[][] {
  const open = unconfirmedTexts({ goal, effects }, advice).map((text) => [span(text)]);
  const first = bestOf(effects);
  if (first === null) return open;
  const { change, paired, decidedBy, verdict } = first;
  const { before, after } = paired!;
  const figures = `${formatValue(before.mean, goal.unit)} → ${formatValue(after.mean, goal.unit)}`;
  const found = [
    [span('Best change: '), span(change.name, 'strong'), span(`, ${figures}`)],
    [span(advice.repeats[change.name], 'dim')],
    ...open,
  ];
  if (verdict !== 'undecided') return found;
  const why =
    decidedBy === null
      ? 'the results vary across seeds and constants; add runs with --seeds first'
      : measurement(decidedBy, advice.constants);
  return [...found, [span('Undecided: ', 'warn'), span(why)]];
}

function goalSection(of: GoalAdvice, advice: Advice): Section {
  const { goal, effects } = of;
  const rows = effects.map((effect) => [
    span(effect.change.name),
    span(formatValue(effect.paired?.after.mean, goal.unit)),
    span(percentChange(effect.paired?.relativeChange)),
    span(seedRange(effect), 'dim'),
    span(constantsRange(effect), 'dim'),
    span(EFFECT_VERDICTS[effect.verdict].text, EFFECT_VERDICTS[effect.verdict].tone),
    span(effect.change.but, effect.change.lessSafe ? 'warn' : 'dim'),
  ]);
  const heads = ['result', 'effect', '95 % CI', 'range over constants'];
  const columns = [left('change'), ...heads.map(right), left(''), left('trade-off')];
  return { title: goalText(goal), blocks: [lines(...sentence(of, advice)), table(columns, rows)] };
}

/** Whether any change affects the goal. Unaffected goals get no table. */
function isMoved({ effects }: GoalAdvice): boolean {
  return effects.some(({ verdict }) => verdict !== 'none');
}

function remedySection(trial: RemedyTrial): Section {
  const { title, parts } = remedyBrief(trial);
  const texts = parts.flatMap((part) =>
    part.kind === 'paragraphs' ? part.texts.map((text) => `${part.label}: ${text}`) : [],
  );
  return { title: 'Remedy', blocks: [lines(...[title, ...texts].map((text) => [span(text)]))] };
}

export function adviceReport(advice: Advice): Report {
  const { name, seeds, samples, goals, impossible } = advice;
  const still = goals.filter((goal) => !isMoved(goal)).map(({ goal }) => goalText(goal));
  const sections = goals.filter(isMoved).map((goal) => goalSection(goal, advice));
  const rest = [
    ...still.map((text) => `No change affects the ${text}.`),
    ...impossible.map(({ name, reason }) => `Not applicable: ${name} (${reason}).`),
  ];
  const seedText = `${seeds} seed${seeds === 1 ? '' : 's'} per change`;
  const constants = samples === 0 ? '' : ` · ${samples} samples of the model constants`;
  return {
    title: `${name}: recommended changes`,
    facts: [`${seedText}${constants}`],
    sections: [
      ...(advice.remedy ? [remedySection(advice.remedy)] : []),
      ...sections,
      ...(rest.length === 0
        ? []
        : [{ title: 'Other results', blocks: [lines(...rest.map((text) => [span(text)]))] }]),
      {
        title: 'Repeat with',
        blocks: [{ kind: 'verbatim', lines: [advice.command] }],
      },
    ],
  };
}
