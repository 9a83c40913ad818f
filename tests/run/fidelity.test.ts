/**
 * Tests when `fidelity: auto` batches node heartbeats. The fidelity bench checks accuracy in CI.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { printConfig } from '../../src/scenario/resolve/print-config.ts';
import { call } from '../cli/support.ts';
import { clusterOf, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: fidelity');

function cluster(count: number, rest: Value = {}, kubernetes: Value = {}) {
  const controlPlane = { replicas: 1, cores: 8, memory: '32GiB' };
  return clusterOf({ nodeGroups: [{ name: 'worker', count }], controlPlane, ...kubernetes }, rest);
}

const cohortOf = (...args: Parameters<typeof cluster>) =>
  cluster(...args).kubernetes?.heartbeatCohort ?? 1;

test('cohorts are smaller where an API server has many nodes per core', () => {
  const sizes = [8, 10, 16].map((cores) =>
    cohortOf(10_000, {}, { controlPlane: { replicas: 1, cores, memory: '32GiB' } }),
  );
  assert.deepEqual(sizes, [10, 12, 15]);
});

test('auto fidelity batches heartbeats from 3,000 nodes, and exact above 10,000', () => {
  const sizes = [2999, 3000, 5000, 10_000, 10_001];
  assert.deepEqual(
    sizes.map((nodes) => cohortOf(nodes)),
    [1, 10, 15, 10, 15],
  );
  assert.deepEqual(
    sizes.map((nodes) => cohortOf(nodes, { fidelity: 'exact' })),
    [1, 1, 1, 1, 15],
  );
});

test('auto fidelity merges no heartbeats with a fault, few cores, a slow disk or high load', () => {
  assert.equal(cohortOf(5000, { faults: [{ at: '5s', kill: 'etcd/leader', for: '1s' }] }), 1);
  assert.equal(cohortOf(5000, { faults: [{ at: '5s', kill: 'nodes/worker' }] }), 1);
  assert.equal(cohortOf(5000, { faults: [{ at: '5s', kill: 'node/worker-7' }] }), 15);
  assert.equal(cohortOf(5000, {}, { controlPlane: { replicas: 1, cores: 4 } }), 1);
  assert.equal(cohortOf(5000, { etcd: { members: 1, disk: { fsync: '5ms' } } }), 1);
  assert.equal(cohortOf(5000, { etcd: { members: 1, disk: { iops: '500/s' } } }), 1);
  const requests = { verb: 'list', resource: 'pods', rate: '600/s' };
  assert.equal(cohortOf(5000, {}, { load: [{ name: 'lists', requests }] }), 1);
});

test('heartbeatCohort overrides both fidelities', () => {
  assert.equal(cohortOf(5000, {}, { heartbeatCohort: 1 }), 1);
  assert.equal(cohortOf(10, { fidelity: 'exact' }, { heartbeatCohort: 5 }), 5);
});

test('a small cluster has the same events in both fidelities', () => {
  const [auto, exact] = ['auto', 'exact'].map(
    (fidelity) => simulate(cluster(5, { fidelity, horizon: '12s' })).result,
  );
  assert.equal(auto.digest, exact.digest);
});

test('the printed configuration keeps the fidelity', () => {
  const text = printConfig(cluster(3000, { fidelity: 'exact' }));
  const { scenario } = parseScenario(text, { file: 'printed.yaml' });
  assert.equal(scenario?.fidelity, 'exact');
  assert.equal(scenario?.kubernetes?.heartbeatCohort, undefined);
});

test('--fidelity sets the field, and refuses other values', async () => {
  const argv = ['run', 'examples/first-cluster.yaml', '--print-config', '--fidelity'];
  assert.match((await call([...argv, 'exact'])).out, /^fidelity: exact$/m);
  const wrong = await call([...argv, 'fast']);
  assert.equal(wrong.code, 2);
  assert.match(wrong.err, /auto, exact/);
});

test.run();
