/** The answer of `gate`: the verdict, its cause, and the checks with the failures first. */
import { logfmt, type PointSummary, type Verdict, worstFirst } from '../../analyze/index.ts';
import { isHealthThreshold } from '../../scenario/index.ts';
import {
  type Brief,
  type BriefOf,
  counted,
  hiddenRows,
  type Paragraphs,
  paragraphs,
} from '../brief.ts';
import type { Checked, CheckedChange, CheckReport } from '../ci.ts';
import { causeText, remedyText } from '../diagnosis/cause-text.ts';
import { type CheckRow, checkTable, isGood, thresholdRow } from '../diagnosis/check-rows.ts';
import {
  diagnosisOf,
  type Headline,
  hasOutage,
  illClause,
  illHealth,
  isAllWork,
  missClause,
} from '../diagnosis/headline.ts';
import { healthClause } from '../diagnosis/health-text.ts';
import { noteParagraph, prominentNotes, unusedClause } from '../diagnosis/note-text.ts';
import { changeText, harmCause } from './change-text.ts';

interface CheckFindings {
  readonly verdict: Verdict;
  readonly axes: string;
  readonly row: CheckRow;
  readonly clause: string;
  readonly note: string;
  /** Among checks with one verdict, the highest comes first. */
  readonly weight: readonly [kind: number, size: number];
  readonly point: PointSummary | undefined;
}

export type GateCheck = CheckFindings &
  (
    | { readonly threshold: Checked['threshold']; readonly change?: undefined }
    | { readonly change: CheckedChange }
  );

/** Users notice an outage or lost work before a missed limit, and that before a mere change. */
const WEIGHTS = { outage: 6, work: 5, threshold: 4, spare: 3, health: 2, change: 1 } as const;
/** Of the checks that pass, the changes of a threshold's value and of resources say most. */
const PASS_WEIGHTS = { figure: 3, memory: 2, cpu: 2, health: 1, work: -1 } as const;
const PASSES_MAX = 6;
const MORE_RUNS = 'Raise `replications`, and repeat `wavetank run`, also for the baseline.';
const ACCEPT = 'If this is intended, accept it with --tolerance';

function pointAt({ summary }: CheckReport, axes: string): PointSummary | undefined {
  return summary?.points.find((point) => logfmt(point.axes) === axes);
}

function thresholdCheck({ axes, threshold }: Checked, report: CheckReport): GateCheck {
  const point = pointAt(report, axes);
  const isWork = isAllWork(threshold, point ?? {});
  const { verdict } = threshold;
  const [ill] = point && verdict === 'fail' && isHealthThreshold(threshold) ? illHealth(point) : [];
  const kind =
    ill === undefined
      ? isWork
        ? 'work'
        : 'threshold'
      : ill.state === 'outage'
        ? 'outage'
        : 'health';
  return {
    verdict,
    axes,
    point,
    threshold,
    row: thresholdRow(threshold),
    clause: ill === undefined ? missClause(threshold, point ?? {}) : healthClause(ill),
    note: isWork || ill !== undefined ? '' : threshold.note,
    weight: [verdict === 'pass' ? 0 : WEIGHTS[kind], 1],
  };
}

function changeWeight({ verdict, facts, before, after }: CheckedChange): GateCheck['weight'] {
  if (verdict === 'pass') return [PASS_WEIGHTS[facts?.kind ?? 'figure'], 0];
  if (facts?.kind === 'work') return [WEIGHTS.work, 0];
  if (facts?.kind === 'health') {
    const { measure } = facts;
    return [WEIGHTS[measure === 'outage' || measure === 'spare' ? measure : 'health'], 0];
  }
  return [WEIGHTS.change, before && after ? Math.max(after / before, before / after) : 1];
}

function changeCheck(change: CheckedChange, report: CheckReport): GateCheck {
  const { verdict, axes, note, facts } = change;
  const { name, before, after, limit, clause } = changeText(change);
  return {
    verdict,
    axes,
    change,
    point: pointAt(report, axes),
    row: { state: verdict, name, value: `${before} → ${after}`, remark: limit },
    clause,
    note: facts === undefined || facts.kind === 'figure' ? note : '',
    weight: changeWeight(change),
  };
}

/** Every check, the most important first. */
export function gateChecks(report: CheckReport): GateCheck[] {
  const all = [
    ...report.thresholds.map((checked) => thresholdCheck(checked, report)),
    ...report.changes.map((change) => changeCheck(change, report)),
  ];
  return worstFirst(all.sort(({ weight: a }, { weight: b }) => b[0] - a[0] || b[1] - a[1]));
}

function passedHeadline({ summary, changes }: CheckReport, count: number): Headline {
  const points = summary?.points ?? [];
  const doubts = [illClause(points), (summary && unusedClause(summary)) ?? ''].filter(Boolean);
  if (doubts.length > 0) {
    const start = count === 0 ? 'No thresholds are set' : `Checks pass (${count} of ${count})`;
    return {
      text: `${start}, but ${doubts.join(', and ')}.`,
      tone: hasOutage(points) ? 'bad' : 'warn',
    };
  }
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
  return { text: `Inconclusive (exit 98): ${found}${doubt}.`, tone: 'warn' };
}

/** The cause of a check that does not pass, and what to change; '' where it is not known. */
export function causeOf({ change, point }: GateCheck): { cause: string; remedy: string } {
  const facts = change?.facts;
  if (facts?.kind === 'cpu' || facts?.kind === 'memory') {
    return { cause: harmCause(facts), remedy: `${ACCEPT} ${facts.kind}=LIMIT.` };
  }
  if (facts?.kind === 'health' && facts.measure === 'spare') {
    const remedy = `${ACCEPT} redundancy=${facts.before - facts.after}.`;
    return { cause: harmCause(facts), remedy };
  }
  if (point === undefined) return { cause: '', remedy: '' };
  const own = diagnosisOf(point);
  const causes = facts?.kind === 'figure' ? (facts.causes ?? []) : [];
  const diagnosis = causes.length > 0 ? { ...own, causes } : own;
  return { cause: causeText(diagnosis), remedy: remedyText(diagnosis) };
}

function explanationOf(first: GateCheck | undefined, obstacle: string): Paragraphs[] {
  if (first === undefined || first.verdict === 'pass') return [];
  const isFailed = first.verdict === 'fail';
  if (!isFailed && obstacle !== '') return [];
  const { cause, remedy } = causeOf(first);
  // The note of an inconclusive check says how to decide it.
  const open = first.verdict === 'inconclusive' && first.note === '' ? MORE_RUNS : '';
  return [
    paragraphs('Cause', [first.verdict === 'no-data' ? '' : cause]),
    paragraphs('Try', [isFailed || first.verdict === 'overloaded' ? remedy : open]),
    paragraphs('Detail', [first.note && `${first.note}.`]),
  ].filter(({ texts }) => texts[0] !== '');
}

/** What was not compared, and the notes about the user's file. */
function closingOf(report: CheckReport, title: string, count: number): Paragraphs[] {
  const { summary, skipped = [], uncompared, incomplete = [] } = report;
  const unsaid = [...(uncompared ? [`${uncompared}.`] : []), ...incomplete, ...skipped];
  const notes = summary ? prominentNotes(summary).filter(({ scope }) => scope === 'file') : [];
  return [
    paragraphs(
      'Warning',
      unsaid.filter((text) => !title.endsWith(text)),
      'warn',
    ),
    ...notes.slice(0, count).map((note) => noteParagraph(summary!, note)),
    ...(notes.length > count
      ? [paragraphs('', [`and ${counted(notes.length - count, 'more note')}`], 'dim')]
      : []),
  ];
}

/** Why the gate cannot pass whatever its checks find; '' if it can. */
export function obstacleOf({ incomplete = [], uncompared = '' }: CheckReport): string {
  return incomplete.length > 0 ? 'the results are incomplete' : uncompared;
}

/** The answer without the table of checks. */
export function gateLead(report: CheckReport): Required<Brief> {
  const [checks, obstacle] = [gateChecks(report), obstacleOf(report)];
  const { text: title, tone } = headlineOf(report, checks, obstacle);
  const parts = [...explanationOf(checks[0], obstacle), ...closingOf(report, title, Infinity)];
  return { title, tone, parts };
}

export function gateBrief(report: CheckReport, obstacle: string): BriefOf {
  const checks = gateChecks(report);
  const { text: title, tone } = headlineOf(report, checks, obstacle);
  const rows = checks.map(({ row, axes }) => ({
    ...row,
    name: `${axes && `${axes}: `}${row.name}`,
  }));
  const bad = rows.filter((row) => !isGood(row)).length;
  const passed = `${rows.length - bad} of ${counted(rows.length, 'check')} passed. `;
  return (items) => {
    const count = Math.min(items, bad + PASSES_MAX);
    const noun = count >= bad ? 'passing check' : 'check';
    return {
      title,
      tone,
      parts: [
        ...explanationOf(checks[0], obstacle),
        ...checkTable(rows.slice(0, count)),
        ...hiddenRows(rows.length - count, noun),
        ...closingOf(report, title, Math.ceil(items / 6)),
        paragraphs(
          '',
          [`${bad > 0 ? passed : ''}Results: ${report.name}. Every check: --details`],
          'dim',
        ),
      ],
    };
  };
}
