/** The answer of `compare`: whether the change is better or worse, why, and the values. */
import { compareText } from '../../../engine/core/index.ts';
import { STEP_METRIC } from '../../../engine/metrics/index.ts';
import {
  type Cause,
  type HealthChange,
  POD_STARTUP_METRIC,
  REQUEST_METRIC,
  type UseChange,
  worstFirst,
} from '../../analyze/index.ts';
import {
  type Answer,
  type Cell,
  firstOf,
  fitted,
  hiddenRows,
  type Part,
  paragraphs,
  right,
  type Section,
  screenOnly,
  section,
  span,
  table,
} from '../answer.ts';
import { causeText } from '../diagnosis/cause-text.ts';
import type { Headline } from '../diagnosis/headline.ts';
import { untriedParagraphs } from '../diagnosis/trial-text.ts';
import { counted, formatShare, formatValue } from '../format.ts';
import { harmCause, harmText } from '../gate/change-text.ts';
import type { ComparedDiagnosis, MetricComparisonRow } from '../tables/comparison.ts';
import { comparedGroups, differs, isUse, shortName } from './compared-rows.ts';
import {
  type ComparisonFindings,
  type ComparisonOptions,
  changeOf,
  comparisonSections,
  intervalText,
  type StepRow,
} from './comparison-details.ts';

type Place = Pick<MetricComparisonRow, 'against' | 'axes'>;

/** One significant change. */
interface Effect extends Place {
  readonly isWorse: boolean;
  readonly clause: string;
  readonly harm?: HealthChange | UseChange;
  /** The metric of a value that changed. */
  readonly metric?: string;
}

/** Of many values, some differ significantly by chance. Those changes are small. */
const EFFECT_MIN = 0.05;
const NO_P99 = 'Not shown: it needs 3,000 samples per run. Raise `horizon`.';
/** Descriptions of the request stages whose names are not self-explanatory. */
const STAGE_TEXTS: Readonly<Record<string, string>> = {
  follower: "the wait for a follower's fsync and reply",
  'peer network': 'the network between the members',
  'network in': 'the network from the client',
  response: 'the network back to the client',
  'raft loop wait': 'the wait for the previous Raft batch and its fsync',
  'next Ready': 'the wait for the next Raft batch',
};

function othersOf({ metrics }: ComparisonFindings): string[] {
  return [...new Set(metrics.map(({ against }) => against))];
}

/** Names a setting by what tells it from the others; '' if it is the only one. */
function settingOf({ against, axes }: Place, found: ComparisonFindings): string {
  const isOnly = found.metrics.every((row) => row.against === against);
  return `${isOnly ? '' : against} ${axes}`.trim();
}

function harmEffects({ diagnosis = [] }: ComparisonFindings): Effect[] {
  const effects = diagnosis.flatMap(({ against, axes, changes }) =>
    changes.map((harm) => {
      const isSpare = harm.kind === 'health' && harm.measure === 'spare';
      const isWorse = isSpare ? harm.after < harm.before : harm.after > harm.before;
      return { against, axes, harm, isWorse, clause: harmText(harm).clause };
    }),
  );
  return [...effects.filter(({ isWorse }) => isWorse), ...effects.filter((one) => !one.isWorse)];
}

function rowEffect(row: MetricComparisonRow): Effect {
  const { against, axes, metric, figure, paired, unit } = row;
  const [before, after] = [paired.before, paired.after].map(({ mean }) => formatValue(mean, unit));
  const isUp = paired.verdict === 'higher';
  const subject = `${figure}${figure !== 'rate' && unit === 's' ? ' time' : ''} of ${shortName(row)}`;
  const clause = `${subject} ${isUp ? 'rises' : 'falls'} from ${before} to ${after}`;
  return {
    against,
    axes,
    metric,
    clause,
    isWorse: figure === 'rate' && !isUse(row) ? !isUp : isUp,
  };
}

/** A rate that rises follows the load, which is neither better nor worse. */
function isEffect({ figure, paired }: MetricComparisonRow): boolean {
  const isLarge = Math.abs(paired.relativeChange ?? 1) >= EFFECT_MIN;
  return differs({ paired }) && isLarge && (figure !== 'rate' || paired.verdict === 'lower');
}

/** The steps that finish on one side only or take another time, the largest change first. */
function stepEffects({ steps = [] }: ComparisonFindings): Effect[] {
  const size = ({ before, after, unfinished }: StepRow): number =>
    unfinished !== 0 ? Number.MAX_VALUE : Math.abs((after ?? 0) - (before ?? 0));
  return steps
    .filter(({ direction }) => direction !== 'same')
    .sort((a, b) => size(b) - size(a))
    .map(({ against, axes, load, before, after, unfinished, direction }) => {
      const isWorse = direction === 'slower';
      const times = `takes ${formatValue(after, 's')} instead of ${formatValue(before, 's')}`;
      const end = isWorse ? 'no longer finishes' : 'now finishes';
      const clause = `step "${load}" ${unfinished === 0 ? times : end}`;
      return { against, axes, metric: STEP_METRIC, isWorse, clause };
    });
}

/** Steps, health, then the values in the order of the table, each where it moved most. */
function effectsOf(found: ComparisonFindings, groups: readonly MetricComparisonRow[][]): Effect[] {
  const size = ({ paired }: MetricComparisonRow): number => Math.abs(paired.difference.mean);
  const harms = harmEffects(found);
  const isHealth = ({ harm }: Effect): boolean => harm?.kind === 'health';
  const isFirst = (one: Effect): boolean => isHealth(one) || one.harm?.verdict === 'fail';
  const rows = groups
    .filter(([{ metric }]) => metric !== STEP_METRIC)
    .map((group) => group.filter(isEffect))
    .flatMap((group) => group.sort((a, b) => size(b) - size(a)).map(rowEffect));
  return [
    ...stepEffects(found),
    ...harms.filter(isFirst),
    ...rows,
    ...harms.filter((one) => !isFirst(one)),
  ];
}

function gateHeadline({ gates }: ComparisonFindings): Headline {
  const [{ verdict, gate, before, after, unit }] = worstFirst(gates);
  if (verdict === 'pass') {
    return {
      text: `Pass: ${gates.length} of ${counted(gates.length, 'gate')} passed.`,
      tone: 'good',
    };
  }
  const found = `${gate.text}: ${formatValue(before, unit)} → ${formatValue(after, unit)}.`;
  return verdict === 'fail'
    ? { text: `Fail (exit 99): ${found}`, tone: 'bad' }
    : { text: `Inconclusive (exit 98): ${found}`, tone: 'warn' };
}

function effectHeadline(found: ComparisonFindings, effects: readonly Effect[]): Headline {
  if (effects.length === 0) {
    const isSame = found.metrics.every(({ paired }) => paired.verdict === 'same');
    const isAlone = found.metrics.every(({ paired }) => paired.pairs < 2);
    const open = isAlone
      ? 'Undecided: one seed cannot tell a change from noise. Add --seeds 5.'
      : `No significant change of ${EFFECT_MIN * 100} % or more in latency, and none in health.`;
    return { text: isSame ? 'No change: every value is the same.' : open, tone: 'plain' };
  }
  const clause = (effect: Effect): string => {
    const setting = settingOf(effect, found);
    return `${effect.clause}${setting && ` with ${setting}`}`;
  };
  const [first] = effects;
  const contrary = effects.find(({ isWorse }) => isWorse !== first.isWorse);
  if (contrary !== undefined) {
    return { text: `Mixed: ${clause(first)}, but ${clause(contrary)}.`, tone: 'warn' };
  }
  return first.isWorse
    ? { text: `Worse: ${clause(first)}.`, tone: 'bad' }
    : { text: `Better: ${clause(first)}.`, tone: 'good' };
}

/** Names the stage that changed most for each operation, in the setting where it changed most. */
function stageTexts(found: ComparisonFindings): string[] {
  const size = ({ paired }: Pick<MetricComparisonRow, 'paired'>): number =>
    Math.abs(paired.difference.mean);
  return found.stages
    .filter(differs)
    .sort((a, b) => compareText(a.op, b.op) || size(b) - size(a))
    .filter((row, i, moved) => moved.findIndex(({ op }) => op === row.op) === i)
    .flatMap((row) => {
      const { op, stage, shareOfChange: share } = row;
      if (share === null) return [];
      const setting = settingOf(row, found);
      const where = STAGE_TEXTS[stage] ?? `the stage "${stage}"`;
      // The share exceeds 1 if other stages changed in the opposite direction.
      const part = share >= 1 ? 'all' : formatShare(share);
      return [`${op}${setting && ` (${setting})`}: ${part} of the change is in ${where}.`];
    });
}

/** Why the change does harm: the diagnosis of what misses now, or else where requests wait more. */
function causesOf({ diagnosis = [] }: ComparisonFindings, effect: Effect): readonly Cause[] {
  const at = diagnosis.find(
    ({ against, axes }) => against === effect.against && axes === effect.axes,
  );
  if (at === undefined || !effect.isWorse) return [];
  const isRequest = effect.metric !== undefined && effect.metric !== POD_STARTUP_METRIC;
  const isNewMiss = at.after.causes.length > 0 && at.before.causes.length === 0;
  return isRequest && !isNewMiss ? at.causes : at.after.causes;
}

function explanationOf(found: ComparisonFindings, [first]: readonly Effect[], items: number) {
  if (first === undefined) return [];
  const harm = first.isWorse && first.harm !== undefined ? harmCause(first.harm) : '';
  if (harm !== '') return [paragraphs('Cause', [harm])];
  const causes = causesOf(found, first);
  const stages = firstOf(stageTexts(found), Math.ceil(items / 6));
  // The stages of an etcd request add up to its latency, so they account for the change exactly.
  const isByStage = causes.length === 0 || (first.metric === REQUEST_METRIC && stages.length > 0);
  return [
    paragraphs('Cause', isByStage ? stages : [causeText({ causes })]),
    ...untriedParagraphs(causes),
  ];
}

/** The verdict of the scenario's own thresholds, where the change turns it. */
function turnedTexts(found: ComparisonFindings): string[] {
  const isTurned = ({ before, after }: ComparedDiagnosis): boolean =>
    before.verdict !== after.verdict && [before, after].some(({ verdict }) => verdict === 'fail');
  return (found.diagnosis ?? []).filter(isTurned).map((one) => {
    const [before, after] = [one.before, one.after].map(({ verdict }) => verdict ?? 'none');
    const setting = settingOf(one, found);
    return `The verdict of the thresholds goes from ${before} to ${after}${setting && ` with ${setting}`}.`;
  });
}

function diagnosisParts(found: ComparisonFindings, effects: readonly Effect[]): Part[] {
  const [worst, ...others] = worstFirst(found.gates).filter(({ verdict }) => verdict !== 'pass');
  const more = others.map(
    ({ gate, verdict, note }) => `${gate.text}: ${verdict}${note && ` (${note})`}`,
  );
  const isPassed = found.gates.length > 0 && worst === undefined;
  return [
    fitted((items) => explanationOf(found, effects, items)),
    paragraphs('Detail', [worst?.note ? `${worst.note}.` : '', ...firstOf(more, 1)]),
    paragraphs('Effect', isPassed ? [effectHeadline(found, effects).text] : []),
    paragraphs('SLOs', firstOf(turnedTexts(found), 1)),
  ];
}

/** Every change of health, CPU and memory. */
function harmSection(found: ComparisonFindings): Section {
  const rows = harmEffects(found).map((effect) => {
    const { name, before, after } = harmText(effect.harm!);
    const setting = settingOf(effect, found);
    return [`${setting && `${setting}: `}${name}`, before, after];
  });
  return section('Health and resources', table(['', right('before'), right('after')], rows));
}

function valueCells(row: MetricComparisonRow): Cell[] {
  const { paired, unit } = row;
  return [
    shortName(row),
    row.figure,
    formatValue(paired.before.mean, unit),
    formatValue(paired.after.mean, unit),
    span(changeOf(paired), differs({ paired }) ? 'strong' : 'dim'),
    span(intervalText(paired.difference, unit), 'dim'),
  ];
}

function harmCells({ harm }: Effect): Cell[] {
  const { name, before, after } = harmText(harm!);
  return [name, '', before, after, '', ''];
}

export function comparisonAnswer(found: ComparisonFindings, options: ComparisonOptions): Answer {
  const groups = comparedGroups(found, options);
  // The verdict does not depend on the metrics that the user selects.
  const effects = effectsOf(found, comparedGroups(found, { metric: [], all: false }));
  const values = groups.flat();
  const harms = harmEffects(found).filter(
    ({ harm }) => harm?.kind === 'health' || !values.some(isUse),
  );
  const several = [...harms, ...values].some((row) => settingOf(row, found) !== '');
  const placed = (place: Place, cells: Cell[]): Cell[] =>
    several ? [settingOf(place, found), ...cells] : cells;
  const heads = [
    ...[...(several ? ['setting'] : []), 'metric', ''],
    ...['before', 'after', 'change', '95 % CI'].map(right),
  ];
  const has = (figure: string): boolean => values.some((row) => row.figure === figure);
  const changed = `${harms.length + values.filter(differs).length} of ${counted(harms.length + values.length, 'value')} changed`;
  const names = `${found.first} → ${othersOf(found).join(', ')}`;
  const valuesTable = screenOnly((items) => {
    const rows = harms.slice(0, Math.ceil(items / 2)).map((one) => placed(one, harmCells(one)));
    // A value is shown for all its settings or for none, unless they alone overflow the screen.
    for (const [i, group] of groups.entries()) {
      if (i > 0 && rows.length + group.length > items) break;
      rows.push(...group.slice(0, Math.max(2, items)).map((row) => placed(row, valueCells(row))));
    }
    return [table(heads, rows), hiddenRows(harms.length + values.length - rows.length, 'value')];
  });
  return {
    verdict: found.gates.length > 0 ? gateHeadline(found) : effectHeadline(found, effects),
    diagnosis: diagnosisParts(found, effects),
    blocks: [
      valuesTable,
      paragraphs('Note', found.notes ?? []),
      paragraphs('p99', has('p50') && !has('p99') ? [NO_P99] : []),
    ],
    footer: `${names}: ${changed}; ~ is within noise.`,
    details: () => ({
      title: 'Effect of the change',
      facts: [
        '~ means no significant difference (95 % confidence). All metrics are in comparison.csv.',
      ],
      sections: [harmSection(found), ...comparisonSections(found, options)],
    }),
  };
}
