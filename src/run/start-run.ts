/** Starts a run from a plan entry. */

import { verifyRun } from './checks/verify.ts';
import { createRun, type Run } from './create-run.ts';
import type { RunPlan } from './plan.ts';
import { SnapshotCache } from './setup/snapshot.ts';

/** Builds the run of a plan. */
export function startRun(plan: RunPlan): Run {
  return start(plan, undefined);
}

/** Returns a `startRun` that builds the initial objects once for consecutive runs of a cluster. */
export function runStarter(): (plan: RunPlan) => Run {
  const snapshots = new SnapshotCache();
  return (plan) => start(plan, snapshots);
}

function start(plan: RunPlan, snapshots: SnapshotCache | undefined): Run {
  const { seed, queue, point, replication } = plan;
  const options = { seed, queue, point, replication, snapshots };
  return plan.verify ? verifyRun(plan.scenario, options) : createRun(plan.scenario, options);
}
