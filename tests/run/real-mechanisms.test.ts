/** Mechanisms that few scenarios meet. Each test compares runs with and without one. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { isBeingDeleted, type Pod } from '../../spec/objects/index.ts';
import type { Ended } from './kubernetes-support.ts';
import { API, fault, later, load, NODES, objects, operator, simulated } from './small-cluster.ts';

const test = suite('run: rare mechanisms');

const WIDGETS = 'kubernetes.crds=[{name: widgets.example.com, kind: Widget}]';
const WEB = '{name: web, replicas: 2}, {kind: Service, name: web}';

function countOf({ result }: Ended, metric: string, labels: Record<string, string> = {}): number {
  return result.metrics.counters
    .filter(({ name }) => name === metric)
    .filter((one) => Object.entries(labels).every(([key, value]) => one.labels[key] === value))
    .reduce((sum, { perSegment }) => perSegment.reduce((all, n) => all + n, sum), 0);
}

const readyPods = (ended: Ended): number =>
  (ended.objects('pods') as readonly Pod[]).filter(({ status }) => status.ready).length;

const CACHE_FILL = 'apiserver_watch_cache_initialization_duration_seconds';
const PROXY_SYNC = 'kubeproxy_sync_proxy_rules_duration_seconds';
const FAILED_CALLS = 'apiserver_admission_webhook_rejection_count';
const CALLED = [
  objects(WEB),
  `${API}.webhooks=[{name: policy, resources: [configmaps], service: default/web, latency: 200ms}]`,
  load('requests: {verb: create, resource: configmaps, rate: 40/s}'),
];

test('some calls to a webhook time out while one of its two pods is dead and still Ready', () => {
  assert.equal(countOf(simulated(CALLED), FAILED_CALLS), 0);
  // About 8 calls overlap, so about 12 connections to the living pod serve all. Each takes 2 tries.
  const failed = countOf(simulated([...CALLED, fault('kill: node/worker-0')]), FAILED_CALLS);
  assert.ok(failed > 3 && failed < 40, `${failed} of about 120`);
});

test('the pods of a paused node stop answering until it resumes, unlike those of a paused kubelet', () => {
  const failed = (what: string): number =>
    countOf(
      simulated([...CALLED, `${NODES}.count=1`, fault(`pause: ${what}, for: 1s`)]),
      FAILED_CALLS,
    );
  assert.equal(failed('kubelet/worker-0'), 0);
  // 40 calls per second, for 1 s of the 3 s.
  const ofNode = failed('node/worker-0');
  assert.ok(ofNode > 25 && ofNode < 55, `${ofNode}`);
});

for (const strategy of ['Watch', 'Get']) {
  test(`a pod waits for a deleted Secret that it needs, with the strategy ${strategy}`, () => {
    const spec = (optional: boolean): string =>
      `{spec: {containers: [{name: app, envFrom: [{secretRef: {name: key, optional: ${optional}}}]}]}}`;
    const started = (optional: boolean, ...more: string[]): number =>
      readyPods(
        simulated([
          'horizon=20s',
          `${NODES}={name: worker, count: 1, kubelet: {configMapAndSecretChangeDetectionStrategy: ${strategy}}}`,
          objects(`{kind: Secret, name: key}, {kind: Pod, name: old, template: ${spec(false)}}`),
          load('kubectl: delete secret key'),
          later(`create: {kind: Pod, name: new, template: ${spec(optional)}}`),
          ...more,
        ]),
      ) - 1;
    assert.equal(started(false), 0);
    assert.equal(started(true), 1);
    const restored = 'kubernetes.load[2]={name: c, start: 4s, create: {kind: Secret, name: key}}';
    assert.equal(started(false, restored), 1);
  });
}

test('a deleted claim stays until its pod is gone, and its StatefulSet then gets a new one', () => {
  const set = [
    'horizon=20s',
    objects('{kind: StatefulSet, name: db, replicas: 1, claims: [{name: data}]}'),
    load('kubectl: delete pvc --all --wait=false'),
  ];
  const deleting = (ended: Ended): boolean[] =>
    ended.objects('persistentvolumeclaims').map(isBeingDeleted);
  assert.deepEqual(deleting(simulated(set)), [true]);
  assert.deepEqual(deleting(simulated([...set, later('kubectl: delete pod db-0')])), [false]);
});

test('deleting a CRD deletes its objects first', () => {
  const stored = (...set: string[]): number[] => {
    const ended = simulated([
      WIDGETS,
      objects('{kind: Widget, copies: 6, namespaces: 2}'),
      load('create: {kind: CustomResourceDefinition, name: widgets.example.com}'),
      ...set,
    ]);
    return (['widgets.example.com', 'customresourcedefinitions'] as const).map(
      (resource) => ended.objects(resource).length,
    );
  };
  assert.deepEqual(stored(), [6, 1]);
  assert.deepEqual(stored(later('delete: {target: widgets.example.com}')), [0, 0]);
});

test('deleting a namespace takes two requests for each namespaced CRD', () => {
  const requests = (crds: string): number =>
    countOf(
      simulated([
        'horizon=9s',
        objects('{kind: ConfigMap, namespace: team}'),
        load('kubectl: delete namespace team'),
        `kubernetes.crds=[${crds}]`,
      ]),
      'apiserver_request_total',
      { resource: 'limitranges' },
    );
  assert.equal(requests('{count: 50}') - requests(''), 100);
  assert.equal(requests('{count: 50, scope: Cluster}'), requests(''));
});

test('Kueue never admits a Job with an extended resource that its queue does not list', () => {
  const pods = (listed: string): number =>
    simulated([
      operator(`preset: kueue, queues: [{name: team, extended: {${listed}: 8}}]`),
      load('create: {kind: Job, queue: team, template: {extended: {a.io/gpu: 1}}}'),
    ]).objects('pods').length;
  assert.deepEqual([pods('a.io/gpu'), pods('a.io/gpus')], [1, 0]);
});

test('Kueue is OOM-killed at the 512 MiB that it ships with, unless it has another limit', () => {
  const isKilled = (fields: string): boolean =>
    simulated([
      operator(`preset: kueue${fields}`),
      objects('{kind: Pod, copies: 200, template: {cpu: 1m, memory: 1MiB, size: 1MB}}'),
    ]).result.metrics.events.some((event) => /oom/i.test(JSON.stringify(event)));
  assert.deepEqual([isKilled(''), isKilled(', memoryLimit: unlimited')], [true, false]);
});

test('a restarted API server converts each stored object before its cache is ready', () => {
  const fillSeconds = (latency: string): number => {
    const { tallies } = simulated([
      'horizon=15s',
      WIDGETS,
      objects('{kind: Widget, copies: 300}'),
      `${API}.webhooks=[{name: convert, kind: conversion, resources: [Widget], latency: ${latency}}]`,
      fault('kill: kube-apiserver/0, restartAfter: 1s'),
    ]).result.metrics;
    const [fill] = tallies.filter(
      ({ name, labels }) => name === CACHE_FILL && labels.resource === 'widgets.example.com',
    );
    return (fill.perSegment[0].max ?? 0) / 1e9;
  };
  // 300 calls of 10 ms more.
  assert.equal(Math.round(10 * (fillSeconds('11ms') - fillSeconds('1ms'))), 30);
});

test('kube-proxy rewrites all nftables rules in each sync before 1.31', () => {
  const syncNs = (version: string): number => {
    const { tallies } = simulated([
      `kubernetes.version="${version}"`,
      `${NODES}.kubeProxy.mode=nftables`,
      objects('{kind: Service, name: old, copies: 1000}'),
      load('create: {kind: Service, name: new}'),
    ]).result.metrics;
    return tallies.find(({ name }) => name === PROXY_SYNC)?.perSegment[0].max ?? 0;
  };
  assert.ok(syncNs('1.31') > 0);
  assert.ok(syncNs('1.30') > 2 * syncNs('1.31'), `${syncNs('1.30')} ${syncNs('1.31')}`);
});

test('a watch gets no events during the termination grace period of its server', () => {
  const events = (...more: string[]): number =>
    countOf(
      simulated([
        'kubernetes.controlPlane.replicas=2',
        `${NODES}.count=0`,
        load('requests: {verb: create, resource: configmaps, rate: 40/s}'),
        'kubernetes.load[1]={name: b, watches: {resource: configmaps, count: 4000}}',
        fault('restart: kube-apiserver/0'),
        ...more,
      ]),
      'apiserver_watch_events_total',
      { resource: 'configmaps' },
    );
  const silenced = events(`${API}.extraArgs.shutdown-watch-termination-grace-period=60s`);
  assert.ok(silenced < 0.75 * events(), `${silenced} of ${events()}`);
});

test.run();
