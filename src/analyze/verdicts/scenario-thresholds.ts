/** Judges the thresholds of a scenario, with the rules that need more than its runs. */
import { resourceIs } from '../../../spec/objects/index.ts';
import type { LoadScenario, Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/index.ts';
import { POD_STARTUP_SLO } from '../../scenario/index.ts';
import type { Overload } from '../overload.ts';
import { type CountedResult, untested } from './sample-count.ts';
import { evaluateThreshold } from './thresholds.ts';
import { workOf } from './work.ts';

function canStartPods(load: LoadScenario): boolean {
  switch (load.kind) {
    case 'requests':
    case 'watches':
    case 'delete':
      return false;
    case 'create':
      return load.set.template !== null;
    case 'benchmark':
      return (
        load.benchmark.operatorKinds !== undefined ||
        load.benchmark.resources.some((one) => one === 'pods' || resourceIs(one, 'workload'))
      );
    default:
      return true;
  }
}

function hasPodLoad({ kubernetes }: Scenario, runs: readonly RunResult[]): boolean {
  return kubernetes?.load.some(canStartPods) || workOf(runs).some(({ kind }) => kind === 'pods');
}

/** `moreRuns` is advice for notes. */
export function evaluateThresholds(
  scenario: Scenario,
  runs: readonly RunResult[],
  overload: Overload,
  moreRuns?: string,
): CountedResult[] {
  const isInterrupted = runs.some(({ interrupted }) => interrupted);
  return scenario.thresholds.map((threshold) => {
    const result = evaluateThreshold(threshold, runs, overload, moreRuns);
    if (isInterrupted && result.verdict === 'pass')
      return { ...result, verdict: 'inconclusive', note: 'the run was interrupted' };
    const isPreset =
      threshold.metric === POD_STARTUP_SLO.metric && threshold.expect === POD_STARTUP_SLO.expect;
    const isIdle = isPreset && result.reason === 'no-samples' && !hasPodLoad(scenario, runs);
    return isIdle ? untested(result, 'no load starts pods') : result;
  });
}
