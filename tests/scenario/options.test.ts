import * as assert from 'node:assert';
import { suite } from 'uvu';
import type { Scenario } from '../../spec/scenario/index.ts';
import { expandExperiment } from '../../src/scenario/experiments/experiment.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { DiskProfile } from '../../src/scenario/schema/value-types.ts';

const test = suite('parseScenario options');
const SCENARIO = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: one }
seed: file
replications: 3
constants: { etcd.applyNsPerEntry: 20us }
`;
const EXPERIMENT = `apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: sweep }
question: How many?
base: { workload: [{ name: w, op: put, rate: 1/s }] }
sweep:
  - { path: etcd.members, values: [1, 3] }
`;

function read(text: string, options: object = {}): Scenario {
  const { scenario, problems } = parseScenario(text, { file: 'a.yaml', ...options });
  assert.deepEqual(problems, []);
  assert.ok(scenario !== null);
  return scenario;
}

function codes(text: string, options: object = {}): string[] {
  return parseScenario(text, { file: 'a.yaml', ...options }).problems.map((p) => p.code);
}

test('the seed and replications options override the file', () => {
  const plain = read(SCENARIO);
  assert.deepEqual([plain.seed, plain.replications], ['file', 3]);
  const given = read(SCENARIO, { seed: 'mine', replications: 7 });
  assert.deepEqual([given.seed, given.replications], ['mine', 7]);
  const { experiment } = parseScenario(EXPERIMENT, { file: 'a', seed: 'mine', replications: 2 });
  assert.ok(experiment !== null);
  for (const { scenario } of expandExperiment(experiment)) {
    assert.deepEqual([scenario.seed, scenario.replications], ['mine', 2]);
  }
});

test('validates the names and units of constant overrides against the known constants', () => {
  const known = { 'etcd.applyNsPerEntry': { unit: 'ns' }, 'etcd.x': { unit: 'ratio' } };
  assert.deepEqual(read(SCENARIO, { constants: known }).constants, {
    'etcd.applyNsPerEntry': 20_000,
  });
  const changed = (to: string) => SCENARIO.replace('etcd.applyNsPerEntry: 20us', to);
  assert.deepEqual(codes(changed('etcd.aplyNsPerEntry: 20us'), { constants: known }), ['WT1111']);
  assert.deepEqual(codes(changed('etcd.applyNsPerEntry: 20'), { constants: known }), ['WT1005']);
  assert.deepEqual(codes(changed('etcd.applyNsPerEntry: 20KiB'), { constants: known }), ['WT1006']);
  assert.deepEqual(codes(changed('etcd.x: 5%'), { constants: known }), []);
  assert.deepEqual(codes(changed('anything: 20')), []);
});

test('reads API server feature gates and lists the unmodelled ones', () => {
  const withGates = (gates: string) =>
    SCENARIO.replace(/constants: .*\n/, '') +
    `kubernetes: { kubeAPIServer: { extraArgs: { feature-gates: "${gates}" } } }\n`;
  const { kubernetes } = read(withGates('APIResponseCompression=false,AllBeta=true'));
  assert.deepEqual(kubernetes?.apiServer.featureGates, { APIResponseCompression: false });
  assert.deepEqual(kubernetes?.flagsWithoutEffect, ['kube-apiserver feature-gates=AllBeta=true']);
  assert.deepEqual(codes(withGates('APIResponseCompression')), ['WT1203']);
});

test('a negative --kube-api-qps means unlimited, stored as 1,000,000', () => {
  const args = '{ extraArgs: { kube-api-qps: -1 } }';
  const parts = ['kubeScheduler', 'kubeControllerManager', 'cloudControllerManager'];
  const { kubernetes } = read(
    SCENARIO.replace(/constants: .*\n/, '') +
      `kubernetes: { ${parts.map((part) => `${part}: ${args}`).join(', ')} }\n`,
  );
  assert.deepEqual(
    [kubernetes?.scheduler.qps, kubernetes?.controllerManager.qps, kubernetes?.cloud?.qps],
    [1e6, 1e6, 1e6],
  );
});

test('sweep points are numbered in order and named after their parameter values', () => {
  const { experiment } = parseScenario(EXPERIMENT, { file: 'a' });
  assert.ok(experiment !== null);
  assert.deepEqual(
    expandExperiment(experiment).map(({ index, axes, scenario }) => [index, axes, scenario.name]),
    [
      [0, { 'etcd.members': 1 }, 'sweep etcd.members=1'],
      [1, { 'etcd.members': 3 }, 'sweep etcd.members=3'],
    ],
  );
  assert.deepEqual(experiment.axes, ['etcd.members']);
});

test('rejects a sweep with too many combinations before expanding it', () => {
  const values = Array.from({ length: 100 }, (_, i) => `${i + 1}ms`).join(', ');
  const axes = ['network.peerRtt', 'network.clientRtt', 'etcd.disk.fsync'];
  const lines = axes.map((path) => `  - { path: ${path}, values: [${values}] }`);
  const text = EXPERIMENT.replace(/ {2}- \{ path: etcd.*\n/, `${lines.join('\n')}\n`);
  const { problems } = parseScenario(text, { file: 'a' });
  assert.deepEqual(
    problems.map((p) => p.code),
    ['WT1602'],
  );
  assert.equal(problems[0].message, 'the axes give 1000000 combinations');
});

test('a file shared by several sweep points is read once', () => {
  let reads = 0;
  const reader = () => {
    reads += 1;
    return { text: '1ms\n2ms\n' };
  };
  const text = EXPERIMENT.replace(
    'base: {',
    'base: { network: { peerRtt: { samples: ./rtt.csv } }, ',
  );
  const { problems } = parseScenario(text, { file: 'a', reader });
  assert.deepEqual(problems, []);
  assert.equal(reads, 1);
});

test('passes on the error for an unreadable referenced file', () => {
  const text = `${SCENARIO}etcd: { disk: { fsync: { profile: ./x.yaml } } }\n`;
  const reader = () => ({ error: 'permission denied' });
  const [problem] = parseScenario(text, { file: 'a', reader }).problems;
  assert.equal(problem.message, './x.yaml: permission denied');
});

test('assumedStalls: false removes the assumed stalls of a disk profile, not measured ones', () => {
  const body = { kind: 'lognormal', p50: 1e6, p99: 4e6 } as const;
  const stall = { startPerSecond: 0.1, length: { kind: 'constant', value: 1e9 } } as const;
  const profile = (name: string, stallsAssumed: boolean): DiskProfile => ({
    name,
    description: '',
    kind: 'response',
    fsync: { kind: 'mixture', body, stall },
    source: '',
    stallsAssumed,
    observedFsyncsPerSecond: null,
  });
  const profiles = { guess: profile('guess', true), series: profile('series', false) };
  const diskOf = (disk: string) => {
    const text = `${SCENARIO}etcd: { disk: ${disk} }\n`;
    const { scenario, problems } = parseScenario(text, { file: 'a', profiles });
    assert.deepEqual(problems, []);
    const { fsync, fsyncKind, profile: name } = (scenario as Scenario).hosts[0].disks[0];
    return { fsync, fsyncKind, name };
  };
  const whole = { kind: 'mixture', body, stall };
  const fsyncKind = 'response';
  assert.deepEqual(diskOf('{ fsync: { profile: guess } }'), {
    fsync: whole,
    fsyncKind,
    name: 'guess',
  });
  assert.deepEqual(diskOf('{ fsync: { profile: guess }, assumedStalls: false }'), {
    fsync: body,
    fsyncKind,
    name: 'guess, without stalls',
  });
  const twice = '{ scaled: { by: 2, of: { profile: guess } } }';
  assert.deepEqual(diskOf(`{ fsync: ${twice}, assumedStalls: false }`), {
    fsync: { kind: 'scaled', by: 2, of: body },
    fsyncKind,
    name: 'guess, scaled, without stalls',
  });
  // assumedStalls: false does not remove measured stalls.
  assert.deepEqual(diskOf('{ fsync: { profile: series }, assumedStalls: false }'), {
    fsync: whole,
    fsyncKind,
    name: 'series',
  });
});

test.run();
