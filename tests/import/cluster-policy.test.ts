/** Tests that imported scheduler, webhook, flow and priority settings keep their exact scope. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { featuresOf } from '../../models/apiserver/features.ts';
import { flowSchemas } from '../../models/apiserver/flow-control/bootstrap.ts';
import { profileOf } from '../../models/scheduler/framework/profile.ts';
import { filterNames } from '../../models/scheduler/framework/verdict.ts';
import type { ApiCall } from '../../spec/objects/index.ts';
import { resultOf } from '../support/result-of.ts';
import { container, deployment, importText, kindOf, list, node, scenarioOf } from './dumps.ts';

const test = suite('import: cluster policies');

function profileFrom(plugins: object) {
  const configuration = { kind: 'KubeSchedulerConfiguration', profiles: [{ plugins }] };
  const imported = importText(list([node('n'), configuration]));
  const { filters, weights, preempts } = profileOf(scenarioOf(imported).scheduler.profiles[0]);
  const off = filterNames.filter((_, i) => i > 0 && (filters & (1 << i)) === 0);
  return { off, weights, preempts, notes: imported.notes.map(({ message }) => message) };
}

test('re-enabling a score plugin sets its weight and keeps its filter', () => {
  const fit = { name: 'NodeResourcesFit' };
  const found = profileFrom({ score: { disabled: [fit], enabled: [{ ...fit, weight: 5 }] } });
  assert.equal([found.off, found.notes], [[], []]);
  assert.is(found.weights.NodeResourcesFit, 5);
  assert.is(found.weights.TaintToleration, 3);
});

test('disabling "*" turns off all plugins of an extension point except those re-enabled', () => {
  const all = [{ name: '*' }];
  const scores = profileFrom({ score: { disabled: all, enabled: [{ name: 'ImageLocality' }] } });
  assert.equal([scores.off, scores.notes, scores.preempts], [[], [], true]);
  const { ImageLocality, ...others } = scores.weights;
  assert.is(ImageLocality, 1);
  assert.equal([...new Set(Object.values(others))], [0]);
  const every = profileFrom({ multiPoint: { disabled: all, enabled: [{ name: 'NodeName' }] } });
  assert.not.ok(every.off.includes('NodeName'));
  assert.ok(every.off.includes('NodeResourcesFit'));
  assert.is(every.preempts, false);
});

test('skips unsupported scheduler plugin settings with a warning', () => {
  const found = profileFrom({
    filter: { disabled: [{ name: 'NodeAffinity' }, { name: 'NodePorts' }] },
    permit: { enabled: [{ name: 'Coscheduling' }] },
    score: { enabled: [{ name: 'Trimaran', weight: 2 }] },
  });
  assert.equal(found.off, ['NodePorts']);
  assert.equal(found.notes, [
    'scheduler plugin settings that are not modelled are skipped: plugins.permit',
    'a scheduler plugin that is not modelled is skipped: Trimaran',
    "a plugin's filter cannot be disabled separately from its score: the filter stays on: NodeAffinity",
  ]);
});

function webhooksFrom(rules: readonly object[], kind = 'ValidatingWebhookConfiguration') {
  const webhook = { kind, metadata: { name: 'w' }, webhooks: [{ name: 'w.example', rules }] };
  const imported = importText(list([node('n'), webhook]));
  const found = scenarioOf(imported).apiServer.webhooks;
  return {
    calls: found.map(({ resources, verbs }) => `${verbs}: ${resources}`),
    names: found.map(({ name }) => name),
    notes: imported.notes.map(({ message }) => message),
  };
}

test('an imported webhook matches only the groups, operations and resources in its rules', () => {
  const operations = ['CREATE', 'UPDATE'];
  const own = { apiGroups: ['cert-manager.io'], operations, resources: ['*/*'] };
  assert.equal(webhooksFrom([own]).calls, ['create,update: *.cert-manager.io']);
  const batch = { apiGroups: ['batch'], operations: ['*'], resources: ['*'] };
  assert.equal(webhooksFrom([batch]).calls, ['create,update,delete: jobs,cronjobs']);
  const pods = { apiGroups: [''], operations: ['DELETE'], resources: ['pods', 'pods/status'] };
  const all = { apiGroups: ['*'], operations: ['CREATE'], resources: ['*'] };
  const both = webhooksFrom([pods, all]);
  assert.equal(both.calls, ['delete: pods', 'create: *']);
  assert.equal(both.names, ['w.example', 'w.example-2']);
});

test('skips a webhook that matches no simulated request, with a warning', () => {
  const exec = { apiGroups: [''], operations: ['CONNECT'], resources: ['pods/exec'] };
  const proxy = { apiGroups: [''], operations: ['UPDATE'], resources: ['nodes/proxy'] };
  const reviews = { apiGroups: ['apps'], operations: ['*'], resources: ['controllerrevisions'] };
  for (const rule of [exec, proxy, reviews]) {
    const { calls, notes } = webhooksFrom([rule]);
    assert.equal(calls, []);
    assert.equal(notes, ['a webhook that matches nothing simulated is skipped: w.example']);
  }
});

test('a FlowSchema matches only if one rule has both the subject and the resource', () => {
  const subject = (name: string) => ({ kind: 'User', user: { name } });
  const rules = [
    {
      subjects: [subject('argocd')],
      resourceRules: [{ verbs: ['*'], apiGroups: ['argoproj.io'], resources: ['*'] }],
    },
    {
      subjects: [subject('viewer')],
      resourceRules: [{ verbs: ['list'], apiGroups: [''], resources: ['events'] }],
    },
  ];
  const spec = { priorityLevelConfiguration: { name: 'ops' }, matchingPrecedence: 500, rules };
  const metadata = { name: 'ops' };
  const idle = { kind: 'FlowSchema', metadata: { name: 'idle' }, spec: { ...spec, rules: [] } };
  const imported = importText(list([node('n'), { kind: 'FlowSchema', metadata, spec }, idle]));
  assert.equal([kindOf(imported, 'FlowSchema')?.used, imported.notes], [1, []]);
  const own = flowSchemas(scenarioOf(imported).apiServer.flowSchemas, featuresOf('1.35')).filter(
    ({ level, precedence }) => level === 'ops' && precedence === 500,
  );
  const someone = { groups: [], agent: '', authentication: 'x509' } as const;
  const isCaught = (name: string, verb: ApiCall['verb'], resource: ApiCall['resource']) =>
    own.some((s) => s.matchesUser({ ...someone, name }) && s.matchesCall({ verb, resource }));
  assert.ok(isCaught('argocd', 'get', 'applications.argoproj.io'));
  assert.not.ok(isCaught('argocd', 'get', 'applications.example.com'));
  assert.ok(isCaught('viewer', 'list', 'events'));
  assert.not.ok(isCaught('viewer', 'get', 'applications.argoproj.io'));
  assert.not.ok(isCaught('viewer', 'list', 'pods'));
  assert.not.ok(isCaught('argocd', 'list', 'events'));
});

const withSpec = (name: string, more: object) => {
  const made = deployment(name);
  const spec = { containers: [container], ...more };
  return { ...made, spec: { ...made.spec, template: { ...made.spec.template, spec } } };
};

test('pods have priority and preemption policy of their class, or of the default one', () => {
  const priorityClass = (name: string, value: number, more: object = {}) => ({
    kind: 'PriorityClass',
    metadata: { name },
    value,
    ...more,
  });
  const { objects } = scenarioOf(
    importText(
      list([
        withSpec('plain', {}),
        withSpec('polite', { priorityClassName: 'polite' }),
        withSpec('system', { priorityClassName: 'system-node-critical' }),
        withSpec('admitted', { priority: 0 }),
        priorityClass('polite', 5000, { preemptionPolicy: 'Never' }),
        priorityClass('standard', 1000, { globalDefault: true }),
      ]),
    ),
  );
  const specs = objects.flatMap(({ name, template }) =>
    template == null ? [] : [[name, template.spec.priority, template.spec.preemptionPolicy]],
  );
  assert.equal(specs, [
    ['plain', 1000, 'PreemptLowerPriority'],
    ['polite', 5000, 'Never'],
    ['system', 2_000_001_000, 'PreemptLowerPriority'],
    ['admitted', 0, 'PreemptLowerPriority'],
  ]);
});

test('Jobs that have ended or are suspended are left out with their pods, and counted', () => {
  const job = (name: string, spec: object, type = '', status = 'True') => ({
    kind: 'Job',
    metadata: { name, namespace: 'a' },
    spec: { ...spec, template: { spec: { restartPolicy: 'Never', containers: [container] } } },
    status: { conditions: type === '' ? [] : [{ type, status }] },
  });
  const left = {
    kind: 'Pod',
    metadata: {
      name: 'failed-x',
      namespace: 'a',
      ownerReferences: [{ kind: 'Job', name: 'failed', controller: true }],
    },
    spec: { nodeName: 'n', containers: [container] },
    status: { phase: 'Running' },
  };
  const imported = importText(
    list([
      node('n'),
      job('done', {}, 'Complete'),
      job('failed', {}, 'Failed'),
      job('waits', { suspend: true }, 'Suspended'),
      job('runs', {}, 'Failed', 'False'),
      left,
    ]),
  );
  assert.equal(
    scenarioOf(imported).objects.map(({ name }) => name),
    ['runs'],
  );
  assert.equal(kindOf(imported, 'Job')?.skipped, [
    { reason: 'it has ended', count: 2 },
    { reason: 'it is suspended', count: 1 },
  ]);
  assert.is(kindOf(imported, 'Pod')?.skipped[0].reason, 'its owner was skipped');
});

test('a CronJob keeps its period and its concurrencyPolicy', () => {
  const policies = ['Forbid', 'Replace', 'Allow', undefined];
  const jobTemplate = { spec: { template: { spec: { containers: [container] } } } };
  const items = policies.map((concurrencyPolicy, i) => ({
    kind: 'CronJob',
    metadata: { name: `c${i}`, namespace: `n${i}` },
    spec: { schedule: '@every 1h30m', concurrencyPolicy, jobTemplate },
  }));
  const { objects } = scenarioOf(importText(list(items)));
  assert.equal(
    objects.map(({ everyNs, concurrencyPolicy }) => [everyNs, concurrencyPolicy]),
    policies.map((policy) => [5400e9, policy ?? 'Allow']),
  );
});

test('an imported HPA scales only if its current metrics differ from the target', () => {
  const cpu = (field: string, averageUtilization: number) => [
    { type: 'Resource', resource: { name: 'cpu', [field]: { averageUtilization } } },
  ];
  const createdWith = (status: object) => {
    const scaleTargetRef = { kind: 'Deployment', name: 'web' };
    const spec = { scaleTargetRef, maxReplicas: 20, metrics: cpu('target', 30) };
    const metadata = { name: 'web', namespace: 'a' };
    const scaler = { kind: 'HorizontalPodAutoscaler', metadata, spec, status };
    const { yaml } = importText(list([node('n'), deployment('web'), scaler]));
    return resultOf(yaml ?? '', ['horizon=3m', 'warmup=0s']).timeline?.counts.created ?? 0;
  };
  // Two pods at twice the target utilization need two more pods.
  assert.is(createdWith({ currentMetrics: cpu('current', 60) }), 2);
  assert.is(createdWith({}), 0);
});

test('a priority level of type Exempt is exempt regardless of its name', () => {
  const metadata = { name: 'ours' };
  const rule = {
    subjects: [{ kind: 'Group', group: { name: 'ops' } }],
    resourceRules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }],
  };
  const { yaml } = importText(
    list([
      { kind: 'PriorityLevelConfiguration', metadata, spec: { type: 'Exempt' } },
      {
        kind: 'FlowSchema',
        metadata,
        spec: { priorityLevelConfiguration: metadata, rules: [rule] },
      },
    ]),
  );
  assert.match(yaml ?? '', 'priorityLevel: exempt');
});

test('warns about webhook selectors and about pods whose scheduler is missing', () => {
  const rules = [{ apiGroups: [''], operations: ['CREATE'], resources: ['pods'] }];
  const matchExpressions = [{ key: 'system', operator: 'DoesNotExist' }];
  const webhooks = [
    { name: 'some', rules, namespaceSelector: { matchLabels: { injection: 'on' } } },
    { name: 'most', rules, namespaceSelector: { matchExpressions }, objectSelector: {} },
  ];
  const spec = { schedulerName: 'batch', containers: [container] };
  const items = [
    { kind: 'MutatingWebhookConfiguration', webhooks },
    { kind: 'Pod', metadata: { name: 'p' }, spec },
  ];
  assert.equal(
    importText(list(items)).notes.map(({ message }) => message),
    [
      'new pods stay Pending because their scheduler is missing: batch',
      'no known namespace has the labels that the webhook selects: some',
    ],
  );
  const scheduler = { kind: 'KubeSchedulerConfiguration', profiles: [{ schedulerName: 'batch' }] };
  assert.equal(importText(list([items[1], scheduler])).notes, []);
});

test("imports a webhook's namespaces, subresources and declared latency", () => {
  const rules = (resource: string) => [
    { apiGroups: [''], operations: ['*'], resources: [resource] },
  ];
  const byName = (operator: string) => ({
    matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator, values: ['a'] }],
  });
  const webhooks = [
    { name: 'only', rules: rules('pods/*'), namespaceSelector: byName('In') },
    { name: 'except', rules: rules('pods'), namespaceSelector: byName('NotIn') },
    { name: 'labelled', rules: rules('pods'), objectSelector: { matchLabels: { x: 'y' } } },
  ];
  const metadata = { name: 'all', annotations: { 'wavetank/latency': '2ms' } };
  const imported = importText(
    list([{ kind: 'ValidatingWebhookConfiguration', metadata, webhooks }]),
  );
  const found = scenarioOf(imported).apiServer.webhooks;
  assert.equal(
    found.map((one) => [one.namespaces, one.exceptNamespaces, one.subresources]),
    [
      [['a'], undefined, true],
      [undefined, ['a'], undefined],
      [undefined, undefined, undefined],
    ],
  );
  assert.equal(found[0].latency, { kind: 'constant', value: 2e6 });
  assert.equal(found[2].objectSelector?.requirements, [
    { key: 'x', operator: 'In', values: ['y'] },
  ]);
});

test('a webhook gets an entry for each subresource, unless a wider rule covers it', () => {
  const entries = (resources: string[], scope?: string) => {
    const rules = [{ apiGroups: ['*'], operations: ['*'], resources, scope }];
    const webhooks = [{ name: 'guard', rules }];
    const imported = importText(list([{ kind: 'ValidatingWebhookConfiguration', webhooks }]));
    return scenarioOf(imported).apiServer.webhooks.map((one) =>
      [one.resources, one.subresources ? '*' : one.subresource, one.scope]
        .filter(Boolean)
        .join(' '),
    );
  };
  assert.equal(entries(['pods/binding', 'pods/eviction', 'pods/exec']), [
    'pods binding',
    'pods eviction',
  ]);
  assert.equal(entries(['*', '*/scale', 'deployments/scale']), ['*', '* scale']);
  assert.equal(entries(['*/*', 'pods', 'pods/status']), ['* *']);
  assert.equal(entries(['pods', 'nodes'], 'Cluster'), ['nodes']);
  assert.equal(entries(['*', 'pods'], 'Namespaced'), ['* Namespaced']);
});

test('a Job with a parallelism of 0 makes no pods', () => {
  const spec = { parallelism: 0, template: { spec: { containers: [container] } } };
  const imported = importText(list([{ kind: 'Job', metadata: { name: 'j' }, spec }]));
  assert.equal(kindOf(imported, 'Job')?.skipped, [{ reason: 'it is suspended', count: 1 }]);
});

test('terminating and surge pods do not shift the node assignments of other pods', () => {
  const podOf = (owner: string, nodeName: string, more: object = {}) => {
    const ownerReferences = [{ kind: 'ReplicaSet', name: `${owner}-h`, controller: true }];
    const labels = { 'pod-template-hash': 'h' };
    const metadata = { name: owner + nodeName, namespace: 'a', labels, ownerReferences, ...more };
    return { kind: 'Pod', metadata, spec: { containers: [container], nodeName } };
  };
  const { yaml } = importText(
    list([
      ...[...'abcdefg'].map((name) => node(name)),
      deployment('u'),
      deployment('v'),
      podOf('u', 'a', { deletionTimestamp: '2026-03-01T12:00:00Z' }),
      ...[...'bcd'].map((name) => podOf('u', name)),
      ...[...'efg'].map((name) => podOf('v', name)),
    ]),
  );
  // Two Deployments have two replicas each.
  assert.match(yaml ?? '', 'nodes: [ b, c, e, f ]');
});

test('warns about a FlowSchema limited to namespaced or to cluster-scoped requests', () => {
  const warningsOf = (rule: object) => {
    const resourceRules = [{ verbs: ['list'], apiGroups: [''], resources: ['pods'], ...rule }];
    const rules = [{ subjects: [{ user: { name: 'u' } }], resourceRules }];
    const spec = { priorityLevelConfiguration: { name: 'workload-low' }, rules };
    return importText(list([{ kind: 'FlowSchema', metadata: { name: 's' }, spec }])).notes.length;
  };
  assert.is(warningsOf({ namespaces: ['*'], clusterScope: true }), 0);
  assert.is(warningsOf({ namespaces: ['*'] }), 1);
  assert.is(warningsOf({ namespaces: ['*'], verbs: ['create'] }), 0);
  assert.is(warningsOf({ clusterScope: true }), 1);
  assert.is(warningsOf({ clusterScope: true, resources: ['nodes'] }), 0);
});

test.run();
