/** Tests that processes, not scrape targets, are counted, and the limit on series. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { observedUse } from '../../src/import/prometheus/components.ts';
import { observe } from '../../src/import/prometheus/observe.ts';
import { Questions } from '../../src/import/prometheus/questions.ts';
import { SERIES_MAX } from '../../src/import/prometheus/size-limit.ts';
import { call, scenario } from './scrapes.ts';

const test = suite('process identity');
const REQUESTS = 'apiserver_request_total';
const START = 'process_start_time_seconds';
const MOMENTS = [0, 1, 2, 3, 4, 5, 6, 7];

/** Values by uptime in seconds. */
type Metrics = Record<string, (seconds: number) => number>;

const usage = (start: number, cores: number, bytes: number): Metrics => ({
  [START]: () => start,
  process_cpu_seconds_total: (seconds) => cores * seconds,
  process_resident_memory_bytes: () => bytes,
});
const REQUESTS_ONLY: Metrics = { [REQUESTS]: (seconds) => 10 * seconds };
const SCHEDULER: Metrics = { scheduler_pending_pods: () => 0 };
const server = (start = 1000): Metrics => ({ ...REQUESTS_ONLY, ...usage(start, 1, 1e9) });

/** Eight scrapes, 30 s apart. With several processes, they answer in turn. */
function target(job: string, instance: string, ...processes: Metrics[]) {
  return Object.keys(processes[0]).map((name) => ({
    metric: { __name__: name, job, instance, ...(name === REQUESTS && { resource: 'pods' }) },
    values: MOMENTS.map((i) => {
      const own = processes[i % processes.length];
      // Each job scrapes at another time.
      return [1e9 + 30 * i, `${own[name](1e5 - (own[START]?.(0) ?? 0) + 30 * i + job.length)}`];
    }),
  }));
}

function asked(...targets: object[][]) {
  const text = JSON.stringify({ data: { resultType: 'matrix', result: targets.flat() } });
  const { observation } = observe([{ name: 'range.json', text }]);
  assert.ok(observation);
  const ask = new Questions(observation);
  const use = observedUse(ask).map(({ component, cores }) => `${component} ${cores.toFixed(2)}`);
  return { ask, use, load: [ask.concurrent(REQUESTS), Math.round(ask.rate(REQUESTS) ?? 0)] };
}

test("k3s's API server and kubelet ports are one process", () => {
  const k3s = (i: number, kubelet: string) => [
    ...target('apiserver', `10.0.0.${i}:6443`, server(1000 + 7 * i)),
    ...target('kubelet', kubelet, server(1000 + 7 * i)),
  ];
  assert.deepEqual(asked(k3s(1, '10.0.0.1:10250')).load, [1, 10]);
  assert.deepEqual(asked(k3s(1, 'a'), k3s(2, 'b'), k3s(3, 'c')).load, [3, 30]);
  const withoutStart = ['apiserver', 'kubelet'].map((job, i) =>
    target(job, `a:${6443 + i}`, REQUESTS_ONLY),
  );
  assert.deepEqual(asked(...withoutStart).load, [1, 10]);
});

test('replicas and static pods that started in the same tick stay apart', () => {
  const replicas = ['a:6443', 'b:6443'].map((address) => target('api', address, server()));
  const { load, use } = asked(
    ...replicas,
    target('scheduler', 'a:10259', { ...SCHEDULER, ...usage(1000, 0.1, 1e8) }),
  );
  assert.deepEqual(
    [load, use],
    [
      [2, 20],
      ['kube-apiserver 1.00', 'kube-scheduler 0.10'],
    ],
  );
});

test("EKS's scheduler, at the API server's address, takes none of the API server's use", () => {
  const api = target('apiserver', 'a:443', server());
  assert.deepEqual(asked(api, target('ksh', 'a:443', SCHEDULER)).use, ['kube-apiserver 1.00']);
  const own = target('ksh', 'a:443', { ...SCHEDULER, ...usage(2000, 0.1, 1e8) });
  assert.deepEqual(asked(own, api).use, ['kube-apiserver 1.00', 'kube-scheduler 0.10']);
});

test('two replicas behind one address are two processes', () => {
  assert.deepEqual(asked(target('apiserver', 'vip:443', server(1000), server(5000))).load, [2, 20]);
});

test("1.37's lists from the watch cache are cache lists, counted once", () => {
  const returned = (from: string, more = '') =>
    `apiserver_${from}_list_returned_objects_total{resource="pods"${more}}`;
  const lists = { [call('LIST', 'pods', ',scope="cluster"')]: 2 };
  const before = { ...lists, [returned('cache')]: 100 };
  const unified = { ...lists, [returned('storage', ',storage="watchcache"')]: 100 };
  const expected = scenario({}, before);
  assert.match(expected, /verb: list.*consistency: any/);
  assert.equal(scenario({}, unified), expected);
  assert.equal(scenario({}, { ...before, ...unified }), expected);
  const fromEtcd = { ...lists, [returned('storage', ',storage="etcd"')]: 100 };
  assert.match(scenario({}, fromEtcd), /verb: list.*consistency: consistent/);
});

test('too many series are refused at the stated limit, and unread metrics do not count', () => {
  const errorOf = (text: string) =>
    observe([{ name: 'a', text }], { elapsedSeconds: 60 }).notes.list.find(
      ({ level }) => level === 'error',
    )?.message;
  const refusal = /500000 series/;
  assert.match(errorOf('etcd_a{a="1"} 1\n'.repeat(SERIES_MAX + 1)) ?? '', refusal);
  assert.match(errorOf(`[${'{"__name__":"etcd_a"},'.repeat(SERIES_MAX + 1)}`) ?? '', refusal);
  assert.equal(errorOf(`etcd_a 1\n${'other{a="1"} 1\n'.repeat(SERIES_MAX + 1)}`), undefined);
});

test.run();
