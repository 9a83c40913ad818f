/** Tests the answer that every format leads with, on constructed diagnoses. */

import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { HEALTH_METRIC } from '../../engine/metrics/index.ts';
import type { Diagnosis } from '../../src/analyze/causes/diagnosis.ts';
import type { Summary } from '../../src/analyze/notes/notes.ts';
import type { HealthSignal } from '../../src/analyze/runs/health-signal.ts';
import { summarize } from '../../src/analyze/summary.ts';
import type { Headroom } from '../../src/analyze/verdicts/headroom.ts';
import type { ThresholdResult } from '../../src/analyze/verdicts/thresholds.ts';
import { span } from '../../src/output/answer.ts';
import { noColors } from '../../src/output/colors.ts';
import { metricLabel, thresholdLimit } from '../../src/output/diagnosis/threshold-label.ts';
import { markdownText } from '../../src/output/render/markdown.ts';
import { screenText } from '../../src/output/render/terminal.ts';
import { narrowed } from '../../src/output/render/wrap.ts';
import { runAnswer } from '../../src/output/run-answer.ts';
import { renderText } from '../../src/output/run-text.ts';
import { S, stallRun, stallScenario } from '../support/run-result.ts';

const test = suite('the answer');

const scenario = stallScenario();
const BASE = summarize([stallRun(scenario, 0)], [{ scenario }], { version: '0', modelRevision: 1 });

function threshold(more: Partial<ThresholdResult> = {}): ThresholdResult {
  return {
    metric: 'wavetank_pod_startup_duration_seconds',
    expect: 'p50 < 5s',
    window: 'all',
    fromNs: 0,
    toNs: 10 * S,
    statistic: 'p50',
    operator: '<',
    unit: 's',
    limit: 5,
    verdict: 'pass',
    value: 1.36,
    low: null,
    high: null,
    replications: 1,
    note: '',
    ...more,
  };
}

const FAILS = threshold({ verdict: 'fail', value: 7 });
const TIME = { sinceNs: 6 * S, durationNs: 4 * S, recovered: false, periods: 1 };
const WEB_DOWN: HealthSignal = {
  ...TIME,
  kind: 'pods',
  subject: 'web',
  state: 'outage',
  worst: 0,
  wanted: 32,
  outage: TIME,
  runsAffected: 1,
};

function summaryOf(
  thresholds: readonly ThresholdResult[],
  found: Partial<Diagnosis> = {},
): Summary {
  const verdict = thresholds.find((one) => one.verdict !== 'pass')?.verdict ?? 'pass';
  const diagnosis = { verdict, health: [], causes: [], room: null, ...found };
  const point = { ...BASE.points[0], thresholds, diagnosis, metrics: [], work: [] };
  return { ...BASE, points: [point], notes: [] };
}

function screen(summary: Summary): string {
  const text = screenText(runAnswer(summary, { folder: 'out' }), noColors);
  for (const line of text.split('\n')) assert.ok([...line].length <= 100, line);
  return text;
}

function room(kind: Headroom['kind'], used: number, name = 'host/0'): Partial<Diagnosis> {
  return { room: { kind, name, used, atMost: false } };
}

test('an outage is in the first line although all thresholds pass, and in the verdict of its row', () => {
  const { verdict, table, next } = runAnswer(summaryOf([threshold()], { health: [WEB_DOWN] }));
  assert.match(verdict.text, /^The limits are met, but web has been down since 6(.00)? s/);
  assert.deepEqual(table?.rows[0].at(-1), { text: 'pass, but pods down', tone: 'warn' });
  assert.match(next!.join(), /`slos: \[healthy\]`/);
});

test('a failure names its exit code and the threshold, after any outage', () => {
  assert.match(
    screen(summaryOf([threshold(), FAILS])),
    /^Fail \(exit 99\): p50 of pod start-up is 7.00 s \(expected < 5 s\)\.\n.*Cause: +None was found/s,
  );
  const both = screen(summaryOf([FAILS], { health: [WEB_DOWN] }));
  assert.match(both, /^Fail \(exit 99\): web has been down .*;\np50 of pod start-up/);
});

test('a failed threshold on health is told by the ill health, without a hint to add it', () => {
  const healthy = { ...FAILS, metric: HEALTH_METRIC, statistic: 'max', note: 'affected: pods' };
  const text = screen(summaryOf([healthy], { health: [WEB_DOWN] }));
  assert.match(
    text,
    /^Fail \(exit 99\): web has been down since [\d.]+ s and did not recover\.\n.*Cause: /s,
  );
  assert.doesNotMatch(text, /slos: \[healthy\]/);
});

test('an inconclusive threshold gives exit code 98 and the way to decide it', () => {
  const open = threshold({ verdict: 'inconclusive', value: 4.9, note: 'add runs with --seeds' });
  assert.match(screen(summaryOf([open])), /^Inconclusive \(exit 98\): .*Next: +Add runs with/s);
});

test('only a resource that is nearly full is called a bottleneck', () => {
  assert.match(
    screen(summaryOf([threshold()], room('cpu', 0.1))),
    /Nothing is at its limit\. Closest: CPU of host\/0, 10.0 % used/,
  );
  assert.match(screen(summaryOf([threshold()], room('cpu', 0.95))), /bottleneck: CPU of host\/0/);
  // Group commit keeps a disk busy although no write queues for it.
  assert.doesNotMatch(screen(summaryOf([threshold()], room('disk', 0.99))), /bottleneck/);
  assert.doesNotMatch(screen(summaryOf([FAILS], room('cpu', 0.1))), /bottleneck|Closest/);
});

test('the screen, the details and Markdown lead with the same line', () => {
  const summary = summaryOf([FAILS]);
  const [first] = screen(summary).split('\n');
  assert.equal(renderText(summary).split('\n')[0], first);
  assert.equal(markdownText(runAnswer(summary)).split('\n')[2], `**${first.replace('<', '\\<')}**`);
});

test('a long selector wraps in its cell, and no part of it is lost', () => {
  const labels = Array.from({ length: 9 }, (_, i) => `label_${i}="value-${i}"`);
  const metric = `some_other_metric{${labels.join(',')}}`;
  const text = screen(summaryOf([threshold({ metric })]));
  const head = text.replace(/p50 of +p99 of.*|writes +writes|\s/g, '');
  for (const label of labels) assert.ok(head.includes(label), text);
  assert.doesNotMatch(text, /…/);
});

test('a name in camel case wraps between its words', () => {
  const heads = ['case', 'HighThroughputPodStartupLatency', 'SchedulingThroughput'];
  const { columns, rows } = narrowed({
    kind: 'table',
    columns: heads.map((head) => ({ head, align: 'left' })),
    rows: [['x'.repeat(44), '1', '2'].map((text) => span(text))],
  });
  assert.deepEqual([columns[1].head, rows[0][1].text], ['HighThroughputPodStartup', 'Latency']);
});

test('control characters in a name do not reach the terminal', () => {
  const health = [{ ...WEB_DOWN, subject: 'w\u001b[2Jeb' }];
  assert.ok(!screen(summaryOf([], { health })).includes('\u001b'));
});

test('a sweep names the first point that fails, and an outage at any point', () => {
  const parts = [summaryOf([threshold()], { health: [WEB_DOWN] }), summaryOf([FAILS])];
  const points = parts.map(({ points: [one] }, i) => ({ ...one, point: i, axes: { n: i + 1 } }));
  const text = screen({ ...parts[0], axes: ['n'], points }).replace(/\s+/g, ' ');
  assert.match(
    text,
    /^Fail in 1 of 2 cases \(exit 99\): p50 .* at n=2; web has been down .* at n=1\./,
  );
  assert.match(text, /1.36 s.* pass, but pods down .* 7.00 s.* fail/);
});

test('labels keep what selects the series, and limits keep their digits', () => {
  const api = 'apiserver_request_sli_duration_seconds';
  assert.equal(metricLabel(`${api}{verb!="LIST"}`), 'API latency');
  assert.equal(metricLabel(`${api}{verb!="GET"}`), 'API latency (not GET)');
  assert.equal(
    metricLabel(`${api}{scope="cluster"} each(verb)`),
    'API latency (scope=cluster, worst verb)',
  );
  assert.equal(metricLabel('wavetank_restore_duration_seconds'), 'restore');
  assert.equal(
    metricLabel('etcd_server_has_leader{member="a"}'),
    'etcd_server_has_leader{member="a"}',
  );
  assert.equal(thresholdLimit(threshold({ expect: 'p50 < 1234.5ms' })), '< 1234.5 ms');
  assert.equal(thresholdLimit(threshold({ expect: 'p50 < 0.05', limit: 0.05 })), '< 50.0 ms');
});

test.run();
