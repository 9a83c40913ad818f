/** The second answer of `capacity`: its plan on disks that stall and have limits. */
import { etcdDisks } from '../analyze/index.ts';
import { valueText } from '../scenario/index.ts';
import {
  addsLimits,
  dependsOnDisks,
  electionStallSeconds,
  judgeOnce,
  onProductionDisks,
  type Study,
} from '../trial/index.ts';
import { rounded } from './capacity-estimate.ts';
import type { Searched } from './capacity-interval.ts';
import type { Question } from './capacity-questions.ts';

export interface ProductionDiskPlan {
  /** False if only stalls were added. */
  readonly hasLimits: boolean;
  /** The hardest value that was tried and passes on such disks; '' if there is none. */
  readonly value: string;
  /** The longest stall of an hour at the planned value, if it outlasts the election timeout. */
  readonly stallSeconds?: number;
}

/** Each value that is tried is this many times easier than the one before. */
const STEP = 1.5;
const RUNS_MAX = 4;

/** Undefined if the disks are known, or if the plan holds on production disks too. */
export async function diskPlan(
  { path, range }: Question,
  { capacity, judged, scenarioAt }: Searched,
  planned: number,
  study: Study,
): Promise<ProductionDiskPlan | undefined> {
  const atLimit = judged.get(capacity.good ?? Number.NaN);
  const isInRange = (value: number): boolean => value >= range.low && value <= range.high;
  if (atLimit === undefined || !isInRange(planned)) return undefined;
  const { scenario, run, summary: point } = atLimit;
  const fsyncsAt = (value: number): string =>
    JSON.stringify(etcdDisks(scenarioAt(value)).map(({ fsync }) => fsync));
  const variesFsync = fsyncsAt(range.low) !== fsyncsAt(range.high);
  const disksAt = (value: number) => onProductionDisks(scenarioAt(value), run, variesFsync);
  const first = disksAt(planned);
  if (first === null) return undefined;
  const stallSeconds = electionStallSeconds(first, run);
  const found = (value: string): ProductionDiskPlan => ({
    hasLimits: addsLimits(scenario, first),
    value,
    ...(stallSeconds && { stallSeconds }),
  });
  let runs = 0;
  const passes = async (value: number): Promise<boolean> => {
    const onDisks = disksAt(value);
    if (onDisks === null) return true;
    if (variesFsync && electionStallSeconds(onDisks, run)) return false;
    if (!dependsOnDisks({ scenario, run, point }, onDisks)) return true;
    runs++;
    const label = `on production disks, ${path}=${valueText(range, value)}`;
    return (await judgeOnce({ ...onDisks, replications: 1 }, label, study)).verdict !== 'bad';
  };
  for (let value = planned; value > 0 && isInRange(value) && runs < RUNS_MAX; ) {
    if (await passes(value))
      return value === planned && !stallSeconds ? undefined : found(valueText(range, value));
    value = capacity.descending
      ? rounded(range, value * STEP, Math.ceil)
      : rounded(range, value / STEP);
  }
  return found('');
}
