/** The answer of `wavetank calibrate` for a disk. */

import { troublesOf } from '../../import/calibrate/file-remarks.ts';
import { FORMAT_NAMES, quantileText, summaryLine } from '../../import/calibrate/report.ts';
import type { Calibration, DiskReport, VerdictLevel } from '../../import/disk/types.ts';
import { logText } from '../../import/pasted/log-disk.ts';
import { formatNs } from '../../import/text/units.ts';
import { type Answer, paragraphs, right, span, table } from '../../output/answer.ts';
import { ledByTrouble } from '../../output/trouble-answer.ts';
import { printable } from '../../scenario/syntax/saved-text.ts';
import { besideText, HOW_TO_MEASURE, patienceText, stallsText } from '../../stalls/text.ts';

const LEVELS: Readonly<Record<VerdictLevel, string>> = {
  good: 'good',
  bad: 'slower than etcd’s guidance',
  uncertain: 'uncertain',
  unknown: 'unknown',
};

function rowOf({ name, place, format, summary, log, verdict }: DiskReport): string[] {
  const [p50, p99] = [0.5, 0.99].map((p) => summary?.quantiles.find((one) => one.p === p));
  const printedNs = format === 'etcd-perf' ? verdict.rules[0].estimateNs : null;
  const maxNs = summary?.maxNs ?? log?.slowFsyncs.maxNs;
  const time = (ns: number | null | undefined): string => (ns ? formatNs(ns) : '–');
  return [
    printable(place === undefined ? name : `${name} (${place})`),
    p50 === undefined ? '–' : quantileText(p50),
    p99 === undefined ? time(printedNs) : quantileText(p99),
    time(maxNs),
    LEVELS[verdict.level],
  ];
}

/** What each log has, under its name if there are several. */
function logLines({ log, reports = [] }: Calibration): string[] {
  const logs = reports.flatMap((one) =>
    one.log === undefined ? [] : `${printable(one.name)} has ${logText(one.log)}.`,
  );
  return logs.length > 1 || log === undefined ? logs : [`The log has ${logText(log)}.`];
}

function dailyLines({ daily, profile }: Calibration): string[] {
  if (daily !== undefined)
    return [
      'For three members with this disk and an election timeout of 1 s:',
      `${stallsText(daily)} ${patienceText(daily)}`.trim(),
      besideText(daily),
    ];
  const why = profile?.measuredTail ? 'is too short' : 'has no known period';
  return profile === null
    ? []
    : [`Elections per day are unknown: the measurement ${why}.`, HOW_TO_MEASURE];
}

function trial(level: VerdictLevel, command: string): string[] {
  const guidance =
    'etcd’s guidance is for any cluster. Whether this disk is enough for yours depends on the load.';
  return [level === 'good' ? '' : guidance, 'Simulate it with your number of nodes:', command];
}

/** `calibration` has a verdict. `command` simulates this disk. */
export function calibrationAnswer(
  calibration: Calibration,
  { footer, command }: { readonly footer?: string; readonly command?: string } = {},
): Answer {
  const { format, summary, commit, reports, findings, accounts } = calibration;
  const { level, rules, remarks } = calibration.verdict!;
  const tone = level === 'good' || level === 'bad' ? level : 'warn';
  const heads = ['report', ...['p50', 'p99', 'longest'].map(right), 'verdict'];
  const answer: Answer = {
    verdict: span(`Verdict: ${LEVELS[level]}`, tone),
    diagnosis: [paragraphs('', [...rules.map(({ text }) => text), ...remarks])],
    blocks: [
      ...(reports === undefined ? [] : [table(heads, reports.map(rowOf))]),
      paragraphs('Effect', dailyLines(calibration)),
      paragraphs('Try', command === undefined ? [] : trial(level, command)),
      paragraphs('Detail', [
        `Read as ${FORMAT_NAMES[format]}.`,
        summary === null ? '' : summaryLine('fsync', summary),
        commit === null ? '' : summaryLine('commit', commit),
        ...logLines(calibration),
      ]),
      ...findings.map(({ id, level, input, message, hint }) =>
        paragraphs(level === 'warning' ? 'Caution' : 'Note', [
          printable(id === 'left-out' ? message : `${input}: ${message}`),
          hint,
        ]),
      ),
    ],
    footer,
  };
  return ledByTrouble(answer, troublesOf(accounts));
}
