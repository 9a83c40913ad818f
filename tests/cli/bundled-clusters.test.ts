/** Tests the bundled clusters, and `--nodes` on them and on a file. */
import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import type { Scenario } from '../../spec/scenario/index.ts';
import { readShardFile } from '../../src/cases/store/shards.ts';
import { parsePrinted } from '../../src/cases/store/stored-scenario.ts';
import { parseFile } from '../../src/cli/files/parse-file.ts';
import { nodeCount } from '../../src/judge/cluster/node-count.ts';
import { call, temporaryFolder } from './support.ts';
import { assertRefused, sizeOf } from './typed-answers.ts';

const test = suite('bundled clusters');
const folder = temporaryFolder();
const at = (name: string): string => join(folder.path, name);
const OWN = at('light.yaml');
writeFileSync(
  OWN,
  `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: own }
horizon: 2s
warmup: 0s
replications: 1
kubernetes: { nodeGroups: [{ name: worker, count: 2 }] }
`,
);
test.after(folder.remove);

async function scenarioOf(...words: string[]): Promise<Scenario> {
  const { code, out, err } = await call(['run', ...words, '--print-config']);
  assert.equal(code, 0, err);
  return parsePrinted(out, '', {}).scenario!;
}

test('a bundled cluster has the hosts and the flags of the estimate', async () => {
  const flags = ['--nodes', '1000', '--profile', 'heavy', '--estimate', '--out', at('size')];
  const {
    size,
    plan: { limits },
  } = sizeOf(await call(['size', ...flags]));
  const scenario = await scenarioOf('heavy', '--nodes', '1000');
  const [{ cores, memoryBytes }] = scenario.hosts;
  assert.deepEqual(
    [nodeCount(scenario), scenario.etcd.members.length, cores, memoryBytes / 2 ** 30],
    [1000, size.hosts, size.cores, size.memoryGiB],
  );
  const quota = limits.find(({ kind }) => kind === 'etcd size');
  assert.equal(scenario.etcd.quotaBackendBytes, quota?.needed);
});

test('CRDs that are added to a profile without any get their memory', async () => {
  const flags = ['--nodes', '30', '-s', 'kubernetes.production.crds=400'];
  const [{ memoryBytes }] = (await scenarioOf('bare', ...flags)).hosts;
  // Small runs of this cluster give a likely need of 7.5 GiB, and a safe one of 21 GiB.
  assert.equal(memoryBytes / 2 ** 30, 32);
});

test("a user's file wins over the bundled name, and --nodes scales it", async () => {
  const before = process.cwd();
  process.chdir(folder.path);
  try {
    assert.equal(nodeCount(await scenarioOf('light')), 2);
    assert.equal(nodeCount(await scenarioOf('light', '--nodes', '7')), 7);
    assert.equal(nodeCount(await scenarioOf('typical')), 100);
  } finally {
    process.chdir(before);
  }
});

test('a merged sweep keeps --nodes', async () => {
  const sweep = ['sweep', OWN, '--nodes', '5', '-s', 'etcd.members=1,3'];
  await call([...sweep, '--shard', '1/1', '--out', at('shard')]);
  await call(['merge', at('shard'), '--out', at('merged')]);
  const { scenario, command } = JSON.parse(readFileSync(at('merged/manifest.json'), 'utf8'));
  assert.equal(nodeCount(parsePrinted(scenario.split('---\n')[0], '', {}).scenario!), 5);
  assert.match(command, /--nodes 5/);
});

test('a shard of release 1.0.0 keeps the growth of its --nodes', async () => {
  await call(['sweep', OWN, '-s', 'etcd.members=1,3', '--shard', '1/1', '--out', at('old')]);
  const shard = JSON.parse(readFileSync(at('old/shard.json'), 'utf8'));
  const source = { ...shard.source, growth: 2.5 };
  writeFileSync(at('old/shard.json'), JSON.stringify({ ...shard, source }));
  const stored = readShardFile(at('old')).source;
  assert.equal(nodeCount(parseFile(OWN, { set: [], source: stored }).scenario!), 5);
});

test('--nodes is refused where it would have no effect', async () => {
  for (const words of [
    ['run', 'tour'],
    ['run', 'fsync-sweep'],
    ['capacity', 'first-cluster'],
    ['run', OWN, '-s', 'kubernetes.grow=2'],
  ]) {
    assertRefused(await call([...words, '--nodes', '5', '--out', at('none')]), 2, 'WT8041');
  }
});

test.run();
