/** Runs a scenario to its end and keeps the cluster, for values that are not metrics. */

import type { Scenario } from '../../spec/scenario/index.ts';
import {
  buildCluster,
  createRun,
  type EtcdRunCluster,
  type Run,
  type RunResult,
  runToEnd,
} from '../run/index.ts';
import { installRig } from './rig.ts';

export interface Simulated extends EtcdRunCluster {
  readonly result: RunResult;
}

/** A run under way, with its cluster; `rigged`: with the tools of the measurements beside it. */
export function openRun(scenario: Scenario, rigged = false): { run: Run; cluster: EtcdRunCluster } {
  let cluster: EtcdRunCluster | null = null;
  const run = createRun(scenario, {
    seed: scenario.seed,
    build: (ctx, built) => {
      cluster = buildCluster(ctx, built);
      if (rigged) installRig(ctx, cluster);
      return cluster;
    },
  });
  if (cluster === null) throw new Error('the run was not built');
  return { run, cluster };
}

/** One event at a time, until `done` or the horizon; the moment is the clock of the run. */
export function advanceUntil(run: Run, done: () => boolean): void {
  while (!done() && !run.advance(1)) {
    // Nothing else: what is waited for is the models' work.
  }
}

export function simulateRun(scenario: Scenario, rigged = false): Simulated {
  const { run, cluster } = openRun(scenario, rigged);
  return { ...cluster, result: runToEnd(run) };
}
