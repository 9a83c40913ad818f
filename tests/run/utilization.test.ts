/** Tests that resources which share their capacity are never more than fully used. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, simulate } from './kubernetes-support.ts';

const test = suite('run: utilization');

test('a burst of pods on one node fills its runtime, and the rest queues', () => {
  const load = [{ name: 'burst', start: '1s', create: { kind: 'Pod', name: 'a', copies: 100 } }];
  const cluster = clusterOf(
    { nodeGroups: [{ count: 1, cpu: 16 }], load },
    { horizon: '10s', warmup: '2s' },
  );
  const { resources } = simulate(cluster).result.metrics;
  assert.deepEqual(
    resources.filter(({ utilization }) => utilization > 1),
    [],
  );
  const runtime = resources.find(({ name }) => name.endsWith('/runtime'));
  assert.ok(runtime && runtime.utilization > 0.8 && runtime.queueMean > 1, JSON.stringify(runtime));
});

test.run();
