/** What follows the first line of an answer: the cause and the remedy, or the room that is left. */

import { isHarmful } from '../../analyze/causes/conditions.ts';
import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import { isAllWork, leadingMiss } from '../../analyze/causes/leading-miss.ts';
import { OS_GIB } from '../../analyze/cluster/os-memory.ts';
import { nearlyFull } from '../../analyze/notes/answer-facts.ts';
import type { Summary } from '../../analyze/notes/notes.ts';
import { QUEUE_MEAN_MIN } from '../../analyze/notes/run-notes.ts';
import { type Headroom, UTILIZATION_HIGH } from '../../analyze/verdicts/headroom.ts';
import { decidingObjection } from '../../analyze/verdicts/objections.ts';
import { isBeyondLimit, type ThresholdResult } from '../../analyze/verdicts/thresholds.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import { isHealthThreshold } from '../../scenario/thresholds/slos.ts';
import { type Paragraphs, paragraphs } from '../answer.ts';
import { resourceText } from '../answer-lines.ts';
import { formatShare } from '../format.ts';
import { showsLimit } from './asked-figures.ts';
import { tryText } from './cause-text.ts';
import { conditionParagraphs, conditionsAt } from './condition-text.ts';
import { failoverText } from './felt-text.ts';
import { hasOutage, illHealth, leadingPoint, lostClause } from './headline.ts';
import { caseParagraph, objectionRemedy } from './objection-text.ts';
import { placeOf } from './point-name.ts';
import { recoveryParagraph } from './recovery-text.ts';
import { trialParagraphs } from './trial-text.ts';

/** A disk under group commit is always busy, so it limits only if work queues for it. */
function isBottleneck({ kind, name, used }: Headroom, { bottlenecks }: PointSummary): boolean {
  if (used <= UTILIZATION_HIGH) return false;
  if (kind !== 'disk') return true;
  const disk = bottlenecks.ranking.find((rank) => rank.name.replace('/disk/', '/') === name);
  return (disk?.queueMean ?? 0) >= QUEUE_MEAN_MIN;
}

function roomParagraphs(point: PointSummary, place: string, isAsked: boolean): Paragraphs[] {
  const { room, causes, verdict, trial } = point.diagnosis;
  const isCalm = causes.length + illHealth(point).length === 0 && lostClause([point]) === '';
  if (room === null || !isCalm || point.diagnosis.conditions?.some(isHarmful)) return [];
  const os = room.includesOs ? ` with ${OS_GIB} GiB for the OS` : '';
  const text = `${resourceText(room)}${os}${place}.`;
  if (isBottleneck(room, point)) {
    // After reruns, the paragraphs of the trial have the remedy.
    const remedy =
      room.remedy === undefined || trial !== undefined
        ? ''
        : `${tryText(room.remedy)} \`wavetank advise\` tries it.`;
    return [
      paragraphs(
        'Headroom',
        [`${formatShare(Math.max(0, 1 - room.used))}. Bottleneck: ${text}`],
        'warn',
      ),
      paragraphs('Try', [remedy]),
    ];
  }
  if (verdict !== null && isMiss(verdict)) return [];
  if (room.isFullInCompaction) {
    const full = `none during a compaction, which reaches the disk's limits. On average: ${text}`;
    return [paragraphs('Headroom', [full], 'warn')];
  }
  if (room.used > UTILIZATION_HIGH) {
    return [paragraphs('Headroom', [`${text} Writes are batched, and none queue.`])];
  }
  if (!isAsked && nearlyFull([room]).length === 0) return [];
  return [paragraphs('Headroom', [`${formatShare(1 - room.used)}. Fullest: ${text}`])];
}

/** A threshold's note without the labels of its worst series, which the details list. */
export function screenNote({ note, worstSeries }: ThresholdResult): string {
  return worstSeries?.note ?? note;
}

/** The part of a threshold's note that `screenNote` leaves out. */
export function seriesNote({ note, worstSeries }: ThresholdResult): string {
  if (worstSeries === undefined) return '';
  return worstSeries.note === '' ? note : note.replace(`; ${worstSeries.note}`, '');
}

/** The note of the threshold that the first line names, unless it adds nothing to that line. */
function detailOf(point: PointSummary): string {
  const miss = leadingMiss(point);
  if (miss === undefined || isAllWork(miss, point) || miss.reason === 'not-simulated') return '';
  if (miss.reason === 'backlog') return 'raise `horizon` to see whether the backlog levels off';
  if (miss.reason === 'lost-work') return isBeyondLimit(miss) ? '' : screenNote(miss);
  const [ill] = illHealth(point);
  if (ill !== undefined && (ill.state === 'outage' || isHealthThreshold(miss))) return '';
  return miss.verdict === 'fail' && miss.reason === 'few-samples' ? '' : screenNote(miss);
}

/**
 * If another point of a sweep passes, its table shows the remedy, and what makes the difference.
 */
function causeParagraphs(
  point: PointSummary,
  points: readonly PointSummary[],
  command: string,
): Paragraphs[] {
  const diagnosis = point.diagnosis;
  const all = trialParagraphs(diagnosis, {
    command,
    runs: point.runs.length,
    isSweep: points.length > 1,
  });
  const hasRemedy = points.some(
    (one) => one !== point && illHealth(one).length === 0 && !leadingMiss(one),
  );
  if (points.length === 1 || diagnosis.trial !== undefined) return all;
  if (hasRemedy && diagnosis.causes.length === 0) return [];
  // The command that tries a cause would repeat the whole sweep.
  return all.filter(({ label }) => label !== 'Not tried' && !(hasRemedy && label === 'Try'));
}

/** Explains one point, or the point of a sweep that its first line names. */
export function explanation({
  points,
  command,
  question,
}: Pick<Summary, 'points' | 'command'> & Partial<Pick<Summary, 'question'>>): Paragraphs[] {
  if (points.length === 0) return [];
  const point = leadingPoint(points);
  const diagnosis = point.diagnosis;
  const objection = decidingObjection(point);
  // An open verdict has no cause unless there is harm already, and a computed one states its own.
  const isComputed = objection?.kind === 'memory-shortage' || objection?.kind === 'daily-stalls';
  const isHarmed = objection?.kind === 'too-short' && hasOutage([point]);
  const isOwnCause = (objection?.verdict === 'inconclusive' && !isHarmed) || isComputed;
  const reason = objection ? '' : detailOf(point);
  // Beside a point that fails, the first line and the table say enough of those that nearly do.
  const isBrief = points.length > 1 && diagnosis.verdict === 'fail';
  const conditions = conditionsAt(points).filter(
    (one) => !isBrief || one.caution || !isHarmful(one),
  );
  const asksForRoom = points.length === 1 && !question?.topics.length;
  const isInTable = points.length > 1 && showsLimit(point);
  return [
    ...(isOwnCause ? [] : causeParagraphs(point, points, command)),
    paragraphs('Try', [objection ? objectionRemedy(objection) : '']),
    paragraphs('Effect', [points.length === 1 ? failoverText(point) : '']),
    recoveryParagraph(diagnosis.recovery, diagnosis.health),
    ...conditionParagraphs(conditions, points.length > 1 ? '' : command),
    caseParagraph(points.map(({ assessment }) => assessment)),
    paragraphs('Detail', [reason && `${reason}.`]),
    ...(isInTable ? [] : roomParagraphs(point, placeOf(point, points), asksForRoom)),
  ].filter(({ texts }) => texts.length > 0);
}
