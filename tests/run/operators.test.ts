/** Tests declared operators: their limits, children, backlog, faults and wrong declarations. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { OperatedObject } from '../../spec/objects/index.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { requestCount } from '../support/request-counts.ts';
import { wordingOf } from '../support/wording.ts';
import { pointOf, type Ran, ran, unfinished } from './batch-support.ts';
import { pods, type Value } from './kubernetes-support.ts';

const test = suite('run: declared operators');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

const RUNS = 'runs.example.com';
const crds = [
  { name: RUNS, kind: 'Run' },
  { name: 'steps.example.com', kind: 'Step' },
];
const creates = (copies: number) => [{ name: 'runs', create: { kind: 'Run', copies } }];

function operated(operator: Value, copies: number, rest: Value = {}): Ran {
  return ran({ crds, operators: [{ for: 'Run', ...operator }], load: creates(copies) }, rest);
}

const done = (run: Ran) =>
  (run.objects(RUNS) as OperatedObject[]).filter(({ status }) => status !== undefined).length;
const statusWrites = ({ result }: Ran) =>
  requestCount(result, { resource: RUNS, subresource: 'status' });

function assertNear(value: number, expected: number): void {
  assert.ok(Math.abs(value / expected - 1) < 0.1, `${value} is not about ${expected}`);
}

test('workers and the time of a reconcile set the throughput', () => {
  const slow = { triggers: 'generation', reconcile: { time: '500ms' } };
  assertNear(done(operated(slow, 200)), 40);
  assertNear(done(operated({ ...slow, workers: 4 }, 200)), 160);
});

test('more workers do not help against the rate limit', () => {
  const calls = [{ verb: 'get', resource: RUNS }];
  const limited = { triggers: 'generation', qps: 5, burst: 1, reconcile: { calls } };
  for (const workers of [2, 4]) assertNear(done(operated({ ...limited, workers }, 200)), 50);
});

test('each kind has a rate limit of its own, unless they share one', () => {
  const calls = [{ verb: 'get', resource: 'secrets' }];
  const limited = { triggers: 'generation', workers: 4, qps: 5, burst: 1, reconcile: { calls } };
  assertNear(done(operated(limited, 200)), 100);
  assertNear(done(operated({ ...limited, sharedRateLimit: true }, 200)), 50);
});

test('children are created once, and deleted with their owner', () => {
  const operators = [{ for: 'Run', owns: [{ kind: 'Deployment', replicas: 2 }] }];
  const load = creates(3);
  const run = ran({ crds, operators, load });
  assert.equal(pods(run).filter(({ status }) => status.ready).length, 6);
  assert.equal(requestCount(run.result, { resource: 'deployments', code: '201' }), 3);
  assert.deepEqual(unfinished(run, 'run'), []);
  const remove = { name: 'remove', start: '8s', delete: { target: 'runs' } };
  assert.deepEqual(pods(ran({ crds, operators, load: [...load, remove] })), []);
});

test('objects from before the run have their children, and cause no writes', () => {
  const operators = [{ for: 'Run', owns: [{ kind: 'Deployment', replicas: 2 }] }];
  const run = ran({ crds, operators, objects: [{ kind: 'Run', copies: 3 }] });
  assert.equal(pods(run).length, 6);
  assert.equal(statusWrites(run), 0);
});

test('requeues repeat the calls of a reconcile', () => {
  const reconcile = { requeueAfter: '5s', calls: [{ verb: 'get', resource: 'secrets' }] };
  const objects = [{ kind: 'Run', copies: 10 }];
  const { result } = ran({ crds, operators: [{ for: 'Run', reconcile }], objects });
  assertNear(requestCount(result, { resource: 'secrets', verb: 'GET' }), 40);
});

test('a backlog is work not done, and ill health after 30 s', () => {
  const rest = { horizon: '50s', slos: ['healthy'] };
  const behind = operated({ reconcile: { time: '1s' } }, 100, rest);
  assert.deepEqual(unfinished(behind, 'run'), ['waiting']);
  assert.deepEqual(
    [behind, operated({ reconcile: { time: '1s' }, workers: 20 }, 100, rest)].map(
      (run) => pointOf(run).thresholds[0].verdict,
    ),
    ['fail', 'pass'],
  );
});

test('an operator that is down owes its work, and a standby takes over', () => {
  const faults = [{ at: '1s', kill: 'operator/run/leader', for: '1h' }];
  const load = [{ ...creates(5)[0], start: '2s' }];
  const withReplicas = (replicas: number) =>
    ran({ crds, operators: [{ for: 'Run', replicas }], load }, { faults, horizon: '30s' });
  const alone = withReplicas(1);
  assert.deepEqual([done(alone), unfinished(alone, 'run')], [0, ['waiting']]);
  assert.equal(done(withReplicas(2)), 5);
});

test('a status that changes in every reconcile is a loop, unless updates are filtered', () => {
  const reconcile = { time: '50ms', status: 'always' };
  const reasons = (run: Ran) => run.result.health!.flatMap(({ reason }) => reason ?? []);
  assert.deepEqual(reasons(operated({ reconcile }, 1)), ['loop']);
  const filtered = operated({ reconcile, triggers: 'generation' }, 1);
  assert.deepEqual([reasons(filtered), statusWrites(filtered)], [[], 1]);
});

test('a wrong declaration gets an error with its line', () => {
  const wrong = [
    ['  - { for: Rum }'],
    ['  - { for: Run }', '  - { for: Step, watches: [secrest] }'],
    ['  - { for: Run, owns: [{ kind: Run }] }'],
    ['  - { for: Run, owns: [{ kind: Step }] }', '  - { for: Step, owns: [{ kind: Run }] }'],
    ['  - { for: Run, owns: [{ kind: JobSet }] }'],
    ['  - { for: Run, owns: [{ kind: Job, queue: team }] }'],
    ['  - { workers: 2 }'],
  ];
  const head = [
    'apiVersion: wavetank/v1alpha1',
    'kind: Scenario',
    'metadata: { name: wrong }',
    'kubernetes:',
    '  nodeGroups: [{ name: worker, count: 1 }]',
    `  crds: ${JSON.stringify(crds)}`,
    '  operators:',
  ];
  const lines = wrong.map((operators) => {
    const text = [...head, ...operators].join('\n');
    const { scenario, problems } = parseScenario(text, { file: 'wrong.yaml' });
    assert.equal(scenario, null, text);
    record(...problems.map(({ path, message, hint }) => `${path}: ${message} (${hint})`));
    return problems[0].line;
  });
  assert.deepEqual(lines, [8, 9, 8, 8, 8, 8, 8]);
});

test('the wording is unchanged', assertSnapshot);

test.run();
