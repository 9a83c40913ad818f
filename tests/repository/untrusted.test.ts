/** Rendering runs nothing from the repository, reads nothing outside it, and shows no secret. */
import * as assert from 'node:assert/strict';
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { yaml } from '../gate/repository.ts';
import { wordingOf } from '../support/wording.ts';
import { serving } from './chart-server.ts';
import { application, chart, deployment, object, release, sync } from './objects.ts';
import { type Files, gate, put, read, repositories, withPath } from './support.ts';

const test = suite('repository: untrusted changes');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { folder, repository, toolTest } = repositories(test);
const outside = put(join(folder, 'outside'), {
  'kustomization.yaml': 'resources: [web.yaml]',
  'web.yaml': deployment(2, 'private'),
  ...chart('chart'),
});
const BASE = {
  'web.yaml': deployment(),
  'kustomization.yaml': 'resources: [web.yaml]',
  ...chart(),
};
const overlay = (fields: object) => ({
  'kustomization.yaml': yaml({ resources: ['web.yaml'], ...fields }),
});

/** Every field that takes a path. */
const references = (to: string): Files[] => [
  ...['resources', 'Resources', 'bases', 'components'].map((key) => overlay({ [key]: [to] })),
  ...['crds', 'configurations', 'patchesStrategicMerge', 'transformers', 'generators'].map((key) =>
    overlay({ [key]: [`${to}/web.yaml`] }),
  ),
  ...['patches', 'patchesJson6902', 'replacements'].map((key) =>
    overlay({ [key]: [{ Path: `${to}/web.yaml` }] }),
  ),
  ...['files', 'envs'].map((key) =>
    overlay({ configMapGenerator: [{ name: 'c', [key]: [`${to}/web.yaml`] }] }),
  ),
  overlay({ openapi: { path: `${to}/web.yaml` } }),
  overlay({
    transformers: [object('builtin', 'PatchTransformer', 't', { path: `${to}/web.yaml` })],
  }),
  overlay({ helmGlobals: { chartHome: to }, helmCharts: [{ name: 'chart' }] }),
  chart('charts/app', {
    dependencies: [{ name: 'app', version: '1.0.0', repository: `file://${to}/chart` }],
  }),
  { 'flux/a.yaml': sync('a', to) },
  { 'flux/a.yaml': release({}, { valuesFiles: [`${to}/web.yaml`] }) },
  {
    'argo/a.yaml': application('a', {
      path: 'charts/app',
      helm: { valueFiles: [`${to}/web.yaml`] },
    }),
  },
];

toolTest('follows no path, link or URL out of the repository', () =>
  serving(outside, async (url, requests) => {
    for (const files of ['../outside', outside, 'link', url].flatMap(references)) {
      const { values, remarks } = read(repository({ ...BASE, link: { link: outside } }, files));
      assert.notEqual(remarks, '', JSON.stringify(files));
      assert.doesNotMatch(JSON.stringify(values), /private/);
    }
    const linked = read(
      repository(BASE, { 'charts/app/templates/a.yaml': { link: `${outside}/web.yaml` } }),
    );
    assert.deepEqual(linked.reasons, [['charts/app/templates/a.yaml', 'render-unsupported']]);
    record(linked.remarks);
    const schema = {
      'charts/app/values.schema.json': JSON.stringify({ $ref: `${url}/schema.json` }),
      'charts/app/values.yaml': 'replicas: 3',
    };
    assert.equal(read(repository(BASE, schema)).lines.length, 1);
    assert.equal(requests(), 0);
  }),
);

toolTest('runs no plugin, and no program of the repository that is on the PATH', async () => {
  const mark = join(folder, 'ran');
  const annotations = { 'config.kubernetes.io/function': 'exec: { path: ./bin/kustomize }' };
  const plugin = yaml({
    apiVersion: 'tools.test/v1',
    kind: 'Run',
    metadata: { name: 'a', annotations },
  });
  for (const files of [
    overlay({ generators: [plugin] }),
    overlay({ transformers: [plugin] }),
    { 'a.yaml': application('a', { path: 'bin', plugin: { name: 'x' } }) },
  ]) {
    const top = repository({ ...BASE, 'bin/kustomize': `#!/bin/sh\ntouch '${mark}'\n` }, files);
    chmodSync(join(top, 'bin/kustomize'), 0o755);
    const { reasons, remarks } = await withPath(`${join(top, 'bin')}:${process.env.PATH}`, () =>
      read(top),
    );
    assert.deepEqual(reasons, [[Object.keys(files)[0], 'render-unsupported']]);
    record(remarks);
  }
  assert.equal(existsSync(mark), false);
});

toolTest('limits the time and the output of a tool', () => {
  const template = (text: string) => repository(BASE, { 'charts/app/templates/a.yaml': text });
  const endless = `${'{{ range until 10000 }}'.repeat(3)}${'{{ end }}'.repeat(3)}`;
  const slow = read(template(endless), { renderTimeout: 0.5e9 });
  const large = read(template('{{ repeat 34000000 "x" | fail }}'), { renderTimeout: 600e9 });
  for (const { reasons } of [slow, large])
    assert.deepEqual(reasons, [['charts/app/templates/a.yaml', 'render-unsupported']]);
  assert.match(slow.remarks, /0\.5 s.*--render-timeout/);
  assert.match(large.remarks, /32 MiB/);
  record(slow.remarks, large.remarks);
});

toolTest("shows no value from a tool's error message", async () => {
  for (const files of [
    {
      'charts/app/values.yaml': 'key: hunter2',
      'charts/app/templates/a.yaml': '{{ fail (cat .Values.key (b64enc .Values.key)) }}',
    },
    { 'charts/app/values.yaml': 'key: *hunter2' },
    overlay({ secretGenerator: [{ name: 's', literals: ['hunter2'] }] }),
    overlay({ secretGenerator: [{ name: 's', files: ['key=hunter2'] }] }),
    overlay({ patches: [{ patch: 'password: hunter2' }] }),
  ] as Files[]) {
    const { code, text } = await gate(repository(BASE, files), '--details');
    assert.equal(code, 98, text);
    assert.doesNotMatch(text, /hunter|aHVudGVy/);
  }
});

toolTest('the wording matches its snapshot', assertSnapshot);

test.run();
