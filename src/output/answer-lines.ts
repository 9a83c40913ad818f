/** The labelled lines in which `capacity` and `size` print their answer. */

import type { Headroom, HeadroomKind, ThresholdResult } from '../analyze/index.ts';
import { thresholdValue } from './figures.ts';
import { formatSeconds, formatShare } from './format.ts';
import { type Block, lines, type Section, span } from './report.ts';

const LABEL_WIDTH = 12;
const KINDS: Readonly<Record<HeadroomKind, string>> = {
  cpu: 'CPU of',
  memory: 'Memory of',
  disk: 'Busy time of disk',
  iops: 'IOPS of disk',
  bandwidth: 'Bandwidth of disk',
  seats: 'API Priority and Fairness seats of',
  qps: 'Client rate limit (--kube-api-qps) of',
  workers: 'Workers of the controller',
  'etcd size': 'etcd',
};

/** Formats `Label: sentence` lines, omitting labels that have no sentences. */
export function labelled(rows: readonly (readonly [string, readonly string[]])[]): Block {
  const all = rows.flatMap(([label, sentences]) =>
    sentences.map((text, i) => [
      span(
        (i === 0 ? `${label}:` : '').padEnd(LABEL_WIDTH),
        label === 'Caution' ? 'warn' : 'plain',
      ),
      span(text),
    ]),
  );
  return lines(...all);
}

export function resourceText({ kind, name, used }: Headroom): string {
  return `${KINDS[kind]} ${name}, ${formatShare(used)} used`;
}

/** A few words in place of a value that does not explain the verdict. */
function reasonText(threshold: ThresholdResult): string {
  const { reason, statistic, sparse, note, verdict } = threshold;
  switch (reason) {
    case 'few-samples':
      return `${sparse?.samples} samples are too few for ${statistic} in each replication`;
    case 'near-limit':
      return 'the interval includes the limit';
    case 'bimodal':
      return 'some runs pass and others fail';
    default:
      return note || verdict;
  }
}

/** Describes a threshold that does not pass, omitting a long label selector. */
export function thresholdText(threshold: ThresholdResult): string {
  const { metric, expect, value, sparse, verdict, reason } = threshold;
  const name = metric.replace(/\{.{40,}/, '');
  const hasValue = verdict === 'fail' && reason !== 'lost-work' && (value ?? sparse) !== undefined;
  const found = hasValue ? thresholdValue(threshold) : reasonText(threshold);
  return `${name} ${verdict === 'fail' || verdict === 'overloaded' ? 'misses' : 'needs'} ${expect}: ${found}.`;
}

export function runsText(seeds: number, seconds: number): string {
  return `${seeds} run${seeds === 1 ? '' : 's'} of ${formatSeconds(seconds)}`;
}

/** Returns a report's last section: the CSV path if the report is brief, or else the command. */
export function closingSection(command: string, csvPath: string | undefined): Section {
  if (csvPath === undefined) {
    return { title: 'Repeat with', blocks: [{ kind: 'verbatim', lines: [command] }] };
  }
  const text = `${csvPath}; the same command with --details prints more from the stored runs.`;
  return { title: 'Details', blocks: [lines([span(text)])] };
}
