/** The answer of `postmortem`. */
import type { Answer, Block } from '../../output/answer.ts';
import { lines, right, section, span, table, verbatim } from '../../output/answer.ts';
import { formatShare, formatValue } from '../../output/format.ts';
import type { ChangedMetric, PostmortemResult } from './result.ts';
import { EXPLAINED_MIN } from './result.ts';

const RANKED = 8;

export const NO_INCIDENT: Answer = {
  verdict: span('No incident found in this time range: no metric doubled or halved.', 'warn'),
};

/** The command that runs the scenario with these settings. */
type CommandOf = (settings: readonly string[]) => string;

function findingOf({ candidates, verdict }: PostmortemResult, commandOf: CommandOf): Answer {
  const best = candidates.at(0);
  if (best === undefined) {
    const text = 'No fault is needed to explain this: runs without a fault vary as much.';
    return { verdict: span(text, 'warn') };
  }
  if (verdict === 'none fits') {
    const text = `No fault fits: the best one explains less than ${formatShare(EXPLAINED_MIN)} of the change.`;
    return {
      verdict: span(text, 'bad'),
      footer:
        'The cause may be another fault, several faults at once, or something missing from the scenario.',
    };
  }
  return {
    verdict: span(`Best match: ${best.fault}, ${best.magnitude}.`, 'good'),
    diagnosis: [lines('To simulate it:'), verbatim([commandOf(best.settings)])],
  };
}

function changesTable(changes: readonly ChangedMetric[]): Block {
  const times = ['before', 'during', 'after'] as const;
  const rows = changes.map(({ name, aspect, unit, observed, simulated }) => [
    name,
    aspect,
    ...[observed, simulated].flatMap((course) =>
      times.map((time) => formatValue(course?.[time], unit)),
    ),
  ]);
  return table(['observed, then simulated', '', ...[...times, ...times].map(right)], rows);
}

export function postmortemAnswer(result: PostmortemResult, commandOf: CommandOf): Answer {
  const { from, to } = result.incident;
  const rows = result.candidates
    .slice(0, RANKED)
    .map(({ fault, magnitude, explained }) => [
      formatShare(Math.max(0, explained)),
      fault,
      magnitude,
    ]);
  const sections = [
    section('Candidates', table([right('explained'), 'fault', 'magnitude'], rows)),
    section('Changes', changesTable(result.changes)),
  ];
  const title = `Incident: ${from} to ${to}, ${result.incidentSeconds} s`;
  return { ...findingOf(result, commandOf), details: () => ({ title, sections }) };
}
