/**
 * Tests that API servers notice a failed node only when TCP times out its connections. A killed
 * kubelet differs: its kernel closes the connections.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { Node } from '../../../spec/objects/index.ts';
import { clusterOf, type Ended, simulate, type Value } from '../../run/kubernetes-support.ts';

const test = suite('models/faults: failed nodes');

function run(faults: readonly Value[], horizon: string): Ended {
  return simulate(
    clusterOf({ nodeGroups: [{ name: 'worker', count: 2, zones: ['a'] }] }, { horizon, faults }),
  );
}

/** Watches that API servers hold open at the end. */
function openWatches({ result }: Ended): number {
  const level = result.metrics.levels.find(
    ({ name, labels }) => name === 'apiserver_longrunning_requests' && labels.verb === 'WATCH',
  );
  assert.ok(level !== undefined);
  return level.perSegment[level.perSegment.length - 1].last;
}

test('watches of a dead node stay open, those of a killed kubelet do not', () => {
  const all = openWatches(run([], '30s'));
  const killed = openWatches(run([{ at: '5s', kill: 'kubelet/worker-0', for: '60s' }], '30s'));
  assert.ok(killed < all);
  assert.equal(openWatches(run([{ at: '5s', kill: 'node/worker-0', for: '60s' }], '30s')), all);
  assert.equal(openWatches(run([{ at: '5s', pause: 'node/worker-0', for: '60s' }], '30s')), all);
});

// With tcp_retries2 = 15, TCP times out after 924.6 s. Watches time out within ten minutes.
test('watches of a dead node eventually close, and a rebooted node opens new ones', () => {
  const all = openWatches(run([], '30s'));
  const gone = run(
    [
      { at: '5s', kill: 'node/worker-0' },
      { at: '100s', kill: 'kube-apiserver/0' },
    ],
    '960s',
  );
  assert.ok(openWatches(gone) < all);
  // The node's Pod and Node watches exist twice until the old ones time out.
  const booted = (horizon: string) =>
    openWatches(run([{ at: '5s', kill: 'node/worker-0', for: '60s' }], horizon));
  assert.equal(booted('120s') - booted('960s'), 2);
});

test('a node that fails during boot becomes Ready only after the next boot', () => {
  const readyAt = (horizon: string) => {
    const faults = [
      { at: '2s', kill: 'node/worker-0', for: '2s' },
      { at: '6s', kill: 'node/worker-0', for: '70s' },
    ];
    const nodes = run(faults, horizon).objects('nodes') as readonly Node[];
    return nodes.find(({ meta }) => meta.name === 'worker-0')?.status.conditions.ready;
  };
  assert.equal(readyAt('70s'), 'Unknown');
  assert.equal(readyAt('110s'), 'True');
});

test('new nodes in a failed zone join when the zone recovers', () => {
  const nodeGroups = [{ name: 'worker', count: 2, zones: ['a', 'b'], joining: 2, joinAt: '10s' }];
  const faults = [{ at: '5s', kill: 'zone/b', for: '40s' }];
  const namesAt = (horizon: string) =>
    simulate(clusterOf({ nodeGroups }, { horizon, faults }))
      .objects('nodes')
      .map(({ meta }) => meta.name);
  assert.deepEqual(namesAt('44s'), ['worker-0', 'worker-1', 'worker-2']);
  assert.deepEqual(namesAt('65s'), ['worker-0', 'worker-1', 'worker-2', 'worker-3']);
});

test.run();
