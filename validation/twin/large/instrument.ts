/**
 * Decides which figures the rig can score, from the runs of cases/instrument.yaml. Run as a script,
 * it prints that table.
 */

import { fileURLToPath } from 'node:url';
import { mean } from 'simple-statistics';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { type Figure, isWithin } from '../compare.ts';
import { recordings } from '../recordings.ts';
import type { Observation } from '../subject.ts';
import type { Recording } from '../trial.ts';

export interface InstrumentRow {
  readonly name: string;
  readonly plain: readonly number[];
  readonly dilated: readonly number[];
  readonly isScored: boolean;
}

const figuresOf = ({ seconds, amounts }: Observation): Record<string, number> => ({
  ...seconds,
  ...amounts,
});

const isClose = (ratio: number): boolean => isWithin({ tier: 'amounts', ratio });
const repeats = (values: readonly number[]): boolean =>
  isClose(Math.max(...values) / Math.min(...values));

/** A figure is scored if its repeats agree, with and without dilation, and so do their means. */
export function instrumentRows(runs: readonly Observation[]): InstrumentRow[] {
  return Object.keys(figuresOf(runs[0])).map((name) => {
    const [plain, dilated] = [false, true].map((isDilated) =>
      runs.filter(({ rig }) => rig!.dilation > 1 === isDilated).map((run) => figuresOf(run)[name]),
    );
    const isScored = repeats(plain) && repeats(dilated) && isClose(mean(dilated) / mean(plain));
    return { name, plain, dilated, isScored };
  });
}

export function scoredFigures(rows: readonly InstrumentRow[]): Set<string> {
  return new Set(rows.flatMap(({ name, isScored }) => (isScored ? name : [])));
}

/** Leaves out small counts, and times that reach the horizon on both sides. */
export function isComparable(
  { tier, name, simulated }: Pick<Figure, 'tier' | 'name' | 'simulated'>,
  { horizonNs, warmupNs }: Scenario,
  { real }: Recording,
): boolean {
  const values = [Number(simulated), figuresOf(real[0])[name]];
  if (tier === 'seconds') return Math.min(...values) < (horizonNs - warmupNs) / 1e9;
  return Math.max(...values) > 100;
}

function printInstrument(rows: readonly InstrumentRow[]): void {
  const range = (values: readonly number[]): string =>
    [...new Set([Math.min(...values), Math.max(...values)])].join(' to ');
  console.log('| figure | without dilation | with dilation | ratio of the means | scored |');
  console.log('|---|---|---|---|---|');
  for (const { name, plain, dilated, isScored } of rows) {
    const ratio = mean(dilated) / mean(plain);
    const cells = [name, range(plain), range(dilated), ratio > 0 ? ratio.toFixed(2) : ''];
    console.log(`| ${cells.join(' | ')} | ${isScored ? 'yes' : 'no'} |`);
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  printInstrument(instrumentRows(recordings().get('large/instrument')!.real));
