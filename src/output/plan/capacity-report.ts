/** The details of `wavetank capacity`, for `--details`, Markdown and the HTML report. */
import type { ConstantEntry } from '../../../engine/core/index.ts';
import {
  type Headroom,
  isNodeCount,
  SATURATED,
  type ThresholdResult,
} from '../../analyze/index.ts';
import type { CapacityAnswer } from '../../plan/index.ts';
import { GROW_PATH, sloTitle } from '../../scenario/index.ts';
import { measurement } from '../advice.ts';
import {
  closingSection,
  labelled,
  resourceText,
  runsText,
  thresholdText,
} from '../answer-lines.ts';
import { leadOf } from '../brief.ts';
import { causeLines, causesSection } from '../causes.ts';
import { clusterText, forecastLines } from '../cluster-lines.ts';
import { type CsvFile, csvFile } from '../csv-files.ts';
import { formatCount, formatShare, formatValue } from '../format.ts';
import { growthSections } from '../html/growth.ts';
import {
  type Block,
  left,
  type Report,
  right,
  type Section,
  type Span,
  span,
  table,
} from '../report.ts';
import { storeSections } from '../store-text.ts';
import { capacityTable } from '../tables/capacity.ts';
import { capacityBrief, capacityHeadline, warningsOf } from './capacity-brief.ts';
import { valueText } from './capacity-table.ts';
import {
  detailNotes,
  estimateEvidence,
  limitLines,
  loadText,
  marginLines,
  publishedTable,
  quotaWarnings,
  recoveryLines,
  sourceLines,
  tierMarginText,
} from './plan-text.ts';

export interface CapacityFindings {
  readonly name: string;
  readonly command: string;
  readonly answers: readonly CapacityAnswer[];
  readonly constants: Readonly<Record<string, ConstantEntry>>;
  /** A text plot of the frontier; [] without a second parameter. */
  readonly plot: readonly string[];
  /** Paths of the result files. If given, the report has only the answer and points to them. */
  readonly briefFor?: string;
}

/** The most resources of one kind that the headroom table lists. */
const EACH_KIND = 3;

function headline(answer: CapacityAnswer): string {
  const { row, descending, undecided, cluster, isEstimate, throttledAbove } = answer;
  const { path } = row;
  const [good, bad] = [row.good, row.bad].map((value) => valueText(row, value));
  const size = cluster && path === GROW_PATH ? `, ${clusterText(cluster)}` : '';
  if (good === '' && (bad === '' || undecided > 0)) {
    return `inconclusive, no value is proven to pass${bad === '' ? '' : ` (${bad} fails)`}`;
  }
  if (good === '' && size !== '') return `none, the cluster already fails at ${bad}${size}`;
  if (good === '') return `none, every value tried fails from ${bad} up`;
  const before = answer.thenGrownBy === undefined ? '' : ' before growth';
  const value = `${good}${isNodeCount(path) ? ' nodes' : size}${before}`;
  if (throttledAbove !== undefined)
    return `up to about ${value} (throttled above ${valueText(row, throttledAbove)})`;
  if (isEstimate) return `${bad === '' ? 'at least' : 'about'} ${value}`;
  if (bad === '') return `at least ${value} (no value tried fails)`;
  return `${value}${descending ? ' or more' : ''} (${bad} fails)`;
}

function underConstants(answer: CapacityAnswer, { constants }: CapacityFindings): string[] {
  const { row, samplesWithout, decidedBy } = answer;
  if (row.samples === 0) return [];
  const samples = `${row.samples} sample${row.samples === 1 ? '' : 's'} of the model constants`;
  if (samplesWithout === row.samples) return [`No value passes in ${samples}.`];
  const from = row.low === '' ? 'Up' : valueText(row, row.low);
  const sentences = [`${from} to ${valueText(row, row.high)} over ${samples}.`];
  if (samplesWithout > 0) sentences.push(`No value passes in ${samplesWithout} of them.`);
  if (decidedBy !== null) sentences.push(`To narrow it, ${measurement(decidedBy, constants)}`);
  return sentences;
}

function failures({ row, ends, missingPods, oomKilled = '' }: CapacityAnswer): string[] {
  const at = `At ${valueText(row, row.bad)}`;
  if (oomKilled !== '') return [`${at}, ${oomKilled} is OOM-killed.`];
  const found = ends.map((threshold) => `${at}, ${thresholdText(threshold)}`);
  if (missingPods > 0) {
    found.push(`${at}, ${formatCount(missingPods)} pods are not created or not scheduled.`);
  }
  return found;
}

/** The line that `capacity` prints before it confirms the estimate. */
export function capacityEstimateLine(answer: CapacityAnswer): string {
  return `Estimate: ${capacityHeadline(answer).replace(/^Plan/, 'plan')}`;
}

function evidenceOf(answer: CapacityAnswer): string[] {
  const { evidence, undecided, estimate, isEstimate, row, declined } = answer;
  if (isEstimate && estimate) return estimateEvidence(estimate.fromNodes);
  const overruled = estimate?.agrees ? '' : '; the full runs overrule it';
  const estimated = estimate?.value
    ? [`The estimate was ${valueText(row, estimate.value)}${overruled}.`]
    : [];
  if (declined !== undefined) estimated.push(`No estimate: ${declined}.`);
  if (evidence === undefined) return estimated;
  const values = `${evidence.values} values simulated${undecided > 0 ? `, ${undecided} undecided` : ''}`;
  return [`${runsText(evidence.seeds, evidence.seconds)} at the limit; ${values}.`, ...estimated];
}

/** What holds at the planned value. No figure here is from the limit. */
function planSection(answer: CapacityAnswer): Section[] {
  const { plan, managed, recommended, recommendedCluster, row, hosts } = answer;
  if (!recommended && !plan?.failovers.length) return [];
  const own = managed ? undefined : plan;
  const size =
    recommendedCluster && row.path === GROW_PATH ? `, ${clusterText(recommendedCluster)}` : '';
  const at = `${valueText(row, recommended ?? '')}${isNodeCount(row.path) ? ' nodes' : size}`;
  const lines = labelled([
    ['Steady', own ? [`${loadText(own.steady)} on the busiest host.`] : []],
    ['Peak', own ? [`${loadText(own.peak)}, in a restart or after a crash.`] : []],
    ['Needed', own?.needed ? [`${loadText(own.needed)} per host, with margin and headroom.`] : []],
    ['Recovery', own ? recoveryLines(hosts?.hosts ?? 3, own.recoverySeconds, own.failovers) : []],
    [
      'Margin',
      managed
        ? [tierMarginText(managed, plan?.headroom)]
        : marginLines({ ...plan, margin: answer.margin }),
    ],
    ['Limits', managed ? sourceLines(managed) : []],
  ]);
  const title = recommended ? `Plan for: ${at}` : 'Last plan that was tried';
  return [{ title, blocks: [lines, ...(managed ? [publishedTable(managed)] : [])] }];
}

function variedLines({ row, thenGrownBy }: CapacityAnswer): string[] {
  const varied = `${row.path}${row.also === '' ? '' : ` with ${row.also}`}`;
  if (thenGrownBy === undefined) return [varied];
  return [
    varied,
    `Values are as in the file, before ${GROW_PATH} multiplies the cluster by ${thenGrownBy}.`,
    'Fixed loads and cluster-wide lists keep their rate.',
  ];
}

function answerLines(answer: CapacityAnswer, findings: CapacityFindings): Block {
  const { row, fullestIsConstant, open = [], cautions = [] } = answer;
  const bottlenecks = answer.managed ? undefined : answer.bottlenecks;
  const names = [row.bottleneck, row.next].filter((name) => name !== '');
  const [first, next] = bottlenecks?.map(resourceText) ?? names;
  const idle = bottlenecks !== undefined && (bottlenecks[0]?.used ?? 0) < SATURATED;
  // After an OOM kill, memory comes first even if another resource is fuller at the passing value.
  const [firstUsed = 0, nextUsed = 0] = bottlenecks?.map(({ used }) => used) ?? [];
  const isHarmless = row.good !== '' && !answer.isEstimate && nextUsed > firstUsed;
  let limit = first;
  if (idle) limit = `No measured resource is saturated. Fullest: ${first}`;
  else if (fullestIsConstant) limit = `No resource fills up with this value. Fullest: ${first}`;
  const advice = 'Raise `horizon` or --seeds-max, or check that the metric has samples.';
  return labelled([
    ['Varied', variedLines(answer)],
    [
      'Cluster',
      answer.cluster && row.path !== GROW_PATH ? [`${clusterText(answer.cluster)} in total.`] : [],
    ],
    ['Bottleneck', first === undefined ? [] : [`${limit}.`]],
    ['Next', next === undefined ? [] : [`${next}${isHarmless ? ', but no threshold fails' : ''}.`]],
    ['Failure', failures(answer)],
    ['Change', [...limitLines(answer.limits), ...quotaWarnings(answer.limits)]],
    ['Undecided', open.length === 0 ? [] : [...open.map(thresholdText), advice]],
    ['Use', forecastLines(answer.forecast)],
    ['Causes', causeLines(answer.causes)],
    ['Interval', underConstants(answer, findings)],
    ['Evidence', evidenceOf(answer)],
    ['Caution', detailNotes(warningsOf(answer), cautions, findings.answers.length === 1)],
  ]);
}

/** Tabulates each threshold's margin: |limit - value| / limit. */
function marginsOf(margins: readonly ThresholdResult[]): Block {
  const rows = margins.map(({ metric, expect, value, limit, unit }) => {
    const margin = value === null || limit === 0 ? null : Math.abs(limit - value) / limit;
    return [
      `${sloTitle(metric)} ${expect}`,
      formatValue(value, unit),
      formatValue(margin, 'ratio'),
    ];
  });
  return table([left('threshold'), right('value'), right('margin')], rows.map(plain));
}

/** Tabulates the most utilized resources of each kind, so that every kind appears. */
export function headroomTable(headroom: readonly Headroom[]): Block {
  const seen = new Map<string, number>();
  const shown = headroom.filter(({ kind }) => {
    const count = (seen.get(kind) ?? 0) + 1;
    seen.set(kind, count);
    return count <= EACH_KIND;
  });
  const rows = shown.map(({ kind, name, used, atMost }) => [
    kind,
    name,
    // An upper bound above 100 % says no more than 100 %.
    atMost ? `≤ ${formatShare(Math.min(1, used))}` : formatShare(used),
    formatShare(Math.max(0, 1 - used)),
  ]);
  return table([left('resource'), left(''), right('used'), right('headroom')], rows.map(plain));
}

function plain(row: readonly string[]): Span[] {
  return row.map((text) => span(text));
}

export function capacityFile(answers: readonly CapacityAnswer[]): CsvFile {
  return csvFile(capacityTable, () => answers.map(({ row }) => row));
}

export function capacityReport(findings: CapacityFindings): Report {
  const { name, answers, plot, command, briefFor } = findings;
  const sections = answers.flatMap((answer): Section[] => {
    const { margins, headroom } = answer;
    const details = [
      ...(margins.length === 0 ? [] : [marginsOf(margins)]),
      ...(headroom.length === 0 ? [] : [headroomTable(headroom)]),
      ...causesSection(answer.causes).flatMap(({ blocks }) => blocks),
    ];
    const title = `${answer.isEstimate ? 'Estimate' : 'Capacity'}: ${headline(answer)}`;
    const blocks = [answerLines(answer, findings), ...(briefFor === undefined ? details : [])];
    return [
      ...planSection(answer),
      { title, blocks },
      ...(briefFor === undefined ? storeSections(answer.store) : []),
    ];
  });
  if (briefFor === undefined) sections.push(...growthSections(answers));
  if (plot.length > 0) {
    sections.push({ title: 'Frontier', blocks: [{ kind: 'verbatim', lines: plot }] });
  }
  sections.push(closingSection(command, briefFor));
  const lead = answers.length === 1 ? leadOf(capacityBrief(answers[0])) : undefined;
  return { title: `${name}: capacity`, lead, facts: [], sections };
}
