/** CronJobs of a scenario whose jobs take longer than their period. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, simulate } from './kubernetes-support.ts';

const test = suite('run: CronJobs');

// Due at 20, 40 and 60 s; none ends before the run does.
for (const [concurrencyPolicy, dueS] of [
  ['Allow', [20, 40, 60]],
  ['Forbid', [20]],
  ['Replace', [60]],
] as const) {
  test(`with ${concurrencyPolicy} the jobs of ${dueS.join(', ')} s are there in the end`, () => {
    const template = { runsFor: '10m' };
    const objects = [{ kind: 'CronJob', name: 'tick', every: '20s', concurrencyPolicy, template }];
    const ended = simulate(clusterOf({ objects }, { horizon: '70s' }));
    const createdS = ended.objects('jobs').map(({ meta }) => Math.floor(meta.createdNs / 1e9));
    assert.deepEqual(createdS, dueS);
  });
}

// The timer of 20 s is not moved by a step at 25 s; when it fires at 40 s the wall clock is read.
test('jobs are due by the wall clock of the controller manager', () => {
  const createdS = (by: string) => {
    const objects = [{ kind: 'CronJob', name: 'tick', every: '20s', template: { runsFor: '10m' } }];
    const faults = [{ at: '25s', clockStep: 'control-plane/0', by }];
    const ended = simulate(clusterOf({ objects }, { horizon: '75s', faults }));
    return ended.objects('jobs').map(({ meta }) => Math.floor(meta.createdNs / 1e9));
  };
  assert.deepEqual(createdS('7s'), [20, 40, 53, 73]);
  // What was due at 20 s is not made again; 40 s shows at 70 s.
  assert.deepEqual(createdS('-30s'), [20, 70]);
});

test.run();
