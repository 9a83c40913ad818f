/** Tests building a scenario from a real cluster's metrics in every supported format. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { ClusterDraft } from '../../src/import/draft/cluster-draft.ts';
import { observe } from '../../src/import/prometheus/observe.ts';
import { Questions } from '../../src/import/prometheus/questions.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { assertShape, including } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';
import { read } from '../tidy/sources.ts';
import { NO_WORK } from './support.ts';

const test = suite('prometheus');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

const file = (name: string) => ({ name, text: read(`examples/prometheus/${name}`) });
const ETCD = [file('etcd-before.txt'), file('etcd-after.txt')];
const API = [file('apiserver-before.txt'), file('apiserver-after.txt')];

function drafted(inputs: readonly { name: string; text: string }[], own = NO_WORK) {
  const { observation, notes } = observe(inputs);
  assert.ok(observation, JSON.stringify(notes.list));
  const draft = new ClusterDraft(observation, { name: 'test' });
  draft.steps[0]?.apply(own);
  const text = draft.text();
  const { scenario, problems } = parseScenario(text, { file: 'test.yaml' });
  assert.deepEqual(problems, [], text);
  return { scenario: scenario!, text, notes: draft.notes };
}

function notesOf(inputs: readonly { name: string; text: string }[], options = {}): string[] {
  return observe(inputs, options).notes.list.map(({ message }) => message);
}

/** Builds a scrape taken `second` seconds after process start, dated by the last GC time. */
const scrape = (second: number, lines: readonly string[], start = 1000): string =>
  [
    `process_start_time_seconds ${start}`,
    `go_memstats_last_gc_time_seconds ${start + second}`,
    `go_gc_duration_seconds_count ${second}`,
    ...lines,
    '',
  ].join('\n');

test('etcd and API server scrapes together give a full cluster scenario', () => {
  const { scenario, text } = drafted([...ETCD, ...API]);
  const { kubernetes, etcd } = scenario;
  assert.equal(etcd.version, '3.5.16');
  assert.equal(etcd.members.length, 1);
  assert.equal(kubernetes?.version, '1.31');
  assert.equal(kubernetes?.nodeGroups[0].count, 12);
  // 104 pods: two DaemonSets on twelve nodes, and twenty Deployments of four.
  const sets = kubernetes?.objects.filter(
    ({ kind }) => kind.endsWith('Set') || kind === 'Deployment',
  );
  assert.deepEqual(
    sets?.map(({ kind, copies, replicas }) => [kind, copies, kind === 'DaemonSet' ? 0 : replicas]),
    [
      ['DaemonSet', 2, 0],
      ['Deployment', 20, 4],
    ],
  );
  assert.match(text, /name: churn, churn: \{ pods: 2\/s, replicas: 4/);
  assert.match(text, /verb: list, resource: pods, rate: 1\.95\/s/);
});

test('requests that simulated components already make are not added as load', () => {
  const own = { ...NO_WORK, calls: new Map([['GET configmaps', 15]]) };
  const { text } = drafted([...ETCD, ...API], own);
  assert.doesNotMatch(text, /get-configmaps/);
  assert.match(text, /patch-configmaps/);
});

test('without etcd metrics, storage latency is fitted and the scenario states its limits', () => {
  const { scenario, text, notes } = drafted(API);
  assert.equal(scenario.etcd.members.length, 1);
  const { message } = notes.find(({ code }) => code === 'opaque-store')!;
  assert.match(text, /elections/);
  record(message);
});

test('etcd metrics alone give the put rate and value size', () => {
  const lines = (n: number): string[] => [
    'etcd_server_has_leader 1',
    `etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} ${n}`,
    `etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} ${2 * n}`,
    `etcd_disk_wal_fsync_duration_seconds_sum ${0.002 * n}`,
    `etcd_disk_wal_fsync_duration_seconds_count ${2 * n}`,
    `grpc_server_handled_total{grpc_code="OK",grpc_method="Put"} ${6 * n}`,
    `etcd_debugging_mvcc_put_total ${6 * n}`,
    `etcd_debugging_mvcc_total_put_size_in_bytes ${6 * n * 564}`,
  ];
  const texts = [10, 70].map((at) => ({ name: `${at}.txt`, text: scrape(at, lines(at * 100)) }));
  const { scenario } = drafted(texts);
  // The metrics show 6 * 6000 puts in 60 s. Each has 564 bytes, including a 64-byte key.
  const [puts] = scenario.workload;
  assert.equal(puts.ratePerSecond, 600);
  assert.deepEqual(puts.valueSize, { kind: 'constant', value: 500 });
});

test('without gRPC request counts, the load comes from Raft proposals', () => {
  const { scenario, notes } = drafted([file('incident.txt')]);
  const [puts, ...others] = scenario.workload;
  assert.deepEqual(others, []);
  // (1,642 - 184) proposals / 80 s.
  assert.equal(puts.ratePerSecond, 18.2);
  assert.match(notes.map(({ message }) => message).join(), /grpc_server_handled_total/);
});

test('reports a restart and handles the counter reset', () => {
  // A range query has samples on both sides of the reset: the increase is 100 + 40.
  const answer = {
    status: 'success',
    data: {
      resultType: 'matrix',
      result: [
        {
          metric: {
            __name__: 'apiserver_request_total',
            instance: 'a',
            verb: 'GET',
            resource: 'pods',
          },
          values: [
            [0, '100'],
            [30, '200'],
            [60, '40'],
          ],
        },
      ],
    },
  };
  const { observation, notes } = observe([{ name: 'a.json', text: JSON.stringify(answer) }]);
  assert.equal(new Questions(observation!).count('apiserver_request_total'), 140);
  assertShape(notes.list[0], { level: 'warning', code: 'counter-reset' });
  record(notes.list[0].message);
});

test('converts legacy metric names and units', () => {
  const lines = (n: number): string[] => [
    `apiserver_request_count{verb="GET",resource="pods"} ${n}`,
    `apiserver_request_latencies_sum{verb="GET",resource="pods"} ${n * 3000}`,
    `apiserver_request_latencies_count{verb="GET",resource="pods"} ${n}`,
    'etcd_object_counts{resource="nodes"} 7',
  ];
  const texts = [10, 70].map((at) => ({ name: `${at}.txt`, text: scrape(at, lines(at * 10)) }));
  const { observation } = observe(texts);
  const ask = new Questions(observation!);
  assert.equal(ask.rate('apiserver_request_total'), 10);
  assert.equal(ask.mean('apiserver_request_duration_seconds')?.toFixed(6), '0.003000');
  assert.equal(ask.level('apiserver_storage_objects'), 7);
});

test('groups scrape files by etcd member', () => {
  const lines = (id: string, n: number): string[] => [
    'etcd_server_has_leader 1',
    `etcd_server_id{server_id="${id}"} 1`,
    `etcd_server_proposals_applied_total ${n}`,
  ];
  const texts = [
    { name: 'a1', text: scrape(10, lines('a', 0)) },
    { name: 'b1', text: scrape(11, lines('b', 0), 1001) },
    { name: 'a2', text: scrape(70, lines('a', 600)) },
    { name: 'b2', text: scrape(71, lines('b', 600), 1001) },
  ];
  const ask = new Questions(observe(texts).observation!);
  assert.deepEqual(ask.instances('etcd_server_has_leader'), ['a1', 'b1']);
  assert.equal(ask.rate('etcd_server_proposals_applied_total'), 20);
  const { observation } = observe(texts, { labels: { instance: ['a1'] } });
  assert.equal(new Questions(observation!).rate('etcd_server_proposals_applied_total'), 10);
  assert.match(notesOf(texts, { labels: { instance: ['c'] } }).join(), /instance=c/);
});

test('skips a histogram with decreasing buckets or no +Inf bucket, with a warning', () => {
  const name = 'etcd_disk_wal_fsync_duration_seconds';
  const range = (rows: readonly [string, number][]) => {
    const result = rows.map(([le, count]) => ({
      metric: { __name__: `${name}_bucket`, instance: 'a', le },
      values: [
        [0, '0'],
        [60, String(count)],
      ],
    }));
    const text = JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } });
    const { observation, notes } = observe([{ name: 'a.json', text }]);
    return { ask: new Questions(observation!, notes), notes };
  };
  const down = range([
    ['0.001', 50],
    ['0.002', 20],
    ['+Inf', 60],
  ]);
  assert.equal(down.ask.histogram(name), null);
  assert.equal(down.notes.list[0].code, 'decreasing-buckets');
  const cut = range([
    ['0.001', 50],
    ['0.002', 60],
  ]);
  assert.equal(cut.ask.histogram(name), null);
  assert.equal(cut.notes.list[0].code, 'no-last-bucket');
  record(down.notes.list[0].message, cut.notes.list[0].message);
});

test('reports why an input cannot be read', () => {
  const unnamed = { metric: { instance: 'a' }, values: [[0, '1']] };
  const rate = { status: 'success', data: { resultType: 'matrix', result: [unnamed] } };
  const reasons = [
    '',
    '<html>login</html>',
    '{"status":"success","data":',
    '{"status":"error","error":"query timed out"}',
    '{"a":1}',
    'node_load1 3\n',
    JSON.stringify(rate),
    'etcd_server_has_leader 1\n',
  ].map((text) => {
    const { observation, notes } = observe([{ name: 'x', text }]);
    assert.deepEqual([observation, notes.failed], [null, true], text);
    return notes.list[0].message;
  });
  assert.equal(new Set(reasons).size, reasons.length);
  const { notes } = observe([{ name: 'x', text: 'etcd_server_has_leader 1\netcd_serv' }], {
    elapsedSeconds: 60,
  });
  assertShape(notes.gaps, including({ kind: 'partial-input' }));
  record(...reasons, notes.list[0].message);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
