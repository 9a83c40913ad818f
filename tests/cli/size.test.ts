import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { GOOD, withThreshold } from './scenarios.ts';
import { call, type Printed, temporaryFolder } from './support.ts';

const test = suite('cli: size');
const { path: folder, remove } = temporaryFolder();

function size(text: string, ...more: string[]): Promise<Printed> {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, text);
  return call(['size', file, '--out', join(folder, 'out'), '--jobs', '1', ...more]);
}

test.after(remove);

test('a tight latency threshold needs a faster disk than a loose one', async () => {
  const loose = await size(withThreshold('p50 < 50ms'), '--headroom', '10%');
  assert.equal(loose.code, 0, loose.err);
  assert.match(loose.out, /^3 hosts of 2 vCPUs and 2 GiB[\s\S]*p99 fsync at most 8 ms/);
  // The mean fsync of azure-premium alone is 3 ms.
  const tight = await size(withThreshold('p50 < 3ms'));
  assert.match(tight.out, /p99 fsync at most 2\.4 ms/);
  const rows = readFileSync(join(folder, 'out', 'size.csv'), 'utf8')
    .trimEnd()
    .split('\n');
  assert.match(rows[2], /^3,2,2,azure-premium,full,fail,.*,0,0$/);
  assert.match(rows[rows.length - 1], /^3,2,2,hyperdisk-balanced,full,pass,.*,1,0$/);
});

test('a threshold that no hardware meets is named, with exit code 99', async () => {
  const printed = await size(withThreshold('p50 < 10ms'), '-s', 'network.peerRtt=30ms');
  assert.equal(printed.code, 99, printed.err);
  assert.match(
    printed.out,
    /^No size is enough \(exit 99\).*\n +Cause: .*network between etcd members/,
  );
  assert.match(printed.out, /misses p50 < 10ms[\s\S]*Tried: 3 hosts of 2 vCPUs/);
});

test('a cluster is sized with one of its hosts down', async () => {
  const printed = await size(
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cluster }
horizon: 6s
warmup: 1s
kubernetes:
  nodeGroups: [{ name: worker, count: 5 }]
thresholds: [{ metric: wavetank_readyz_polls_total, expect: availability > 99% }]
`,
    '--details',
  );
  assert.equal(printed.code, 0, printed.err + printed.out);
  assert.match(printed.out, /^3 hosts of 2 vCPUs and 4 GiB/);
  assert.match(printed.out, /no DaemonSets[\s\S]*with 2 of the 3 hosts up/);
});

test('a full quota is raised, and the estimate stays out of the JSON', async () => {
  const text = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cluster }
horizon: 6s
warmup: 1s
etcd: { extraArgs: { quota-backend-bytes: "20000000" } }
kubernetes:
  nodeGroups: [{ name: worker, count: 5 }]
  objects: [{ kind: ConfigMap, name: large, copies: 60, size: 500KB }]
thresholds: [{ metric: wavetank_readyz_polls_total, expect: availability > 99% }]
`;
  const { code, out, err } = await size(text, '--failover', 'estimate', '--output', 'json');
  const { verdict, plan } = JSON.parse(out);
  assert.deepEqual([code, verdict, plan.limits[0].setting], [99, 'good', '--quota-backend-bytes']);
  assert.match(err, /Estimate: 3 hosts/);
  const estimate = await size(text, '--estimate', '--details');
  assert.equal(estimate.code, 0);
  assert.match(
    estimate.out,
    /Set: +etcd --quota-backend-bytes=1073741824[\s\S]*generated clusters/,
  );
  const single = await size(text, '--estimate', '--details', '--hosts', '1');
  assert.match(single.out, /^1 host of [\s\S]*Recovery: +One host has no failover/);
  assert.doesNotMatch(single.out, /after a (host )?crash/);
});

test('missing thresholds and an impossible headroom are errors', async () => {
  assert.match((await size(GOOD)).err, /WT8040.*size needs thresholds/);
  assert.match((await size(GOOD, '--headroom', '100')).err, /percentage from 1 to 90/);
});

test.run();
