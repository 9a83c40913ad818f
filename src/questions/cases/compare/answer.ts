/** The answer of `compare`: whether the change is better or worse, why, and the values. */

import { compareText } from '../../../../engine/core/index.ts';
import type { Cause } from '../../../analyze/causes/cause.ts';
import { conditionResults } from '../../../analyze/causes/conditions.ts';
import { remediesOf } from '../../../analyze/causes/remedy-order.ts';
import { REQUEST_METRIC } from '../../../analyze/runs/outcome.ts';
import { POD_STARTUP, POD_STARTUP_METRIC } from '../../../analyze/runs/pods.ts';
import { comparedName } from '../../../analyze/verdicts/compare.ts';
import { type Check, isCheck } from '../../../analyze/verdicts/judge-sides.ts';
import type { MetricChange } from '../../../analyze/verdicts/metric-changes.ts';
import { exitStatusOf, type Verdict } from '../../../analyze/verdicts/thresholds.ts';
import { isMiss, worstFirst } from '../../../analyze/verdicts/verdict-order.ts';
import {
  type Answer,
  firstOf,
  fitted,
  ledBy,
  type Paragraphs,
  type Part,
  paragraphs,
  right,
  type Section,
  section,
  span,
  table,
  withFact,
} from '../../../output/answer.ts';
import { harmCause } from '../../../output/compare/change-text.ts';
import {
  byImportance,
  checkText,
  isSaving,
  isUseChange,
} from '../../../output/compare/check-text.ts';
import { askedFirst } from '../../../output/diagnosis/asked-figures.ts';
import { remedyText } from '../../../output/diagnosis/cause-text.ts';
import {
  conditionParagraphs,
  type PlacedCondition,
  withConditionText,
} from '../../../output/diagnosis/condition-text.ts';
import type { Headline } from '../../../output/diagnosis/headline.ts';
import { idleText } from '../../../output/diagnosis/no-effect-text.ts';
import { caseParagraph, objectionClause } from '../../../output/diagnosis/objection-text.ts';
import { realParagraph } from '../../../output/diagnosis/real-range-text.ts';
import {
  causeAndSuspect,
  trialParagraphs,
  untriedText,
} from '../../../output/diagnosis/trial-text.ts';
import { counted, formatShare, formatValue } from '../../../output/format.ts';
import { storeExplanation } from '../../../output/store-text.ts';
import type { ComparedDiagnosis, MetricComparisonRow } from '../../../output/tables/comparison.ts';
import { askedClause, hasMoved, movedFigures } from './asked-text.ts';
import { comparedGroups, differs, isOwnChange, isUse, shortName } from './compared-rows.ts';
import { type ComparisonOptions, comparisonSections, unmatchedSelectors } from './details.ts';
import { comparisonNotes } from './notes.ts';
import type { AskedRow, ChangeRow, ComparisonFindings } from './result.ts';
import { type ComparedPlace, FIGURES_MIN, valuesTable } from './values-table.ts';

type Effect = Exclude<ChangeRow, { kind: 'goal' }> | AskedRow;

const ONE_SEED = 'one seed cannot tell a change from noise. Add --seeds 5.';
const NAMES_CHARS_MAX = 80;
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

/** The settings with which every metric is exactly that of the first. */
function idleSettings(found: ComparisonFindings): string[] {
  const rows = [
    ...found.metrics.filter(({ paired }) => paired.verdict !== 'same'),
    ...found.changes,
  ];
  return othersOf(found).filter((name) => !rows.some(({ against }) => against === name));
}

/** Names a setting by what tells it from the others; '' if it is the only one. */
function settingOf({ against, axes }: ComparedPlace, found: ComparisonFindings): string {
  const isOnly = found.metrics.every((row) => row.against === against);
  return `${isOnly ? '' : against} ${axes}`.trim();
}

function metricClause(row: MetricChange): string {
  const { figure, paired, unit } = row;
  const [before, after] = [paired.before, paired.after].map(({ mean }) => formatValue(mean, unit));
  const subject = `${figure}${figure !== 'rate' && unit === 's' ? ' time' : ''} of ${shortName(row)}`;
  return `${subject} ${paired.difference.mean > 0 ? 'rises' : 'falls'} from ${before} to ${after}`;
}

function changeClause(effect: Effect): string {
  if (effect.kind === 'asked') return askedClause(effect);
  return effect.kind === 'metric' ? metricClause(effect) : checkText(effect).clause;
}

function clauseOf(effect: Effect, found: ComparisonFindings): string {
  const setting = settingOf(effect, found);
  return `${changeClause(effect)}${setting && ` with ${setting}`}`;
}

function sizeOf(effect: Effect): number {
  if (effect.kind === 'metric') return Math.abs(effect.paired.difference.mean);
  if (effect.kind !== 'step') return 0;
  const { before, after, unfinished } = effect;
  return unfinished !== 0 ? Number.MAX_VALUE : Math.abs((after ?? 0) - (before ?? 0));
}

/** The most important first. Values are in the order of the table, each where it moved most. */
function effectsOf(found: ComparisonFindings): Effect[] {
  // The verdict does not depend on the metrics that the user selects.
  const rows = comparedGroups(found, { metric: [], all: false }).map(([row]) => row);
  const placeOf = (one: Effect): number => {
    if (one.kind !== 'metric') return 0;
    const place = rows.findIndex(
      (row) => row.figure === one.figure && comparedName(row) === comparedName(one),
    );
    return place < 0 ? rows.length : place;
  };
  const hasQuestion = askedFirst(found.figures).length > 0;
  const effects = found.changes
    .filter((one) => one.kind !== 'goal')
    // The table already marks the values that are within noise.
    .filter(({ kind, isCertain }) => isCertain || kind !== 'metric')
    // Beside the figures of the question, one kind of the cluster's own calls decides nothing.
    .filter((one) => one.kind !== 'metric' || !hasQuestion || isOwnChange([one]))
    .sort((a, b) => placeOf(a) - placeOf(b) || sizeOf(b) - sizeOf(a));
  // The checks judge the use of resources, with their own tolerance.
  const figures = found.figures.filter(({ subject }) => subject !== 'use');
  return byImportance([...movedFigures(figures), ...effects]);
}

function hasOneSeed({ metrics }: ComparisonFindings): boolean {
  return metrics.every(({ paired }) => paired.pairs < 2);
}

function doubtText(effect: Effect, found: ComparisonFindings): string {
  return `${clauseOf(effect, found)}, which may be noise. Add runs with --seeds.`;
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
    if (idleSettings(found).length === othersOf(found).length)
      return { text: `No change${hasOneSeed(found) ? ' in one seed' : ''}.`, tone: 'plain' };
    const open = hasOneSeed(found)
      ? `Undecided: ${ONE_SEED}`
      : 'No significant change in latency, health or headroom.';
    return { text: open, tone: 'plain' };
  }
  const clause = (effect: Effect): string => clauseOf(effect, found);
  const [first] = effects;
  if (!first.isCertain) {
    const harm = effects.find(({ trend }) => trend === 'worse');
    return { text: `Undecided: ${doubtText(harm ?? first, found)}`, tone: harm ? 'warn' : 'plain' };
  }
  // A slower cluster does less work, and in larger batches. What it saves by that is no gain.
  const contrary = effects
    .filter((one) => isUseChange(first) || !isSaving(one))
    .find(({ trend, isCertain }) => isCertain && trend !== first.trend);
  if (contrary !== undefined) {
    return { text: `Mixed: ${clause(first)}, but ${clause(contrary)}.`, tone: 'warn' };
  }
  return first.trend === 'worse'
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

function diagnosisAt(
  { diagnosis }: ComparisonFindings,
  effect: Effect,
): ComparedDiagnosis | undefined {
  return diagnosis.find(({ against, axes }) => against === effect.against && axes === effect.axes);
}

function isOfWrites(effect: Effect): boolean {
  return effect.kind === 'asked' && effect.name.startsWith('write_');
}

/** Why the change does harm: the diagnosis of what misses now, or else where requests wait more. */
function causesOf(found: ComparisonFindings, effect: Effect): readonly Cause[] {
  const at = diagnosisAt(found, effect);
  if (at === undefined || effect.trend !== 'worse') return [];
  const isRequest =
    effect.kind === 'step' ||
    isOfWrites(effect) ||
    ('metric' in effect && effect.metric !== POD_STARTUP_METRIC);
  const isNewMiss = at.after.causes.length > 0 && at.before.causes.length === 0;
  return isRequest && !isNewMiss ? at.causes : at.after.causes;
}

function explanationOf(
  found: ComparisonFindings,
  [first]: readonly Effect[],
  items: number,
  { trying }: ComparisonOptions,
) {
  if (!first?.isCertain) return [];
  const isWorse = first.trend === 'worse';
  if (first.kind === 'headroom' && first.of === 'etcd') {
    return isWorse ? storeExplanation(first.store) : [];
  }
  const hasCause = first.kind === 'health' || first.kind === 'cpu' || first.kind === 'memory';
  const harm = isWorse && hasCause ? harmCause(first) : '';
  if (harm !== '') return [paragraphs('Cause', [harm])];
  const causes = causesOf(found, first);
  const tried = found.diagnosis.find(({ after }) => after.trial && after.causes === causes);
  if (tried !== undefined) {
    return trialParagraphs(tried.after, { command: '', runs: tried.runs ?? 1, isSweep: false });
  }
  if (first.kind === 'headroom' && causes.length === 0) return [];
  // The stages of a pod's start-up do not explain the latency of writes.
  const own = found.stages.filter(({ op }) => op !== POD_STARTUP || !isOfWrites(first));
  const stages = firstOf(stageTexts({ ...found, stages: own }), Math.ceil(items / 6));
  // The stages of an etcd request add up to its latency, so they account for the change exactly.
  const isOfEtcd =
    isOfWrites(first) || (first.kind === 'metric' && first.metric === REQUEST_METRIC);
  const isByStage = causes.length === 0 || (isOfEtcd && stages.length > 0);
  const { cause, suspect } = causeAndSuspect({ causes }, diagnosisAt(found, first)?.changedFaults);
  const [remedy] = remediesOf(causes);
  const command = remedy && trying?.(first.against, remedy.set);
  return [
    paragraphs('Cause', isByStage ? stages : [cause]),
    paragraphs('Suspect', isByStage ? [] : [suspect]),
    paragraphs('Try', [remedyText({ causes })]),
    paragraphs('Not tried', [command || untriedText(causes)], 'dim'),
  ];
}

function conditionsIn(found: ComparisonFindings): PlacedCondition[] {
  return found.diagnosis.flatMap((one) => {
    const place = othersOf(found).length > 1 ? ` with ${one.against}` : '';
    // Another case that fails or is slower has rows of its own.
    if (missingSide(found) && one.after.verdict !== 'fail' && place === '') return [];
    return conditionResults({ ...one.after, recovery: undefined })
      .filter(({ state, caution }) => state !== 'is slower' || caution)
      .map((result) => ({ ...result, place }));
  });
}

/** The changed side with the worst verdict, unless all pass. */
function missingSide({ diagnosis }: ComparisonFindings): ComparedDiagnosis | undefined {
  const sides = diagnosis.map((side) => ({ side, verdict: side.after.verdict ?? 'pass' }));
  return worstFirst(sides).find(({ verdict }) => isMiss(verdict))?.side;
}

/** What sets the exit code: the gates, and the verdict of each changed side. */
export function comparedVerdicts({ gates, diagnosis }: ComparisonFindings): Verdict[] {
  return [...gates, ...diagnosis.map(({ after }) => after)].flatMap(({ verdict }) => verdict ?? []);
}

/** The verdicts of the scenarios themselves, if either side misses. */
function sloParagraph(found: ComparisonFindings): Paragraphs {
  const missing = missingSide(found);
  const one = missing ?? found.diagnosis.find(({ before }) => before.verdict === 'fail');
  if (one === undefined) return paragraphs('Effect', []);
  const [before, after] = [one.before, one.after].map(({ verdict }) => verdict ?? 'none');
  const move = before === after ? `is ${after} on both sides` : `goes from ${before} to ${after}`;
  const setting = settingOf(one, found);
  const reason = one.objection ? `: ${objectionClause(one.objection)}` : '';
  const text = `The verdict ${move}${setting && ` with ${setting}`}${reason}.`;
  return withFact('own-verdict', paragraphs('Effect', [text], missing ? 'bad' : 'plain'));
}

/** A change that does no harm must not read as a cluster that is well. */
function verdictOf(found: ComparisonFindings, effects: readonly Effect[]): Headline {
  const ofGates = found.gates.map(({ verdict }) => verdict);
  const status = exitStatusOf(comparedVerdicts(found));
  const isOfSide = status !== exitStatusOf(ofGates);
  const own =
    ofGates.length > 0 && !isOfSide ? gateHeadline(found) : effectHeadline(found, effects);
  if (!isOfSide) return withConditionText(own, conditionsIn(found), own.tone === 'bad');
  const fails = missingSide(found)?.after.verdict === 'fail';
  const text = `The changed scenario ${fails ? 'fails' : 'is inconclusive'} (exit ${status}).`;
  return span(`${own.text} ${text}`, fails || own.tone === 'bad' ? 'bad' : 'warn');
}

/** What a verdict that is based on certain changes leaves open. */
function cautionOf(found: ComparisonFindings, effects: readonly Effect[]): string {
  if (!effects[0]?.isCertain) return '';
  if (effects[0].kind === 'figure' && hasOneSeed(found)) return ONE_SEED;
  const harm = effects.find(({ trend }) => trend === 'worse');
  return harm === undefined || harm.isCertain ? '' : doubtText(harm, found);
}

function diagnosisParts(
  found: ComparisonFindings,
  effects: readonly Effect[],
  options: ComparisonOptions,
): Part[] {
  const [worst, ...others] = worstFirst(found.gates).filter(({ verdict }) => verdict !== 'pass');
  const more = others.map(
    ({ gate, verdict, note }) => `${gate.text}: ${verdict}${note && ` (${note})`}`,
  );
  const isPassed = found.gates.length > 0 && worst === undefined;
  return [
    fitted((items) => explanationOf(found, effects, items, options)),
    paragraphs('Detail', [worst?.note ? `${worst.note}.` : '', ...firstOf(more, 1)]),
    paragraphs('Effect', isPassed ? [effectHeadline(found, effects).text] : []),
    paragraphs('Caution', [cautionOf(found, effects)], 'warn'),
    ...conditionParagraphs(conditionsIn(found)),
    sloParagraph(found),
    caseParagraph(found.diagnosis.map(({ spentCredits }) => ({ spentCredits }))),
  ];
}

/** Every check of `gate` that moved. */
function checkSection(
  found: ComparisonFindings,
  checks: readonly (Check & ComparedPlace)[],
): Section {
  const rows = checks.map((effect) => {
    const { name, before, after } = checkText(effect);
    const setting = settingOf(effect, found);
    return [
      `${setting && `${setting}: `}${name}`,
      before,
      after,
      `${effect.isCertain ? '' : '~ '}${effect.trend}`,
    ];
  });
  return section('Checks that changed', table(['', right('before'), right('after'), ''], rows));
}

function unmatchedText(selector: string): string {
  return `--metric ${selector} matches nothing in these runs. See \`wavetank list metrics\`.`;
}

export function comparisonAnswer(found: ComparisonFindings, options: ComparisonOptions): Answer {
  const { figures } = found;
  // Beside the figures of the question, a metric needs to have changed or to be selected.
  const isSelected = options.all || options.metric.length > 0;
  const groups = comparedGroups(found, options).filter(
    (group) => isSelected || askedFirst(figures).length === 0 || isOwnChange(group),
  );
  const effects = effectsOf(found);
  const checks = effects.filter(isCheck);
  const values = groups.flat();
  // The values already show steps and latencies, and for a grown cluster CPU and memory.
  const listed = ['health', 'headroom', 'work', ...(values.some(isUse) ? [] : ['cpu', 'memory'])];
  const harms = checks.filter(({ kind }) => listed.includes(kind));
  const has = (figure: string): boolean => values.some((row) => row.figure === figure);
  const count = figures.length + harms.length + values.length;
  const moved = figures.filter(hasMoved).length + harms.length + values.filter(differs).length;
  const changed = `${moved} of ${counted(count, 'value')} changed`;
  const names = `${found.first} → ${othersOf(found).join(', ')}`;
  // The command line has long names already.
  const sides = names.length <= NAMES_CHARS_MAX ? `${names}: ` : '';
  const { text, tone } = verdictOf(found, effects);
  const idle = idleSettings(found);
  const evidence = found.diagnosis.flatMap(({ noEffect }) => noEffect ?? []);
  const lead = effects[0]?.kind === 'asked' ? effects[0] : undefined;
  return {
    verdict: span(`${text} ${idleText(idle, evidence)}`.trim(), tone),
    idleSettings: idle,
    diagnosis: diagnosisParts(found, effects, options),
    blocks: [
      valuesTable({ figures, harms, groups }, (place) => settingOf(place, found), options),
      paragraphs('Note', unmatchedSelectors(found.metrics, options).map(unmatchedText), 'warn'),
      realParagraph(lead && { ...lead, ...lead.after }, ' after the change'),
      paragraphs(
        'Note',
        ledBy('p99:', has('p50') && !has('p99') && figures.length === 0 ? [NO_P99] : []),
      ),
    ],
    ...comparisonNotes(found),
    moreLines: isSelected
      ? values.length + options.metric.length
      : FIGURES_MIN * (othersOf(found).length - 1),
    footer: `${sides}${changed}; ~ ${hasOneSeed(found) ? 'needs more --seeds' : 'is within noise'}.`,
    details: () => ({
      title: 'Effect of the change',
      facts: [
        '~ means no significant difference (95 % confidence). All metrics are in comparison.csv.',
      ],
      sections: [checkSection(found, checks), ...comparisonSections(found, options)],
    }),
  };
}
