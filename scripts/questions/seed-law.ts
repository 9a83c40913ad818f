/** The law of `replications: auto`: where it stops early, five seeds give the same verdict. */
import { withSeeds } from '../../src/scenario/index.ts';
import { hasEnoughSeeds, SEED_STEPS } from '../../src/trial/index.ts';
import { pointOf } from '../../src/trial/reruns.ts';
import type { Plain } from '../fuzz-draw.ts';
import type { Violation } from './question.ts';
import { type Runs, read } from './runs.ts';

const ALL_SEEDS = 5;

export async function seedViolations(value: Plain, runs: Runs): Promise<Violation[]> {
  const scenario = read(value)!;
  const [all] = await runs.simulate([withSeeds(scenario, ALL_SEEDS)]);
  const seeds = SEED_STEPS.find((count) => hasEnoughSeeds(scenario, all.slice(0, count)));
  const [early, late] = [seeds, ALL_SEEDS].map(
    (count) => pointOf(scenario, all.slice(0, count)).diagnosis?.verdict,
  );
  if (early === late) return [];
  const message = `${early} with ${seeds} of ${ALL_SEEDS} seeds, but ${late} with all`;
  return [{ law: 'seeds', message, isFalsePass: early === 'pass' && late === 'fail' }];
}
