/** Simulates one run of a scenario that is given as an object. */
import { stringify } from 'yaml';
import { createRun, knownConstants, type RunResult, runToEnd } from '../src/run/index.ts';
import { parseScenario } from '../src/scenario/index.ts';

export function runOf(fields: object, seed = 'validation'): RunResult {
  const head = { apiVersion: 'wavetank/v1alpha1', kind: 'Scenario', metadata: { name: 'case' } };
  const { scenario, problems } = parseScenario(stringify({ ...head, warmup: '1s', ...fields }), {
    file: 'case',
    atReference: true,
    constants: knownConstants(),
  });
  if (scenario === null) throw new Error(`${problems[0].path}: ${problems[0].message}`);
  return runToEnd(createRun(scenario, { seed }));
}
