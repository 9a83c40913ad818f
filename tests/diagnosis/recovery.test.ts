/** Whether a cluster comes back by itself, in `run`, `capacity` and `review`. */

import * as assert from 'node:assert/strict';
import { join } from 'node:path';
import type { Diagnosis } from '../../src/explain/causes/diagnosis.ts';
import type { Summary } from '../../src/explain/notes/notes.ts';
import { isNearCollapse } from '../../src/judge/runs/recovery/recovery.ts';
import { openingText } from '../cli/answer-text.ts';
import { call, ROOT, temporaryFolder } from '../cli/support.ts';
import { diagnosisOf, errorsOf, pointOf, reviewOf } from '../cli/typed-answers.ts';
import { twoLevelSuite } from '../support/level.ts';
import { above, assertShape, including } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';

const test = twoLevelSuite('diagnosis: recovery', {
  fullOnly: [
    'a loop of retries',
    'a loop of relists',
    'a loop of redials',
    'slower CPUs',
    'the estimated peak',
    'capacity finds',
    'review tries',
  ],
});
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
test.after(remove);

const FILE = join(ROOT, 'examples/retry-storm.yaml');
const WRITE = 'kubernetes.load.write';
const RATE = `${WRITE}.requests.rate`;
let calls = 0;

async function wavetank(command: string, set: readonly string[], ...more: string[]) {
  const flags = set.map((text) => `--set=${text}`);
  return call([command, FILE, ...flags, ...more, '--out', join(folder, `${calls++}`)]);
}

async function summary(set: readonly string[], tries = '--no-try'): Promise<Summary> {
  const { out, err } = await wavetank('run', set, tries, '-o', 'json');
  assert.ok(out, err);
  return JSON.parse(out);
}

async function diagnosis(set: readonly string[], tries?: string): Promise<Diagnosis> {
  return (await summary(set, tries)).points[0].diagnosis!;
}

function load(rate: number, fields = ''): string {
  return `user: "system:serviceaccount:a:b", requests: { verb: update, resource: configmaps, size: 1KB, rate: ${rate}/s }, ${fields}`;
}

function herd(fields: string): string[] {
  return [
    'faults=[]',
    'horizon=110s',
    'kubernetes.load=[]',
    'kubernetes.version="1.34"',
    'kubernetes.objects=[{ kind: ConfigMap, name: state, copies: 2000, size: 4KB }]',
    `kubernetes.agents=[{ name: logs, kind: deployment, count: 100, lists: [configmaps], restartAt: 10s, ${fields} }]`,
  ];
}

const IMPATIENT_HERD = herd('client: { timeout: 2s, backoff: 0s }');
const LOOPS = {
  retries: [],
  relists: IMPATIENT_HERD,
  redials: [
    'faults=[]',
    'horizon=80s',
    `kubernetes.load=[{ name: write, ${load(50, 'client: { count: 1 }')} }, { name: burst, ${load(300, 'start: 15s, stop: 30s, client: { count: 1 }')} }]`,
  ],
  kills: [
    ...herd('user: kubernetes-super-admin, backoff: 1s'),
    'kubernetes.version="1.31"',
    'etcd.version=3.6',
    'kubernetes.controlPlane.cpuSpeed=0.5',
    'kubernetes.kubeAPIServer.memoryLimit=700MiB',
  ],
};

for (const [kind, set] of Object.entries(LOOPS)) {
  test(`a loop of ${kind} is named, and what breaks it gives its result when pasted back`, async () => {
    const { recovery, trial } = await diagnosis(set, '--try');
    assert.equal(recovery?.state, 'collapsed');
    assert.equal(recovery.loops[0].kind, kind);
    const working = (trial?.breakers ?? []).filter((one) => one.recovery?.state !== 'collapsed');
    assert.ok(working.length > 0);
    for (const { remedy, recovery: promised } of working) {
      const { onSlowerCpus: _, ...found } = (await diagnosis([...set, ...remedy.set])).recovery!;
      assert.deepEqual(found, promised);
    }
  });
}

test('the first screen has the collapse and its loop, or the time of the recovery', async () => {
  const stormy = await wavetank('run', [], '--no-try');
  assertShape(diagnosisOf(stormy), {
    verdict: 'fail',
    recovery: {
      state: 'collapsed',
      loops: including({ kind: 'retries', after: 'timeout', clients: ['load/write'] }),
    },
  });
  const cured = await wavetank('run', [`${WRITE}.client.retries=1`], '--no-try');
  assertShape(diagnosisOf(cured).recovery, {
    state: 'recovered',
    trigger: { kind: 'fault', name: 'stall' },
  });
  record(openingText(stormy), openingText(cured));
});

const STATES = {
  'too-short': ['horizon=30s'],
  'trigger-lasts': ['faults.stall.for=1h', 'horizon=30s'],
  'failed-before': [`kubernetes.load=[{ name: write, ${load(200)} }]`, 'faults.stall.at=25s'],
  draining: [...herd(''), 'horizon=60s', 'kubernetes.agents.0.count=250'],
  // The burst fills etcd, and its alarm stays.
  stuck: [
    'faults=[]',
    'horizon=100s',
    'etcd.extraArgs.quota-backend-bytes=20000000',
    `kubernetes.load=[{ name: write, ${load(5)} }, { name: fill, start: 15s, stop: 25s, requests: { verb: create, resource: secrets, size: 900KB, rate: 4/s } }]`,
  ],
  unharmed: ['faults.stall.for=10ms'],
};

for (const [state, set] of Object.entries(STATES)) {
  test(`"${state}" is told apart from a collapse`, async () => {
    assert.equal((await diagnosis(set)).recovery?.state, state);
  });
}

test('informers that never sync fail the limit on unfinished work', async () => {
  const limit = 'thresholds=[{ metric: wavetank_offered_work, expect: availability > 99% }]';
  const { exitStatus, points } = await summary([...IMPATIENT_HERD, limit]);
  assert.equal(exitStatus, 99);
  assert.ok(points[0].work?.some(({ kind, overdue }) => kind === 'informers' && overdue > 0));
});

test('only a load without `client` that had to wait gets the note on patient clients', async () => {
  const hasNote = async (...set: string[]) =>
    (await summary([...set, 'horizon=30s'])).notes?.some(({ code }) => code === 'patient-clients');
  const patient = `kubernetes.load=[{ name: write, ${load(5)} }]`;
  assert.equal(await hasNote(patient), true);
  assert.equal(await hasNote(patient, 'faults=[]'), false);
  assert.equal(await hasNote(), false);
});

test('a recovery that slower CPUs would prevent is reported as close to a collapse', async () => {
  // The limit of recovery is between 13/s and 14/s.
  const [far, near] = [
    await wavetank('run', [`${RATE}=5/s`]),
    await wavetank('run', [`${RATE}=12/s`]),
  ];
  const recoveries = [far, near].map((printed) => diagnosisOf(printed).recovery);
  assertShape(recoveries, [
    { state: 'recovered', onSlowerCpus: { outcome: { state: 'recovered' } } },
    { state: 'recovered', onSlowerCpus: { outcome: { state: 'collapsed' } } },
  ]);
  assert.deepEqual(recoveries.map(isNearCollapse), [false, true]);
  assert.equal(pointOf(near).assessment, undefined);
  record(openingText(near));
});

test('unharmed requests are tried on slower CPUs only if CPU use peaked high', async () => {
  const recoveryOn = async (cores: number) => {
    const fault = 'faults=[{ name: restart, at: 10s, kill: kube-scheduler/0 }]';
    const set = [fault, `${RATE}=5/s`, 'horizon=30s', `kubernetes.controlPlane.cores=${cores}`];
    return diagnosisOf(await wavetank('run', set)).recovery!;
  };
  const [small, large] = [await recoveryOn(1), await recoveryOn(2)];
  assertShape(small, { state: 'unharmed', onSlowerCpus: { outcome: { state: 'unharmed' } } });
  assert.deepEqual([large.state, large.onSlowerCpus], ['unharmed', undefined]);
});

test('capacity finds a limit of recovery below the steady limit, which `run` confirms', async () => {
  const vary = ['--vary', `${RATE}=2/s..24/s`, '--tolerance', '50', '--uncertainty', '0'];
  const { out } = await wavetank('capacity', [], ...vary, '--recovers-from', 'stall', '-o', 'json');
  const [{ row, recovery }] = JSON.parse(out).answers;
  assert.ok(Number.parseFloat(recovery.good) < Number.parseFloat(row.good));
  // The limit has a margin: it holds on CPUs that are 1.5 times as slow as the file's.
  const slower = `kubernetes.controlPlane.cpuSpeed=${0.2 / 1.5}`;
  for (const set of [[], [slower]]) {
    const found = await diagnosis([`${RATE}=${recovery.good}`, 'horizon=323s', ...set]);
    assert.equal(found.recovery?.state, 'recovered');
  }
  assert.equal(recovery.atBad.state, 'collapsed');
  const unknown = await wavetank('capacity', [], ...vary, '--recovers-from', 'stal');
  assert.deepEqual(errorsOf(unknown), [2, 'WT8041']);
  record(unknown.err);
});

test('review tries a stall and a herd, and counts failed API calls as downtime', async () => {
  const printed = await wavetank('review', ['kubernetes.agents=[{ name: logs, lists: [pods] }]']);
  assertShape(reviewOf(printed), {
    faults: including({ fault: { single: true }, cost: { lostAtEnd: above(0.5) } }),
    recoveries: [
      { recovery: { trigger: { name: 'stall' }, state: 'collapsed' } },
      { recovery: { trigger: { name: 'crash' }, state: 'collapsed' } },
      { recovery: { trigger: { kind: 'restart' }, state: 'unharmed' } },
    ],
  });
  record(openingText(printed));
});

test('the estimated peak of a restart has the memory of the lists that a run shows', async () => {
  const set = [
    'faults=[]',
    'kubernetes.load=[]',
    'horizon=20s',
    'kubernetes.version="1.32"',
    'etcd.version=3.6',
    'kubernetes.nodeGroups.worker.count=120',
    'kubernetes.objects=[{ kind: Pod, name: app, copies: 6000, template: { cpu: 1m, memory: 1MB } }]',
    'kubernetes.agents=[{ name: logs, lists: [pods], user: "system:serviceaccount:logs:agent" }]',
  ];
  const peak = async (mode: string): Promise<number> =>
    JSON.parse((await wavetank('size', set, '--hosts', '3', '--failover', mode, '-o', 'json')).out)
      .plan.peak.bytes;
  // The planner's margin on memory is 1.33.
  assert.ok(1.33 * (await peak('estimate')) > (await peak('simulate')));
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
