/** Judges the figures of the subject that two sides differ in. No gate fails on these. */
import type { RunPair } from '../compare.ts';
import { type FigureValue, type ShownFigure, shownFigures } from '../subject-figures.ts';
import type { QuestionSubject } from '../subjects.ts';
import { SAME, type Trend, trendOfEstimates } from './trend.ts';

export interface AskedChange extends Trend, Omit<ShownFigure, keyof FigureValue> {
  readonly kind: 'asked';
  readonly before: FigureValue;
  readonly after: FigureValue;
}

/** If one side creates this many times the pods, their rate follows the load. */
const MORE_LOAD = 1.5;

function hasOtherLoad({ before, after }: RunPair): boolean {
  const pods = [before, after].map(({ timeline }) => timeline?.counts.created ?? 0);
  return Math.max(...pods) > MORE_LOAD * Math.min(...pods);
}

export function askedChanges(
  subjects: readonly QuestionSubject[],
  pairs: readonly RunPair[],
  maxChange: number,
): AskedChange[] {
  const [earlier, later] = (['before', 'after'] as const).map((side) =>
    shownFigures(
      subjects,
      pairs.map((pair) => pair[side]),
    ),
  );
  return later.flatMap(({ name, label, unit, ...after }) => {
    const found = earlier.find((one) => one.name === name);
    if (found === undefined) return [];
    const before = { value: found.value, low: found.low, high: found.high };
    const isRate = unit === '1/s';
    const trend =
      isRate && hasOtherLoad(pairs[0])
        ? SAME
        : trendOfEstimates(before, after, maxChange / 100, !isRate);
    return { kind: 'asked', name, label, unit, before, after, ...trend };
  });
}
