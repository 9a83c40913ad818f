/** `gate` on an operator's benchmark: its calls, its rest, and inputs that did not change. */

import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { suite } from 'uvu';
import { changeLimits } from '../../src/cases/study/change-limits.ts';
import { localStudy } from '../../src/cases/study/local-study.ts';
import { restChecks } from '../../src/compare/gate/rest.ts';
import type { ComparisonFindings } from '../../src/compare/sides/result.ts';
import { readScenario } from '../../src/library.ts';
import { call, temporaryFolder } from '../cli/support.ts';
import { checkedChanges } from '../cli/typed-answers.ts';
import { assertShape } from '../support/shape.ts';

const test = suite('gate: the calls and the rest of a benchmark');
const { path: folder, remove } = temporaryFolder();
test.after(remove);

function file(name: string, value: object): string {
  writeFileSync(join(folder, name), JSON.stringify(value, null, 1));
  return join(folder, name);
}

const WIDGETS = 120;
file('widget.yml', {
  apiVersion: 'example.com/v1',
  kind: 'Widget',
  metadata: { name: 'w-{{.Replica}}' },
});
const objects = [{ objectTemplate: 'widget.yml', replicas: WIDGETS }];
file('config.yml', {
  jobs: [
    {
      name: 'w',
      namespace: 'w',
      jobIterations: 1,
      qps: 50,
      burst: 50,
      preLoadImages: false,
      objects,
    },
  ],
});

function side(name: string, reconcile: object = {}): string {
  const calls = [{ verb: 'patch', resource: 'widgets.example.com' }];
  return file(name, {
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: 'operator' },
    etcd: { members: 1 },
    kubernetes: {
      nodeGroups: [{ name: 'worker', count: 2 }],
      crds: [{ name: 'widgets.example.com', kind: 'Widget' }],
      operators: [
        { for: 'Widget', workers: 4, triggers: 'generation', reconcile: { calls, ...reconcile } },
      ],
      load: [{ name: 'benchmark', benchmark: 'config.yml' }],
    },
  });
}

async function gate(reconcile: object, ...more: string[]) {
  const sides = [side('new.yaml', reconcile), '--baseline', side('old.yaml')];
  const { code, out, err } = await call(['gate', ...sides, '--jobs', '1', '-o', 'json', ...more]);
  assert.notEqual(out, '', err);
  const { answer, written }: { answer: string; written: ComparisonFindings } = JSON.parse(out);
  const changes = checkedChanges(written);
  return { code, answer, changes, failed: changes.filter(({ verdict }) => verdict === 'fail') };
}

test('a requeue that comes after the benchmark fails at rest', async () => {
  const { code, failed, answer } = await gate({ requeueAfter: '90s' }, '--seeds', '1');
  assert.equal(code, 99);
  assertShape(failed, [{ kind: 'calls', verb: 'PATCH', axes: 'at rest' }]);
  assert.ok(
    Math.abs(Number(failed[0].after) - Number(failed[0].before) - WIDGETS / 90) < 0.1,
    answer,
  );
});

test('stored results of another model revision leave the rest open', async () => {
  const text = readFileSync(side('rest.yaml', { requeueAfter: '90s' }), 'utf8');
  const reader = (name: string) => ({ text: readFileSync(resolve(folder, name), 'utf8') });
  const scenario = readScenario(text, { reader });
  const study = localStudy();
  const [runs] = await study.simulate([{ ...scenario, replications: 1 }], '');
  const point = { scenario, runs, axes: {} };
  const checks = await restChecks([point, point], changeLimits().tolerances, false, study);
  assertShape(checks, [{ verdict: 'inconclusive', axes: 'at rest', note: { code: 'unjudged' } }]);
});

test('more writes fail by their verb, unless the tolerance allows them', async () => {
  const calls = [{ verb: 'patch', resource: 'widgets.example.com', count: 1.5 }];
  const { failed, answer } = await gate({ calls }, '--seeds', '1');
  assertShape(failed, [{ kind: 'calls', verb: 'PATCH', isTotal: true }]);
  assert.match(answer, /PATCH calls: .*; \+60 for widgets\.example\.com/);
  assert.equal((await gate({ calls }, '--seeds', '1', '--tolerance', 'calls=any')).code, 0);
});

test('equal inputs are not counted as checks', async () => {
  const { code, answer, changes } = await gate({}, '--seeds', '1');
  assert.deepEqual(
    [code, answer, changes],
    [0, 'gate: not judged: no simulated input has changed', []],
  );
});

test('a trend has the calls, and the same values for any number of runs', async () => {
  const trendOf = async (seeds: string) => {
    const path = join(folder, 'trend.json');
    await gate({ time: '1ms' }, '--seeds', seeds, '--benchmark', path);
    const entries: { name: string; value: number }[] = JSON.parse(readFileSync(path, 'utf8'));
    return Object.fromEntries(entries.map(({ name, value }) => [name, value]));
  };
  const one = await trendOf('1');
  assert.ok(one['PATCH calls'] >= WIDGETS && one['CPU time of kube-apiserver'] > 0);
  assert.deepEqual(await trendOf('3'), one);
});

test.run();
