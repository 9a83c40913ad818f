import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { parseSelector } from '../../engine/metrics/index.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseMetric } from '../../src/scenario/syntax/expression.ts';

const test = suite('scenario: SLOs');

const HEAD = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: slo }
horizon: 60s
warmup: 10s
slos: [sig-scalability]
`;

test('sig-scalability appends its thresholds to those of the scenario, excluding warm-up', () => {
  const own = 'thresholds: [{ metric: m, expect: count > 0 }]\n';
  const text = `${HEAD}kubernetes: { nodeGroups: [{ count: 1 }] }\n${own}`;
  const { scenario } = parseScenario(text, { file: 'a.yaml' });
  const thresholds = scenario?.thresholds ?? [];
  assert.deepEqual(
    thresholds.map((t) => t.expect),
    [
      'count > 0',
      'p99 <= 1s',
      'p99 <= 1s',
      'p99 <= 30s',
      'p99 <= 5s',
      'availability >= 99.5%',
      'availability >= 99%',
    ],
  );
  for (const { window } of thresholds) {
    assert.deepEqual(window, { text: 'all', fromNs: 10e9, toNs: 60e9 });
  }
  assert.deepEqual(
    thresholds.map((t) => t.each !== undefined),
    [false, true, true, true, false, false, false],
  );
});

test('the API latency SLOs cover mutations, single-object reads and lists separately', () => {
  const text = `${HEAD}kubernetes: {}\n`;
  const { scenario } = parseScenario(text, { file: 'a.yaml' });
  const [changes, reads, lists] = scenario?.thresholds ?? [];
  for (const threshold of [changes, reads, lists]) {
    assert.ok('value' in parseMetric(threshold.metric), threshold.metric);
  }
  assert.match(changes.metric, /scope="resource",verb!~"GET\|LIST"/);
  assert.match(reads.metric, /scope="resource",verb=~"GET\|LIST"/);
  assert.match(lists.metric, /scope=~"namespace\|cluster",verb="LIST"/);
});

test('the API latency SLOs exclude custom resources and aggregated APIs', () => {
  const { scenario } = parseScenario(`${HEAD}kubernetes: {}\n`, { file: 'a.yaml' });
  const name = 'apiserver_request_sli_duration_seconds';
  const classesOf = (resource: string, subresource: string) =>
    [
      { verb: 'PUT', scope: 'resource' },
      { verb: 'GET', scope: 'resource' },
      { verb: 'LIST', scope: 'cluster' },
    ].map((call) => {
      const series = { name, labels: { ...call, resource, subresource } };
      return scenario?.thresholds.findIndex(({ metric }) => parseSelector(metric).matches(series));
    });
  assert.deepEqual(classesOf('pods', ''), [0, 1, 2]);
  assert.deepEqual(classesOf('pods', 'status'), [0, 1, 2]);
  assert.deepEqual(classesOf('customresources', ''), [-1, -1, -1]);
  assert.deepEqual(classesOf('pods', 'metrics.k8s.io'), [-1, -1, -1]);
});

test('rejects SLOs without a Kubernetes cluster, and invalid label names', () => {
  const { problems } = parseScenario(HEAD, { file: 'a.yaml' });
  assert.deepEqual(
    problems.map((p) => [p.code, p.path]),
    [['WT1109', 'slos']],
  );
  const bad = 'thresholds: [{ metric: m, expect: count > 0, each: [a-b] }]\n';
  const text = HEAD.replace('slos: [sig-scalability]\n', bad);
  const more = parseScenario(text, { file: 'a.yaml' }).problems;
  assert.deepEqual(
    more.map((p) => [p.code, p.path]),
    [['WT1303', 'thresholds[0].each[0]']],
  );
});

test('metrics are selected as Prometheus does: =, !=, =~, !~', () => {
  for (const good of ['m{a!="b"}', 'm{a=~"x|y",b!~".*"}', 'm{a="b"}']) {
    assert.ok('value' in parseMetric(good), good);
  }
  for (const bad of ['m{a=~"("}', 'm{a~"x"}', 'm{a!~b}', 'm{a=>"x"}']) {
    assert.ok('error' in parseMetric(bad), bad);
  }
});

test.run();
