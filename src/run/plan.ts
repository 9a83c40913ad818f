/** Plans the runs as plain data: one entry per replication of each point of a sweep. */
import { antitheticSeed, hashSeed } from '../../engine/core/index.ts';
import type { Scenario } from '../../spec/scenario/index.ts';

export type QueueName = 'two-tier' | 'fast-priority-queue';

/** One replication of one scenario, with its seed. */
export interface RunPlan {
  /** Index of the point in the sweep; 0 for a single scenario. */
  readonly point: number;
  readonly replication: number;
  /**
   * hashSeed(scenario seed, replication), on every executor. Both runs of an antithetic pair use
   * the pair's seed.
   */
  readonly seed: string;
  readonly queue: QueueName;
  /** Run twice and compare the digests. */
  readonly verify: boolean;
  readonly scenario: Scenario;
}

export interface PlanOptions {
  readonly queue?: QueueName;
  readonly verify?: boolean;
  /**
   * Runs replications in antithetic pairs, so their number is even. Load and faults draw u in the
   * first run and 1 - u in the second.
   */
  readonly antithetic?: boolean;
}

function seedOf({ seed }: Scenario, replication: number, antithetic: boolean): string {
  if (!antithetic) return hashSeed(seed, replication);
  const ofPair = hashSeed(seed, Math.floor(replication / 2));
  return replication % 2 === 0 ? ofPair : antitheticSeed(ofPair);
}

/** Returns the run plans in result order: by point, then by replication. */
export function planRuns(points: readonly Scenario[], options: PlanOptions = {}): RunPlan[] {
  const plans: RunPlan[] = [];
  points.forEach((scenario, point) => {
    for (let replication = 0; replication < scenario.replications; replication++) {
      plans.push({
        point,
        replication,
        seed: seedOf(scenario, replication, options.antithetic ?? false),
        queue: options.queue ?? 'two-tier',
        verify: options.verify ?? false,
        scenario,
      });
    }
  });
  return plans;
}
