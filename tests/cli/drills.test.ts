import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runDrill } from '../../src/cases/drills/drill.ts';
import { localStudy } from '../../src/cases/study/local-study.ts';
import { uncheckedFacts } from '../../src/judge/drills/client-impact.ts';
import { casesOf, drillsOf } from '../../src/judge/drills/drills.ts';
import { readScenario } from '../../src/library.ts';
import { reviewDrills } from '../../src/plan/review/drills.ts';
import type { ReviewResult } from '../../src/plan/review/result.ts';
import { twoLevelSuite } from '../support/level.ts';
import { wordingOf } from '../support/wording.ts';
import { answerText } from './answer-text.ts';
import { call, temporaryFolder } from './support.ts';
import { jsonOf, pointOf, toneOf } from './typed-answers.ts';

const test = twoLevelSuite('cli: drills', {
  fullOnly: ['a silent host holds', 'remedies', 'replacement', 'Talos', 'RKE2'],
});
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
const [file, out] = ['cluster.yaml', 'out'].map((name) => join(folder, name));
const TEXT = `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cluster }
horizon: 30s
etcd: { version: "3.6", members: 3 }
kubernetes:
  controlPlane: { replicas: 3, zones: [a, b, c] }
  nodeGroups: [{ name: worker, count: 3, zones: [a, b, c] }]
`;
const ONE_ZONE = ['-s', 'kubernetes.controlPlane.zones=[a]'];
writeFileSync(file, TEXT);
test.after(remove);

async function review(...more: string[]) {
  const result = await call(['review', file, '--scope', 'drills', '--out', out, ...more]);
  const { verdict, drills } = jsonOf<ReviewResult>(result);
  assert.equal(result.code, { pass: 0, inconclusive: 98, fail: 99 }[verdict], result.err);
  assert.match(result.out, /^no drill /);
  return { result, drills: drills! };
}

test('remedies come with a row for a bundled cluster without the settings', async () => {
  const set = ['-s', 'hosts=1', '--nodes', '3', '--try', '--out', out];
  const printed = await call(['review', 'bare', ...set]);
  const [{ failover, unchanged }] = jsonOf<ReviewResult>(printed).drills;
  // One host serves nothing while it restarts, and three hosts do.
  assert.ok(unchanged!.clients.failedWrites < failover!.clients.failedWrites);
  assert.match(printed.out, /^roll +down .*^roll, without your settings +disturbed /ms);
});

function stopsWith(...set: string[]) {
  return drillsOf(readScenario(TEXT, {}, set)).map(({ stops, obstacle }) => stops ?? obstacle);
}

test('a drill that leaves no quorum or no replica is an outage without a run', () => {
  assert.deepEqual(stopsWith().filter(Boolean), []);
  assert.equal(stopsWith('kubernetes.controlPlane.zones=[b, a, a]')[3], 'etcd');
  assert.equal(stopsWith('kubernetes.controlPlane.zones=[a]')[3], 'one zone');
  assert.equal(stopsWith('kubernetes.kubeScheduler.replicas=1')[1], 'kube-scheduler');
});

test("a drill has the cautions of its run, such as RKE2's forced stop", async () => {
  const { drills } = await review('--no-try', '-s', 'kubernetes.controlPlane.distribution=rke2');
  const kinds = drills[0].notes?.map(({ subject }) => subject);
  assert.ok(kinds?.includes('forced-etcd-stop'), `${kinds}`);
});

test('a percentile that lacks samples leaves a review open only if they are near its limit', async () => {
  const load =
    'kubernetes.load=[{ name: few, requests: { verb: get, resource: nodes, rate: 3/s } }]';
  const within = (limit: string) => {
    const threshold = `{ metric: wavetank_load_request_duration_seconds, expect: p99 < ${limit} }`;
    return review('--no-try', ...ONE_ZONE, '-s', load, '-s', `thresholds=[${threshold}]`);
  };
  // 3 calls per second give about 75 samples, and a p99 needs 381.
  const far = jsonOf<ReviewResult>((await within('10s')).result).asWritten!;
  assert.equal(far.outcome, 'fine');
  const [{ sparse }] = far.thresholds;
  const near = await within(`${Math.ceil(1.1e9 * sparse!.max)}ns`);
  assert.equal(jsonOf<ReviewResult>(near.result).asWritten!.outcome, 'unknown');
});

test('a loss is tried with the leader and with a standby', () => {
  const targets = (...set: string[]) => {
    const scenario = readScenario(TEXT, {}, set);
    return drillsOf(scenario).map((drill) =>
      casesOf(drill, scenario).map(({ hosts }) => hosts.map((host) => host.at(-1)).join('')),
    );
  };
  assert.deepEqual(targets(), [[''], ['0', '1'], ['0', '1'], ['0', '1']]);
  const five = ['etcd.members=5', 'kubernetes.controlPlane.replicas=5'];
  assert.deepEqual(targets(...five, 'kubernetes.controlPlane.zones=[a,b,b,c,c]')[3], ['12', '0']);
});

test('a drill lists what no real run had', () => {
  const facts = (...set: string[]) => {
    const scenario = readScenario(TEXT, {}, set);
    return drillsOf(scenario, 'replace').map((drill) => uncheckedFacts(drill, scenario));
  };
  assert.deepEqual(facts(), [['replace'], [], [], ['zone']]);
  assert.deepEqual(facts('kubernetes.kubeAPIServer.loadBalancer=virtualIP')[1], ['virtualIP']);
  assert.equal(facts('kubernetes.controlPlane.distribution=k3s')[1][0], 'k3s');
});

test('a crash has the nodes that a standby costs, and the leases that the leader costs', async () => {
  const set = ['kubernetes.version="1.31"', 'kubernetes.nodeGroups.worker.count=12'];
  const read = (more: readonly string[]) => readScenario(TEXT, {}, [...set, ...more]);
  const options = { read, judgesThresholds: true, label: '' };
  const { drill, failover } = await runDrill(drillsOf(read([]))[1], options, localStudy());
  const [standby, leader] = failover.cases!.map((one) => one.failover.clients!);
  assert.deepEqual([drill.hosts, drill.leads], [['control-plane/1'], false]);
  assert.ok(standby.nodesLost > leader.nodesLost && standby.leasesLost < leader.leasesLost);
  assert.equal(failover.clients!.nodesLost, standby.nodesLost);
  assert.equal(failover.clients!.leasesLost, leader.leasesLost);
});

test("a new leader marks the nodes of the old leader's zone after its grace period", async () => {
  const read = (set: readonly string[]) => readScenario(TEXT, {}, set);
  const options = { read, judgesThresholds: true, label: '' };
  const { drill, run } = await runDrill(drillsOf(read([]))[3], options, localStudy());
  const marked = run.metrics.events.find(({ kind }) => kind === 'nodeNotReady')!;
  // The fault at 5 s, a lease of 15 s and a grace period of 50 s.
  assert.ok(drill.leads && marked.timeNs > 68e9 && marked.timeNs < 80e9, `${marked.timeNs}`);
});

test("a silent host holds a third of the clients until client-go's ping fails", async () => {
  const { result, drills } = await review('--no-try');
  assert.deepEqual(
    drills.map(({ failover }) => failover?.outcome),
    Array(4).fill('recovered'),
  );
  const [roll, crash, freeze, zone] = drills.map(({ failover }) => failover!.clients!);
  for (const { failedWrites, longestHangSeconds, staleSeconds, leasesLost } of [crash, freeze]) {
    // Two of six canaries write for 30 + 15 s. The election of etcd can add a few writes.
    assert.ok(failedWrites >= 88 && failedWrites < 105, `${failedWrites}`);
    assert.ok(longestHangSeconds > 43 && longestHangSeconds <= 45, `${longestHangSeconds}`);
    assert.ok(staleSeconds >= 45 && staleSeconds < 50, `${staleSeconds}`);
    // The controller manager, the scheduler and one of three canaries.
    assert.equal(leasesLost, 3);
  }
  assert.ok(roll.leasesLost >= 2 && roll.longestHangSeconds < crash.longestHangSeconds);
  assert.deepEqual([crash.nodesDown, zone.nodesDown, zone.nodesLost], [0, 1, 0]);
  // The roll's hang is near the renew deadline, but its first seed has lost a lease already.
  const seeds = drills.map(
    ({ failover }) => new Set(failover!.cases!.map(({ seed }) => seed)).size,
  );
  assert.deepEqual(seeds, [1, 1, 1, 1]);
  assert.ok(zone.writeSeconds!.after > 0 && zone.writeSeconds!.after < 0.1);
  assert.deepEqual(
    drills.map(({ result }) => result?.outcome),
    ['disturbed', 'disturbed', 'unsafe', 'disturbed'],
  );
  // The leader that thaws works beside its successor, which no setting prevents.
  assert.equal(drills[2].result?.expectedHarm?.kind, 'two-leaders');
  assert.equal(readFileSync(join(out, 'review.html'), 'utf8').split('<figure').length - 1, 5);
  record(answerText(result));
});

test('a drill has the outcome that run gives its command', async () => {
  const { drills } = await review('--no-try', ...ONE_ZONE);
  const { set, result } = drills[1];
  const settings = set!.flatMap((one) => ['-s', one]);
  const run = await call([
    'run',
    file,
    ...ONE_ZONE,
    ...settings,
    '--seeds',
    '1',
    '--no-try',
    '--out',
    join(folder, 'run'),
  ]);
  assert.equal(pointOf(run).outcome, result?.outcome);
});

test('remedies keep the leases in a roll, and free the clients of a crashed host', async () => {
  const { result, drills } = await review('--try', ...ONE_ZONE);
  const [roll, crash] = drills.slice(0, 2).map(({ remedied }) => remedied!.clients!);
  assert.equal(roll.leasesLost, 0);
  // No client waits for the ping any more, once the pods use the load balancer too.
  assert.ok(crash.longestHangSeconds < 10, `${crash.longestHangSeconds}`);
  for (const { remedies = [], unhelpful = [] } of drills) {
    const tried = [...remedies, ...unhelpful].map(({ setting }) => setting);
    assert.deepEqual(tried, [...new Set(tried)], 'a remedy was tried twice');
  }
  record(answerText(result));
});

test('the answer says so if remedies do not help', async () => {
  const k3s = ['-s', 'kubernetes.controlPlane.distribution=k3s'];
  const { result, drills } = await review('--try', ...k3s, ...ONE_ZONE);
  assert.deepEqual(drills[1].remedies, []);
  record(answerText(result));
});

test('a roll of Talos in place says that it reboots no host', async () => {
  const talos = ['-s', 'kubernetes.controlPlane.distribution=talos'];
  const { drills } = await review('--no-try', ...talos, ...ONE_ZONE);
  assert.deepEqual(drills[0].assumes, ['no reboot', 'balancer', 'memory']);
});

test('a drill that makes the scenario invalid is not run, and keeps its settings', async () => {
  const drills = await reviewDrills(readScenario(TEXT, {}), { read: () => null }, localStudy());
  assert.deepEqual(
    drills.map(({ drill }) => drill.obstacle),
    Array(4).fill('invalid'),
  );
  for (const { set } of drills) assert.equal(readScenario(TEXT, {}, set).faults.length, 1);
});

test('a replacement of the hosts finishes, and has the same six writers', async () => {
  const [{ failover, timeline }] = (await review('--no-try', '--roll', 'replace')).drills;
  assert.equal(failover?.outcome, 'recovered');
  assert.equal(timeline?.clients.length, 6);
});

test('canaries add no writes to a small, slow cluster with probes, and still meet the fault', async () => {
  const read = (set: readonly string[]) =>
    readScenario(TEXT, {}, ['kubernetes.probeShare=10%', 'etcd.disk.fsync=40ms', ...set]);
  const drill = drillsOf(read([])).find(({ kind }) => kind === 'crash')!;
  const study = localStudy();
  const options = { read, judgesThresholds: true, label: '' };
  const { scenario, run, failover } = await runDrill(drill, options, study);
  const { canaries: _, ...kubernetes } = scenario.kubernetes!;
  const [[alone]] = await study.simulate([{ ...scenario, kubernetes }], '');
  assert.equal(run.digest, alone.digest);
  assert.ok(failover.clients!.longestHangSeconds > 40);
  // The controller manager, the scheduler and one of three canaries.
  assert.equal(failover.clients!.leasesLost, 3);
});

test('a managed control plane and a single host get no pass', async () => {
  const managed = await review('-s', 'kubernetes.provider=eks');
  assert.deepEqual(
    managed.drills.map(({ drill }) => drill.obstacle),
    Array(4).fill('managed'),
  );
  const one = ['-s', 'etcd.members=1', '-s', 'kubernetes.controlPlane.replicas=1'];
  const { result } = await review(...one, ...ONE_ZONE);
  assert.deepEqual([toneOf(managed.result), toneOf(result)], ['warn', 'bad']);
  assert.deepEqual([managed.result.code, result.code], [98, 99]);
  record(answerText(managed.result), answerText(result));
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
