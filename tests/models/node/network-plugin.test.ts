/**
 * Checks network plugin limits, addresses and memory against calculations and two public reports.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { RunResult } from '../../../src/run/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { reportScenario, runOnce, summaryOf, verdictsOf } from '../../support/reports.ts';
import { resultOf } from '../../support/result-of.ts';
import { assertShape } from '../../support/shape.ts';

const test = suite('network plugin');

function textOf(plugin: string, pods: number, seconds: number, more = ''): string {
  return `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cni }
horizon: ${seconds}s
warmup: 0s
etcd: { members: 1 }
kubernetes:
  nodeGroups: [{ name: worker, count: 1, networkPlugin: ${plugin} }]
  load:
    - { name: burst, start: 1s, create: { kind: Pod, name: p, copies: ${pods} } }
${more}`;
}

function total({ metrics }: RunResult, metric: string, outcome?: string): number {
  return metrics.counters
    .filter(({ name, labels }) => name === metric && labels.outcome === outcome)
    .flatMap(({ perSegment }) => perSegment)
    .reduce((sum, n) => sum + n, 0);
}

const requests = (result: RunResult, outcome: string) =>
  total(result, 'wavetank_cni_requests_total', outcome);
const kills = (result: RunResult) => total(result, 'wavetank_memory_oom_kills_total');

test('the rate limit admits its burst and what fits into maxWait, and refuses the rest', () => {
  const plugin = '{ rateLimit: 0.2/s, rateBurst: 3, maxWait: 6s }';
  const early = resultOf(textOf(plugin, 10, 11));
  assert.deepEqual([requests(early, 'ok'), requests(early, 'rateLimited')], [4, 6]);
  assert.equal(resultOf(textOf(plugin, 10, 90)).timeline?.counts.started, 10);
});

test('parallel requests wait for a slot until maxWait', () => {
  const result = resultOf(textOf('{ parallelRequests: 2, processing: 3s, maxWait: 5s }', 10, 12));
  assert.deepEqual([requests(result, 'ok'), requests(result, 'rateLimited')], [4, 6]);
});

test('automatic adjustment admits more when the plugin is fast and fewer when it is slow', () => {
  const admitted = (processing: string, to: string) => {
    const plugin = `{ preset: cilium, processing: ${processing}, autoAdjustTo: ${to} }`;
    return requests(resultOf(textOf(plugin, 50, 60)), 'ok');
  };
  assert.ok(admitted('200ms', '2s') > 1.4 * admitted('200ms', '0s'));
  assert.ok(admitted('6s', '2s') < 0.7 * admitted('6s', '0s'));
});

test('pods start as address batches arrive, and time out in between', () => {
  const plugin = '{ addresses: { warm: 3, batch: 2, refill: 40s, timeout: 5s } }';
  const [first, second] = [30, 70].map((seconds) => resultOf(textOf(plugin, 10, seconds)));
  assert.deepEqual([requests(first, 'ok'), requests(second, 'ok')], [3, 5]);
  assert.ok(requests(first, 'noAddress') >= 7);
});

test('new pods reuse the addresses of deleted pods', () => {
  const more = `    - { name: gone, start: 10s, delete: { target: p } }
    - { name: next, start: 50s, create: { kind: Pod, name: q, copies: 3 } }`;
  const result = resultOf(textOf('{ addresses: { warm: 3, refill: 1h } }', 3, 60, more));
  assert.deepEqual([requests(result, 'ok'), requests(result, 'noAddress')], [6, 0]);
});

test('a reboot with 60 pods OOM-kills the Multus daemon, as reported', () => {
  assert.deepEqual(verdictsOf(reportScenario('cni-daemon-oom')), ['pass']);
});

test('a limit on parallel requests prevents the Multus OOM kill', () => {
  const result = runOnce(reportScenario('cni-daemon-oom', [], 'fixed'));
  assert.deepEqual([kills(result), requests(result, 'ok')], [0, 60]);
});

test('135 pods behind a slow allocator are stuck for as long as reported', () => {
  const { thresholds } = summaryOf(reportScenario('cni-rate-limit-burst')).points[0];
  const [median, longest, started] = thresholds.map(({ value }) => value!);
  assert.ok(median > 0.66 * 1200 && median < 1.5 * 1200, `${median}`);
  assert.ok(longest > 0.66 * 2400 && longest < 1.5 * 2400, `${longest}`);
  assert.equal(started, 135);
});

test('rejects an unknown DaemonSet, and memory settings without a DaemonSet', () => {
  const errorOf = (plugin: string) =>
    parseScenario(textOf(plugin, 1, 10), { file: 'x.yaml' }).problems[0];
  assertShape(errorOf('{ daemonSet: cni }'), {
    code: 'WT1101',
    message: (text) => text.includes('cni'),
  });
  assertShape(errorOf('multus'), { code: 'WT1109' });
});

test.run();
