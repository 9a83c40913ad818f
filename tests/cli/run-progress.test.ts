/** Progress shows facts, and a remaining time only where the work is even. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { BatchProgress, CommandProgress } from '../../src/cli/running/run-progress.ts';
import { readScenario } from '../../src/library.ts';
import { planRuns } from '../../src/run/plan.ts';
import { testIo } from './support.ts';

const test = suite('cli: progress of runs');

const TEXT = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: steady }
horizon: 100s
etcd: { members: 3 }
workload: [{ name: puts, op: put, rate: 10/s }]
`;
const CRASH = 'faults=[{ name: crash, at: 10s, kill: etcd/0 }]';

/** The lines of one batch. `simulatedAt` gives the simulated seconds of all its runs. */
function linesOf(set: string[], simulatedAt: (second: number) => number): string[] {
  let nowMs = 0;
  const lines: string[] = [];
  const io = testIo({ out: () => undefined, signal: AbortSignal.abort(), nowMs: () => nowMs });
  const command = new CommandProgress({ ...io, err: (text) => void lines.push(text.trim()) });
  const plans = planRuns([readScenario(TEXT, {}, set)]);
  const batch = new BatchProgress(command, plans, 'step');
  for (nowMs = 1000; nowMs <= 18_000; nowMs += 1000) {
    for (const index of plans.keys()) {
      const nowNs = 1e9 * Math.min(100, simulatedAt(nowMs / 1000) - 100 * index);
      if (nowNs > 0) batch.update(index, { nowNs, horizonNs: 100e9, eventCount: 0 }, false);
    }
  }
  return lines;
}

test('a steady run has a remaining time once its speed has settled', () => {
  // 2 simulated seconds per second leave (100 - 14) / 2 at 7 s.
  assert.deepEqual(linesOf(['replications=1'], (s) => 2 * s).slice(0, 2), [
    'step: 4 %, 0 runs done, 4 s simulated',
    'step: 14 %, 0 runs done, 14 s simulated, 43 s to go in this step',
  ]);
});

test('a speed that still changes gives no remaining time', () => {
  const lines = linesOf(['replications=1'], (s) => (s * s) / 4);
  assert.deepEqual([lines.length, lines.filter((one) => one.includes('to go'))], [4, []]);
});

test('a run with a fault has only the times that have passed', () => {
  const lines = linesOf(['replications=1', CRASH], (s) => 2 * s);
  assert.equal(lines.at(-1), 'step: 17 s, 0 runs done, 34 s simulated');
});

test('runs with a fault have a remaining time after five of them', () => {
  const lines = linesOf(['replications=20', CRASH], (s) => 50 * s);
  assert.equal(lines[1], 'step: 7 s, 3/20 runs, 5 min 50 s simulated');
  assert.match(lines[3], /^step: 42 %, 8\/20 runs, 14 min 10 s simulated, 2[34] s to go/);
});

test.run();
