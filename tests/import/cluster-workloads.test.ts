/** Tests the import of workload fields and of pods that have no workload. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Scenario } from '../../spec/scenario/index.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { pods, simulate } from '../run/kubernetes-support.ts';
import { assertNames } from '../support/names.ts';
import { wordingOf } from '../support/wording.ts';
import { container, importText, kindOf, list, node, scenarioOf } from './dumps.ts';

const test = suite('import: workloads');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

const template = { spec: { containers: [container] } };
const workload = (kind: string, spec: object, metadata: object = {}) => ({
  kind,
  metadata: { name: 'w', ...metadata },
  spec: { template, ...spec },
});
const ownedBy = (kind: string, name: string) => ({
  ownerReferences: [{ kind, name, controller: true }],
});
const pod = (name: string, owner: object, spec: object) => ({
  kind: 'Pod',
  metadata: { name, ...owner },
  spec: { containers: [container], ...spec },
});
const setsOf = (...items: object[]) => scenarioOf(importText(list(items))).objects;

function run(...items: object[]) {
  const yaml = importText(list(items)).yaml?.replace('horizon: 5m', 'horizon: 10s\nwarmup: 1s');
  // The cast is safe: the importer emits only scenarios that parse.
  return simulate(parseScenario(yaml ?? '', { file: 'x.yaml' }).scenario as Scenario);
}

test('workloads keep their rollout settings', () => {
  const minReadySeconds = 5;
  const updateStrategy = { rollingUpdate: { partition: 2 } };
  const sets = setsOf(
    workload('Deployment', { minReadySeconds, paused: true, progressDeadlineSeconds: 60 }),
    workload('StatefulSet', { minReadySeconds, updateStrategy }),
    workload('DaemonSet', { minReadySeconds }),
    workload('ReplicaSet', { minReadySeconds }),
  );
  assert.equal(
    sets.map(({ minReadyNs }) => minReadyNs),
    [5e9, 5e9, 5e9, 5e9],
  );
  assert.equal([sets[0].paused, sets[0].progressDeadlineNs, sets[1].partition], [true, 60e9, 2]);
});

test('keeps maxSurge of DaemonSets, and OnDelete of DaemonSets and StatefulSets', () => {
  const surge = { rollingUpdate: { maxSurge: '10%', maxUnavailable: 0 } };
  const [surging] = setsOf(workload('DaemonSet', { updateStrategy: surge }));
  assert.equal([surging.maxSurge.value, surging.maxUnavailable.value], [0.1, 0]);
  const updateStrategy = { type: 'OnDelete' };
  const sets = setsOf(...['DaemonSet', 'StatefulSet'].map((k) => workload(k, { updateStrategy })));
  assert.equal(
    sets.map(({ strategy }) => strategy),
    ['OnDelete', 'OnDelete'],
  );
});

test('Jobs and CronJobs keep their limits, including zero values', () => {
  const spec = {
    template,
    backoffLimit: 0,
    ttlSecondsAfterFinished: 0,
    activeDeadlineSeconds: 30,
    completionMode: 'Indexed',
  };
  const cron = workload('CronJob', { schedule: '@hourly', suspend: true, jobTemplate: { spec } });
  assert.equal(
    setsOf(workload('Job', spec), cron).map((set) => [
      set.backoffLimit,
      set.ttlAfterFinishedNs,
      set.activeDeadlineNs,
      set.indexed,
      set.suspend,
    ]),
    [
      [0, 0, 30e9, true, false],
      [0, 0, 30e9, true, true],
    ],
  );
});

test('omits fields that equal the API defaults', () => {
  const items = [
    workload('Deployment', { progressDeadlineSeconds: 600, paused: false }),
    workload('StatefulSet', { updateStrategy: { rollingUpdate: { partition: 0 } } }),
    workload('Job', { backoffLimit: 6, completionMode: 'NonIndexed', suspend: false }),
  ];
  assert.not.match(importText(list(items)).yaml ?? '', /progress|paused|partition|backoff|Mode/);
});

test('pods whose controller is not in the dump keep their own claims', () => {
  const stateful = (i: number) =>
    pod(`db-${i}`, ownedBy('StatefulSet', 'db'), {
      nodeName: `n${i}`,
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: `data-db-${i}` } }],
    });
  const items = [node('n0'), node('n1'), stateful(0), stateful(1)];
  const claims = setsOf(...items).map(({ nodes, template }) => [
    ...nodes,
    ...(template?.spec.volumes ?? []).flatMap((one) => ('claimName' in one ? [one.claimName] : [])),
  ]);
  assert.equal(claims, [
    ['n0', 'data-db-0'],
    ['n1', 'data-db-1'],
  ]);
  assert.is(importText(list(items)).notes.length, 1);
});

test('pods of a DaemonSet missing from the dump become one workload, not pinned to a node', () => {
  const daemon = (nodeName: string) => {
    const matchFields = [{ key: 'metadata.name', operator: 'In', values: [nodeName] }];
    const required = { nodeSelectorTerms: [{ matchFields }] };
    const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } };
    return pod(`log-${nodeName}`, ownedBy('DaemonSet', 'log'), { nodeName, affinity });
  };
  const imported = importText(list([node('n0'), node('n1'), daemon('n0'), daemon('n1')]));
  assert.equal(
    scenarioOf(imported).objects.map(({ nodes }) => nodes),
    [['n0', 'n1']],
  );
  assert.not.match(imported.yaml ?? '', /matchFields/);
});

test('static pods keep their nodes and resource requests', () => {
  const mirror = (name: string, nodeName: string) =>
    pod(`${name}-${nodeName}`, ownedBy('Node', nodeName), { nodeName });
  const taints = [{ key: 'dedicated', effect: 'NoSchedule' }];
  const nodes = [{ ...node('n0'), spec: { taints } }, node('n1'), node('n2')];
  const items = [...nodes, mirror('proxy', 'n0'), mirror('proxy', 'n1'), mirror('vip', 'n2')];
  const placed = pods(run(...items)).map(
    ({ meta, nodeName, spec }) =>
      `${meta.name.split('-')[0]} ${nodeName} ${spec.requests.cpuMilli}`,
  );
  assert.equal(placed.sort(), ['proxy n0 100', 'proxy n1 100', 'vip n2 100']);
  const imported = importText(list(items));
  assert.equal([kindOf(imported, 'Pod')?.used, kindOf(imported, 'DaemonSet')], [3, undefined]);
  assert.equal(imported.notes, []);
});

test('imports the active Job of a CronJob', () => {
  const spec = { schedule: '@daily', jobTemplate: { spec: { template } } };
  const ended = run(
    node('n'),
    workload('CronJob', spec),
    workload('Job', {}, { name: 'w-29', ...ownedBy('CronJob', 'w') }),
    pod('w-29-x', ownedBy('Job', 'w-29'), { nodeName: 'n' }),
  );
  assert.equal([ended.objects('cronjobs').length, pods(ended, 'w-29').length], [1, 1]);
});

test('pods already Pending in the dump cause no placement warning', () => {
  const large = { containers: [{ ...container, resources: { requests: { cpu: '3' } } }] };
  const web = (replicas: number) => workload('ReplicaSet', { replicas, template: { spec: large } });
  const own = (name: string, nodeName?: string) =>
    pod(name, ownedBy('ReplicaSet', 'w'), { ...large, nodeName });
  const warned = (replicas: number) =>
    run(node('n'), web(replicas), own('a', 'n'), own('b'))
      .result.warnings.filter(({ code }) => code === 'unplaced')
      .map(({ message }) => message.split(' ')[0]);
  assert.equal(warned(2), []);
  // The third replica is not in the dump, so it does cause a warning.
  assert.equal(warned(3), ['1']);
});

test('warns about unmodelled Job, CronJob and HPA fields', () => {
  const jobTemplate = { spec: { template, backoffLimitPerIndex: 1 } };
  const scaleTargetRef = { kind: 'Deployment', name: 'w' };
  const { notes } = importText(
    list([
      workload('Job', { podReplacementPolicy: 'TerminatingOrFailed' }),
      workload('CronJob', { schedule: '@hourly', startingDeadlineSeconds: 60, jobTemplate }),
      workload('Deployment', {}),
      workload('HorizontalPodAutoscaler', { scaleTargetRef, behavior: { scaleUp: {} } }),
    ]),
  );
  const expected = [
    ['CronJob', 'backoffLimitPerIndex'],
    ['CronJob', 'startingDeadlineSeconds'],
    ['HorizontalPodAutoscaler', 'behavior'],
  ];
  assert.is(notes.length, expected.length, JSON.stringify(notes));
  for (const [kind, field] of expected) {
    const note = notes.find(({ message }) => message.includes(field));
    assert.is(note?.level, 'warning', field);
    record(assertNames(note?.where, kind), note?.message);
  }
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
