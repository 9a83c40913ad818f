/** Which directories are one cluster, and which are tests or examples. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { nodes } from '../gate/repository.ts';
import { chart, deployment, TEMPLATE } from './objects.ts';
import { type Files, read, repositories } from './support.ts';

const test = suite('repository: directories');
const { repository, toolTest } = repositories(test);

/** The Deployments of each cluster that is judged. */
function clustersOf(base: Files, change: Files, options = {}): string[][] {
  return read(repository(base, change), options).change.clusters.map(({ after }) =>
    after.objects.flatMap(({ kind, name }) => (kind === 'Deployment' ? name : [])).sort(),
  );
}

const NODES = { 'cluster/nodes.yaml': nodes(1, 2) };
const web = (replicas: number) => ({ 'cluster/web.yaml': deployment(replicas) });

test('a directory among deployed manifests counts, whatever its name', () => {
  for (const name of ['vendor', 'third_party', 'test', 'docs', '.addons']) {
    const db = (replicas: number) => ({ [`cluster/${name}/db.yaml`]: deployment(replicas, 'db') });
    for (const change of [web(3), db(3)])
      assert.deepEqual(clustersOf({ ...web(2), ...db(2) }, change), [['db', 'web']], name);
  }
});

test('a directory elsewhere counts if the nodes are given, and is named if it does not', () => {
  const base = { ...web(2), 'test/db.yaml': deployment(2, 'db') };
  assert.deepEqual(clustersOf({ ...base, ...NODES }, web(3)), [['db', 'web']]);
  const [{ after, assumptions }] = read(repository(base, web(3))).change.clusters;
  assert.equal(after.objects.length, 1);
  assert.match(assumptions.join(), /\/test\b/);
});

test('a variant of a deployed object, and a vendored Go module, do not count', () => {
  const others = {
    'cluster/examples/web.yaml': deployment(9),
    'vendor/modules.txt': '',
    'vendor/a/db.yaml': deployment(2, 'db'),
  };
  assert.deepEqual(clustersOf({ ...NODES, ...web(2), ...others }, web(3)), [['web']]);
});

test('environments share the given nodes, unless they are clusters', () => {
  const judged = (list: string, more: Files, options = {}) => {
    const prod = (replicas: number) => ({ [`${list}/prod/web.yaml`]: deployment(replicas) });
    return clustersOf(
      { ...prod(2), [`${list}/dev/db.yaml`]: deployment(2, 'db'), ...more },
      prod(3),
      options,
    );
  };
  assert.deepEqual(judged('environments', NODES), [['db', 'web']]);
  assert.deepEqual(judged('environments', {}), [['web']]);
  assert.deepEqual(judged('clusters', NODES), [['web']]);
  assert.deepEqual(judged('envs', NODES, { names: ['prod'] }), [['web']]);
  assert.deepEqual(judged('envs', { ...NODES, 'envs/dev/web.yaml': deployment() }), [['web']]);
});

toolTest(
  'a chart comes first, then the test values that show more; a snapshot is no cluster',
  () => {
    const snapshot = (replicas: number) =>
      `# Source: app/templates/web.yaml\n${deployment(replicas)}`;
    const base = {
      ...chart(),
      'charts/app/templates/web.yaml': TEMPLATE.replace(
        'containers:',
        'hostNetwork: {{ .Values.host }}\n      containers:',
      ),
      'charts/app/ci/host-values.yaml': 'host: true',
      'charts/app/ci/same-values.yaml': 'host: false',
      'test/web.yaml': snapshot(2),
    };
    const change = {
      'charts/app/values.yaml': 'replicas: 3',
      'charts/app/ci/new-values.yaml': 'other: 1',
      'test/web.yaml': snapshot(3),
    };
    const { lines, reasons } = read(repository(base, change));
    const line = 'changed Deployment default/app charts/app/values.yaml';
    assert.deepEqual(lines, [
      line,
      `charts/app/ci/host-values.yaml ${line}`,
      `charts/app/ci/new-values.yaml ${line}`,
    ]);
    assert.deepEqual(reasons, [['test/web.yaml', 'not-deployed']]);
  },
);

test.run();
