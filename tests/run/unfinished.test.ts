/** What a run says of things that are still open at its end. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: unfinished');

function warned(code: string, kubernetes: Value, rest: Value = {}): string[] {
  const { warnings } = simulate(clusterOf(kubernetes, { horizon: '20s', ...rest })).result;
  return warnings.filter((one) => one.code === code).map(({ message }) => message);
}

test('A drain that a disruption budget still blocks is warned of, one that has ended is not.', () => {
  const drained = (minAvailable: string) => {
    const objects = [
      { name: 'web', replicas: 4 },
      { kind: 'PodDisruptionBudget', name: 'web', minAvailable },
    ];
    return warned('blocked-drain', { objects }, { faults: [{ at: '2s', drain: 'node/worker-0' }] });
  };
  assert.match(drained('4').join(), /: worker-0 \(default\/web\)\.$/);
  assert.deepEqual(drained('3'), []);
});

test('A Service that still waits for its load balancer is warned of.', () => {
  const load = [{ name: 'web', create: { name: 'web', service: 'LoadBalancer' } }];
  const made = (loadBalancer: string) =>
    warned('no-load-balancer', { load, cloudControllerManager: { loadBalancer } });
  assert.match(made('30s').join(), /no address at the end: default\/web\.$/);
  assert.deepEqual(made('5s'), []);
});

test.run();
