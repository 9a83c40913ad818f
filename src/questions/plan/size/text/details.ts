/** The details of `wavetank size`, for `--details`, Markdown and the HTML report. */

import {
  type Block,
  ledBy,
  paragraphs,
  right,
  type Section,
  section,
  table,
} from '../../../../output/answer.ts';
import { runsText } from '../../../../output/answer-lines.ts';
import { causesSection } from '../../../../output/causes.ts';
import { type CsvFile, csvFile } from '../../../../output/csv-files.ts';
import { formatShare } from '../../../../output/format.ts';
import { storeSections } from '../../../../output/store-text.ts';
import type { SizeAnswer, SizeRow } from '../../capacity/result.ts';
import { growthSections } from '../../pictures/growth.ts';
import { forecastBlocks } from '../../text/forecast.ts';
import {
  estimateEvidence,
  hostsText,
  limitLines,
  loadText,
  marginLines,
  recoveryLines,
  sourceLines,
} from '../../text/plan-text.ts';
import { sizeTable, THRESHOLDS_WORD } from '../table.ts';

export interface SizeFindings extends SizeAnswer {
  readonly command: string;
}

function evidenceOf({
  isEstimate,
  estimate,
  declined,
  size,
  seeds,
  seconds,
}: SizeAnswer): string[] {
  const none = declined === undefined ? [] : [`No estimate: ${declined}.`];
  if (isEstimate) return estimate ? estimateEvidence(estimate.fromNodes) : none;
  const up = size.hosts === 1 ? '' : ` with ${size.hosts - 1} of the ${size.hosts} hosts up`;
  const runs = `${runsText(seeds, seconds)}${up}.`;
  if (estimate === undefined) return [runs, ...none];
  const estimated = `The estimate was ${loadText(estimate.steady)} in steady state`;
  if (hostsText(estimate.size) === hostsText(size)) return [runs, `${estimated}.`];
  return [runs, `${estimated}. The full runs overrule its size: ${hostsText(estimate.size)}.`];
}

/** The reasons behind the plan, as the page shows them too. */
export function planBlocks(answer: SizeAnswer): Block[] {
  const { size, headroom, managed, cluster, failovers, use } = answer;
  const plan = managed ? undefined : answer.plan;
  const down = size.hosts === 1 || managed ? '' : ', with one host down';
  const peak = `in a restart${size.hosts === 1 ? '' : ' or after a crash'}`;
  return [
    paragraphs('Detail', [
      `the goal is that thresholds pass and ${formatShare(headroom)} stays free${down}.`,
    ]),
    paragraphs(
      'Detail',
      ledBy(
        'in steady state:',
        plan ? [`${loadText(plan.steady)} on the busiest host${down}.`] : [],
      ),
    ),
    paragraphs(
      'Detail',
      ledBy('at the peak:', plan && cluster ? [`${loadText(plan.peak)}, ${peak}.`] : []),
    ),
    paragraphs('Recovery', [
      ...(plan && cluster ? recoveryLines(size.hosts, plan.recoverySeconds, failovers) : []),
      plan?.isRecoveryBound ? 'The recovery time sets the number of cores.' : '',
    ]),
    paragraphs('Assumed', ledBy('margin:', plan ? marginLines(plan) : [])),
    paragraphs('Detail', ledBy('settings:', limitLines(plan?.limits))),
    paragraphs(
      'Detail',
      ledBy(
        'the disk:',
        plan ? [`Simulated with the profile ${size.disk}, ${formatShare(use.disk)} used.`] : [],
      ),
    ),
    paragraphs('Detail', managed ? sourceLines(managed) : []),
    paragraphs('Detail', ledBy('evidence:', evidenceOf(answer))),
    ...forecastBlocks(answer.forecast),
  ];
}

function triedTable(rows: readonly SizeRow[]): Block {
  const cells = rows.map(({ size, run, verdict, use }) => [
    ...[hostsText(size), size.disk, run, THRESHOLDS_WORD[verdict]],
    ...[use.cpu, use.memory, use.disk].map(formatShare),
  ]);
  const used = ['CPU used', 'memory used', 'disk used'].map(right);
  return table(['tried', 'disk', 'run', 'result', ...used], cells);
}

export function sizeFile({ rows }: Pick<SizeFindings, 'rows'>): CsvFile {
  return csvFile(sizeTable, () => rows);
}

export function sizeSections(answer: SizeAnswer): Section[] {
  const { managed, rows, store, causes } = answer;
  return [
    section('Plan', ...planBlocks(answer)),
    section('Sizes tried', triedTable(managed ? [] : rows)),
    ...storeSections(store),
    causesSection(causes),
    ...growthSections([answer]),
  ];
}
