/** Runs one replication of a scenario text to its horizon and returns the result. */
import * as assert from 'node:assert/strict';
import { planRuns, type RunResult, startRun } from '../../src/run/index.ts';
import { parseScenario } from '../../src/scenario/index.ts';

export function resultOf(text: string, overrides: readonly string[] = []): RunResult {
  const { scenario, problems } = parseScenario(text, {
    file: 'x.yaml',
    overrides,
    atReference: true,
  });
  assert.deepEqual(problems, []);
  const run = startRun(planRuns([{ ...scenario!, replications: 1 }])[0]);
  while (!run.advance(1 << 20)) {
    // `advance` runs the simulation.
  }
  return run.finish();
}
