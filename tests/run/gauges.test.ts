/** Tests that a gauge ends with its process, so its sum over replicas shows the active one. */
import * as assert from 'node:assert/strict';
import { sum } from 'simple-statistics';
import { suite } from 'uvu';
import { clusterOf, simulate } from './kubernetes-support.ts';

const test = suite('run: gauges after a failover');

const create = { kind: 'Pod', copies: 5, template: { cpu: '1000' } };
const kubernetes = {
  controlPlane: { replicas: 3 },
  nodeGroups: [{ name: 'node', count: 3 }],
  load: [{ name: 'huge', start: '6s', create }],
};
const faults = [{ name: 'leaders', at: '10s', kill: 'control-plane/0', for: '100s' }];
const scenario = clusterOf(kubernetes, { etcd: { members: 3 }, faults, horizon: '50s' });
const { levels } = simulate(scenario).result.metrics;

for (const [gauge, expected] of [
  ['scheduler_pending_pods', 5],
  ['scheduler_unschedulable_pods', 5],
  ['node_collector_zone_size', 3],
] as const) {
  test(`${gauge} counts only the new leader after a failover`, () => {
    const series = levels.filter(({ name }) => name === gauge);
    const ofFirst = series.filter(({ labels }) => labels.component.endsWith('/0'));
    assert.ok(ofFirst.some(({ perSegment }) => perSegment.some(({ max }) => max === expected)));
    assert.equal(sum(series.map(({ perSegment }) => perSegment.at(-1)!.last)), expected);
  });
}

test.run();
