/** The screens of `size` and `capacity` for the built-in profiles, which need no simulation. */
import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { sizingAnswer } from '../../src/output/index.ts';
import type { PlanLimit } from '../../src/plan/index.ts';
import { initTemplate } from '../../src/scenario/index.ts';
import { call, type Printed, temporaryFolder } from './support.ts';

const test = suite('cli: plan screens');
const { path: folder, remove } = temporaryFolder();
const template = join(folder, 'plan.yaml');
writeFileSync(template, initTemplate('capacity'));
const NODES = 'kubernetes.nodeGroups.worker.count';

async function estimate(...argv: string[]): Promise<Printed> {
  const printed = await call([...argv, '--estimate', '--out', join(folder, 'out'), '--jobs', '1']);
  if (printed.out !== '' && !argv.includes('--details') && !argv.includes('json')) {
    const lines = printed.out.trimEnd().split('\n');
    assert.ok(lines.length <= 17 && lines.every(({ length }) => length <= 100), printed.out);
  }
  return printed;
}

const size = (flags: string) => estimate('size', ...flags.split(' '));
const capacity = (flags: string) =>
  estimate('capacity', template, '--vary', `${NODES}=20..5000`, ...flags.split(' '));

test.after(remove);

test('without a provider, a disk is described by size, IOPS and latency', async () => {
  const { code, out } = await size('--nodes 1000');
  assert.equal(code, 0);
  assert.match(out, /^3 hosts of \d+ vCPUs and \d+ GiB for 1,000 nodes and 30,000 pods \(typical/);
  assert.match(out, /Disk: +for etcd: \d+ GiB, [\d,]+ IOPS, \d+ MiB\/s, p99 fsync at most \d ms\n/);
  assert.match(
    out,
    /Set: +etcd --quota-backend-bytes=\d+\n +kube-controller-manager --kube-api-qps=/,
  );
  assert.match(out, /simulated peak +likely real peak +with margin +host\n +vCPUs/);
  assert.doesNotMatch(out, /azure|gp3/);
});

test('each cloud gets an instance type and its own volume', async () => {
  for (const [provider, order] of [
    ['aws', /AWS: +r6i\.4xlarge, with a gp3 volume for etcd: \d+ GiB, 3,000 IOPS/],
    ['gcp', /GCP: +n4-highmem-16, with a Hyperdisk Balanced volume/],
    ['azure', /Azure: +Standard_E16s_v6, with a Premium SSD v2 volume/],
  ] as const) {
    assert.match((await size(`--nodes 1000 --provider ${provider}`)).out, order);
  }
});

test('several node counts get one row each, on the screen, in the CSV file and in JSON', async () => {
  const { code, out } = await size('--nodes 50,250,1000 --profile light');
  assert.equal(code, 0);
  assert.match(out, /light profile[\s\S]*\n +50 .* 3 x .*\n +250 .* 3 x .*\n +1,000 .* 3 x /);
  const rows = readFileSync(join(folder, 'out', 'size.csv'), 'utf8')
    .trimEnd()
    .split('\n');
  assert.deepEqual(
    rows.map((row) => row.split(',').at(-1)),
    ['nodes', '50', '250', '1000'],
  );
  const { sizes } = JSON.parse((await size('--nodes 50,250 -o json')).out);
  assert.deepEqual([sizes[1].kind, sizes[1].cluster.nodes], ['wavetank/size/v1', 250]);
  assert.match((await size('--nodes 5,000')).err, /Write 5000, not 5,000/);
});

test('a cluster beyond the largest offer gets the limit, and one verdict', async () => {
  for (const [flags, cause] of [
    ['--nodes 20000', /needs [\d,]+ vCPUs.*the largest size has 192/],
    ['--nodes 100000 --profile heavy', /the largest size has/],
    ['--nodes 9000 --provider gcp', /the largest instance in our table,\s+n4-highmem-80/],
    ['--nodes 5000 --provider gke', /database size: the cluster has [\s\S]*GKE allows\s+6 GB/],
  ] as const) {
    const { code, out } = await size(flags);
    assert.match(out, /^No .* is enough \(exit 99\)/);
    assert.match(out, cause);
    assert.deepEqual([code, JSON.parse((await size(`${flags} -o json`)).out).verdict], [99, 'bad']);
  }
});

test('a managed control plane gets the smallest tier, and its unknown limits are named', async () => {
  const [small, large] = [
    await size('--nodes 200 --provider eks'),
    await size('--nodes 4000 --provider eks'),
  ];
  assert.match(small.out, /^EKS \(Standard\) for 200 nodes/);
  assert.match(small.out, /Unknown: EKS publishes no limit for: .*open watches/);
  assert.match(large.out, /^EKS \(XL\)[\s\S]*database size .* 16 GB/);
  assert.doesNotMatch(large.out, /vCPUs|quota-backend-bytes/);
  assert.match((await size('--nodes 200 --provider eks --details')).out, /https:.*\(read on 20/);
});

test("a scenario's provider is the default, and --provider none plans hosts", async () => {
  const managed = `${template} -s kubernetes.provider=aks`;
  assert.match((await size(managed)).out, /^AKS \(Standard\)/);
  assert.match((await size(`${managed} --provider none`)).out, /^3 hosts/);
});

const sized = async (flags: string) => JSON.parse((await size(`${flags} -o json`)).out);
const limitNamed = (limits: PlanLimit[], name: string) => limits.find((one) => one.name === name)!;

test('the Free tier of AKS is chosen only below 10 nodes', async () => {
  assert.match((await size('--nodes 9 --provider aks')).out, /^AKS \(Free\)[\s\S]*no uptime SLA/);
  assert.match((await size('--nodes 1000 --provider aks')).out, /^AKS \(Standard\)/);
  assert.match((await capacity('--provider aks --tier free')).out, /on AKS \(Free\)/);
});

test('AKS Hyperscale limits each of six partitions, and not the whole database', async () => {
  const { code, out } = await size('--nodes 2500 --provider aks');
  assert.equal(code, 0);
  assert.match(out, /Hyperscale H2 has the full headroom. It has six etcd partitions/);
  const { verdict, managed, plan } = await sized('--nodes 5000 --provider aks');
  assert.deepEqual([verdict, managed.tier], ['good', 'Hyperscale H2']);
  const { value } = limitNamed(managed.limits, 'largest etcd partition');
  assert.ok(limitNamed(plan.limits, 'backend quota').demand > value);
  assert.match((await capacity('--provider aks')).out, /database size at 8 GB.*"Hyperscale H2"/);
});

test('a cluster that lacks only the margin fits with little headroom', async () => {
  for (const [flags, reason] of [
    ['--nodes 1100 --provider gke', /watches at 5\d %.*Assumed: a kubelet.*mounts 1 of each/s],
    ['--nodes 300 --provider gke --profile heavy', /Assumed: a kubelet.*mounts 4 of each/s],
    ['--nodes 6000 --provider gcp', /Room: +the largest hosts hold the simulated peak/],
  ] as const) {
    const report = join(folder, 'tight.html');
    const { code, out } = await size(`${flags} --out report=${report}`);
    const answer = await sized(flags);
    assert.deepEqual([code, answer.verdict, answer.fit], [0, 'good', 'tight']);
    assert.match(out, reason);
    const page = sizingAnswer(answer);
    assert.equal(page.tone, 'warn');
    for (const text of [out, readFileSync(report, 'utf8'), page.headline + page.briefHtml]) {
      assert.match(text, /fits\s+with\s+little\s+headroom/);
      assert.doesNotMatch(text, /split the cluster/i);
    }
  }
});

test('size and capacity give the same of the three answers', async () => {
  for (const [nodes, fit, code] of [
    [800, 'fits', 0],
    [1100, 'tight', 0],
    [2500, 'tight', 0],
    [3500, 'exceeds', 99],
  ]) {
    const found = await capacity(`--vary ${NODES}=${nodes}..5000 --provider gke -o json`);
    assert.deepEqual([JSON.parse(found.out).answers[0].fit, found.code], [fit, code]);
    assert.equal((await sized(`--nodes ${nodes} --provider gke`)).fit, fit);
  }
});

test('a database needs the same room on a tier as on own hosts, and both tiers are named', async () => {
  const { managed } = await sized('--nodes 5000 --provider eks');
  const { plan } = await sized('--nodes 5000');
  assert.equal(
    limitNamed(managed.limits, 'database size').withMargin,
    limitNamed(plan.limits, 'backend quota').withMargin,
  );
  assert.match(
    (await size('--nodes 5000 --provider eks')).out,
    /^EKS \(XL\).*of 16 GB as simulated, and at 1\d\d % with margin and headroom.\s+4XL has the full headroom/s,
  );
  assert.match((await size('--nodes 3700 --provider eks')).out, /Standard may be too small/);
});

test('GKE limits the pods of a cluster', async () => {
  const { managed } = await sized('--nodes 7000 --provider gke');
  const { demand, value } = limitNamed(managed.limits, 'pods');
  // The profile's Jobs add a few pods to the 30 of each node.
  assert.deepEqual([Math.floor(demand / 1000), value], [210, 200_000]);
});

test("a provider's advice is a risk, and only an enforced limit refuses a cluster", async () => {
  const { verdict, fit, managed } = await sized('--nodes 3000 --provider gke');
  const { isAdvice, demand, value } = limitNamed(managed.limits, 'open watches');
  assert.deepEqual([verdict, fit, isAdvice, demand > value], ['good', 'tight', true, true]);
  assert.match((await size('--nodes 3000 --provider gke')).out, /advice\n +Risk: +open watches/);
  assert.match((await size('--nodes 1500 --provider aks')).out, /Risk: .* advised 2 GB/);
});

test('exceeded advice does not hide an enforced limit that lacks its margin', async () => {
  assert.match((await size('--nodes 3000 --provider gke')).out, /Room: +database size .* of 6 GB/);
});

test('a limit that only a larger tier publishes is stated once', async () => {
  const { out } = await size('--nodes 800 --provider eks');
  assert.equal(out.match(/pods scheduled/g)!.length, 1);
});

test('the pods of Jobs count while they run, and while they are kept', async () => {
  const churn = 'kind: Job, pods: 1/s, replicas: 1, lifetime: forever, template: {runsFor: 100s}';
  const set = ['production=false', `load=[{name: ci, churn: {${churn}}}]`];
  const flags = [...set.flatMap((one) => ['-s', `kubernetes.${one}`]), '--provider', 'gke'];
  const { managed } = JSON.parse((await estimate('size', template, ...flags, '-o', 'json')).out);
  // 100 run, and pod GC keeps 12,500.
  const { demand } = limitNamed(managed.limits, 'pods');
  assert.ok(Math.abs(demand - 12_600) < 50, `${demand}`);
});

test('a plan has a likely range, and says when its margin is extrapolated', async () => {
  for (const [nodes, isExtrapolated] of [
    [250, false],
    [1000, true],
  ]) {
    const { plan } = await sized(`--nodes ${nodes}`);
    const { likely, peak, needed } = plan;
    for (const of of ['cores', 'bytes'])
      assert.ok(
        likely.low[of] <= peak[of] && peak[of] < likely.high[of] && likely.high[of] <= needed[of],
      );
    assert.equal(plan.isExtrapolated, isExtrapolated);
    const { out } = await size(`--nodes ${nodes} --details`);
    assert.equal(out.includes('extrapolated'), isExtrapolated);
    assert.doesNotMatch(out, /production-/);
  }
});

test('a name with decomposed accents is the composed name', async () => {
  assert.equal((await sized(`${template} -s metadata.name=cafe\u0301`)).name, 'caf\u00e9');
});

test('--pods sets the total or the pods per node, or else chooses the node count', async () => {
  for (const [flags, nodes, pods] of [
    ['--nodes 200 --pods 1900', 200, 2000],
    ['--nodes 300 --pods 10/node', 300, 3000],
    ['--pods 9000', 300, 9000],
  ] as const) {
    const { cluster, command } = await sized(flags);
    assert.deepEqual([cluster.nodes, cluster.pods], [nodes, pods]);
    assert.ok(command.includes(flags), command);
  }
  assert.match((await size('--nodes 1000 --pods 60')).err, /too few.*--pods 60\/node/s);
  assert.match((await size('--nodes 10 --pods 9000')).err, /more than 250 per node/);
});

test('the smaller margin of nodes with few pods is called an assumption', async () => {
  const empty = '--nodes 1000 -s kubernetes.production=false -s kubernetes.load=[]';
  assert.match((await size(empty)).out, /Assumed: .*nodes with under 20 pods.*7.0 more.*5 of 6/s);
  assert.doesNotMatch((await size('--nodes 1000')).out, /under 20 pods/);
});

test('capacity prints one cluster size, and then what happens beyond it', async () => {
  const { code, out } = await capacity('--uncertainty 2');
  assert.equal(code, 0);
  const [, nodes] = /^Plan for (\d+) nodes \([\d,]+ pods\) on 3 hosts of 4 vCPUs and 16 GiB/.exec(
    out,
  )!;
  assert.match(out, new RegExp(` ${nodes} +margin and headroom are used up +more memory\n`));
  assert.match(out, /is throttled +--kube-api-qps=50\n +\d+ +out of memory \(\d+ to [\d,]+\)/);
  assert.equal(out.match(/pods|hosts/g)!.length, 2);
});

test('a rate limit has one utilization, which can be above 100 %', async () => {
  const hosts = '-s kubernetes.controlPlane.cores=16 -s kubernetes.controlPlane.memory=128Gi';
  const { out } = await capacity(`${hosts} --uncertainty 0 --details`);
  const [, used] = /--kube-api-qps\) of kube-controller-manager, (\d+) % used/.exec(out)!;
  assert.ok(Number(used) > 150);
  assert.ok(out.includes(`(now 20/s, ${used} % used)`), out);
});

test("capacity lists a provider's limits in order, with the next tier or what to reduce", async () => {
  const gke = await capacity('--provider gke');
  assert.match(gke.out, /^Plan for [\d,]+ nodes .* on GKE/);
  assert.match(
    gke.out,
    /open watches at the advised 200,000 +mount fewer[\s\S]*database size at 6 GB/,
  );
  assert.match((await capacity('--provider eks')).out, /database size at 8 GB +the tier "XL"/);
  assert.match((await capacity('--provider eks --tier xl')).out, /on EKS \(XL\)/);
  assert.match(
    (await capacity('--provider eks --tier S')).err,
    /no tier 'S'[\s\S]*'Standard', 'XL'/,
  );
  assert.match((await capacity('--tier XL')).err, /--tier needs a managed provider/);
});

test('--details and the report keep every caution of the screen, and call an estimate one', async () => {
  const report = join(folder, 'report.html');
  const isEstimate = /stimates?; drop --estimate to confirm/;
  for (const [plan, flags, caution] of [
    [size, '--nodes 5000', 'etcd suggests a quota of at most 8 GiB'],
    [size, '--nodes 50,5000', 'etcd suggests a quota of at most 8 GiB'],
    [size, '--nodes 3000 --provider eks', 'With upstream defaults the cluster needs'],
    [capacity, '--provider eks', 'This is the smallest tier'],
  ] as const) {
    const screen = (await plan(`${flags} --out report=${report}`)).out;
    const header = /<header.*<\/header>/s.exec(readFileSync(report, 'utf8'))![0];
    const details = (await plan(`${flags} --details`)).out;
    for (const text of [screen, header.replace(/<[^>]*>/g, ''), details]) {
      assert.ok(text.includes(caution), `${flags}: ${text}`);
      assert.match(text, isEstimate);
    }
    assert.doesNotMatch(header + details, /--details/);
  }
});

test('--details prints each caution once', async () => {
  const { out } = await capacity('--provider eks --details');
  assert.equal(out.match(/This is the smallest tier/g)!.length, 1);
});

test.run();
