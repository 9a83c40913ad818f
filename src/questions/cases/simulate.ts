/** Replaces each point of a loaded scenario by the case that decides its verdict. */
import type { AskedCase } from '../../assess/asked-case.ts';
import { decidingCaseOf } from '../../assess/deciding-case.ts';
import { withTimeForWork } from '../../assess/lasting.ts';
import { withAutoSeeds } from '../../assess/seeds.ts';
import type { Study } from '../../assess/study.ts';
import type { Loaded } from '../../cli/load.ts';
import { Interrupted } from '../../host/interrupted.ts';

export function casesOf({ points, variant }: Loaded): AskedCase[] {
  return points.map((point, i) => ({
    ...point,
    read: (set, fixed) => variant?.(i, set, fixed) ?? null,
  }));
}

async function withEachCase(
  loaded: Loaded,
  change: (asked: AskedCase) => Promise<AskedCase>,
): Promise<Loaded> {
  const cases: AskedCase[] = [];
  for (const asked of casesOf(loaded)) cases.push(await change(asked));
  return {
    ...loaded,
    points: cases.map(({ read: _, ...point }) => point),
    variant: (point, set, fixed) => cases[point].read(set, fixed),
  };
}

export function withEnoughTime(loaded: Loaded, study: Study): Promise<Loaded> {
  return withEachCase(loaded, (asked) => withTimeForWork(asked, study));
}

/**
 * Takes the result of `withEnoughTime`, best after its runs were made in parallel. Each point keeps
 * the seeds that decided it, unless `hasAllSeeds`. Returns null after Ctrl-C.
 */
export async function withDecidingCases(
  lasting: Loaded,
  study: Study,
  hasAllSeeds = false,
): Promise<Loaded | null> {
  try {
    return await withEachCase(lasting, async (given) => {
      const { asked, found } = await decidingCaseOf(given, study);
      return { ...asked, scenario: hasAllSeeds ? withAutoSeeds(asked.scenario) : found.scenario };
    });
  } catch (error) {
    if (error instanceof Interrupted) return null;
    throw error;
  }
}
