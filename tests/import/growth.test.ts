import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { ClusterDraft } from '../../src/import/draft/cluster-draft.ts';
import { publicList } from '../../src/import/dump/public-objects.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { assertNames } from '../support/names.ts';
import { assertShape, lacking } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';
import { container, deployment, importText, list, node } from './dumps.ts';
import { NO_WORK } from './support.ts';

const test = suite('import: growth');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const DAY = 86_400;
const NOW = 1_790_000_000;

// This locale writes dates as ISO 8601 does.
const UTC = new Intl.DateTimeFormat('sv-SE', {
  dateStyle: 'short',
  timeStyle: 'medium',
  timeZone: 'UTC',
});
const stamp = (days: number) => `${UTC.format((NOW - days * DAY) * 1000).replace(' ', 'T')}Z`;
const meta = (name: string, days: number, more = {}) => ({
  name,
  namespace: 'a',
  creationTimestamp: stamp(days),
  ...more,
});
/** Ages in days, evenly spaced. */
const ages = (count: number, from: number, to: number) =>
  Array.from({ length: count }, (_, i) => from + ((to - from) * i) / count);
const workflows = (all: number[], more = {}) =>
  all.map((days, i) => ({
    apiVersion: 'argoproj.io/v1',
    kind: 'Workflow',
    metadata: meta(`w${i}`, days, more),
  }));
const ownedBy = (kind: string, name: string) => ({
  ownerReferences: [{ kind, name, controller: true }],
});
const jobs = (all: number[], spec = {}, more = {}) =>
  all.flatMap((days, i) => [
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: meta(`p${i}`, days, ownedBy('Job', `j${i}`)),
      status: { phase: 'Succeeded' },
    },
    {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: meta(`j${i}`, days, more),
      spec,
      status: { conditions: [{ type: 'Complete', status: 'True' }] },
    },
  ]);
/** A cluster of 100 days. */
const NODES = [100, 0].map((days) => ({
  ...node(''),
  metadata: { name: `n${days}`, creationTimestamp: stamp(days) },
}));

/** Metrics of a cluster that creates one workflow per second, and has `countAt(day)` of them. */
function metrics(days: number, countAt: (day: number) => number) {
  const at = [...ages(200, 0, days), days];
  const times = at.map((day) => NOW + day * DAY);
  const created = { verb: 'POST', resource: 'workflows', group: 'argoproj.io', code: '201' };
  const series = [
    {
      name: 'apiserver_storage_objects',
      labels: { resource: 'workflows.argoproj.io' },
      times,
      values: at.map((day) => Math.round(countAt(day))),
    },
    { name: 'apiserver_request_total', labels: created, times, values: at.map((day) => day * DAY) },
  ];
  return { series, from: NOW, to: NOW + days * DAY, source: '', notes: [] };
}

function imported(items: object[], observation: ReturnType<typeof metrics> | null = null) {
  const draft = new ClusterDraft(observation, {
    name: 'x',
    dump: importText(list([...NODES, ...items])),
  });
  draft.steps[0]?.apply(NO_WORK);
  const { scenario, problems } = parseScenario(draft.text(), { file: 'x.yaml' });
  assert.deepEqual(problems, []);
  const entries = scenario?.kubernetes?.accumulation ?? [];
  const found = entries.map(
    ({ name, perSecond }, i) =>
      `${name} ${Number((perSecond * DAY).toPrecision(2))} ${draft.growth[i].confidence}`,
  );
  return { draft, entries, found: found.join(', ') };
}

const BY_AGE: [string, number[], string][] = [
  ['steady creation since the cluster began is growth', ages(1000, 0, 100), '10 medium'],
  [
    'an install does not add to the rate',
    [...ages(1000, 0, 100), ...ages(3000, 60, 60.01)],
    '10 medium',
  ],
  ['one install is no growth', ages(1000, 50, 50.01), ''],
  ['an install just now is no growth', ages(1000, 0, 0.005), ''],
  ['three installs are no growth', [1, 40, 90].flatMap((day) => ages(300, day, day + 0.01)), ''],
  ['creation that has stopped is no growth', ages(1000, 20, 100), ''],
  [
    'a retention of a day is level, also beside a few old objects',
    [...ages(1000, 0, 1), 70, 99],
    '0 low',
  ],
  ['a retention of a week is level', ages(1000, 0, 7), '0 low'],
  ['a month of objects in an older cluster is uncertain growth', ages(900, 0, 30), '30 low'],
];
for (const [name, all, expected] of BY_AGE) {
  test(name, () =>
    assert.equal(imported(workflows(all)).found, expected && `workflows ${expected}`),
  );
}

test('a young kind grows if its CRD is as young', () => {
  const spec = { group: 'argoproj.io', names: { kind: 'Workflow' } };
  const crd = {
    kind: 'CustomResourceDefinition',
    metadata: meta('workflows.argoproj.io', 5),
    spec,
  };
  assert.equal(imported([crd, ...workflows(ages(1000, 0, 5))]).found, 'workflows 200 medium');
});

test('a kind that is assumed level names the rate at which it could grow', () => {
  const { draft, entries } = imported(workflows(ages(700, 0, 7)));
  assertShape(draft.growth, [{ perSecond: 0, confidence: 'low', mayGrow: true }]);
  // 700 objects in 7 days.
  record(assertNames(entries[0].evidence, 'low', 100));
});

test('objects that go with their pod or CronJob do not grow', () => {
  const all = ages(200, 0, 100);
  assert.equal(
    imported([...workflows(all, ownedBy('Pod', 'p')), ...jobs(all, {}, ownedBy('CronJob', 'c'))])
      .found,
    '',
  );
});

test('finished Jobs and their pods are stored, and grow without a TTL', () => {
  const { found, entries, draft } = imported(jobs(ages(300, 0, 3)));
  assert.deepEqual(found.split(', ').sort(), ['finished-jobs 100 low', 'finished-pods 100 low']);
  assert.deepEqual(
    entries.map(({ stored, lifetimeNs }) => [stored, lifetimeNs]),
    [
      [300, Infinity],
      [300, Infinity],
    ],
  );
  assertShape(draft.gaps, lacking({ kind: 'not-modelled' }));
});

test('the TTL of Jobs is also the lifetime of their pods, in a saved capture too', () => {
  const items = jobs(ages(300, 0, 1), { ttlSecondsAfterFinished: DAY });
  const { found, entries } = imported(items);
  assert.match(found, /finished-pods-ttl-86400 300 high/);
  assert.deepEqual(
    entries.map(({ lifetimeNs }) => lifetimeNs),
    [DAY * 1e9, DAY * 1e9],
  );
  assert.deepEqual(imported(JSON.parse(publicList({ items })).items).entries, entries);
});

test('history limits carry over', () => {
  const web = deployment('web');
  const jobTemplate = {
    spec: { ttlSecondsAfterFinished: 60, template: { spec: { containers: [container] } } },
  };
  const items = [
    { ...web, spec: { ...web.spec, revisionHistoryLimit: 0 } },
    {
      kind: 'CronJob',
      metadata: meta('c', 1),
      spec: { schedule: '@hourly', successfulJobsHistoryLimit: 50, jobTemplate },
    },
  ];
  const text = imported(JSON.parse(publicList({ items })).items).draft.text();
  assert.match(text, /revisionHistoryLimit: 0.*successfulJobsHistoryLimit: 50.*AfterFinished: 60/s);
});

const BY_COUNT: [string, number, (day: number) => number, string][] = [
  ['a rising count is growth', 8, (day) => 500 * day, '500 high'],
  ['a daily cycle does not change the rate', 8, (day) => 500 * day + 2000 * (day % 1), '500 high'],
  ['an hour of counts is uncertain', 1 / 24, (day) => 4800 * day, '4800 low'],
  ['a nightly clean-up is level', 8, (day) => 2000 * (day % 1), '0 high'],
  ['one step is level', 8, (day) => (day < 3 ? 10 : 5000), '0 high'],
  ['a count that has levelled off is level', 8, (day) => 500 * Math.min(day, 6), '0 high'],
  ['a rise at the very end is uncertain', 8, (day) => 500 * Math.max(0, day - 7), '0 low'],
  ['a minute of creates is not taken as growth', 60 / DAY, (day) => day * DAY, '0 low'],
];
for (const [name, days, countAt, expected] of BY_COUNT) {
  test(name, () =>
    assert.equal(imported(workflows([1]), metrics(days, countAt)).found, `workflows ${expected}`),
  );
}

test('a week of counts overrules the creation times, and an hour does not', () => {
  const items = workflows(ages(1000, 0, 100));
  assert.equal(
    imported(
      items,
      metrics(7, () => 1000),
    ).found,
    'workflows 0 high',
  );
  assert.equal(
    imported(
      items,
      metrics(1 / 24, () => 1000),
    ).found,
    'workflows 10 medium',
  );
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
