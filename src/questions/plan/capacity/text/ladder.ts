/** What `capacity` adds for a disk or a link: the harms beyond the limit, and real disks. */

import { type Block, kept, paragraphs, table } from '../../../../output/answer.ts';
import { effectClauses } from '../../../../output/diagnosis/condition-text.ts';
import { formatSeconds } from '../../../../output/format.ts';
import { detail } from '../../text/plan-text.ts';
import { FSYNC_P99_SECONDS_MAX } from '../estimate.ts';
import type { Rung } from '../ladder.ts';
import type { SearchedCapacity } from '../result.ts';
import { failure, valueText } from './steps-table.ts';

const HARMS: Readonly<Record<Rung['harm'], string>> = {
  thresholds: 'an SLO is missed',
  leases: 'a leader loses its lease',
  leader: "etcd's leader changes",
};

export function ladderTable({ ladder, row, descending, fsync }: SearchedCapacity): Block {
  const cell = (rung: Rung): string => {
    const [without, from] = [rung.without, rung.from].map((value) => valueText(row, value));
    if (from === '') return `not ${descending ? 'down' : 'up'} to ${without}`;
    return without === '' ? `at ${from} already` : `at ${from}, not at ${without}`;
  };
  const rows = [...new Set(ladder.map(({ harm }) => harm))].map((harm) => [
    HARMS[harm],
    ...ladder.filter((rung) => rung.harm === harm).map(cell),
  ]);
  const isCompacted = ladder.some(({ during }) => during === 'compaction');
  const states = [...(isCompacted ? ['during a compaction'] : []), 'in steady state'];
  return table([fsync ? 'by p99 of fsync' : 'what happens', ...states], rows);
}

function fsyncParagraphs({ fsync }: SearchedCapacity): Block[] {
  if (fsync === undefined) return [];
  const [p99, median] = [fsync.p99Seconds, fsync.medianSeconds].map((one) => formatSeconds(one));
  const guidance = `etcd recommends a p99 below ${FSYNC_P99_SECONDS_MAX * 1000} ms`;
  return [
    kept(
      paragraphs('Detail', [
        `this disk has a p99 of ${p99} and a median of ${median}; ${guidance}.`,
      ]),
    ),
  ];
}

/** What the table of other searches has in its last row. */
function ladderParagraphs(answer: SearchedCapacity): Block[] {
  if (answer.ladder.length === 0) return [];
  const { lift } = failure(answer);
  const [low, high] = [answer.row.low, answer.row.high].map((end) => valueText(answer.row, end));
  const range = `${low} to ${high}, over samples of the model's constants.`;
  return [
    // The remedy for a slow disk is the faster one that the plan names.
    paragraphs('Try', [lift && !answer.fsync ? `${lift}.` : '']),
    detail('the limit is', low && low !== high && range),
  ];
}

function conditionalPlanParagraphs({ conditions, row, recommended }: SearchedCapacity): Block[] {
  return conditions.map((one) => {
    const { when, value, hint = '' } = one;
    const lower = value === '' ? 'no tried value passes' : `plan for ${valueText(row, value)}`;
    const found = value === recommended ? effectClauses(one).at(-1) : lower;
    return paragraphs('Caution', [`${when}, ${found}. ${hint}`.trim()], 'warn');
  });
}

export function beyondLimit(answer: SearchedCapacity): Block[] {
  return [
    ...fsyncParagraphs(answer),
    ...ladderParagraphs(answer),
    ...conditionalPlanParagraphs(answer),
  ];
}
