/** Reduces the runs of a case, real or simulated, to its time and its writes. */
import { mean, sum } from 'simple-statistics';
import { isWrite, OPERATOR_TIME } from '../twin/kubernetes/figures.ts';
import type { Observation } from '../twin/subject.ts';

export const CALLERS = ['operator', 'controllers', 'scheduler'] as const;
export const FIGURES = ['seconds', 'writes', ...CALLERS] as const;

/** Each caller has its own writes, and `writes` is their sum. */
export type CaseFigures = Readonly<Record<(typeof FIGURES)[number], number>>;

function writesOf({ counts }: Observation, wanted: string): number {
  const writes = Object.entries(counts).filter(([name]) => {
    const [caller, verb, resource] = name.split(' ');
    return caller.split('/')[0] === wanted && isWrite(verb, resource);
  });
  return sum(writes.map(([, count]) => count));
}

export function figuresOf(runs: readonly Observation[]): CaseFigures {
  const [operator, controllers, scheduler] = CALLERS.map((caller) =>
    Math.round(mean(runs.map((run) => writesOf(run, caller)))),
  );
  const seconds = Number(mean(runs.map((run) => run.seconds[OPERATOR_TIME])).toFixed(1));
  return { seconds, writes: operator + controllers + scheduler, operator, controllers, scheduler };
}
