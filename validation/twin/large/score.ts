/**
 * Decides which figures the rig can score, from the runs of cases/instrument.yaml. Prints that
 * table, or the score of a batch's blind predictions. It simulates nothing.
 *
 *   npx tsx validation/twin/large/score.ts [PREFIX]
 */
import { fileURLToPath } from 'node:url';
import { mean } from 'simple-statistics';
import { isWithin } from '../compare.ts';
import { recordings } from '../recordings.ts';
import type { Observation } from '../subject.ts';
import { type Recording, resolved } from '../trial.ts';
import { READY } from './figures.ts';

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

export interface BlindScore {
  /** The outcomes that no seed had. */
  readonly wrongOutcomes: readonly string[];
  /** Simulated / real, by scored figure. */
  readonly ratios: Readonly<Record<string, number>>;
}

/** Leaves out small counts, and times that reach the horizon on both sides. */
export function blindScore(recording: Recording, scored: ReadonlySet<string>): BlindScore {
  const { blind = [], real } = recording;
  const { horizonNs, warmupNs } = resolved(recording.scenario);
  const wrongOutcomes = blind
    .filter(({ tier }) => tier === 'outcomes')
    .filter(({ name, simulated }) => !simulated.split(' | ').includes(real[0].outcomes[name]))
    .map(({ name }) => name);
  const ratios = blind.flatMap(({ tier, name, simulated }) => {
    const values = [Number(simulated), figuresOf(real[0])[name]];
    const isOpen = tier === 'seconds' && Math.min(...values) >= (horizonNs - warmupNs) / 1e9;
    const isSmall = tier === 'amounts' && Math.max(...values) <= 100;
    return scored.has(name) && !isOpen && !isSmall ? [[name, values[0] / values[1]]] : [];
  });
  return { wrongOutcomes, ratios: Object.fromEntries(ratios) };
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

function printBatch(prefix: string, rows: readonly InstrumentRow[]): void {
  const scored = scoredFigures(rows);
  console.log('| scenario | wrong outcomes | figures within tolerance | ready, ratio | misses |');
  console.log('|---|---|---|---|---|');
  const total = { within: 0, figures: 0 };
  for (const [name, recording] of recordings()) {
    if (!name.startsWith(prefix)) continue;
    const { wrongOutcomes, ratios } = blindScore(recording, scored);
    const all = Object.entries(ratios);
    const misses = all.flatMap(([figure, ratio]) =>
      isClose(ratio) ? [] : `${figure}: ${ratio.toFixed(2)}`,
    );
    total.within += all.length - misses.length;
    total.figures += all.length;
    const within = `${all.length - misses.length} of ${all.length}`;
    const cells = [name, wrongOutcomes.join(', '), within, ratios[READY]?.toFixed(2) ?? ''];
    console.log(`| ${cells.join(' | ')} | ${misses.join('; ')} |`);
  }
  console.log(`| all | | ${total.within} of ${total.figures} | | |`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const rows = instrumentRows(recordings().get('large/instrument')!.real);
  if (process.argv[2] === undefined) printInstrument(rows);
  else printBatch(process.argv[2], rows);
}
