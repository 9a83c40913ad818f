/** The leases of the bundled operators while the disk of etcd's leader stalls. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { RunResult } from '../../src/run/result.ts';
import { runOnce, scenarioOf } from '../support/reports.ts';

const test = suite('run: leases of add-ons');

const runWith = (faults: string, ...set: string[]): RunResult =>
  runOnce(
    scenarioOf(
      `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: leases }
horizon: 45s
warmup: 5s
etcd:
  members: 3
  firstLeader: etcd/2
  extraArgs: { heartbeat-interval: 250, election-timeout: 2500 }
kubernetes:
  controlPlane: { replicas: 3 }
  nodeGroups: [{ name: node, count: 3 }]
  production: light
faults: [${faults}]
`,
      set,
    ),
  );
const exitsOf = ({ metrics }: RunResult) => metrics.events.filter(({ kind }) => kind === 'exit');
const lateOf = ({ warnings }: RunResult) => warnings.find(({ code }) => code === 'late-renewal');

test('fsyncs of 5.0 and 1.9 s end the leaders without a request timeout, as in a real cluster', () => {
  const run = runWith(
    '{ at: 15s, stallDisk: etcd/2, for: 5030ms }, { at: 20040ms, stallDisk: etcd/2, for: 1890ms }',
  );
  const exits = exitsOf(run);
  assert.deepEqual(exits.map(({ subject }) => subject).sort(), [
    'agent/csi-sidecar/0',
    'agent/kyverno/0',
  ]);
  // The real ones exited 10 to 12 s after the first fsync began.
  assert.ok(exits.every(({ timeNs }) => timeNs > 25e9 && timeNs < 27e9));
  assert.equal(lateOf(run), undefined);
  // The exited leaders take their leases again.
  const total = (of: 'elections' | 'etcdElections'): number =>
    run.outages.reduce((sum, outage) => sum + outage[of]!, 0);
  assert.deepEqual([total('etcdElections'), total('elections')], [1, 3]);
});

test('a renewal that needs over half of its deadline has a warning with that share', () => {
  const stall = (seconds: number): RunResult =>
    runWith(
      `{ at: 15s, stallDisk: etcd/0, for: ${seconds}s }`,
      'etcd.members=1',
      'etcd.firstLeader=etcd/0',
    );
  const near = stall(8);
  assert.deepEqual(exitsOf(near), []);
  // A renewal begins within 2 s of the stall, and ends up to 2 s after it.
  const { weight = 0 } = lateOf(near) ?? {};
  assert.ok(weight >= 0.6 && weight < 1, `${weight}`);
  assert.equal(lateOf(stall(3)), undefined);
});

test.run();
