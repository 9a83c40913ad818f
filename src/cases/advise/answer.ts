/** The answer of `wavetank advise`: the report of the baseline and of the changes that help. */

import { remedyName, remedyText } from '../../explain/remedies/remedy-text.ts';
import { counted, formatValue, NONE, sentences } from '../../host/format.ts';
import type { Goal } from '../../judge/verdicts/goal-changes.ts';
import type { Check } from '../../judge/verdicts/judge-sides.ts';
import type { Answer, Section, Table } from '../../report/answer.ts';
import { lines, right, section, span, table, verbatim } from '../../report/answer.ts';
import { outcomeSpan, type ReportCase } from '../../report/cases/case.ts';
import { caseReport } from '../../report/cases/report.ts';
import { BASELINE } from '../../report/cases/summary-cases.ts';
import { diagnosisSections } from '../../report/cause-tables.ts';
import { changeClause, changeText } from '../../report/changes/change-text.ts';
import { measurement } from '../../report/constant-text.ts';
import { thresholdSubject } from '../../report/text/threshold-label.ts';
import { knownConstants } from '../../run/constants.ts';
import type { Effect, GoalAdvice } from './effects.ts';
import { bestOf, hasClearBest, leadingGoal } from './effects.ts';
import type { Advice } from './result.ts';

/** The details have every change. */
const CHANGES_MAX = 3;

function percent(value: number | null | undefined): string {
  if (value === null || value === undefined) return NONE;
  return `${value > 0 ? '+' : ''}${(100 * value).toFixed(Math.abs(value) < 0.1 ? 1 : 0)} %`;
}

function rangeText(values: readonly number[]): string {
  if (values.length === 0) return '';
  return `${percent(Math.min(...values))} .. ${percent(Math.max(...values))}`;
}

function seedRange({ paired }: Effect): number[] {
  const { low = null, high = null } = paired?.difference ?? {};
  const mean = paired?.before.mean;
  return !mean || low === null || high === null ? [] : [low / mean, high / mean];
}

function goalName({ threshold: { metric, window }, word }: Goal): string {
  return thresholdSubject({ metric, statistic: word, window: window.text });
}

function harmText(harm: Check): string {
  const text =
    harm.kind === 'threshold'
      ? `${thresholdSubject(harm.after)} misses its limit`
      : changeClause(changeText(harm));
  return harm.isCertain ? text : `${text} (may be noise)`;
}

function goalTable({ goal, effects }: GoalAdvice, { results }: Advice): Table {
  // A change without an effect has only the first seed, so it shows the baseline's value.
  const [fullest] = effects.flatMap(({ paired }) => paired ?? []).sort((a, b) => b.pairs - a.pairs);
  const before = fullest?.before.mean;
  const rows = effects.map((effect) => {
    const { change, paired, underConstants } = effect;
    return [
      change.name,
      outcomeSpan(results[change.name]),
      formatValue(paired?.verdict === 'same' ? before : paired?.after.mean, goal.unit),
      percent(paired?.relativeChange),
      ...[seedRange(effect), underConstants].map((range) => span(rangeText(range), 'dim')),
      [change.but, ...effect.harms.map(harmText)].filter(Boolean).join('; '),
    ];
  });
  const heads = ['value', 'effect', '95 % CI', 'over model constants'].map(right);
  const own = [BASELINE, outcomeSpan(results[BASELINE]), formatValue(before, goal.unit)];
  return table(['change', 'outcome', ...heads, 'drawback'], [[...own, '', '', '', ''], ...rows]);
}

/** What ends the doubt about a change that is not shown to help. */
function doubtTexts({ effects }: GoalAdvice, { seeds, goals }: Advice): string[] {
  const { decidedBy } = bestOf(effects) ?? {};
  if (decidedBy) return [`To decide, ${measurement(decidedBy, knownConstants())}.`];
  return hasClearBest(goals) ? [] : [`To decide, repeat with --seeds ${4 * seeds}.`];
}

function goalSection(of: GoalAdvice, advice: Advice): Section {
  const best = bestOf(of.effects);
  const repeat = best ? [advice.repeats[best.change.name]] : [];
  return section(goalName(of.goal), goalTable(of, advice), verbatim(repeat));
}

export function adviceAnswer(advice: Advice, cluster = ''): Answer {
  const { name, seeds, samples, goals, results, question, diagnosis, impossible } = advice;
  const leading = leadingGoal(goals) ?? goals.at(0);
  const best = leading && bestOf(leading.effects);
  const helpful = (leading?.effects ?? [])
    .filter((one) => one === best || (one.verdict === 'better' && !one.change.lessSafe))
    .slice(0, CHANGES_MAX);
  const remedies = diagnosis.trial?.remedy?.remedies ?? [];
  const nameOf = ({ change }: Effect): string =>
    change.name === remedyName(remedies) ? 'remedy' : change.name;
  const cases = helpful.map(
    (one): ReportCase => ({
      name: nameOf(one),
      result: results[one.change.name],
      isCondition: true,
    }),
  );
  const texts = helpful.map((one) => {
    const { change, paired, harms } = one;
    return sentences(
      `With ${nameOf(one) === 'remedy' ? 'the remedy' : change.name}, the ${goalName(leading!.goal)} changes by ${percent(paired?.relativeChange)}.`,
      nameOf(one) === 'remedy' && `It is: ${remedyText(remedies)}`,
      change.but && `Its drawback: ${change.but}.`,
      harms.length > 0 &&
        `Harm: ${harmText(harms[0])}${harms.length > 1 ? `, and ${harms.length - 1} more` : ''}.`,
    );
  });
  return {
    ...caseReport({
      cases: [{ name: BASELINE, result: results[BASELINE] }, ...cases],
      question,
      notes: [],
      below: best ? texts : ['No tried change is proven to help without reducing fault tolerance.'],
      next: [
        ...(leading ? doubtTexts(leading, advice) : []),
        best ? advice.repeats[best.change.name] : '',
      ],
      cluster: sentences(cluster, `Up to ${counted(seeds, 'seed')} per change.`),
    }),
    details: () => ({
      title: `${name}: recommended changes`,
      facts: samples === 0 ? [] : [`${samples} samples of the model constants`],
      sections: [
        ...goals.map((goal) => goalSection(goal, advice)),
        ...diagnosisSections(diagnosis),
        section('Not applicable', lines(...impossible.map((one) => `${one.name}: ${one.reason}`))),
      ],
      command: advice.command,
    }),
  };
}
