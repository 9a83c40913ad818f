/** The state of each changed file, and the answer for several clusters. */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { findProgram } from '../../src/compare/repository/files/programs.ts';
import { answerText, closingText } from '../cli/answer-text.ts';
import { call } from '../cli/support.ts';
import { errorsOf } from '../cli/typed-answers.ts';
import { fileNamed, findingsOf, type GateFindings } from '../gate/findings.ts';
import { inStore, kubeadm, nodes, web, yaml } from '../gate/repository.ts';
import { assertNames } from '../support/names.ts';
import { assertShape, including, type Shape } from '../support/shape.ts';
import { shareRuns } from '../support/shared-runs.ts';
import { wordingOf } from '../support/wording.ts';
import { LAYOUTS } from './layouts.ts';
import { chart, deployment, object, release } from './objects.ts';
import { gate, git, put, repositories, withPath } from './support.ts';

const test = suite('repository: answers');
shareRuns(test);
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { folder, repository, toolTest } = repositories(test);
const SMALL = { 'nodes.yaml': nodes(1, 2), 'web.yaml': deployment() };
const SLOW = kubeadm({ manager: { 'kube-api-qps': '1', 'kube-api-burst': '1' } });
const remote = (values: object) =>
  release({ values }, { sourceRef: { kind: 'HelmRepository', name: 'x' } });

const embedding = (config: string) => object('v1', 'ConfigMap', 'a', { data: { config } });

async function expect(
  top: string,
  code: number,
  expected: Shape<GateFindings>,
  ...words: string[]
) {
  const found = await gate(top, ...words);
  assert.equal(found.code, code, found.text);
  record(answerText(found.printed).replaceAll(`${top}/`, ''), closingText(found.printed));
  assertShape(findingsOf(found.printed), expected);
  return found.text;
}

test('puts each changed file into one state', async () => {
  const secret = (a: string) => inStore('v1', 'Secret', { stringData: { a } });
  const top = repository(
    { ...SMALL, 's.yaml': secret('a') },
    {
      'web.yaml': deployment(3),
      's.yaml': `# A comment.\n${secret('a')}`,
      'main.tf': 'x',
      'old/a.yaml': deployment(900, 'a'),
      'README.md': 'x',
      'main.go': 'x',
    },
  );
  const text = await expect(
    top,
    0,
    {
      changes: [{ role: 'cleared' }],
      files: {
        judged: [fileNamed('web.yaml')],
        withoutEffect: [fileNamed('s.yaml')],
        unjudged: [fileNamed('main.tf')],
        leftOut: [fileNamed('old/a.yaml')],
        docsAndCode: 2,
      },
    },
    '--details',
    '--exclude',
    'old',
  );
  assert.match(text, /web.yaml: .* s.yaml: .* main.tf: .* old\/a.yaml: /);
  assert.doesNotMatch(text, /README|main.go/);
});

for (const [name, before, after, reason, ...keys] of [
  ['new.yaml', null, remote({}), 'render-unsupported'],
  [
    'r.yaml',
    remote({ count: 2, key: 'hunter2', password: 1234 }),
    remote({ count: 5000, key: 'hunter3', password: 1235 }),
    'render-unsupported',
    'values.count 2 → 5000',
    'values.key',
    'values.password',
  ],
  ['talos.yaml.j2', 'qps: 50', 'qps: {{ one }}', 'template'],
  ['t.yaml', null, deployment('X').replace('X', '{{ count }}'), 'template'],
  ['db.yaml', null, object('db.test/v1', 'Database', 'a', {}), 'operator'],
  ['s.yaml', null, object('v1', 'Secret', 'a', { sops: { mac: 'x' } }), 'encrypted'],
  ['p.yaml', null, object('node.k8s.io/v1', 'RuntimeClass', 'a', {}), 'not-modelled'],
  ['c.yaml', embedding(kubeadm()), embedding(SLOW), 'unread-field', 'data'],
  [
    '.deploy/kustomization.yaml',
    'resources: [https://git.test/1]',
    'resources: [https://git.test/2]',
    'render-unsupported',
  ],
  ['out', null, { link: '../r0' }, 'render-unsupported'],
] as const) {
  test(`neither passes nor ticks ${name} (${reason})`, async () => {
    const top = repository({ ...SMALL, [name]: before }, { [name]: after });
    const text = await expect(top, 0, {
      changes: [],
      unjudged: [{ code: reason, file: fileNamed(name) }],
    });
    assert.doesNotMatch(text, / pass\b|hunter|123[45]/);
    for (const key of keys) assert.ok(text.includes(key), text);
    await expect(
      top,
      98,
      { changes: [], unread: [] },
      '--strict',
      '--junit',
      join(folder, 'a.xml'),
    );
    assert.ok(readFileSync(join(folder, 'a.xml'), 'utf8').includes(` name="${top}/${name}`));
  });
}

for (const [apiVersion, kind] of [
  ['admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy'],
  ['apiregistration.k8s.io/v1', 'APIService'],
  ['kyverno.io/v1', 'ClusterPolicy'],
  ['constraints.gatekeeper.sh/v1beta1', 'K8sRequiredLabels'],
]) {
  test(`a new ${kind} is inconclusive, unless it is excluded or removed`, async () => {
    const policy = { 'p.yaml': object(apiVersion, kind, 'a', {}) };
    const top = repository(SMALL, policy);
    await expect(top, 98, { unjudged: [{ file: fileNamed('p.yaml'), verdict: 'inconclusive' }] });
    await expect(top, 0, { unjudged: [] }, '--exclude', 'p.yaml');
    await expect(repository({ ...SMALL, ...policy }, { 'p.yaml': null }), 0, { unread: [] });
  });
}

const nodePort = (port: number): string =>
  object('v1', 'Service', 'a', {
    spec: { type: 'NodePort', ports: [{ port: 80, nodePort: port }] },
  });

for (const [what, change] of [
  ['a node port outside the range', { 's.yaml': nodePort(8080) }],
  [
    'a flag out of range',
    { 'k.yaml': kubeadm({ manager: { 'max-endpoints-per-slice': '2000' } }) },
  ],
] as const) {
  test(`fails ${what}`, async () => {
    await expect(repository(SMALL, change), 99, {
      unread: [{ code: 'rejected', verdict: 'fail' }],
    });
  });
}

test('docs and source code pass --strict', async () => {
  await expect(
    repository(SMALL, { 'README.md': 'x', '.github/workflows/ci.yml': 'on: push' }),
    0,
    { changes: [], unjudged: [], files: { docsAndCode: 2 } },
    '--strict',
  );
});

test('gives no tick to an object that the import rejects on both sides', async () => {
  const [before, after] = ['1', '400'].map((cpu) => ({
    'web.yaml': web({ replicas: 'hunter2' }, {}, cpu),
  }));
  assert.doesNotMatch(
    await expect(repository(before, after), 98, { changes: [], unread: [{ code: 'rejected' }] }),
    / pass\b|hunter/,
  );
});

test("follows a link, past other tools' manifest.json and experiment.yaml", async () => {
  const top = repository(
    {
      'cluster/nodes.yaml': nodes(1, 2),
      'cluster/manifest.json': '{}',
      'cluster/experiment.yaml': object('argoproj.io/v1alpha1', 'Experiment', 'a', {}),
      'cluster/shared': { link: '../shared' },
      'shared/manifest.json': '{}',
      'shared/kubeadm.yaml': kubeadm(),
    },
    { 'shared/kubeadm.yaml': SLOW },
  );
  await expect(join(top, 'cluster'), 99, {
    changes: [{ file: fileNamed('shared/kubeadm.yaml'), role: 'guilty' }],
    effects: including('kube-controller-manager --kube-api-qps 40 → 1; --kube-api-burst 50 → 1'),
  });
  git(folder, 'clone', '-q', top, 'copy');
  const { code } = await call([
    'gate',
    join(top, 'cluster'),
    '--baseline',
    join(folder, 'copy/cluster'),
    '--seeds',
    '1',
  ]);
  assert.equal(code, 99);
});

test('a submodule and CRLF line ends are no change', async () => {
  const top = repository({ ...SMALL, ...chart() });
  git(top, 'update-index', '--add', '--cacheinfo', `160000,${'1'.repeat(40)},.github/shared`);
  git(top, 'commit', '-qm', 'submodule');
  git(top, 'checkout', '--', '.');
  put(
    top,
    Object.fromEntries(
      Object.entries(chart()).map(([path, text]) => [path, text.replaceAll('\n', '\r\n')]),
    ),
  );
  await expect(
    top,
    0,
    { changes: [], unjudged: [], files: { withoutEffect: [], leftOut: [], docsAndCode: 0 } },
    '--strict',
  );
});

test('names both files of objects that are defined twice, once', async () => {
  const nine = [...'abcdefghi'].map((name) => deployment(1, name)).join('---\n');
  const text = await expect(repository({ 'a.yaml': nine }, { 'b.yaml': nine }), 98, {
    unread: [{ code: 'defined-twice', file: fileNamed('b.yaml') }],
  });
  assert.equal(text.match(/\ba\.yaml/g)?.length, 1);
});

test("shows the part of a long image that changed, and the manifest's field names", async () => {
  const long = (tag: string, replicas?: number) =>
    web({ replicas }).replace(
      'registry.test/web:1',
      `registry.test/${'long/'.repeat(14)}web:${tag}`,
    );
  const map = (name: string) => object('v1', 'ConfigMap', name, {});
  const top = repository(
    { ...SMALL, 'web.yaml': long('1'), 'a.yaml': map('a') },
    { 'web.yaml': long('2', 2), 'b.yaml': map('b') },
  );
  await expect(top, 0, { effects: ['image …/web:1 → …/web:2', 'replicas 1 → 2'] });
});

test('assumed nodes are in any zone that a workload selects', async () => {
  const pinned = web({ replicas: 1 }, { nodeSelector: { 'topology.kubernetes.io/zone': 'attic' } });
  await expect(repository({ 'README.md': '' }, { 'web.yaml': pinned }), 0, {
    ways: ['rollout', 'restart', 'drain', 'loss'],
    assumptions: including((text) => text.includes('topology.kubernetes.io/zone')),
  });
});

test('a claim that the baseline mounts exists, and a mistyped one does not', async () => {
  const mounting = (claimName: string, replicas: number) => ({
    'web.yaml': web(
      { replicas },
      { volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }] },
    ),
  });
  const top = repository({ ...SMALL, ...mounting('data', 1) }, mounting('data', 2));
  await expect(top, 0, {
    ways: ['scaling', 'restart', 'drain', 'loss'],
    assumptions: including((text) => /\bdata\b/.test(text)),
  });
  assert.match(await expect(put(top, mounting('dtaa', 1)), 99, { accused: ['web.yaml'] }), /dtaa/);
});

const twice = (east: number, west: number) => ({
  'nodes.yaml': nodes(1, 2),
  'east/web.yaml': deployment(east),
  'west/web.yaml': deployment(west),
});

test('simulates an identical change once, and names its clusters', async () => {
  await expect(repository(twice(2, 2), twice(3, 3)), 0, {
    clusters: [{ names: ['east', 'west'], changes: [{ role: 'cleared' }] }],
    unjudged: [],
    files: { judged: [fileNamed('east/web.yaml'), fileNamed('west/web.yaml')] },
  });
});

test('judges each cluster by itself, and lets the user choose', async () => {
  const [top, junit] = [repository(twice(2, 2), twice(3, 90)), join(folder, 'junit.xml')];
  await expect(
    top,
    99,
    {
      clusters: [{ names: ['west'] }, { names: ['east'], changes: [{ role: 'cleared' }] }],
    },
    '--junit',
    junit,
  );
  assert.match(readFileSync(junit, 'utf8'), /testsuite name="\S+ west.*testsuite name="\S+ east/s);
  await expect(top, 0, { files: { leftOut: [fileNamed('west/web.yaml')] } }, '--cluster', 'east');
  await expect(
    top,
    0,
    { files: { leftOut: [fileNamed('west/web.yaml')] } },
    '--skip-cluster',
    'west',
  );
  const mistyped = await gate(top, '--cluster', 'wset');
  assert.deepEqual(errorsOf(mistyped.printed), [2, 'WT8091']);
  assert.match(mistyped.text, /wset.*east.*west/);
  record(mistyped.text);
});

test('gives each cluster its own --over', async () => {
  const over = Object.entries({ east: 4, west: 1 }).flatMap(([name, count]) => {
    put(folder, {
      [name]: yaml({
        apiVersion: 'wavetank/v1alpha1',
        kind: 'Scenario',
        metadata: { name },
        kubernetes: { nodeGroups: [{ name: 'w', count }] },
      }),
    });
    return ['--over', `${name}=${join(folder, name)}`];
  });
  const top = repository(
    { ...twice(2, 2), 'nodes.yaml': null },
    { ...twice(50, 50), 'nodes.yaml': null },
  );
  await expect(
    top,
    99,
    {
      clusters: [
        { names: ['west'], nodes: 1 },
        { names: ['east'], nodes: 4, changes: [{ role: 'cleared' }] },
      ],
    },
    ...over,
  );
});

toolTest('one root that the change breaks does not stop the others', async () => {
  const top = repository(
    { ...SMALL, ...chart() },
    { 'charts/app/templates/web.yaml': '\n{{ .Values.a.b }}' },
  );
  await expect(top, 98, {
    unread: [
      { code: 'render-invalid', text: (text) => text.includes('charts/app/templates/web.yaml:2') },
    ],
  });
  await expect(put(top, { 'web.yaml': deployment(90) }), 99, {
    accused: ['web.yaml'],
    unread: [{ file: fileNamed('charts/app/templates/web.yaml') }],
  });
});

toolTest("does not judge an edit that a chart's own values switch off", async () => {
  const top = repository(chart(), {
    'charts/app/templates/big.yaml': `{{ if .Values.big }}\n${deployment(900)}{{ end }}`,
  });
  await expect(top, 0, {
    changes: [],
    unjudged: [{ code: 'unused-in-chart', file: fileNamed('big.yaml') }],
  });
});

for (const [layout, tool] of [
  ['a component', 'kustomize'],
  ["a HelmRelease's values", 'helm'],
] as const) {
  test(`stops with an error that names the missing tool for ${layout}`, async () => {
    const top = repository(LAYOUTS[layout][1](2), LAYOUTS[layout][1](3));
    const onlyGit = put(join(folder, 'only-git'), { git: { link: findProgram('git') ?? '' } });
    const { printed } = await withPath(onlyGit, () => gate(top));
    assert.equal(printed.code, 2);
    assertNames(printed.err, 'WT8091', tool);
  });
}

toolTest('the wording matches its snapshot', assertSnapshot);

test.run();
