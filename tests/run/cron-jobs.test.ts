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

test.run();
