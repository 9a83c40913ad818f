/** Measures the figures of `gate --show` in the runs that the gate has made anyway. */
import { addedFigures } from '../../analyze/figures/added-figures.ts';
import type { AddedFigures } from '../../output/diagnosis/added-figures.ts';
import type { ResultSet } from '../../store/result-set.ts';

type Points = ResultSet['points'];

/** The baseline has no points if there is none, or if it did not have to run. */
export function addedOfSides(
  show: string | undefined,
  baseline: Points,
  change: Points,
): AddedFigures[] {
  const names = show?.split(',').map((name) => name.trim());
  if (names === undefined) return [];
  if (change.length === 0)
    return [{ where: 'without a run', added: names.map((name) => ({ name })) }];
  const of = (side: string, points: Points): AddedFigures[] =>
    points.map(({ scenario, runs, axes }) => ({
      where: [side, ...Object.entries(axes).map((axis) => axis.join('='))].join(', '),
      added: addedFigures({ ...scenario, show: names }, runs),
    }));
  return [...of('in the baseline', baseline), ...of('with the change', change)];
}
