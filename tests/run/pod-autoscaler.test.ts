/** A horizontal pod autoscaler whose pods share a demand. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, simulate } from './kubernetes-support.ts';

const test = suite('run: pod autoscaler');

// Pods request 100m and are to use 50m of it: a demand of 600m takes 12, one of 100m takes 2.
for (const [cpuDemand, expected] of [
  ['600m', 12],
  ['100m', 2],
] as const) {
  test(`five pods become ${expected} where they share ${cpuDemand}`, () => {
    const scaler = { target: 'web', replicas: 1, maxReplicas: 50, targetCpuUtilization: '50%' };
    const objects = [
      { kind: 'Deployment', name: 'web', replicas: 5 },
      { kind: 'HorizontalPodAutoscaler', name: 'scaler', ...scaler, cpuDemand },
    ];
    const ended = simulate(clusterOf({ objects }, { horizon: '8m' }));
    assert.equal(ended.objects('pods').length, expected);
  });
}

test('a workload that was scaled to nothing stays so', () => {
  const objects = [
    { kind: 'Deployment', name: 'web', replicas: 2 },
    { kind: 'HorizontalPodAutoscaler', name: 'scaler', target: 'web', replicas: 2 },
  ];
  const load = [{ name: 'off', start: '2s', scale: { target: 'web', replicas: 0 } }];
  assert.equal(simulate(clusterOf({ objects, load })).objects('pods').length, 0);
});

test.run();
