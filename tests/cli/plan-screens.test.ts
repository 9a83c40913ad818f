/** The screens of `size` and `capacity` for the built-in profiles, which need no simulation. */
import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PlanLimit } from '../../src/plan/limits/limits.ts';
import type { ManagedLimit } from '../../src/plan/limits/managed.ts';
import { sizingAnswer } from '../../src/plan/size/page-answer.ts';
import { initTemplate } from '../../src/scenario/help/template.ts';
import { twoLevelSuite } from '../support/level.ts';
import { above, assertShape, between, including } from '../support/shape.ts';
import { shareRuns } from '../support/shared-runs.ts';
import { wordingOf } from '../support/wording.ts';
import { answerText, notesText, tableText, verdictText } from './answer-text.ts';
import { call, type Printed, replyOf, temporaryFolder } from './support.ts';
import { assertRefused, capacityOf, diagnosisOf, sizeOf, toneOf } from './typed-answers.ts';

const test = twoLevelSuite('cli: plan screens', {
  fullOnly: ['the pods of Jobs count', '--pods sets'],
});
shareRuns(test);
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
const template = join(folder, 'plan.yaml');
writeFileSync(template, initTemplate('capacity'));
const NODES = 'kubernetes.nodeGroups.worker.count';

async function estimate(...argv: string[]): Promise<Printed> {
  const printed = await call([...argv, '--estimate', '--out', join(folder, 'out'), '--jobs', '1']);
  if (printed.out !== '' && !argv.includes('--details') && !argv.includes('json')) {
    const lines = printed.out.split('\n').filter(Boolean);
    const rows = replyOf(printed).answers?.[0].table?.rows.length ?? 1;
    assert.ok(lines.length <= 13 + rows && lines.every(({ length }) => length <= 100), printed.out);
  }
  return printed;
}

const size = (flags: string) => estimate('size', ...flags.split(' '));
const capacity = (flags: string) =>
  estimate('capacity', template, '--vary', `${NODES}=20..5000`, ...flags.split(' '));

/** The typed answer. Its screen goes to the snapshot. */
async function planned(flags: string) {
  const printed = await size(flags);
  record(answerText(printed));
  return { ...sizeOf(printed), code: printed.code, out: printed.out };
}

async function searched(flags: string) {
  const printed = await capacity(flags);
  record(answerText(printed));
  return { ...capacityOf(printed), code: printed.code };
}

test.after(remove);

test('without a provider, a disk is described by size, IOPS and latency', async () => {
  const { code, out, size: hosts, cluster, profile, plan } = await planned('--nodes 1000');
  assert.deepEqual(
    [code, hosts.hosts, cluster?.nodes, cluster?.pods, profile],
    [0, 3, 1000, 30_000, 'typical'],
  );
  assertShape(plan, {
    order: undefined,
    disk: {
      sizeGiB: above(0),
      iops: above(0),
      bytesPerSecond: above(0),
      fsyncP99Seconds: between(0.001, 0.01),
    },
  });
  assert.deepEqual(
    plan?.settings?.slice(0, 2).map(({ real }) => real?.[0].name),
    ['quota-backend-bytes', 'kube-api-qps'],
  );
  assert.doesNotMatch(out, /azure|gp3/);
});

test('each cloud gets an instance type and its own volume', async () => {
  for (const [provider, order] of [
    ['aws', { instance: 'r6i.4xlarge', volume: { name: 'gp3', iops: 3000 } }],
    ['gcp', { instance: 'n4-highmem-16', volume: { name: 'Hyperdisk Balanced' } }],
    ['azure', { instance: 'Standard_E16s_v6', volume: { name: 'Premium SSD v2' } }],
  ] as const) {
    assertShape((await planned(`--nodes 1000 --provider ${provider}`)).plan?.order, order);
  }
});

test('several node counts get one row each, on the screen, in the CSV file and in JSON', async () => {
  const { code, out } = await size('--nodes 50,250,1000 --profile light');
  assert.equal(code, 0);
  assert.match(out, /\n +50 .* 3 x .*\n +250 .* 3 x .*\n +1,000 .* 3 x [\s\S]*light/);
  const rows = readFileSync(join(folder, 'out', 'size.csv'), 'utf8')
    .trimEnd()
    .split('\n');
  assert.deepEqual(
    rows.map((row) => row.split(',')[rows[0].split(',').indexOf('nodes')]),
    ['nodes', '50', '250', '1000'],
  );
  const { sizes } = JSON.parse((await size('--nodes 50,250 -o json')).out);
  assert.deepEqual([sizes[1].kind, sizes[1].cluster.nodes], ['wavetank/size/v1', 250]);
  record(assertRefused(await size('--nodes 5,000'), 2));
});

test('a cluster beyond the largest offer gets the limit, and one verdict', async () => {
  for (const [flags, cause] of [
    [
      '--nodes 20000',
      { size: { cores: 192 }, plan: { fit: 'exceeds', needed: { cores: above(0.7 * 192) } } },
    ],
    ['--nodes 100000 --profile heavy', { size: { cores: 192 }, plan: { fit: 'exceeds' } }],
    [
      '--nodes 20000 --provider gcp',
      { plan: { fit: 'exceeds', order: { instance: 'c4-highmem-192' } } },
    ],
    [
      '--nodes 5000 --provider gke',
      {
        managed: {
          fit: 'exceeds',
          limits: including<ManagedLimit>({
            name: 'database size',
            value: 6e9,
            demand: above(6e9),
          }),
        },
      },
    ],
  ] as const) {
    assertShape(await planned(flags), { code: 99, verdict: 'fail', ...cause });
  }
});

test('a managed control plane gets the smallest tier, and its unknown limits are named', async () => {
  const small = await planned('--nodes 200 --provider eks');
  const large = await planned('--nodes 4000 --provider eks');
  assertShape(small.managed, {
    provider: 'eks',
    tier: 'Standard',
    unknown: including({ name: 'open watches' }),
  });
  assertShape(large.managed, {
    tier: 'XL',
    limits: including({ name: 'database size', value: 16e9 }),
  });
  assert.doesNotMatch(large.out, /vCPUs|quota-backend-bytes/);
  const { url, readOn } = small.managed!.limits[0].source;
  const { out } = await size('--nodes 200 --provider eks --details');
  assert.ok(out.includes(url) && out.includes(readOn), out);
});

test("a scenario's provider is the default, and --provider none plans hosts", async () => {
  const managed = `${template} -s kubernetes.provider=aks`;
  assertShape(sizeOf(await size(managed)).managed, { provider: 'aks', tier: 'Standard' });
  assertShape(sizeOf(await size(`${managed} --provider none`)), {
    managed: undefined,
    size: { hosts: 3 },
  });
});

const sized = async (flags: string) => JSON.parse((await size(`${flags} -o json`)).out);
const limitNamed = (limits: PlanLimit[], name: string) => limits.find((one) => one.name === name)!;

test('the Free tier of AKS is chosen only below 10 nodes', async () => {
  assert.equal((await planned('--nodes 9 --provider aks')).managed?.tier, 'Free');
  assert.equal((await sized('--nodes 10 --provider aks')).managed.tier, 'Standard');
  assert.equal((await searched('--provider aks --tier free')).plan?.managed?.tier, 'Free');
});

test('AKS Hyperscale limits each of six partitions, and not the whole database', async () => {
  assertShape(await planned('--nodes 2500 --provider aks'), {
    code: 0,
    managed: { alternative: { tier: 'Hyperscale H2', fit: 'fits' } },
  });
  const { verdict, managed, plan } = await sized('--nodes 5000 --provider aks');
  assert.deepEqual([verdict, managed.tier], ['pass', 'Hyperscale H2']);
  const { value } = limitNamed(managed.limits, 'largest etcd partition');
  assert.ok(limitNamed(plan.limits, 'backend quota').demand > value);
  assertShape(
    (await searched('--provider aks')).plan?.scaled?.steps,
    including({ limit: { name: 'database size', value: 8e9, liftedBy: 'Hyperscale H2' } }),
  );
});

test('hosts that lack CPU get no more memory than they need, and must hold the likely need', async () => {
  // 7,500 nodes need 177 vCPUs, or 230 and 410 GiB to be safe. AWS has 192 with 384, 768 or 1,536.
  assertShape(sizeOf(await size('--nodes 7500 --provider aws')).size, {
    cores: 192,
    memoryGiB: 768,
  });
  const beyond = await size('--nodes 8000 --provider aws');
  assertShape(sizeOf(beyond), { fit: 'exceeds', plan: { likely: { cores: above(192) } } });
  assert.equal(beyond.code, 99);
});

test('a cluster that lacks only the margin fits with little headroom', async () => {
  for (const flags of [
    '--nodes 1100 --provider gke',
    '--nodes 300 --provider gke --profile heavy',
    '--nodes 7500 --provider aws',
  ]) {
    const report = join(folder, 'tight.html');
    const printed = await size(`${flags} --out report=${report}`);
    const answer = sizeOf(printed);
    assert.deepEqual(
      [printed.code, answer.verdict, answer.fit, toneOf(printed)],
      [0, 'pass', 'tight', 'warn'],
    );
    if (answer.managed)
      assertShape(answer.managed.limits[0], {
        name: 'open watches',
        demand: between(100_000, 200_000),
        withMargin: above(200_000),
      });
    const page = sizingAnswer(answer);
    assert.equal(page.tone, 'warn');
    assert.ok(readFileSync(report, 'utf8').includes(verdictText(printed)));
    record(answerText(printed), page.headline);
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
  assertShape((await planned('--nodes 5000 --provider eks')).managed, {
    tier: 'XL',
    limits: including({ value: 16e9, withMargin: between(16e9, 32e9) }),
    alternative: { tier: '4XL', fit: 'fits' },
  });
  assertShape((await planned('--nodes 3700 --provider eks')).managed?.alternative, {
    tier: 'Standard',
    fit: 'tight',
  });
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
  assert.deepEqual([verdict, fit, isAdvice, demand > value], ['pass', 'tight', true, true]);

  assertShape(
    (await planned('--nodes 1500 --provider aks')).managed?.limits,
    including({ advice: { value: 2e9 }, demand: above(2e9) }),
  );
});

test('exceeded advice does not hide an enforced limit that lacks its margin', async () => {
  const { out, managed } = await planned('--nodes 3000 --provider gke');
  assertShape(
    managed?.limits,
    including({ name: 'database size', value: 6e9, withMargin: above(6e9) }),
  );
  assert.match(out, /database size .*\b6 GB +little headroom/);
});

test('a limit that only a larger tier publishes is stated once', async () => {
  const { out, managed } = await planned('--nodes 800 --provider eks');
  const { name } = managed!.limits.find(
    ({ boundedBy, unit }) => boundedBy && unit === 'perSecond',
  )!;
  assert.equal(out.replace(/\s+/g, ' ').split(name).length, 2);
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

test('a plan has a likely and a safe need, and says when its margin is extrapolated', async () => {
  for (const [nodes, isExtrapolated] of [
    [250, false],
    [1000, true],
  ]) {
    const { plan } = await sized(`--nodes ${nodes}`);
    const { likely, peak, withMargin, needed } = plan;
    for (const kind of ['cores', 'bytes'])
      assert.ok(
        peak[kind] <= likely[kind] &&
          likely[kind] < withMargin[kind] &&
          withMargin[kind] <= needed[kind],
      );
    assert.equal(plan.isExtrapolated, isExtrapolated);
    const { out } = await size(`--nodes ${nodes} --details`);
    record(...(out.match(/.*extrapolated.*/g) ?? []));
    assert.doesNotMatch(out, /production-/);
  }
});

test('a name with decomposed accents is the composed name', async () => {
  assert.equal((await sized(`${template} -s metadata.name=cafe\u0301`)).name, 'caf\u00e9');
});

test('--pods sets the total or the pods per node, or else chooses the node count', async () => {
  for (const [flags, nodes, pods] of [
    ['--nodes 200 --pods 1903', 200, 1903],
    ['--nodes 200 -s pods=1903', 200, 1903],
    ['--nodes 300 --pods 10/node', 300, 3000],
    ['--pods 9000', 300, 9000],
    ['-s pods=9000', 300, 9000],
  ] as const) {
    const { cluster, command } = await sized(flags);
    assert.deepEqual([cluster.nodes, cluster.pods], [nodes, pods]);
    assert.ok(command.includes(flags), command);
  }
  assert.match(assertRefused(await size('--nodes 1000 --pods 60'), 104, 'WT1006'), /60\/node/);
  assert.match(assertRefused(await size('--nodes 10 --pods 9000'), 104, 'WT1006'), /\b500\b/);
});

test('full nodes get a plan with a higher maxPods, and no advice to add nodes', async () => {
  const full = '--nodes 2 --profile bare --pods 12/node -s maxPods=12';
  assertShape(await sized(full), {
    verdict: 'pass',
    cluster: { pods: 24 },
    plan: { settings: [{ from: 12, to: 20, real: [{ name: 'maxPods' }] }] },
  });
  const run = ['run', 'bare', '--nodes', '2', '-s', 'maxPods=7', '--seeds', '1', '--no-try'];
  // The profile has 7 pods on each node, so the probe finds no slot.
  const { causes } = diagnosisOf(
    await call([...run, '--jobs', '1', '--out', join(folder, 'full')]),
  );
  assertShape(causes[0], { kind: 'node-capacity', remedy: { real: [{ name: 'maxPods' }] } });
});

test('the smaller margin of nodes with few pods is called an assumption', async () => {
  const empty = '--nodes 1000 -s kubernetes.production=false -s kubernetes.load=[]';
  assertShape((await planned(empty)).plan?.omittedCores, between(5.6, 5.8));
  assert.equal((await sized('--nodes 1000')).plan.omittedCores ?? 0, 0);
});

test('capacity prints one cluster size, and then what happens beyond it', async () => {
  const { code, plan } = await searched('--uncertainty 2');
  const { hosts, cluster, scaled } = plan!;
  const { steps } = scaled!;
  assert.equal(code, 0);
  assertShape(hosts, { hosts: 3, cores: 4, memoryGiB: 16 });
  assertShape(
    steps,
    including(
      { effect: 'margin', nodes: cluster!.nodes, limit: { kind: 'memory' } },
      { effect: 'slows', limit: { kind: 'qps', remedy: { to: 50 } } },
      { effect: 'full', limit: { kind: 'memory' } },
    ),
  );
});

test('a rate limit has one utilization, which can be above 100 %', async () => {
  const hosts = '-s kubernetes.controlPlane.cores=16 -s kubernetes.controlPlane.memory=128Gi';
  const quota = '-s etcd.extraArgs.quota-backend-bytes=4294967296';
  const printed = await capacity(`${hosts} ${quota} --uncertainty 0 --details`);
  const { bottlenecks, limits } = capacityOf(printed);
  const { demand, value } = limits!.find(({ kind }) => kind === 'qps')!;
  assertShape([value, demand], [20, above(30)]);
  assertShape(bottlenecks, including({ kind: 'qps', used: demand / value }));
  assert.match(printed.out, new RegExp(`qps +\\S+ +${Math.round((100 * demand) / value)} %`));
});

test("capacity lists a provider's limits in order, with the next tier or what to reduce", async () => {
  const { steps } = (await searched('--provider gke')).plan!.scaled!;
  const [watches, database] = ['open watches', 'database size'].map(
    (name) => steps.findLast(({ limit }) => limit.name === name)!,
  );
  assertShape(watches.limit, { value: 200_000, isAdvice: true });
  assertShape(database, { limit: { value: 6e9 }, nodes: above(watches.nodes) });
  assert.ok(steps.indexOf(watches) < steps.indexOf(database));
  assertShape(
    (await searched('--provider eks')).plan?.scaled?.steps,
    including({ limit: { name: 'database size', value: 8e9, liftedBy: 'XL' } }),
  );
  assert.equal((await searched('--provider eks --tier xl')).plan?.managed?.tier, 'XL');
  record(assertRefused(await capacity('--provider eks --tier S'), 2, 'WT8041'));
  record(assertRefused(await capacity('--tier XL'), 2, 'WT8041'));
});

test('--details and the report have what the plan depends on, and call an estimate one', async () => {
  const report = join(folder, 'report.html');
  const flat = (text: string) => text.replace(/<[^>]*>|&[#\w]+;|\W/g, '');
  for (const [plan, flags] of [
    [size, '--nodes 5000'],
    [size, '--nodes 50,5000'],
    [size, '--nodes 2000 --provider eks'],
    [capacity, '--provider eks'],
  ] as const) {
    const screen = await plan(`${flags} --out report=${report}`);
    const header = /<header.*<\/header>/s.exec(readFileSync(report, 'utf8'))![0];
    const details = (await plan(`${flags} --details`)).out;
    const shown = notesText(screen);
    assert.ok(shown.length > 0, screen.out);
    record(...shown);
    for (const text of [screen.out, header, details]) {
      for (const one of shown) assert.ok(flat(text).includes(flat(one)), `${one}\n${text}`);
      assert.match(text, /--estimate/);
    }
    assert.doesNotMatch(header + details, /--details/);
  }
});

test('the neighbouring profiles have the order that they get themselves', async () => {
  const printed = await size('--nodes 1000 --provider aws');
  const { others } = sizeOf(printed);
  assert.deepEqual(
    others.map(({ profile }) => profile),
    ['light', 'heavy'],
  );
  for (const { profile, size: hosts, instance } of others) {
    const own = await sized(`--nodes 1000 --provider aws --profile ${profile}`);
    assert.deepEqual([hosts, instance], [own.size, own.plan.order.instance]);
    assert.ok(tableText(printed).some((row) => row.includes(profile) && row.includes(instance!)));
  }
});

test("capacity has today's size, and the plans of the neighbouring profiles", async () => {
  const { today, others = [] } = capacityOf(await capacity('--uncertainty 0'));
  assertShape(today, { nodes: 20 });
  assert.equal(others.length, 2);
  for (const { profile, recommended, good } of others) {
    const own = capacityOf(await capacity(`--uncertainty 0 --profile ${profile}`));
    assert.deepEqual([recommended, good], [own.row.good && own.recommended, own.row.good]);
  }
});

test('a given part of the hosts stays, and size plans the rest', async () => {
  const free = await sized('--nodes 100');
  for (const [setting, given] of [
    ['cores=12', { cores: 12 }],
    ['memory=100GiB', { memoryGiB: 100 }],
    ['cores=16/16/6', { cores: 6 }],
    ['instance=m5.4xlarge', { cores: 16, memoryGiB: 64 }],
    ['disk=nvme-plp', { disk: 'nvme-plp' }],
  ] as const) {
    assertShape(await planned(`--nodes 100 -s ${setting}`), {
      code: 0,
      fit: 'fits',
      size: { ...free.size, ...given },
      plan: { given: { set: [setting], lacks: [] } },
    });
  }
});

test('a given part that is too small is named, with what to order instead', async () => {
  const { size: free } = await sized('--nodes 100');
  for (const [setting, code, fit, lacks] of [
    ['memory=12GiB', 0, 'tight', ['memory']],
    ['memory=4GiB', 99, 'exceeds', ['memory']],
    ['instance=c5.large', 99, 'exceeds', ['cores', 'memory']],
    ['disk=gp2:30GiB', 99, 'exceeds', ['disk']],
  ] as const) {
    const { cores, memoryGiB } = free;
    assertShape(await planned(`--nodes 100 -s ${setting}`), {
      code,
      fit,
      plan: { given: { lacks, instead: { size: { cores, memoryGiB } } } },
    });
  }
});

test('a burstable instance counts without credits, and sizes no other host', async () => {
  const { code, plan, decisive } = await planned('--nodes 100 -s instance=t3.medium');
  assert.deepEqual([code, plan.given?.instead], [99, undefined]);
  assertShape(decisive, including({ code: 'plan-input', subject: 'credits' }));
});

test('a provider that chooses the hosts refuses a given one', async () => {
  assertRefused(await size('--nodes 100 --provider eks -s cores=2'), 2, 'WT8041');
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
