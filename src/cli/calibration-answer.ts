/** The answer of `wavetank calibrate` for a disk. */
import {
  type Calibration,
  type DiskReport,
  FORMAT_NAMES,
  formatNs,
  logText,
  quantileText,
  summaryLine,
  type VerdictLevel,
} from '../import/index.ts';
import { type Answer, paragraphs, right, span, table } from '../output/index.ts';
import { printable } from '../scenario/index.ts';
import { CommandLine } from './command-line.ts';

const LEVELS: Readonly<Record<VerdictLevel, string>> = {
  good: 'good',
  bad: 'slower than etcd’s guidance',
  uncertain: 'uncertain',
  unknown: 'unknown',
};

function rowOf({ name, summary, log, verdict }: DiskReport): string[] {
  const quantiles = [0.5, 0.99].map((p) => {
    const row = summary?.quantiles.find((one) => one.p === p);
    return row === undefined ? '–' : quantileText(row);
  });
  const maxNs = summary?.maxNs ?? log?.slowFsyncs.maxNs;
  return [printable(name), ...quantiles, maxNs ? formatNs(maxNs) : '–', LEVELS[verdict.level]];
}

function trial(level: VerdictLevel, disk: string): string[] {
  const guidance =
    'etcd’s guidance is for any cluster. Whether this disk is enough for yours depends on the load.';
  return [
    level === 'good' ? '' : guidance,
    'Simulate it with your number of nodes:',
    CommandLine.of('run', ['typical'], { nodes: 50, set: `disk=${disk}` }).text,
  ];
}

/** `calibration` has a verdict. `disk` is the file that gives this disk to a run. */
export function calibrationAnswer(
  calibration: Calibration,
  { footer, disk }: { readonly footer?: string; readonly disk?: string } = {},
): Answer {
  const { format, summary, commit, log, reports, findings } = calibration;
  const { level, rules, remarks } = calibration.verdict!;
  const tone = level === 'good' || level === 'bad' ? level : 'warn';
  const heads = ['report', ...['p50', 'p99', 'longest'].map(right), 'verdict'];
  return {
    verdict: span(`Verdict: ${LEVELS[level]}`, tone),
    diagnosis: [paragraphs('', [...rules.map(({ text }) => text), ...remarks])],
    blocks: [
      ...(reports === undefined ? [] : [table(heads, reports.map(rowOf))]),
      paragraphs('Try', disk === undefined ? [] : trial(level, disk)),
      paragraphs('Detail', [
        `Read as ${FORMAT_NAMES[format]}.`,
        summary === null ? '' : summaryLine('fsync', summary),
        commit === null ? '' : summaryLine('commit', commit),
        log === undefined ? '' : `The log has ${logText(log)}.`,
      ]),
      ...findings.map(({ level, input, message, hint }) =>
        paragraphs(level === 'warning' ? 'Caution' : 'Note', [`${input}: ${message}`, hint]),
      ),
    ],
    footer,
  };
}
