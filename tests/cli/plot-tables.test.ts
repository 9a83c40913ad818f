/** Tests the CSV files that are meant to be plotted as they are. */
import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { suite } from 'uvu';
import { call, temporaryFolder } from './support.ts';

const test = suite('tables to plot');
const folder = temporaryFolder();
const at = (name: string): string => join(folder.path, name);
const read = (name: string): string => readFileSync(at(name), 'utf8');
const rowsOf = (text: string): Record<string, number>[] =>
  parse(text, { columns: true, cast: true });

function scenarioFile(name: string, body: string): string {
  const head = `apiVersion: wavetank/v1alpha1\nkind: Scenario\nmetadata: { name: ${name} }`;
  writeFileSync(at(`${name}.yaml`), `${head}\nwarmup: 0s\nreplications: 1\n${body}\n`);
  return at(`${name}.yaml`);
}

function assertNear(value: number, expected: number): void {
  assert.ok(Math.abs(value / expected - 1) < 0.1, `${value} is not near ${expected}`);
}

const CLUSTER = scenarioFile(
  'cluster',
  'horizon: 8s\nkubernetes: { nodeGroups: [{ name: worker, count: 3 }] }',
);

test.before(async () => {
  const client = 'kubernetes.kubeScheduler.config.clientConnection';
  const set = ['-s', 'burst=60', '-s', `${client}.qps=10,20`, '-s', `${client}.burst=20`];
  await call(['sweep', CLUSTER, ...set, '--out', at('qps')]);
});
test.after(folder.remove);

test('the binding rate is the rate limit, without its burst and without idle time', () => {
  // At 10 per second, the mean is 60 / 8 s over the run, and 60 / 4 s over the backlog.
  const [slow, fast] = rowsOf(read('qps/summary.csv'));
  assertNear(slow.pods_bound_per_second, 10);
  assertNear(fast.pods_bound_per_second, 20);
  const rates = rowsOf(read('qps/timeline.csv'))
    .filter(({ point }) => point === 0)
    .map((row) => row.pods_bound_per_second);
  assert.deepEqual([rates[0], rates[3], rates.reduce((a, b) => a + b)], [0, 10, 60]);
});

test.run();
