/**
 * Tests that API servers notice a failed node only when TCP times out its connections. A killed
 * kubelet differs: its kernel closes the connections.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { Node } from '../../../spec/objects/index.ts';
import { clusterOf, type Ended, simulate, type Value } from '../../run/kubernetes-support.ts';

const test = suite('models/faults: nodes that are gone');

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

// tcp_retries2 = 15: 924.6 s; watches end by themselves within ten minutes at the latest.
test('they end at last, and a node that boots again has new ones', () => {
  const all = openWatches(run([], '30s'));
  const gone = run(
    [
      { at: '5s', kill: 'node/worker-0' },
      { at: '100s', kill: 'kube-apiserver/0' },
    ],
    '960s',
  );
  assert.ok(openWatches(gone) < all);
  // Its watches of pods and of its Node are there twice, until the old ones are given up.
  const booted = (horizon: string) =>
    openWatches(run([{ at: '5s', kill: 'node/worker-0', for: '60s' }], horizon));
  assert.equal(booted('120s') - booted('960s'), 2);
});

test('a machine that is lost while it boots does not join, until it boots again', () => {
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

test('machines that are due in a lost zone come when it is back', () => {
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
