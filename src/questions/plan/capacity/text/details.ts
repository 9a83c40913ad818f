/** The details of `wavetank capacity`, for `--details`, Markdown and the HTML report. */

import type { ConstantEntry } from '../../../../../engine/core/index.ts';
import { isNodeCount } from '../../../../analyze/cluster/node-count.ts';
import { SATURATED } from '../../../../analyze/verdicts/headroom.ts';
import type { ThresholdResult } from '../../../../analyze/verdicts/thresholds.ts';
import { measurement } from '../../../../output/advice.ts';
import {
  type Block,
  ledBy,
  type Paragraphs,
  paragraphs,
  right,
  type Section,
  section,
  table,
  textPlot,
} from '../../../../output/answer.ts';
import { resourceText, runsText, thresholdText } from '../../../../output/answer-lines.ts';
import { causesSection } from '../../../../output/causes.ts';
import { clusterText } from '../../../../output/cluster-lines.ts';
import { type CsvFile, csvFile } from '../../../../output/csv-files.ts';
import { limitText } from '../../../../output/diagnosis/limit-text.ts';
import { followUpTexts } from '../../../../output/diagnosis/remedy-text.ts';
import { formatCount, formatValue } from '../../../../output/format.ts';
import { headroomTable } from '../../../../output/headroom-table.ts';
import { storeSections } from '../../../../output/store-text.ts';
import { GROW_PATH } from '../../../../scenario/kubernetes/grow.ts';
import { sloTitle } from '../../../../scenario/thresholds/slos.ts';
import { growthSections } from '../../pictures/growth.ts';
import { forecastBlocks } from '../../text/forecast.ts';
import {
  estimateEvidence,
  firstRemedy,
  limitLines,
  loadText,
  marginLines,
  publishedTable,
  quotaWarnings,
  recoveryLines,
  settingText,
  sourceLines,
  tierMarginText,
} from '../../text/plan-text.ts';
import { isUseOf, limitingCause } from '../bottleneck.ts';
import type { CapacityAnswer } from '../result.ts';
import { capacityTable } from '../table.ts';
import { valueText } from './steps-table.ts';

export interface CapacityFindings {
  readonly name: string;
  readonly command: string;
  readonly answers: readonly CapacityAnswer[];
  readonly constants: Readonly<Record<string, ConstantEntry>>;
  /** A text plot of the frontier; [] without a second parameter. */
  readonly plot: readonly string[];
  /** Paths of the result files. */
  readonly briefFor?: string;
}

function limitTitle(answer: CapacityAnswer): string {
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
  if (answer.isClockError || (!recommended && !plan?.failovers.length)) return [];
  const own = managed ? undefined : plan;
  const size =
    recommendedCluster && row.path === GROW_PATH ? `, ${clusterText(recommendedCluster)}` : '';
  const at = `${valueText(row, recommended ?? '')}${isNodeCount(row.path) ? ' nodes' : size}`;
  const margin = managed
    ? [tierMarginText(managed, plan?.headroom)]
    : marginLines({ ...plan, margin: answer.margin });
  return [
    section(
      recommended ? `Plan for: ${at}` : 'Last plan that was tried',
      paragraphs(
        'Detail',
        ledBy('in steady state:', own ? [`${loadText(own.steady)} on the busiest host.`] : []),
      ),
      paragraphs(
        'Detail',
        ledBy('at the peak:', own ? [`${loadText(own.peak)}, in a restart or after a crash.`] : []),
      ),
      paragraphs(
        'Detail',
        ledBy(
          'needed:',
          own?.needed ? [`${loadText(own.needed)} per host, with margin and headroom.`] : [],
        ),
      ),
      paragraphs(
        'Recovery',
        own ? recoveryLines(hosts?.hosts ?? 3, own.recoverySeconds, own.failovers) : [],
      ),
      paragraphs('Assumed', ledBy('margin:', margin)),
      ...(managed ? [paragraphs('Detail', sourceLines(managed)), publishedTable(managed)] : []),
    ),
  ];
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

/** The two fullest resources. The first is the bottleneck only if it explains the limit. */
function resourceParts(answer: CapacityAnswer): Paragraphs[] {
  const { row, fullestIsConstant, managed, isEstimate } = answer;
  const bottlenecks = managed ? undefined : answer.bottlenecks;
  const [first, next] =
    bottlenecks?.map(resourceText) ?? [row.bottleneck, row.next].filter(Boolean);
  if (first === undefined) return [];
  // After an OOM kill, memory comes first even if another resource is fuller at the passing value.
  const [firstUsed = 0, nextUsed = 0] = bottlenecks?.map(({ used }) => used) ?? [];
  const isHarmless = row.good !== '' && !isEstimate && nextUsed > firstUsed;
  const cause = limitingCause(answer);
  let doubt = '';
  if (bottlenecks !== undefined && firstUsed < SATURATED)
    doubt = 'No measured resource is saturated.';
  else if (fullestIsConstant) doubt = 'No resource fills up with this value.';
  const isOther = cause !== undefined && !isUseOf(cause, bottlenecks?.[0]);
  const named = isOther ? `${limitText(cause, false)}.` : '';
  return [
    paragraphs(
      'Headroom',
      ledBy('Bottleneck:', [
        named,
        doubt || isOther ? `${doubt} Fullest: ${first}.`.trim() : `${first}.`,
      ]),
    ),
    paragraphs(
      'Headroom',
      ledBy(
        'Next:',
        next === undefined ? [] : [`${next}${isHarmless ? ', but no threshold fails' : ''}.`],
      ),
    ),
  ];
}

/** The remedy of the failure comes first. Other settings can be full only as its consequence. */
function changeLines({ limits = [], diagnosis }: CapacityAnswer): string[] {
  const remedy = firstRemedy(diagnosis);
  if (remedy === undefined || limits.length === 0)
    return [...limitLines(limits), ...quotaWarnings(limits)];
  const own = limits.find((one) => one.remedy?.setting === remedy.setting);
  const first = own
    ? limitLines([Number(remedy.to) > own.needed ? { ...own, remedy } : own])
    : [[`${settingText(remedy)}.`, ...followUpTexts(remedy)].join(' ')];
  return [...first, ...limitLines(limits.filter((one) => one !== own)), ...quotaWarnings(limits)];
}

function limitSection(answer: CapacityAnswer, findings: CapacityFindings): Section {
  const { row, cluster, open = [] } = answer;
  const advice = 'Raise `horizon` or --seeds-max, or check that the metric has samples.';
  return section(
    `${answer.isEstimate ? 'Estimate' : 'Capacity'}: ${limitTitle(answer)}`,
    paragraphs('Detail', ledBy('varied:', variedLines(answer))),
    paragraphs(
      'Detail',
      ledBy(
        'the cluster has',
        cluster && row.path !== GROW_PATH ? [`${clusterText(cluster)} in total.`] : [],
      ),
    ),
    ...resourceParts(answer),
    paragraphs('Effect', failures(answer)),
    paragraphs('Try', changeLines(answer)),
    paragraphs(
      'Caution',
      ledBy('undecided:', open.length === 0 ? [] : [...open.map(thresholdText), advice]),
    ),
    paragraphs('Detail', ledBy('interval:', underConstants(answer, findings))),
    paragraphs('Detail', ledBy('evidence:', evidenceOf(answer))),
    ...forecastBlocks(answer.forecast),
    marginsOf(answer.margins),
    headroomTable(answer.headroom),
    ...causesSection(answer.causes).blocks,
  );
}

/** Tabulates each threshold's margin: |limit - value| / limit. */
function marginsOf(margins: readonly ThresholdResult[]): Block {
  const rows = margins.map(({ metric, expect, value, limit, unit }) => {
    const margin = value === null || limit === 0 ? null : Math.abs(limit - value) / limit;
    const name = `${sloTitle(metric)} ${expect}`;
    return [name, formatValue(value, unit), formatValue(margin, 'ratio')];
  });
  return table(['threshold', right('value'), right('margin')], rows);
}

export function capacityFile(answers: readonly CapacityAnswer[]): CsvFile {
  return csvFile(capacityTable, () => answers.map(({ row }) => row));
}

export function capacitySections(findings: CapacityFindings): Section[] {
  const { answers, plot } = findings;
  return [
    ...answers.flatMap((one) => [
      ...planSection(one),
      limitSection(one, findings),
      ...storeSections(one.store),
    ]),
    ...growthSections(answers),
    section('Frontier', textPlot(plot)),
  ];
}
