/** Tests the rates and verbs that the replay of an audit log reports. */
import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { call, temporaryFolder } from './support.ts';

const test = suite('cli: replay of an audit log');
const { path: folder, remove } = temporaryFolder();
test.after(remove);

/** Replays one call per entry of `resources`, `gapMs` apart. */
async function replay(
  verb: string,
  resources: readonly string[],
  gapMs: number,
  ...more: string[]
): Promise<string> {
  const events = resources.map((resource, i) => ({
    auditID: `${i}`,
    stage: 'ResponseComplete',
    verb,
    user: { username: 'alice' },
    objectRef: { resource, namespace: 'a', name: 'b' },
    stageTimestamp: `2026-01-01T00:00:${(10 + (i * gapMs) / 1000).toFixed(3)}Z`,
  }));
  const log = join(folder, 'audit.jsonl');
  writeFileSync(log, events.map((event) => JSON.stringify(event)).join('\n'));
  const { code, out, err } = await call(['replay', log, '--out', join(folder, 'out'), ...more]);
  assert.equal(code, 0, err);
  return out;
}

test('the rate of a steady log is not lowered by idle time', async () => {
  const out = await replay('list', Array(800).fill('pods'), 25);
  // 40 per second, and about 4 of the idle cluster.
  assert.match(out, /API calls +4[0-5]\.\d\/s/);
  assert.match(out, /800 calls accepted/);
});

test('a burst gets time to finish, and its own rate is printed', async () => {
  const out = await replay('list', Array(200).fill('pods'), 10);
  assert.match(out, /API calls during the trace: 10\d\/s\. The averages above include 60 s/);
});

test('calls that the horizon cuts off are counted', async () => {
  const out = await replay('list', Array(10).fill('pods'), 1000, '-s', 'horizon=14500ms');
  assert.match(out, /5 calls had not finished/);
});

test('patches are replayed as patches of their resource, or reported', async () => {
  const resources = [
    'pods',
    'configmaps',
    'secrets',
    'services',
    'deployments',
    'replicasets',
    'statefulsets',
  ];
  const out = await replay('patch', [...resources, 'widgets', 'jobs'], 500);
  assert.match(out, /9 calls accepted.*\n {2}1 updates were replayed as creations/);
  const rows = readFileSync(join(folder, 'out', 'metrics.csv'), 'utf8').split('\n');
  const patches = rows.filter((row) => /apiserver_request_total.*code=200.*verb=PATCH/.test(row));
  for (const resource of resources) assert.match(patches.join(), RegExp(`resource=${resource} `));
});

test.run();
