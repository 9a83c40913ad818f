/** Tests Dynamic Resource Allocation, from the pod template to the deletion of the claim. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { Pod, ResourceClaim } from '../../spec/objects/index.ts';
import { clusterOf, type Ended, pods, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: device claims');

const GPU = 'gpu.example.com';
const nodeGroups = [{ name: 'worker', count: 2, extended: { [GPU]: 3 } }];
const template = { cpu: '50m', memory: '32MiB', devices: { [GPU]: 1 } };

function ended(create: Value, more: Value = {}): Ended {
  const load = [{ name: 'train', start: '2s', create: { template, ...create } }];
  return simulate(clusterOf({ nodeGroups, load, ...more }));
}

const claims = (run: Ended) => run.objects('resourceclaims') as readonly ResourceClaim[];
const isRunning = ({ status }: Pod) => status.phase === 'Running';

test('each pod gets a claim allocated on its node, or stays Pending if no device is free', () => {
  const run = ended({ kind: 'Deployment', name: 'train', replicas: 8 });
  const all = pods(run, 'train');
  // Two nodes have three devices each.
  assert.equal(all.filter(isRunning).length, 6);
  assert.equal(claims(run).length, 8);
  for (const pod of all) {
    const claim = claims(run).find(({ meta }) => meta.owners[0].uid === pod.meta.uid);
    assert.equal(claim?.nodeName, pod.nodeName);
    assert.equal(claim?.spec.count, 1);
  }
  const waiting = run.result.timeline?.pods.filter(({ nodeName }) => nodeName === '') ?? [];
  assert.equal(waiting.length, 2);
  for (const { last } of waiting) {
    assert.deepEqual(last?.removed, [
      { plugin: 'DynamicResources', reason: 'cannot allocate all claims', nodes: 2 },
    ]);
  }
});

test('claims of finished pods are deleted, and their devices are reused', () => {
  const jobs = { kind: 'Job', name: 'train', completions: 8, parallelism: 8 };
  const run = ended({ ...jobs, template: { ...template, runsFor: '5s' } });
  assert.equal(pods(run, 'train').filter(({ status }) => status.phase === 'Succeeded').length, 8);
  assert.deepEqual(claims(run), []);
});

test('initial pods have allocated claims', () => {
  const objects = [{ kind: 'Deployment', name: 'served', replicas: 4, template }];
  const run = ended({ kind: 'Deployment', name: 'train', replicas: 4 }, { objects });
  assert.equal(pods(run, 'served').filter(isRunning).length, 4);
  assert.equal(pods(run, 'train').filter(isRunning).length, 2);
  assert.equal(claims(run).filter(({ nodeName }) => nodeName !== '').length, 6);
});

test.run();
