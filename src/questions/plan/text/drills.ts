/** Names the drills that a plan does not survive, and those that it did not try. */
import { groupsBy } from '../../../../engine/core/index.ts';
import { type Drill, needsRun } from '../../../analyze/drills/drills.ts';
import type { Failover } from '../../../analyze/drills/failover.ts';
import {
  kept,
  ledBy,
  type Paragraphs,
  paragraphs,
  type Span,
  span,
  withFact,
} from '../../../output/answer.ts';
import { uncheckedText } from '../../../output/drills/case-text.ts';
import { stopText } from '../../../output/drills/impact-text.ts';
import { inWords } from '../../../output/format.ts';

interface DrilledPlan {
  readonly drills: readonly Drill[];
  readonly failovers?: readonly Failover[];
  /** Its last line says that nothing was run. */
  readonly isEstimate: boolean;
}

function namesOf(drills: readonly Drill[]): string {
  return inWords(
    drills.map(({ name }) => `a ${name}`),
    'or',
  );
}

/** Nobody expects a single host to survive its own loss, so that stays out of the first line. */
export function withOutages(verdict: Span, drills: readonly Drill[], hosts = 1): Span {
  const fatal = drills.filter(({ stops }) => stops);
  if (fatal.length === 0 || hosts === 1 || verdict.tone === 'bad') return verdict;
  return span(
    `${verdict.text.replace(/\.?$/, '.')} It does not survive ${namesOf(fatal)}.`,
    'warn',
  );
}

export function drillParagraphs({ drills, failovers = [], isEstimate }: DrilledPlan): Paragraphs[] {
  const fatal = groupsBy(
    drills.filter(({ stops }) => stops),
    stopText,
  );
  const outages = fatal.map((group) => `${namesOf(group)}: ${stopText(group[0])}`);
  const untried = drills.filter(
    (one) => needsRun(one) && !isEstimate && !failovers.some(({ fault }) => fault === one.name),
  );
  const text = `${namesOf(untried)}. \`wavetank review\` runs every drill.`;
  return [
    withFact('drill-outage', paragraphs('Effect', ledBy('outage:', outages), 'warn')),
    paragraphs('Note', [uncheckedText(failovers)]),
    kept(paragraphs('Not tried', untried.length > 0 ? [text] : [], 'dim')),
  ];
}
