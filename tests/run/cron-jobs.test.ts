/** CronJobs of a scenario whose jobs take longer than their period. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, simulate } from './kubernetes-support.ts';

const test = suite('run: CronJobs');

// Jobs are due at 20, 40 and 60 s. None finishes before the run ends.
for (const [concurrencyPolicy, dueS] of [
  ['Allow', [20, 40, 60]],
  ['Forbid', [20]],
  ['Replace', [60]],
] as const) {
  test(`policy ${concurrencyPolicy} leaves the Jobs created at ${dueS.join(', ')} s`, () => {
    const template = { runsFor: '10m' };
    const objects = [{ kind: 'CronJob', name: 'tick', every: '20s', concurrencyPolicy, template }];
    const ended = simulate(clusterOf({ objects }, { horizon: '70s' }));
    const createdS = ended.objects('jobs').map(({ meta }) => Math.floor(meta.createdNs / 1e9));
    assert.deepEqual(createdS, dueS);
  });
}

// A clock step at 25 s does not move the pending timer. It fires at 40 s and reads the wall clock.
test('CronJob schedules follow the wall clock of the controller manager', () => {
  const createdS = (by: string) => {
    const objects = [{ kind: 'CronJob', name: 'tick', every: '20s', template: { runsFor: '10m' } }];
    const faults = [{ at: '25s', clockStep: 'control-plane/0', by }];
    const ended = simulate(clusterOf({ objects }, { horizon: '75s', faults }));
    return ended.objects('jobs').map(({ meta }) => Math.floor(meta.createdNs / 1e9));
  };
  assert.deepEqual(createdS('7s'), [20, 40, 53, 73]);
  // The Job due at 20 s is not repeated. The wall clock reads 40 s at simulated time 70 s.
  assert.deepEqual(createdS('-30s'), [20, 70]);
});

test.run();
