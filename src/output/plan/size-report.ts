/** The details of `wavetank size`, for `--details`, Markdown and the HTML report. */
import type { SizeAnswer, SizeRow } from '../../plan/index.ts';
import { closingSection, labelled, runsText } from '../answer-lines.ts';
import { leadOf } from '../brief.ts';
import { causeLines, causesSection } from '../causes.ts';
import { forecastLines } from '../cluster-lines.ts';
import { type CsvFile, csvFile } from '../csv-files.ts';
import { formatShare } from '../format.ts';
import { growthSections } from '../html/growth.ts';
import type { Block, Report, Section } from '../report.ts';
import { storeSections } from '../store-text.ts';
import { sizeTable, THRESHOLDS_WORD } from '../tables/size.ts';
import {
  detailNotes,
  estimateEvidence,
  hostsText,
  limitLines,
  loadText,
  marginLines,
  plainTable,
  recoveryLines,
  sourceLines,
} from './plan-text.ts';
import { sizeBrief, sizeHeadline, warningsOf } from './size-brief.ts';
import { sizesBrief } from './sizes-brief.ts';

export interface SizeFindings extends SizeAnswer {
  readonly command: string;
}

/** The line that `size` prints before it confirms the estimate. */
export function sizeEstimateLine(answer: SizeAnswer): string {
  return `Estimate: ${sizeHeadline(answer)}.`;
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
  return [runs, `${estimated}. The full runs overrule its size:`, `${hostsText(estimate.size)}.`];
}

/** The lines below the answer, as the page shows them too. */
export function sizeDetails(answer: SizeAnswer, hasLead = true): Block {
  const { size, headroom, managed, cluster } = answer;
  const plan = managed ? undefined : answer.plan;
  const down = size.hosts === 1 || managed ? '' : ', with one host down';
  const peak = `in a restart${size.hosts === 1 ? '' : ' or after a crash'}`;
  return labelled([
    ['Goal', [`Thresholds pass and ${formatShare(headroom)} stays free${down}.`]],
    ['Steady', plan ? [`${loadText(plan.steady)} on the busiest host${down}.`] : []],
    ['Peak', plan && cluster ? [`${loadText(plan.peak)}, ${peak}.`] : []],
    [
      'Recovery',
      [
        ...(plan && cluster
          ? recoveryLines(size.hosts, plan.recoverySeconds, answer.failovers)
          : []),
        ...(plan?.isRecoveryBound ? ['The recovery time sets the number of cores.'] : []),
      ],
    ],
    ['Margin', plan ? marginLines(plan) : []],
    ['Settings', limitLines(plan?.limits)],
    [
      'Disk',
      plan
        ? [`Simulated with the profile ${size.disk}, ${formatShare(answer.use.disk)} used.`]
        : [],
    ],
    ['Limits', managed ? sourceLines(managed) : []],
    ['Use', forecastLines(answer.forecast)],
    ['Causes', causeLines(answer.causes)],
    ['Evidence', evidenceOf(answer)],
    ['Caution', detailNotes(warningsOf(answer), answer.cautions, hasLead)],
  ]);
}

function triedTable(rows: readonly SizeRow[]): Block {
  const cells = rows.map(({ size, run, verdict, use }) => [
    ...[hostsText(size), size.disk, run, THRESHOLDS_WORD[verdict]],
    ...[use.cpu, use.memory, use.disk].map(formatShare),
  ]);
  return plainTable(
    ['tried', 'disk', 'run', 'result', 'CPU used', 'memory used', 'disk used'],
    cells,
    4,
  );
}

export function sizeFile({ rows }: Pick<SizeFindings, 'rows'>): CsvFile {
  return csvFile(sizeTable, () => rows);
}

/** With `briefFor`, the paths of the result files, the report has no tables and charts. */
export function sizeReport(findings: SizeFindings, briefFor?: string): Report {
  const { managed, rows, causes, command, name } = findings;
  const tables = managed ? [] : [triedTable(rows)];
  const isWhole = briefFor === undefined;
  const details: Section = {
    title: 'Plan',
    blocks: [sizeDetails(findings), ...(isWhole ? tables : [])],
  };
  return {
    title: `${name}: control-plane size`,
    lead: leadOf(sizeBrief(findings)),
    facts: [],
    sections: [
      details,
      ...(isWhole ? storeSections(findings.store) : []),
      ...(isWhole ? [...causesSection(causes), ...growthSections([findings])] : []),
      closingSection(command, briefFor),
    ],
  };
}

/** The report of several cluster sizes: the table of all, and then the plan of each. */
export function sizesReport(all: readonly SizeFindings[]): Report {
  if (all.length === 1) return sizeReport(all[0]);
  return {
    title: 'Control-plane sizes',
    lead: leadOf(sizesBrief(all)),
    facts: [],
    sections: all.map((one) => ({ title: sizeHeadline(one), blocks: [sizeDetails(one, false)] })),
  };
}
