/** The answer of `gate` for stored results and for scenarios with their own load. */

import {
  type Answer,
  type Details,
  type Fitted,
  hiddenRows,
  type Paragraphs,
  paragraphs,
  screenOnly,
  section,
  span,
  table,
} from '../../../output/answer.ts';
import { checkTable, isGood, verdictTone } from '../../../output/diagnosis/check-rows.ts';
import {
  conditionParagraphs,
  conditionsAt,
  withConditionText,
} from '../../../output/diagnosis/condition-text.ts';
import {
  type Headline,
  hasOutage,
  illClause,
  lostClause,
} from '../../../output/diagnosis/headline.ts';
import { answerNotes, unusedClause } from '../../../output/diagnosis/note-text.ts';
import { caseParagraph } from '../../../output/diagnosis/objection-text.ts';
import { withRangeRisk } from '../../../output/diagnosis/real-range-text.ts';
import { counted } from '../../../output/format.ts';
import type { CheckReport, GateResult } from '../result.ts';
import { obstacleOf } from '../verdict.ts';
import { casesOf } from './cases.ts';
import { causeParagraphs, type GateCheck, gateChecks, WEIGHTS } from './checks.ts';

const PASSES_MAX = 6;
const MORE_RUNS = 'Raise `replications`, and repeat `wavetank run`, also for the baseline.';

function passedHeadline({ summary, changes, untested = [] }: CheckReport, count: number): Headline {
  const points = summary?.points ?? [];
  const doubts = [
    illClause(points) || lostClause(points),
    (summary && unusedClause(summary)) ?? '',
  ].filter(Boolean);
  if (doubts.length > 0) {
    const none = untested.length > 0 ? 'No threshold was tested' : 'No thresholds are set';
    const start = count === 0 ? none : `Checks pass (${count} of ${count})`;
    return {
      text: `${start}, but ${doubts.join(', and ')}.`,
      tone: hasOutage(points) ? 'bad' : 'warn',
    };
  }
  if (count === 0 && untested.length > 0)
    return { text: 'No verdict: no threshold was tested.', tone: 'plain' };
  if (count === 0) return { text: 'No verdict: the results have no thresholds.', tone: 'plain' };
  const compared = changes.length > 0 ? ', and nothing is worse than the baseline allows' : '';
  return { text: `Pass: ${count} of ${counted(count, 'check')} passed${compared}.`, tone: 'good' };
}

function headlineOf(report: CheckReport, checks: readonly GateCheck[], obstacle: string): Headline {
  const [first] = checks;
  const isFailed = first?.verdict === 'fail';
  if (!isFailed && obstacle !== '') {
    return { text: `Inconclusive (exit 98): ${obstacle}.`, tone: 'warn' };
  }
  if (first === undefined || first.verdict === 'pass') return passedHeadline(report, checks.length);
  const points = report.summary?.points ?? [];
  const isSaid = first.weight[0] === WEIGHTS.outage;
  const outage = hasOutage(points) && !isSaid ? `${illClause(points)}; ` : '';
  const found = `${outage}${first.clause}${first.axes && ` at ${first.axes}`}`;
  if (isFailed) return { text: `Fail (exit 99): ${found}.`, tone: 'bad' };
  const isNear = first.verdict === 'inconclusive' && first.change?.facts?.kind !== 'work';
  const doubt = isNear && first.change ? `, not certainly ${first.row.remark}` : '';
  const tone = hasOutage(points) ? 'bad' : 'warn';
  return { text: `Inconclusive (exit 98): ${found}${doubt}.`, tone };
}

function explanationOf(
  first: GateCheck | undefined,
  obstacle: string,
  report: CheckReport,
): Paragraphs[] {
  if (first === undefined || first.verdict === 'pass') return [];
  const { verdict, note } = first;
  if (verdict !== 'fail' && obstacle !== '') return [];
  // The note of an inconclusive check says how to decide it.
  const open = verdict === 'inconclusive' && note === '' ? MORE_RUNS : '';
  return [...causeParagraphs(first, report, open), paragraphs('Detail', [note && `${note}.`])];
}

function checksTable(checks: readonly GateCheck[], bad: number): Fitted {
  const all = checks.map(({ row, axes }) => ({
    ...row,
    name: `${axes && `${axes}: `}${row.name}`,
  }));
  // A value can have two limits. The one that it misses comes first, and says enough.
  const isRepeat = ({ name, value }: (typeof all)[number], i: number): boolean =>
    i >= bad && all.slice(0, i).some((one) => one.name === name && one.value === value);
  const rows = [...all.filter((row, i) => !isRepeat(row, i)), ...all.filter(isRepeat)];
  return screenOnly((items) => {
    const count = Math.min(items, bad + PASSES_MAX);
    const noun = count >= bad ? 'passing check' : 'check';
    return [...checkTable(rows.slice(0, count)), hiddenRows(rows.length - count, noun)];
  });
}

export function gateDetails(report: GateResult): Details {
  const cases = casesOf(report);
  const bad = cases.filter(({ verdict }) => verdict !== 'pass' && verdict !== 'untested').length;
  const head = bad === 0 ? 'all thresholds pass' : `${bad} of ${cases.length} do not pass`;
  const rows = cases.map(({ verdict, axes = '', name, message }) => [
    span(verdict, verdictTone(verdict)),
    ...[axes, name, message],
  ]);
  const checks = table(['verdict', 'point', 'expected', 'found'], rows);
  return { title: `wavetank: ${report.name}: ${head}`, sections: [section('Checks', checks)] };
}

export function writtenAnswer(report: CheckReport): Answer {
  const obstacle = obstacleOf(report);
  const { name, summary, skipped = [], uncompared = '', incomplete = [] } = report;
  const checks = gateChecks(report);
  const bad = checks.filter(({ row }) => !isGood(row)).length;
  const passed = `${checks.length - bad} of ${counted(checks.length, 'check')} passed. `;
  const isInVerdict = uncompared === obstacle && checks[0]?.verdict !== 'fail';
  const warnings = [isInVerdict ? '' : uncompared && `${uncompared}.`, ...incomplete, ...skipped];
  const verdict = withRangeRisk(headlineOf(report, checks, obstacle), summary?.points ?? []);
  const conditions = conditionsAt(summary?.points ?? []);
  const notes = summary ? answerNotes(summary).filter(({ isProminent }) => isProminent) : [];
  return {
    verdict:
      checks[0]?.verdict === 'fail' ? verdict : withConditionText(verdict, conditions, bad > 0),
    diagnosis: [
      ...explanationOf(checks[0], obstacle, report),
      ...conditionParagraphs(conditions, summary?.command),
      caseParagraph((summary?.points ?? []).map(({ assessment }) => assessment)),
    ],
    blocks: [checksTable(checks, bad), paragraphs('Note', warnings, 'warn')],
    notes: notes.map((note) => ({ ...note, heading: undefined })),
    footer: `${bad > 0 ? passed : ''}Results: ${name}.`,
    more: 'Every check',
    details: () => gateDetails(report),
  };
}
