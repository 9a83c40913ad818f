import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { ObjectSetScenario } from '../../spec/scenario/index.ts';
import { type ClusterImport, importCluster } from '../../src/import/dump/import-cluster.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

const test = suite('import: pods and their placement');

const importItems = (items: readonly object[]): ClusterImport =>
  importCluster([{ name: 'dump', chunks: [JSON.stringify({ kind: 'List', items })] }], {
    name: 'x',
    description: '',
    partial: false,
  });

function clusterOf({ yaml, notes }: ClusterImport) {
  const { scenario, problems } = parseScenario(yaml ?? '', { file: 'x.yaml' });
  assert.equal(problems, [], JSON.stringify(notes));
  if (scenario === null || scenario.kubernetes === null) throw new Error('no Kubernetes');
  return scenario.kubernetes;
}

const setsOf = (items: readonly object[], kind: string): readonly ObjectSetScenario[] =>
  clusterOf(importItems(items)).objects.filter((set) => set.kind === kind);

const node = (name: string, labels: object = {}) => ({
  kind: 'Node',
  metadata: { name, labels },
  status: { capacity: { cpu: '4', memory: '16Gi', pods: '110' } },
});
const containers = (cpu: string) => [
  { name: 'app', image: 'app:1', resources: { requests: { cpu } } },
];
const deployment = (name: string, labels: object = { app: name }, more: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    template: { metadata: { labels }, spec: { containers: containers('100m'), ...more } },
  },
});
const ownedPod = (name: string, cpu: string, kind: string, owner: string) => ({
  kind: 'Pod',
  metadata: { name, ownerReferences: [{ kind, name: owner, controller: true }] },
  spec: { nodeName: 'n', containers: containers(cpu) },
  status: { phase: 'Running' },
});

test('pods of one custom owner keep their own sizes', () => {
  const pods = setsOf(
    [
      node('n'),
      ownedPod('etl-a', '100m', 'Workflow', 'etl'),
      ownedPod('etl-b', '2', 'Workflow', 'etl'),
      ownedPod('etl-c', '100m', 'Workflow', 'etl'),
    ],
    'Pod',
  );
  assert.equal(
    pods.map(({ name, copies, template }) => [name, copies, template?.spec.requests.cpuMilli]),
    [
      ['etl-2', 2, 100],
      ['etl', 1, 2000],
    ],
  );
});

test('pods owned by a pod, such as Spark executors, keep their own spec', () => {
  const { metadata, ...driver } = ownedPod('driver', '1', '', '');
  const pods = setsOf(
    [
      node('n'),
      { ...driver, metadata: { name: metadata.name } },
      ownedPod('exec-1', '2', 'Pod', 'driver'),
    ],
    'Pod',
  );
  assert.equal(
    pods.map(({ copies, template }) => [copies, template?.spec.requests.cpuMilli]),
    [
      [1, 1000],
      [1, 2000],
    ],
  );
});

test('generated pod names do not collide with other objects', () => {
  const pods = ['a', 'b', 'c'].map((name) => ownedPod(`etl-${name}`, '1', 'Workflow', 'etl'));
  const single = { ...pods[0], metadata: { name: 'etl-2' }, spec: { containers: containers('2') } };
  const sets = setsOf([node('n'), ...pods, single], 'Pod');
  // Under the name `etl`, the third copy would collide with the existing pod etl-2.
  assert.equal(sets.map(({ name, copies }) => `${name} ${copies}`).sort(), ['etl-2 1', 'etl-3 3']);
});

test('keeps the region labels of nodes', () => {
  const region = 'topology.kubernetes.io/region';
  const before = 'failure-domain.beta.kubernetes.io/region';
  const nodes = [node('n', { [region]: 'eu', [before]: 'eu', 'kubernetes.io/hostname': 'n' })];
  assert.equal(clusterOf(importItems(nodes)).nodeGroups[0].labels, { [region]: 'eu' });
  const asking = deployment('web', {}, { nodeSelector: { [before]: 'eu' } });
  const { nodeGroups } = clusterOf(importItems([...nodes, asking]));
  assert.equal(nodeGroups[0].labels, { [region]: 'eu', [before]: 'eu' });
});

test('hostname selectors are rewritten to the node name', () => {
  const host = 'kubernetes.io/hostname';
  const values = ['ip-1', 'other'];
  const terms = [{ matchExpressions: [{ key: host, operator: 'In', values }] }];
  const required = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms } };
  const [one, two] = setsOf(
    [
      node('ip-1.internal', { [host]: 'ip-1' }),
      deployment('one', {}, { nodeSelector: { [host]: 'ip-1' } }),
      deployment('two', {}, { affinity: { nodeAffinity: required } }),
    ],
    'Deployment',
  );
  assert.equal(one.template?.spec.nodeSelector, { [host]: 'ip-1.internal' });
  assert.equal(two.template?.spec.affinity?.nodeRequired?.[0].matchExpressions, [
    { key: host, operator: 'In', values: ['ip-1.internal', 'other'] },
  ]);
});

test('objects and references without a namespace use `default`', () => {
  const autoscaler = (namespace: object) => ({
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'web', ...namespace },
    spec: { scaleTargetRef: { kind: 'Deployment', name: 'web' }, maxReplicas: 3 },
  });
  for (const namespace of [{}, { namespace: 'default' }]) {
    const imported = importItems([node('n'), deployment('web'), autoscaler(namespace)]);
    assert.equal(imported.notes, []);
    const [set] = clusterOf(imported).objects.filter(({ hpa }) => hpa !== null);
    assert.equal([set.namespace, set.hpa?.target.name], ['default', 'web']);
  }
  const secret = (metadata: object) => ({ kind: 'Secret', metadata });
  const secrets = [secret({ name: 'a' }), secret({ name: 'b', namespace: 'default' })];
  assert.equal(
    setsOf([node('n'), ...secrets], 'Secret').map(({ copies }) => copies),
    [2],
  );
});

const budget = (selector: object | undefined) => ({
  kind: 'PodDisruptionBudget',
  metadata: { name: 'budget' },
  spec: { minAvailable: 1, selector },
});
const expression = (key: string, operator: string, ...values: readonly string[]) => ({
  matchExpressions: [{ key, operator, values }],
});

test('PDB matchExpressions are converted to labels that select the same pods', () => {
  const pods = [
    node('n'),
    deployment('db', { app: 'db', tier: 'back' }),
    deployment('cache', { app: 'cache', tier: 'back' }),
    deployment('web', { app: 'web', tier: 'front' }),
  ];
  const selectorFor = (selector: object | undefined) =>
    setsOf([...pods, budget(selector)], 'PodDisruptionBudget').map((set) => set.selector);
  assert.equal(selectorFor(expression('app', 'In', 'db')), [{ app: 'db' }]);
  assert.equal(selectorFor(expression('app', 'In', 'db', 'cache')), [{ tier: 'back' }]);
  assert.equal(selectorFor(expression('app', 'NotIn', 'db', 'cache')), [
    { app: 'web', tier: 'front' },
  ]);
  assert.equal(selectorFor(expression('app', 'Exists')), [{}], 'all of the namespace');
  assert.equal(selectorFor({}), [{}], 'the same');
  assert.equal(selectorFor(undefined), [{ 'wavetank/none': 'none' }], 'none');
  // db and web share no label value, so no matchLabels selects only those two.
  assert.equal(selectorFor(expression('app', 'In', 'db', 'web')), []);
  const { notes } = importItems([...pods, budget(expression('app', 'In', 'db', 'web'))]);
  assert.equal(
    notes.map(({ where, message }) => `${where}: ${message}`),
    [
      'object 5 (PodDisruptionBudget default/budget): ' +
        'a budget whose pods cannot be distinguished by labels',
    ],
  );
});

/** A pod of the Deployment `web`, with a container for each amount of CPU. */
const webPod = (name: string, ...cpus: string[]) => ({
  kind: 'Pod',
  metadata: {
    name,
    labels: { app: 'web', 'pod-template-hash': '7d9f' },
    ownerReferences: [{ kind: 'ReplicaSet', name: 'web-7d9f', controller: true }],
  },
  spec: {
    nodeName: 'n',
    containers: cpus.map((cpu, i) => ({ ...containers(cpu)[0], name: i === 0 ? 'app' : 'proxy' })),
  },
});

test('pods are matched to their Deployment even if the dump has no ReplicaSets', () => {
  const imported = importItems([node('n'), webPod('web-7d9f-a', '100m'), deployment('web')]);
  assert.equal(
    clusterOf(imported).objects.map(({ kind, nodes }) => [kind, nodes]),
    [['Deployment', ['n']]],
  );
  assert.equal(imported.notes, []);
});

test('sidecars injected into most pods of a workload count towards its requests', () => {
  const requested = (...pods: object[]) => {
    const imported = importItems([node('n'), ...pods, deployment('web')]);
    const [{ template }] = clusterOf(imported).objects;
    return [template?.spec.requests.cpuMilli, imported.notes.length];
  };
  const [plain, meshed] = [['100m'], ['100m', '500m']];
  const pods = (...all: string[][]) => all.map((cpus, i) => webPod(`web-${i}`, ...cpus));
  assert.equal(requested(...pods(plain, meshed, meshed)), [600, 1]);
  assert.equal(requested(...pods(meshed, plain, plain)), [100, 0]);
  assert.equal(requested(...pods(['0.1'])), [100, 0]);
});

test('an imported Job runs only its remaining completions', () => {
  const { spec } = deployment('x');
  const job = { kind: 'Job', metadata: { name: 'x' }, status: { succeeded: 998 } };
  const [set] = setsOf([{ ...job, spec: { ...spec, completions: 1000 } }], 'Job');
  assert.is(set.completions, 2);
});

test('a custom resource with a built-in kind name stays a custom resource', () => {
  const custom = (apiVersion: string, kind: string) => ({
    apiVersion,
    kind,
    metadata: { name: 'x', namespace: 'a' },
  });
  const owner = { apiVersion: 'batch.volcano.sh/v1alpha1', kind: 'Job', name: 'x' };
  const pod = (name: string, cpu: string) => ({
    ...ownedPod(name, cpu, '', ''),
    metadata: { name, namespace: 'a', ownerReferences: [{ ...owner, controller: true }] },
  });
  const imported = importItems([
    node('n'),
    custom('serving.knative.dev/v1', 'Service'),
    custom('longhorn.io/v1beta2', 'Node'),
    custom(owner.apiVersion, owner.kind),
    pod('x-master-0', '1'),
    pod('x-worker-0', '2'),
  ]);
  assert.equal(
    imported.kinds.map(({ kind, used }) => `${kind} ${used}`),
    [
      'Job.batch.volcano.sh 1',
      'Node 1',
      'Node.longhorn.io 1',
      'Pod 2',
      'Service.serving.knative.dev 1',
    ],
  );
  assert.equal(
    clusterOf(imported).objects.map(
      ({ kind, template }) => template?.spec.requests.cpuMilli ?? kind,
    ),
    [1000, 2000, 'CustomResource', 'CustomResource', 'CustomResource'],
  );
});

test('keeps the sleep time of a preStop hook and drops its command', () => {
  const preStop = { exec: { command: ['sh', '-c', 'deregister --key secret; sleep 20'] } };
  const hooked = [{ ...containers('100m')[0], lifecycle: { preStop } }];
  const items = [node('n'), deployment('web', { app: 'web' }, { containers: hooked })];
  assert.not.match(importItems(items).yaml ?? '', 'deregister');
  const [{ template }] = setsOf(items, 'Deployment');
  assert.is(template?.spec.containers[0].behaviour.stopsAfterNs, 21e9);
});

test('a PDB of all pods is kept if a workload in another namespace has its name', () => {
  const namesake = { ...deployment('budget'), metadata: { name: 'budget', namespace: 'other' } };
  const items = [node('n'), deployment('db'), deployment('web'), namesake, budget({})];
  assert.equal(
    setsOf(items, 'PodDisruptionBudget').map((set) => set.selector),
    [{}],
  );
});

test.run();
