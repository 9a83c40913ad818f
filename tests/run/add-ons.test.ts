/** Agents with a process of their own, k3s and RKE2, and `kubernetes.production`. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { workloadSettings } from '../../src/plan/demand/scale-load.ts';
import { AGENT_PRESETS } from '../../src/scenario/fields/kubernetes-agents.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { printConfig } from '../../src/scenario/resolve/print-config.ts';
import { runOnce, scenarioOf, summaryOf } from '../support/reports.ts';
import { assertShape } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';

const test = suite('run: add-ons and distributions');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

const CLUSTER = `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: add-ons }
horizon: 10s
warmup: 0s
etcd: { members: 1 }
kubernetes:
  nodeGroups: [{ name: worker, count: 2 }]
`;
const cluster = (...set: string[]) => scenarioOf(CLUSTER, set);

function eventsOf(...set: string[]): string[] {
  const { events } = runOnce(cluster(...set)).metrics;
  return events.map(({ kind, subject, detail }) => `${kind} ${subject} ${detail}`.trim());
}

function figure(metric: string, expect: string, ...set: string[]): number {
  const scenario = cluster(...set, `thresholds=[{ metric: '${metric}', expect: ${expect} }]`);
  return summaryOf(scenario).points[0].thresholds[0].value ?? 0;
}

const STALL = ['horizon=45s', 'faults=[{ name: stall, at: 2s, stallDisk: etcd/0, for: 14s }]'];
const SECRETS = 'kubernetes.objects=[{ kind: Secret, name: big, copies: 100, size: 1MB }]';

test('a profile takes each add-on, also one with the name of its own lease holder', () => {
  const { kubernetes } = cluster(`kubernetes.production={ addOns: [${AGENT_PRESETS.join()}] }`);
  const names = kubernetes!.agents.map(({ name }) => name);
  assert.deepEqual(names.slice(0, AGENT_PRESETS.length), AGENT_PRESETS);
  assert.equal(new Set(names).size, names.length);
});

test('an operator exits when it cannot renew its lease; longer times survive the stall', () => {
  const operator = '{ name: op, kind: deployment, lists: [secrets], leaderElection: {} }';
  const events = eventsOf(...STALL, `kubernetes.agents=[${operator}, flux]`);
  assert.ok(events.includes('exit agent/op/0 leader election lost'));
  assert.ok(events.includes('start agent/op/0'));
  assert.ok(!events.some((event) => event.startsWith('exit agent/flux')));
});

const installedBy = (...set: string[]) => {
  const { apiServer } = cluster(...set).kubernetes!;
  return { crds: apiServer.crds, webhooks: apiServer.webhooks.map(({ name }) => name) };
};

test('an add-on brings its CRDs and webhooks, unless the file or the profile has them', () => {
  const none = installedBy();
  const kyverno = installedBy('kubernetes.agents=[kyverno]');
  assert.deepEqual(kyverno.webhooks, ['kyverno-validating']);
  assert.notDeepEqual(kyverno.crds, none.crds);
  assert.deepEqual(installedBy('kubernetes.agents=[{ preset: kyverno, installs: false }]'), none);
  const own = 'kubernetes.kubeAPIServer.webhooks=[{ name: kyverno-validating, resources: [pods] }]';
  assert.deepEqual(installedBy('kubernetes.agents=[kyverno]', own), kyverno);
  const profile = 'kubernetes.production=light';
  assert.deepEqual(installedBy(profile, 'kubernetes.agents=[argocd]'), installedBy(profile));
  const listed = installedBy('kubernetes.production={ profile: light, addOns: [gatekeeper] }');
  assert.deepEqual(listed, {
    crds: installedBy(profile).crds,
    webhooks: ['gatekeeper-mutating', 'gatekeeper-validating'],
  });
});

test('a webhook for the kinds of an add-on needs such a kind', () => {
  const kind = 'kubernetes.crds=[{ name: certificates.cert-manager.io, kind: Certificate }]';
  const agents = 'kubernetes.agents=[cert-manager]';
  assert.deepEqual(installedBy(agents).webhooks, []);
  assert.deepEqual(installedBy(agents, kind).webhooks, ['cert-manager-validating']);
});

test('every add-on runs, and Kyverno is asked about new pods', () => {
  const churn = 'kubernetes.load=[{ name: c, churn: { pods: 1/s, replicas: 1 } }]';
  const all = `kubernetes.agents=[${AGENT_PRESETS}]`;
  const metric =
    'apiserver_admission_webhook_admission_duration_seconds{name="kyverno-validating"}';
  assert.ok(figure(metric, 'count > 0', churn, all) >= 10);
});

test('an agent that caches large Secrets is OOM-killed again after each restart', () => {
  const kills = (more: string) =>
    eventsOf(
      'horizon=30s',
      SECRETS,
      `kubernetes.agents=[{ name: op, kind: deployment, lists: [secrets], memoryLimit: 128MiB${more} }]`,
    ).filter((event) => event === 'exit agent/op/0 OOMKilled').length;
  assert.ok(kills('') >= 2);
  assert.equal(kills(', metadataOnly: [secrets]'), 0);
});

test('an agent writes at its rate, and once for each new pod', () => {
  const calls = 'apiserver_request_total{resource="customresources",verb=~"POST|PATCH"}';
  const atRate = 'kubernetes.agents=[{ name: a, writes: [{ rate: 1/s }] }]';
  assert.equal(figure(calls, 'count > 0', atRate), 19);
  const pods =
    'kubernetes.load=[{ name: p, start: 1s, create: { kind: Pod, name: p, copies: 6 } }]';
  assert.equal(figure(calls, 'count > 0', 'kubernetes.agents=[cilium]', pods), 6);
});

test('agents that restart list again, and a JSON list takes the API server longer', () => {
  const seconds = (more: string) =>
    figure(
      'apiserver_request_duration_seconds{verb="LIST",resource="roles"}',
      'max < 1m',
      'kubernetes.version="1.32"',
      'kubernetes.objects=[{ kind: Role, name: r, copies: 2000, size: 5KB }]',
      `kubernetes.agents=[{ name: a, lists: [roles], restartAt: 1s${more} }]`,
    );
  const protobuf = seconds('');
  assert.ok(protobuf > 0);
  assert.ok(seconds(', encoding: json') > 1.5 * protobuf);
});

test('a lost lease stops etcd and the API server in k3s, but not in RKE2', () => {
  const of = (name: string) => eventsOf(...STALL, `kubernetes.controlPlane.distribution=${name}`);
  const k3s = of('k3s');
  for (const event of ['killed etcd/0', 'apiserverKilled kube-apiserver/0', 'started etcd/0']) {
    assert.equal(k3s.filter((one) => one === event).length, 1, event);
  }
  const rke2 = of('rke2');
  assert.ok(rke2.includes('exit kube-controller-manager/0 leader election lost'));
  assert.ok(!rke2.includes('killed etcd/0'));
});

test('k3s exits on its own lease after 30 s, whatever the leader-elect flags say', () => {
  const long = '{ leader-elect-lease-duration: 120s, leader-elect-renew-deadline: 100s }';
  const after = (stall: string) =>
    eventsOf(
      'horizon=45s',
      `faults=[{ name: stall, at: 2s, stallDisk: etcd/0, for: ${stall} }]`,
      'kubernetes.controlPlane.distribution=k3s',
      `kubernetes.kubeScheduler.extraArgs=${long}`,
      `kubernetes.kubeControllerManager.extraArgs=${long}`,
    );
  assert.ok(!after('20s').includes('killed etcd/0'));
  const events = after('40s');
  assert.ok(events.includes('exit k3s/0 leader election lost'));
  assert.ok(events.includes('killed etcd/0'));
});

test('RKE2 encrypts at rest, unless the file says otherwise', () => {
  const of = (...set: string[]) =>
    cluster('kubernetes.controlPlane.distribution=rke2', ...set).kubernetes?.apiServer.encryption;
  assert.deepEqual([of(), of('kubernetes.kubeAPIServer.encryption=none')], ['aescbc', 'none']);
});

test('the startup probe of RKE2 does not kill a member that has no quorum', () => {
  const kills = (name: string) =>
    figure(
      'wavetank_probe_kills_total{container="etcd/0"}',
      'count > 0',
      'horizon=45s',
      'etcd.members=3',
      `kubernetes.controlPlane={ distribution: ${name}, replicas: 3 }`,
      'kubernetes.etcdPod.startupProbe={ failureThreshold: 1 }',
      'faults=[{ name: a, at: 1s, kill: etcd/1 }, { name: b, at: 1s, kill: etcd/2 }, { name: c, at: 2s, restart: etcd/0, graceful: false }]',
    );
  assert.ok(kills('kubeadm') > 0);
  assert.equal(kills('rke2'), 0);
});

const watches = (...set: string[]): number =>
  figure('apiserver_longrunning_requests', 'min > 0', 'horizon=2s', 'warmup=1s', ...set);

test('each copy of a workload mounts its own Secrets', () => {
  const of = (secrets: number) =>
    watches(
      `kubernetes.objects=[{ copies: 10, replicas: 4, template: { cpu: 1m, secrets: ${secrets} } }]`,
    );
  assert.equal(of(1) - of(0), 10 * 2);
});

test('the pods of a namespace spread, even with as many namespaces as nodes', () => {
  const of = (namespaces: number) =>
    watches(
      'kubernetes.nodeGroups.worker.count=12',
      `kubernetes.objects=[{ copies: 48, replicas: 2, namespaces: ${namespaces} }]`,
    );
  assert.equal(of(12), of(11));
});

test('an agent holds one watch per CRD, and does not cache the objects of other agents', () => {
  const of = (crds: string) =>
    watches(
      'kubernetes.crds=[{ name: c, count: 20 }]',
      `kubernetes.agents=[{ preset: cilium, installs: false, crds: ${crds} }]`,
    );
  // Its `lists` hold two kinds: the one that it writes, and the undeclared custom resources.
  assert.deepEqual([of('6') - of('2'), of('unlimited') - of('2')], [2 * 4, 2 * 18]);
  const isKilled = (owner: string) =>
    eventsOf(
      'kubernetes.agents=[cilium, { preset: flux, memoryLimit: 64MiB }]',
      `kubernetes.objects=[{ kind: CustomResource, copies: 50, size: 1MB, labels: { wavetank/agent: ${owner} } }]`,
    ).includes('exit agent/flux/0 OOMKilled');
  assert.deepEqual([isKilled('flux'), isKilled('cilium')], [true, false]);
});

test('Argo CD relists in pages of 500', () => {
  const lists = 'apiserver_request_total{verb="LIST",resource="roles"}';
  const roles = 'kubernetes.objects=[{ kind: Role, copies: 1200 }]';
  assert.equal(figure(lists, 'count > 0', roles, 'kubernetes.agents=[argocd]'), 3);
});

test('kubernetes.production adds lists, Jobs and EndpointSlice updates', () => {
  const set = ['kubernetes.production={ listsPerNode: 1/s }', 'kubernetes.production.agents=false'];
  for (const labels of [
    'verb="LIST",resource="secrets"',
    'verb="POST",resource="jobs"',
    'verb="PUT",resource="endpointslices"',
  ]) {
    assert.ok(figure(`apiserver_request_total{${labels}}`, 'count > 0', ...set) > 0, labels);
  }
});

test('kubernetes.production does not restart user-defined Deployments', () => {
  const created = (...set: string[]) =>
    figure(
      'apiserver_request_total{verb="POST",resource="pods"}',
      'count > 0',
      'horizon=20s',
      'kubernetes.production=true',
      ...set,
    );
  assert.equal(created('kubernetes.objects=[{ name: mine, replicas: 1 }]'), created());
});

test('a profile sets the sizes, and fields of the file override it', () => {
  const { kubernetes } = cluster(
    'kubernetes.production={ profile: heavy, podSize: 7KB }',
    'kubernetes.nodeGroups=[{ name: a, count: 1 }, { name: b, count: 1, objectSize: 10KB }]',
  );
  assert.deepEqual(
    kubernetes?.nodeGroups.map(({ objectBytes }) => objectBytes),
    [50_000, 10_000],
  );
  const apps = kubernetes?.objects.find(({ kind }) => kind === 'Deployment');
  assert.deepEqual([apps?.bytes, apps?.template?.bytes], [16_000, 7000]);
});

test('fields of the file override a preset, and the printed configuration reads back', () => {
  const scenario = cluster(
    'kubernetes.controlPlane.distribution=k3s',
    'etcd.extraArgs={ election-timeout: "3000" }',
    'kubernetes.production=true',
    'kubernetes.agents=[{ preset: argocd, encoding: protobuf }, istiod]',
  );
  assert.deepEqual(
    [scenario.etcd.heartbeatIntervalNs, scenario.etcd.electionTimeoutNs],
    [5e8, 3e9],
  );
  const argocd = scenario.kubernetes?.agents.filter(({ name }) => name === 'argocd');
  assert.deepEqual(
    argocd?.map(({ encoding }) => encoding),
    [undefined],
  );
  const again = scenarioOf(printConfig(scenario));
  assert.deepEqual(again.kubernetes, scenario.kubernetes);
});

test('production follows the node count, and --scale-workload does not scale it again', () => {
  const scenario = cluster('kubernetes.production=true', 'kubernetes.nodeGroups.worker.count=40');
  const apps = scenario.kubernetes?.objects.find(({ kind }) => kind === 'Deployment');
  assert.equal((apps?.copies ?? 0) * (apps?.replicas ?? 0), 40 * 25);
  assert.deepEqual(workloadSettings(scenario, 2), []);
});

test('reports invalid agent settings', () => {
  for (const [agents, code, path] of [
    ['[{ lists: [pods] }]', 'WT1003', '[0]'],
    ['[argocd, argocd]', 'WT1011', '[1].name'],
    ['[{ name: a, leaderElection: {} }]', 'WT1109', '[0].leaderElection'],
    ['[{ name: a, writes: [{ perPod: 1 }] }]', 'WT1109', '[0].writes[0].perPod'],
    ['[{ name: a, memoryLimit: 20MiB }]', 'WT1109', '[0].memoryLimit'],
  ] as const) {
    const { problems } = parseScenario(CLUSTER, {
      file: 'x.yaml',
      overrides: [`kubernetes.agents=${agents}`],
    });
    assertShape(problems, [{ code, path: `kubernetes.agents${path}` }]);
    record(problems[0].message);
  }
});

test('`production: heavy` selects the profile, also under an override of another field', () => {
  const built = (...set: string[]) => ({ ...cluster(...set), asked: undefined });
  assert.deepEqual(
    built('kubernetes.production=heavy', 'kubernetes.production.crds=7'),
    built('kubernetes.production={ profile: heavy, crds: 7 }'),
  );
  assert.deepEqual(
    built('kubernetes.production=light'),
    built('kubernetes.production={ profile: light }'),
  );
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
