/** What limits an API server with many cores, and what a large pod and the initial objects cost. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { meanOf, mergeHistograms } from '../../../engine/metrics/index.ts';
import {
  coresForParallel,
  parallelCores,
} from '../../../models/apiserver/process/parallel-limit.ts';
import { constantValues } from '../../../src/run/constants.ts';
import { cpuNsOf, runFields, scenarioOfFields, summaryOf } from '../../support/reports.ts';

const test = suite('apiserver: many cores');

const cluster = (cores: number, load: string, more = '') => `horizon: 1s
etcd: { members: 1, compactionAt: never }
kubernetes:
  controlPlane: { cores: ${cores}, memory: 64GiB }
  nodeGroups: [{ name: worker, count: 1 }]
  load: [{ name: calls, requests: ${load} }]
  ${more}`;

test('requests use all of four cores, and a shrinking share of more', () => {
  const constants = constantValues(
    scenarioOfFields(cluster(2, '{ verb: get, resource: nodes, rate: 1/s }')),
  );
  const sizes = [2, 4, 8, 16, 64];
  const usable = sizes.map((cores) => parallelCores(constants, cores));
  assert.deepEqual(usable.slice(0, 2), [2, 4]);
  for (const i of [2, 3, 4]) {
    assert.ok(usable[i] > usable[i - 1] && usable[i] / sizes[i] < usable[i - 1] / sizes[i - 1]);
    assert.ok(Math.abs(coresForParallel(constants, usable[i]) - sizes[i]) < 1e-6);
  }
});

test('a saturated server of 16 cores leaves some of them idle', () => {
  const reads = '{ verb: get, resource: nodes, consistency: any, clients: 200 }';
  const scenario = scenarioOfFields(cluster(16, reads), ['cpuSpeed=0.1']);
  const busy = cpuNsOf(runFields(cluster(16, reads), ['cpuSpeed=0.1']), 'kube-apiserver/0') / 1e9;
  const usable = parallelCores(constantValues(scenario), 16);
  assert.ok(busy > 0.7 * usable && busy < 14, `${busy} of ${usable}`);
});

test('a cohort of heartbeats does not wait for its own work on a server with room', () => {
  const renewalNs = (cohort: number) => {
    const { metrics } = runFields(`horizon: 10s
etcd: { members: 1, compactionAt: never }
kubernetes:
  heartbeatCohort: ${cohort}
  controlPlane: { cores: 8, memory: 64GiB }
  nodeGroups: [{ name: worker, count: 3000 }]`);
    const renewals = metrics.tallies.filter(
      ({ name, labels }) =>
        name === 'apiserver_request_duration_seconds' &&
        labels.verb === 'PUT' &&
        labels.resource === 'leases',
    );
    return meanOf(mergeHistograms(renewals.flatMap(({ perSegment }) => perSegment)));
  };
  const ratio = renewalNs(15) / renewalNs(1);
  assert.ok(Math.abs(ratio - 1) < 0.1, `${ratio}`);
});

test('a patch costs more for a larger pod, and less in later versions', () => {
  const costOf = (size: string, version: string) => {
    const pods = `objects: [{ kind: Pod, copies: 20, template: { size: ${size} } }]`;
    const fields = cluster(4, '{ verb: patch, resource: pods, clients: 1 }', pods);
    const run = runFields(fields, [`kubernetes.version="${version}"`]);
    const patches = run.metrics.counters.find(
      ({ name, labels }) =>
        name === 'apiserver_request_total' && labels.verb === 'PATCH' && labels.resource === 'pods',
    );
    return cpuNsOf(run, 'kube-apiserver/0') / patches!.perSegment.reduce((a, b) => a + b, 0);
  };
  const large = ['1.36', '1.37', '1.38'].map((version) => costOf('40KB', version));
  assert.ok(large[0] > 2 * costOf('5KB', '1.36'));
  assert.ok(large[0] > large[1] && large[1] > large[2], `${large}`);
});

test("etcd's memory has the log entries of the initial objects", () => {
  const memoryWith = (copies: number) => {
    const secrets = `objects: [{ kind: Secret, copies: ${copies}, size: 100KB }]`;
    const fields = cluster(4, '{ verb: get, resource: nodes, rate: 1/s }', secrets);
    const { figures = [] } = summaryOf(scenarioOfFields(fields, ['show=[etcd_memory]'])).points[0];
    return figures.find(({ name }) => name === 'etcd_memory')!.value;
  };
  // Once in the mapped database, and once more in the heap.
  assert.ok(memoryWith(1001) - memoryWith(1) > 2 * 1000 * 100e3);
});

test.run();
