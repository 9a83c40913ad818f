/** Gates pull requests against the manifests of a small cluster. */
import * as assert from 'node:assert/strict';
import { join } from 'node:path';
import { answerText, closingText, notesText } from '../cli/answer-text.ts';
import { call, temporaryFolder } from '../cli/support.ts';
import { twoLevelSuite } from '../support/level.ts';
import { above, assertShape, including, type Shape } from '../support/shape.ts';
import { shareRuns } from '../support/shared-runs.ts';
import { wordingOf } from '../support/wording.ts';
import { fileNamed, findingsOf, type GateFindings } from './findings.ts';
import {
  collector,
  type Files,
  flowSchema,
  inStore,
  kubeadm,
  nodes,
  outside,
  web,
  webhook,
  workload,
  write,
  yaml,
} from './repository.ts';

const test = twoLevelSuite('gate: pull requests', {
  fullOnly: ['exits '],
  except: [
    'a new image',
    'a low rate limit',
    'fills after the run',
    'a FlowSchema that rejects',
    'a slow webhook',
    'a DaemonSet that leaves no room',
    'cannot be read',
  ],
});
shareRuns(test);
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
test.after(remove);
const base = write(join(folder, 'base'));
const budget = (spec: object) =>
  inStore('policy/v1', 'PodDisruptionBudget', {
    spec: { selector: { matchLabels: { app: 'web' } }, ...spec },
  });
const quota = (pods: string) => inStore('v1', 'ResourceQuota', { spec: { hard: { pods } } });
const kubelet = (fields: object) =>
  yaml({ apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration', ...fields });
const agent = (cpu: string) =>
  yaml(workload('DaemonSet', 'agent', {}, { priorityClassName: 'system-node-critical' }, cpu));
const claim = { metadata: { name: 'data' }, spec: { resources: { requests: { storage: '1Gi' } } } };
const volumes = [{ name: 'key', secret: { secretName: 'external' } }];
const database = yaml(
  workload('StatefulSet', 'db', { replicas: 2, volumeClaimTemplates: [claim] }, { volumes }),
);
const slowManager = kubeadm({ manager: { 'kube-api-qps': '3', 'kube-api-burst': '3' } });
const leaseCondition = { matchConditions: [{ name: 'no-leases', expression: 'true' }] };

const NO_ROOM = { facts: { kind: 'headroom', of: 'cpu', quota: '', after: above(1) } } as const;
const rolledOut = (object: string, file: string): Shape<GateFindings> => ({
  changes: [
    {
      object,
      file: fileNamed(file),
      action: 'added',
      ways: including({ kind: 'rollout' }, { kind: 'restart' }, { kind: 'loss' }),
    },
  ],
});

const CASES: [name: string, files: Files, code: number, expected: Shape<GateFindings>][] = [
  [
    'a new image',
    { 'web.yaml': web().replace('web:1', 'web:2') },
    0,
    {
      changes: [{ file: fileNamed('web.yaml') }],
      ways: ['rollout', 'restart', 'drain', 'loss'],
      effects: ['image registry.test/web:1 → registry.test/web:2'],
    },
  ],
  [
    'five times the replicas',
    { 'web.yaml': web({ replicas: 40 }) },
    0,
    { effects: ['replicas 8 → 40'] },
  ],
  [
    'a Deployment whose pods queue for a while',
    { 'many.yaml': yaml(workload('Deployment', 'many', { replicas: 400 }, {}, '10m')) },
    0,
    rolledOut('Deployment store/many', 'many.yaml'),
  ],
  [
    'a StatefulSet with volumes and a Secret from elsewhere',
    { 'db.yaml': database },
    0,
    rolledOut('StatefulSet store/db', 'db.yaml'),
  ],
  [
    'a removed workload',
    { 'web.yaml': null },
    0,
    { changes: [{ object: 'Deployment store/web', action: 'removed' }] },
  ],
  [
    'a small DaemonSet',
    { 'agent.yaml': agent('50m') },
    0,
    rolledOut('DaemonSet store/agent', 'agent.yaml'),
  ],
  [
    'a DaemonSet that may list all pods, on few nodes',
    { 'c.yaml': collector() },
    0,
    { ways: including('bound-client') },
  ],
  [
    'a higher rate limit',
    { 'kubeadm.yaml': kubeadm({ manager: { 'kube-api-qps': '200' } }) },
    0,
    { effects: including('kube-controller-manager --kube-api-qps 40 → 200') },
  ],
  [
    'one more node',
    { 'nodes.yaml': nodes(3, 7) },
    0,
    { changes: [{ object: 'Node worker6', action: 'added' }] },
  ],
  [
    'a longer election timeout',
    { 'kubeadm.yaml': kubeadm({ etcd: { 'election-timeout': '3000' } }) },
    0,
    { ways: ['standard', 'crash', 'stall'] },
  ],
  [
    'a webhook on pods that fails closed',
    { 'hook.yaml': webhook(outside('kube-system')) },
    0,
    {
      ways: ['calls', 'outage', 'refusal'],
      assumptions: including((text) => text.includes('guard.test')),
      cautions: including({
        code: 'risky-change',
        message: (text) => /guard\.test.*kube-system/.test(text),
      }),
    },
  ],
  [
    'a FlowSchema with enough seats',
    { 'apf.yaml': flowSchema('system:serviceaccounts:batch', 20) },
    0,
    {
      changes: including({ object: 'FlowSchema slow', action: 'added', ways: [{ kind: 'calls' }] }),
    },
  ],
  [
    'a disruption budget that allows a drain',
    { 'pdb.yaml': budget({ maxUnavailable: 2 }) },
    0,
    { ways: ['drain'] },
  ],
  [
    'a generous ResourceQuota',
    { 'quota.yaml': quota('30') },
    0,
    { changes: [{ role: 'cleared' }], unjudged: [] },
  ],
  [
    'a low rate limit',
    { 'kubeadm.yaml': slowManager },
    99,
    {
      accused: ['kubeadm.yaml'],
      effects: including('kube-controller-manager --kube-api-qps 40 → 3; --kube-api-burst 50 → 3'),
      harm: { causes: including({ kind: 'rate-limit' }) },
    },
  ],
  [
    'an etcd quota that fills during the run',
    { 'kubeadm.yaml': kubeadm({ etcd: { 'quota-backend-bytes': '3000000' } }) },
    99,
    { accused: ['kubeadm.yaml'], harm: { signal: { kind: 'etcd', reason: 'noSpace' } } },
  ],
  [
    'an etcd quota that fills after the run',
    { 'kubeadm.yaml': kubeadm({ etcd: { 'quota-backend-bytes': '25000000' } }) },
    99,
    {
      accused: ['kubeadm.yaml'],
      harm: { facts: { of: 'etcd', store: { full: { limit: { bytes: 25e6 } } } } },
    },
  ],
  [
    'a FlowSchema that rejects the controllers',
    { 'apf.yaml': flowSchema('system:serviceaccounts', 0) },
    99,
    { accused: ['apf.yaml'], harm: { causes: including({ kind: 'priority-level' }) } },
  ],
  [
    'a webhook on all writes that fails closed',
    { 'hook.yaml': webhook({}, ['*/*']) },
    99,
    { accused: ['hook.yaml'], harm: { exercise: 'outage', signal: { kind: 'leaders' } } },
  ],
  [
    'a webhook that covers the Leases of nodes',
    { 'hook.yaml': webhook(outside('kube-system'), ['leases']) },
    99,
    { harms: including({ exercise: 'outage', signal: { kind: 'nodes', reason: 'notReady' } }) },
  ],
  [
    'a slow webhook',
    {
      'hook.yaml': webhook({ failurePolicy: 'Ignore' }, ['pods'], {
        annotations: { 'wavetank/latency': '400ms' },
      }),
    },
    99,
    {
      accused: ['hook.yaml'],
      harm: { facts: { kind: 'figure' }, causes: including({ kind: 'webhook' }) },
    },
  ],
  [
    'a DaemonSet that leaves no room',
    { 'agent.yaml': agent('3900m') },
    99,
    {
      accused: ['agent.yaml'],
      changes: [{ object: 'DaemonSet store/agent' }],
      harms: including(NO_ROOM),
    },
  ],
  [
    'more replicas than fit',
    { 'web.yaml': web({ replicas: 150 }) },
    99,
    { accused: ['web.yaml'], harms: including(NO_ROOM) },
  ],
  [
    'a mistyped node selector',
    { 'web.yaml': web({}, { nodeSelector: { pol: 'general' } }) },
    99,
    { accused: ['web.yaml'], harm: { facts: { of: 'pending', before: 0, after: 8 } } },
  ],
  [
    'a rollout that a full ResourceQuota blocks',
    {
      'quota.yaml': quota('8'),
      'web.yaml': web({ strategy: { rollingUpdate: { maxUnavailable: 0 } } }),
    },
    99,
    { harms: including({ exercise: 'rollout', facts: { lostKind: 'rollouts' } }) },
  ],
  [
    'too few pods per node',
    { 'kubelet.yaml': kubelet({ maxPods: 4 }) },
    99,
    { accused: ['kubelet.yaml'], effects: including((text) => text.includes('maxPods')) },
  ],
  [
    'a ResourceQuota below the running pods',
    { 'quota.yaml': quota('6') },
    99,
    { accused: ['quota.yaml'], harms: including({ facts: { of: 'pods', quota: 'store/web' } }) },
  ],
  [
    'a disruption budget that blocks drains',
    { 'pdb.yaml': budget({ maxUnavailable: 0 }) },
    99,
    {
      accused: ['pdb.yaml'],
      ways: ['drain'],
      harm: { exercise: 'drain', facts: { obstacle: { kind: 'budget' } } },
    },
  ],
  [
    'one control-plane host instead of three',
    { 'nodes.yaml': nodes(1) },
    99,
    { accused: ['nodes.yaml'], harm: { facts: { measure: 'spare', before: 1, after: 0 } } },
  ],
  [
    'a flag value that cannot be read',
    { 'kubeadm.yaml': kubeadm({ etcd: { 'quota-backend-bytes': '4Gi' } }) },
    98,
    { unread: [{ code: 'rejected', file: fileNamed('kubeadm.yaml') }] },
  ],
  [
    'a webhook whose conditions may skip Leases',
    { 'hook.yaml': webhook(leaseCondition, ['leases']) },
    98,
    { note: { code: 'selector' } },
  ],
  [
    'one harmful change among four',
    {
      'kubeadm.yaml': slowManager,
      'web.yaml': web({ replicas: 9 }),
      'agent.yaml': agent('50m'),
      'quota.yaml': quota('99'),
    },
    99,
    {
      accused: ['kubeadm.yaml'],
      changes: [
        { object: 'ClusterConfiguration', role: 'guilty' },
        ...Array(3).fill({ role: 'cleared' }),
      ],
      reruns: above(0),
    },
  ],
];

for (const [index, [name, files, code, expected]] of CASES.entries()) {
  test(`exits ${code} for ${name}`, async () => {
    const head = write(join(folder, `change-${index}`), files);
    const printed = await call(['gate', head, '--baseline', base, '--seeds', '1']);
    assert.equal(printed.code, code, printed.out + printed.err);
    record(answerText(printed), closingText(printed), ...notesText(printed));
    assertShape(findingsOf(printed), expected);
  });
}

test('the wording matches its snapshot', assertSnapshot);

test.run();
