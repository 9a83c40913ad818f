/**
 * Finds what breaks beyond the limit of a disk or a link: from where thresholds fail, leases are
 * lost and etcd's leader changes, during a compaction and in steady state. Each run counts for all
 * three, and these searches are coarse.
 */

import { shownFigures } from '../analyze/index.ts';
import { type Judged, judgeCases, ONE_RUN, type Study } from '../assess/index.ts';
import { valueText, withoutCompaction } from '../scenario/index.ts';
import type { Searched } from './capacity-interval.ts';
import type { Question } from './capacity-questions.ts';
import { growsCluster } from './capacity-questions.ts';
import { between } from './search/bisection.ts';

const HARMS = ['thresholds', 'leases', 'leader'] as const;
const STATES = ['compaction', 'steady state'] as const;

export interface Rung {
  readonly harm: (typeof HARMS)[number];
  readonly during: (typeof STATES)[number];
  /** The last value without the harm and the first with it; '' if the range has none. */
  readonly without: string;
  readonly from: string;
}

const DISK_LIMITS = ['fsync', 'disk-iops', 'disk-bandwidth'];
/** The two values of a rung are at most twice as large as each other. */
const TOLERANCE = 1;

function harmsOf({ verdict, summary, run }: Judged): Record<Rung['harm'], boolean> {
  const lost = shownFigures(['clock'], [run]).find(({ name }) => name === 'leases_lost');
  return {
    thresholds: verdict === 'bad',
    leases: (lost?.value ?? 0) > 0,
    leader: summary.leaderChanges > 0,
  };
}

/** A disk that fails at any load may do so only in compactions, and hold more between them. */
export function needsLadder(question: Question, { capacity, judged }: Searched): boolean {
  if (capacity.bad === null) return false;
  const { causes = [] } = judged.get(capacity.bad)?.summary.diagnosis ?? {};
  const isByDisk = causes.some(({ kind }) => DISK_LIMITS.includes(kind));
  return question.isStorage || (capacity.good === null && isByDisk && !growsCluster(question));
}

export async function ladderOf(
  question: Question,
  { range, capacity, judged, scenarioAt }: Searched,
  study: Study,
): Promise<Rung[]> {
  const { descending, good, bad } = capacity;
  const [easiest, hardest] = descending ? [range.high, range.low] : [range.low, range.high];
  const text = (value?: number): string =>
    value === undefined ? '' : valueText(question.range, value);
  const finals = [...judged].filter(([, { final }]) => final);
  const known = new Map(finals.map(([value, one]) => [value, harmsOf(one)]));
  const harms = HARMS.filter((harm) => harm !== 'leases' || scenarioAt(easiest).kubernetes);
  // A compaction lowers the limit only if its fsyncs hold up a cluster's transactions.
  const atBad = judged.get(bad ?? Number.NaN);
  const isByCompaction =
    atBad?.scenario.kubernetes &&
    atBad.summary.diagnosis?.causes.some(({ kind }) => kind === 'fsync');
  const rungs: Rung[] = [];
  const isCompacted = scenarioAt(easiest).etcd.compactionAtNs !== undefined;
  for (const during of isCompacted ? STATES : STATES.slice(1)) {
    const test = async (value: number): Promise<void> => {
      if (known.has(value)) return;
      const given = scenarioAt(value);
      const scenario = during === 'compaction' ? given : withoutCompaction(given);
      const label = `${during}, ${question.path}=${text(value)}`;
      known.set(
        value,
        harmsOf(await judgeCases(scenario, label, { ...ONE_RUN, asker: 'capacity', study })),
      );
    };
    const endsOf = (harm: Rung['harm']): [without?: number, from?: number] => {
      const values = [...known.keys()].sort((a, b) => (descending ? b - a : a - b));
      const index = values.findIndex((value) => known.get(value)?.[harm]);
      return index < 0 ? [values.at(-1)] : [values[index - 1], values[index]];
    };
    const nextFor = (harm: Rung['harm']): number | null => {
      const [without, from] = endsOf(harm);
      if (without === undefined || from === undefined) return null;
      const scale = Math.min(without, from) > 0 ? 'log' : 'lin';
      return between({ ...range, scale, tolerance: TOLERANCE, digits: 2 }, without, from);
    };
    if (good === null) await test(easiest);
    if (bad !== null && !isByCompaction) await test(bad);
    await test(hardest);
    for (const harm of harms) {
      for (let next = nextFor(harm); next !== null; next = nextFor(harm)) await test(next);
    }
    for (const harm of harms) {
      const [without, from] = endsOf(harm);
      rungs.push({ harm, during, without: text(without), from: text(from) });
    }
    // A value that does no harm during a compaction does none without it.
    for (const [value, found] of known) if (harms.some((harm) => found[harm])) known.delete(value);
  }
  return rungs;
}
