/** Reports the result of `wavetank size` as text, Markdown or JSON. */
import type {
  ClusterSize,
  ComponentCauses,
  ComponentForecast,
  Headroom,
  HostSize,
  HostUse,
  Sizing,
  ThresholdResult,
} from '../analyze/index.ts';
import {
  closingSection,
  labelled,
  MARGIN_TEXT,
  resourceText,
  runsText,
  thresholdText,
} from './answer-lines.ts';
import { causeLines, causesSection } from './causes.ts';
import { clusterText, forecastLines } from './cluster-lines.ts';
import { type CsvFile, csvFile } from './csv-files.ts';
import { formatCount, formatShare } from './format.ts';
import { type Block, left, type Report, right, span, table } from './report.ts';
import { type SizeRow, sizeTable, THRESHOLDS_WORD } from './tables/size.ts';

export interface SizeFindings extends Sizing {
  readonly name: string;
  readonly command: string;
  /** The fraction of CPU, memory and disk that must stay free. */
  readonly headroom: number;
  /** This field and the following ones describe the run at `size`. */
  readonly use: HostUse;
  readonly cluster?: ClusterSize;
  readonly forecast?: readonly ComponentForecast[];
  readonly causes?: readonly ComponentCauses[];
  readonly fullest: Headroom | null;
  /** Thresholds that do not pass. */
  readonly missed: readonly ThresholdResult[];
  readonly missingPods: number;
  readonly seeds: number;
  readonly seconds: number;
  readonly cautions: readonly string[];
  readonly rows: readonly SizeRow[];
}

function sizeText({ hosts, cores, memoryGiB, disk }: HostSize): string {
  const count = hosts === 1 ? '1 host' : `${hosts} hosts, each`;
  return `${count} with ${cores} cores, ${memoryGiB} GiB and a disk like ${disk}`;
}

function headline({ verdict, size }: SizeFindings): string {
  if (verdict === 'good') return sizeText(size);
  return verdict === 'bad' ? 'none of the sizes tried is enough' : 'inconclusive';
}

function clusterLines({ cluster }: SizeFindings): string[] {
  if (cluster === undefined) return [];
  const growth = cluster.grow === 1 ? '' : `, ${Number(cluster.grow.toPrecision(3))}x the scenario`;
  return [`${clusterText(cluster)}${growth}.`];
}

function answerLines(findings: SizeFindings): Block {
  const { verdict, size, use, headroom, missed, missingPods, fullest } = findings;
  const used = [
    ['CPU', use.cpu],
    ['Memory', use.memory],
    ['Disk', use.disk],
  ] as const;
  const [first, ...others] = [...used]
    .sort((a, b) => b[1] - a[1])
    .map(([name, share]) => `${name}, ${formatShare(share)} used.`);
  const down = size.hosts === 1 ? '' : ', with one host down';
  const up = size.hosts === 1 ? '' : ` with ${size.hosts - 1} of the ${size.hosts} hosts up`;
  const goal = `Thresholds pass and ${formatShare(headroom)} stays free${down}.`;
  const reasons = missed.map(thresholdText);
  if (verdict === 'bad' && missingPods > 0) {
    reasons.push(`${formatCount(missingPods)} pods are not created or not scheduled.`);
  }
  if (verdict === 'undecided') reasons.push('Raise `horizon` or --seeds-max.');
  const failed = verdict === 'bad' && fullest !== null;
  return labelled([
    ['Cluster', clusterLines(findings)],
    ['Goal', [goal]],
    ['Margin', [`The size also covers ${MARGIN_TEXT}.`]],
    ['Last tried', verdict === 'good' ? [] : [`${sizeText(size)}.`]],
    ['Bottleneck', [failed ? `${resourceText(fullest)}.` : first]],
    ['Next', failed ? [] : [others.join(' ')]],
    [verdict === 'bad' ? 'Failure' : 'Undecided', reasons],
    ['Use', forecastLines(findings.forecast)],
    ['Causes', causeLines(findings.causes)],
    ['Evidence', [`${runsText(findings.seeds, findings.seconds)}${up}.`]],
    ['Caution', findings.cautions],
  ]);
}

function triedTable(rows: readonly SizeRow[]): Block {
  const cells = rows.map(({ size, run, verdict, use }) => [
    ...[size.hosts, size.cores, size.memoryGiB].map(String),
    ...[size.disk, run, THRESHOLDS_WORD[verdict]],
    ...[use.cpu, use.memory, use.disk].map(formatShare),
  ]);
  const columns = [
    ...['hosts', 'cores', 'GiB'].map(right),
    ...['disk', 'run', 'thresholds'].map(left),
    ...['CPU used', 'memory used', 'disk used'].map(right),
  ];
  return table(
    columns,
    cells.map((row) => row.map((text) => span(text))),
  );
}

export function sizeFile({ rows }: SizeFindings): CsvFile {
  return csvFile(sizeTable, () => rows);
}

/** With `briefFor`, the path of size.csv, the report has only the answer. */
export function sizeReport(findings: SizeFindings, briefFor?: string): Report {
  const details = briefFor === undefined ? [triedTable(findings.rows)] : [];
  return {
    title: `${findings.name}: control-plane size`,
    facts: [],
    sections: [
      { title: `Size: ${headline(findings)}`, blocks: [answerLines(findings), ...details] },
      ...(briefFor === undefined ? causesSection(findings.causes) : []),
      closingSection(findings.command, briefFor),
    ],
  };
}
