/** Compares the real runs of the cases with the blind predictions and with the current model. */
import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { isClose } from '../../src/analyze/index.ts';
import { compare, differences } from '../twin/compare.ts';
import { simulate } from '../twin/kubernetes/simulate.ts';
import type { Observation } from '../twin/subject.ts';
import { type Recording, resolved } from '../twin/trial.ts';
import { CALLERS, type CaseFigures, FIGURES, figuresOf } from './figures.ts';

type Figure = keyof CaseFigures;

export interface CaseResult {
  readonly name: string;
  readonly real: CaseFigures;
  readonly blind: CaseFigures;
  readonly current: CaseFigures;
  /** Whether the real runs ended with the objects of the current model, so their work was done. */
  readonly endsAlike: boolean;
}

export const BLIND = new URL('blind.csv', import.meta.url);
const SEEDS = ['1', '2', '3'];
const WRITES_FACTOR = 1.25;
/** As in the twin rig, a smaller count of one caller is not judged. */
const WRITES_MIN = 100;

export function blindFigures(): Map<string, CaseFigures> {
  const text = readFileSync(BLIND, 'utf8');
  const rows: (CaseFigures & { case: string })[] = parse(text, { columns: true, cast: true });
  return new Map(rows.map(({ case: name, ...figures }) => [name, figures]));
}

export function simulated({ scenario }: Recording, seeds = SEEDS): Observation[] {
  return seeds.map((seed) => simulate(resolved(scenario), seed));
}

export function resultOf(name: string, recording: Recording, seeds = SEEDS): CaseResult {
  const blind = blindFigures().get(name);
  if (blind === undefined) throw new Error(`${name} has no row in blind.csv`);
  const runs = simulated(recording, seeds);
  const endsAlike = differences(compare(recording.real, runs)).every(
    ({ tier }) => tier !== 'outcomes',
  );
  return { name, real: figuresOf(recording.real), blind, current: figuresOf(runs), endsAlike };
}

export function agrees(figure: Figure, predicted: CaseFigures, real: CaseFigures): boolean {
  const ratio = predicted[figure] / real[figure];
  if (figure === 'seconds') return isClose(ratio);
  const isSmall = Math.max(predicted[figure], real[figure]) <= WRITES_MIN;
  return isSmall || (ratio >= 1 / WRITES_FACTOR && ratio <= WRITES_FACTOR);
}

/** The heads, and one row for each figure of each case. */
export function table(results: readonly CaseResult[]): string[][] {
  const rows = results.flatMap(({ name, real, blind, current, endsAlike }) =>
    FIGURES.filter((figure) => real[figure] !== 0 || current[figure] !== 0).map((figure, i) => [
      i > 0 ? '' : `${name}${endsAlike ? '' : ' (**final objects differ**)'}`,
      { seconds: 'time, s', writes: 'writes' }[figure as string] ?? `by the ${figure}`,
      `${real[figure]}`,
      ...[blind, current].flatMap((predicted) => {
        const ratio = (predicted[figure] / real[figure]).toFixed(2);
        return [`${predicted[figure]}`, agrees(figure, predicted, real) ? ratio : `**${ratio}**`];
      }),
    ]),
  );
  return [['case', 'figure', 'real', 'blind', 'ratio', 'current', 'ratio'], ...rows];
}

export function scoreTable(results: readonly CaseResult[]): string[][] {
  const criteria: Record<string, readonly Figure[]> = {
    time: ['seconds'],
    writes: ['writes'],
    'time and writes': ['seconds', 'writes'],
    'time, and the writes of every caller': ['seconds', ...CALLERS],
  };
  const rows = Object.entries(criteria).map(([name, figures]) => [
    name,
    ...(['blind', 'current'] as const).map((side) => {
      const within = results.filter(
        (one) => one.endsAlike && figures.every((figure) => agrees(figure, one[side], one.real)),
      );
      return `${within.length} of ${results.length}`;
    }),
  ]);
  return [['cases within tolerance', 'blind', 'current'], ...rows];
}
