/** The second answer for disks whose stalls and limits are not known. */
import { type DiskDoubt, isMiss, USUAL_VOLUME } from '../../analyze/index.ts';
import { type Paragraphs, paragraphs } from '../answer.ts';
import { thresholdValue } from '../figures.ts';
import { counted, formatCount, formatSeconds } from '../format.ts';
import { healthClause } from './health-text.ts';
import { thresholdSubject } from './threshold-label.ts';

export const MEASURE_DISKS =
  "To know, give `wavetank calibrate` the fsync histogram of a day from etcd's /metrics";

export function productionDisksText(hasLimits: boolean): string {
  return `with a production disk's stalls${hasLimits ? ` and ${USUAL_VOLUME}'s limits` : ''}`;
}

export function stallClause(seconds: number): string {
  return `an fsync of ${formatSeconds(seconds)} can start an election once an hour`;
}

function clauses(doubt: DiskDoubt): string[] {
  const { thresholds, health, elections, durations, stallSeconds, isUnfinished } = doubt;
  const turned = thresholds.slice(0, 1).map((one) => {
    const verb = isMiss(one.verdict) ? 'fails' : 'passes';
    return `${thresholdSubject(one)} is ${thresholdValue(one)}, and ${verb}`;
  });
  const longer = durations.map(
    ({ name, before, after }) =>
      `the ${name} takes ${formatSeconds(after)} instead of ${formatSeconds(before)}`,
  );
  return [
    elections &&
      `etcd has ${counted(elections.after, 'election')} instead of ${formatCount(elections.before)}`,
    ...longer,
    ...turned,
    ...health.slice(0, 1).map(healthClause),
    !elections && stallSeconds && stallClause(stallSeconds),
    isUnfinished && 'a run did not finish',
  ].flatMap((clause) => clause || []);
}

/** A sentence for the first line of an answer that passes. */
export function diskCaution(doubt: DiskDoubt | undefined): string {
  return doubt === undefined ? '' : 'Real disks may do worse.';
}

export function diskParagraph(doubt: DiskDoubt | undefined, place = ''): Paragraphs {
  if (doubt === undefined) return paragraphs('Disks', []);
  const found = clauses(doubt).slice(0, 2).join('; ');
  const limits = doubt.hasLimits ? ', and set etcd.disk.iops and bandwidth' : '';
  const text = `${productionDisksText(doubt.hasLimits)}${place}, ${found}.`;
  return paragraphs('Disks', [`${text} ${MEASURE_DISKS}${limits}.`], 'warn');
}
