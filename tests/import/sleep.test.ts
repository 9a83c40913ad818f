import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { importCluster } from '../../src/import/dump/import-cluster.ts';
import { publicSleepCommand, runTimeOf } from '../../src/import/kubernetes/run-time.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { sleepOf } from '../../src/scenario/pod-spec/sleep.ts';

const test = suite('import: sleep');

const shell = (script: string): string[] => ['/bin/sh', '-ec', script];
const specOf = (...containers: object[]) => ({
  restartPolicy: 'Never' as const,
  containers: containers.map((one, i) => ({ name: `c${i}`, image: 'tool:1', ...one })),
});

function behaviourOf(kind: string, spec: object) {
  const node = { kind: 'Node', metadata: { name: 'n' }, status: { capacity: { cpu: '4' } } };
  const items = [node, { kind, metadata: { name: 'a', namespace: 'shop' }, spec }];
  const dump = { name: 'dump', chunks: [JSON.stringify({ kind: 'List', items })] };
  const { yaml } = importCluster([dump], { name: 'x', description: '', partial: false });
  const { scenario, problems } = parseScenario(yaml ?? '', { file: 'x.yaml' });
  assert.equal(problems, []);
  const set = scenario!.kubernetes!.objects.find((one) => one.kind === kind)!;
  return set.template!.spec.containers[0].behaviour;
}

test('reads suffixes, sums and simple scripts', () => {
  const seconds = {
    'sleep 1d 1h 1m 1.5s': 90_061.5,
    'exec /bin/sleep ".5" >/dev/null 2>&1': 0.5,
    'sleep 1e2 && sleep 1m # sleep 7': 160,
    'echo "sleep 9; sleep 9"; sleep 1': 1,
    'for i in a b; do for j in $(seq 3); do sleep 2; done; done': 12,
    'sleep 5 & sleep 9 & wait': 9,
    'sleep 5 &': 0,
    'sleep infinity': Infinity,
    'sleep 9999999999': Infinity,
    'while true; do sleep 1; done': Infinity,
  };
  for (const [script, expected] of Object.entries(seconds)) {
    const sleep = { ns: expected * 1e9, isUncertain: false, runsProgram: false };
    assert.equal(sleepOf(shell(script)), sleep, script);
  }
});

test('a sleep that depends on the run leaves the default, and is reported', () => {
  for (const script of [
    'sleep $TIME',
    'sleep 1m30s',
    'work || sleep 1h',
    'timeout 5 sleep 1h',
    'while true; do work && break; sleep 1m; done',
  ]) {
    const time = runTimeOf('Job', specOf({ command: shell(script) }));
    assert.equal(time, { runsFor: undefined, hasUnreadSleep: true }, script);
  }
});

test('Jobs, CronJobs and bare pods run until their last container ends', () => {
  const spec = specOf({ command: ['sleep', '1'] }, { command: ['sleep'], args: ['1h'] });
  const job = { template: { spec } };
  const cron = { schedule: '* * * * *', jobTemplate: { spec: job } };
  assert.is(behaviourOf('Pod', spec).runsForNs, 3600e9);
  assert.is(behaviourOf('Job', job).runsForNs, 3600e9);
  assert.is(behaviourOf('CronJob', cron).runsForNs, 3600e9);
  assert.is(behaviourOf('Pod', { ...spec, restartPolicy: 'Always' }).runsForNs, Infinity);
});

test('a sleep before a program does not shorten the default', () => {
  const spec = specOf({ command: shell('sleep 2; serve') });
  assert.is(behaviourOf('Pod', spec).runsForNs, Infinity);
  assert.is(behaviourOf('Job', { template: { spec } }).runsForNs, 10e9);
});

// A container takes 1 s to stop.
test('a preStop hook is read in the same way', () => {
  const lifecycle = { preStop: { exec: { command: shell('sleep 1m 0.5; stop') } } };
  assert.is(behaviourOf('Pod', specOf({ lifecycle })).stopsAfterNs, 61.5e9);
});

test('the public form of a command keeps only its run time', () => {
  for (const script of ['sleep 1m', 'login hunter2; sleep 1m', 'sleep $hunter2', 'sleep inf']) {
    const spec = specOf({ command: shell(script) });
    const kept = specOf(publicSleepCommand(spec.containers[0], spec));
    assert.equal(runTimeOf('Job', kept), runTimeOf('Job', spec));
    assert.not.match(JSON.stringify(kept), 'hunter2');
  }
});

test.run();
