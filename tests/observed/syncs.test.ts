/**
 * Compares controller sync times with real ones, at thousands of pods and nodes.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Constants } from '../../engine/core/index.ts';
import {
  controllerConstants,
  type ScanningController,
  scanCostNs,
} from '../../models/controllers/index.ts';
import { minorVersion } from '../../spec/objects/index.ts';
import type { RunResult } from '../../src/run/result.ts';
import { assertInLedger, Comparison } from '../support/ledger.ts';
import { measuredRows } from '../support/measured.ts';
import { resultOf } from '../support/result-of.ts';

const test = suite('syncs of real controllers');
const FOLDER = new URL('../../validation/control-plane/', import.meta.url);

test('controller sync times match the measurements', () => {
  const constants = new Constants(controllerConstants);
  // Each measured sync followed an idle period, so add the cold-start cost.
  const fixedNs = constants.get('controllers.syncNs') + constants.get('controllers.coldNs');
  const pairs = new Comparison('control-plane/syncs', { isFitted: true });
  const rows = measuredRows(new URL('data/syncs.csv', FOLDER));
  for (const { version, queue, own, pods, sync_us } of rows.filter((r) => r.queue !== 'idle')) {
    const walker = queue.replace('_slice', '') as ScanningController;
    const sizes = { own: Number(own), inNamespace: Number(pods), nodes: 5000 };
    const ms =
      (fixedNs + scanCostNs({ constants, minor: minorVersion(version) }, walker, sizes)) / 1e6;
    pairs.add([version, queue, `${own} of ${pods} pods`], {
      'sync, ms': [ms, Number(sync_us) / 1e3],
    });
  }
  assertInLedger(pairs);
});

const workOf = ({ tallies }: RunResult['metrics'], queue: string) =>
  tallies.find(
    ({ name, labels }) => name === 'workqueue_work_duration_seconds' && labels.name === queue,
  )!;

/** The shortest sync of each queue, in ms, while a Deployment starts beside 4,000 pods. */
function shortestMs(version: string, namespace: string): (queue: string) => number {
  const { metrics } = resultOf(`apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: beside }
horizon: 5s
warmup: 1s
kubernetes:
  version: "${version}"
  nodeGroups: [{ count: 40, cpu: "64" }]
  objects: [{ kind: Deployment, name: old, namespace: ${namespace}, replicas: 4000 }]
  load:
    - { name: web, start: 2s, create: { name: web, namespace: a, replicas: 3, service: ClusterIP } }
`);
  return (queue) => workOf(metrics, queue).perSegment.at(-1)!.min / 1e6;
}

// The 2.8 ms threshold is 4,000 pods x 0.7 us.
test('pods in the namespace slow EndpointSlice syncs, and ReplicaSet syncs up to 1.33', () => {
  const slowed = (version: string, namespace: string) => {
    const of = shortestMs(version, namespace);
    return ['endpointslice', 'replicaset'].filter((queue) => of(queue) > 2.8);
  };
  assert.deepEqual(slowed('1.33', 'a'), ['endpointslice', 'replicaset']);
  assert.deepEqual(slowed('1.34', 'a'), ['endpointslice']);
  assert.deepEqual(slowed('1.33', 'b'), []);
});

// A new leader would take 2,000 x 2,000 x 0.7 us: 2.8 s for each of two controllers.
test('the initial leader does not scan all pods for every Service at the start of a run', () => {
  const { metrics } = resultOf(`apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: settled }
horizon: 2s
warmup: 0s
kubernetes:
  nodeGroups: [{ count: 20, cpu: "64" }]
  objects: [{ kind: Deployment, copies: 2000, replicas: 1, service: ClusterIP }]
`);
  const [syncs] = workOf(metrics, 'endpointslice').perSegment;
  assert.equal(syncs.total, 0);
});

test.run();
