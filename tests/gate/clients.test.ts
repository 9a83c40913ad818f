/** A workload with RBAC rules is an API client. */
import * as assert from 'node:assert/strict';
import { join } from 'node:path';
import { suite } from 'uvu';
import { answerText, closingText } from '../cli/answer-text.ts';
import { call, temporaryFolder } from '../cli/support.ts';
import { proposalOf } from '../cli/typed-answers.ts';
import { assertShape, including } from '../support/shape.ts';
import { shareRuns } from '../support/shared-runs.ts';
import { wordingOf } from '../support/wording.ts';
import { fileNamed } from './findings.ts';
import { collector, workload, write, yaml } from './repository.ts';

const test = suite('gate: API clients');
shareRuns(test);
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
test.after(remove);

async function gate(name: string, text: string, nodes: number, ...more: string[]) {
  const chart = write(join(folder, name), { 'chart.yaml': text }, {});
  const printed = await call(['gate', chart, '--nodes', `${nodes}`, '--profile', 'light', ...more]);
  return { ...printed, printed, text: printed.out + printed.err };
}

test('a DaemonSet that may list all pods passes on 10 nodes', async () => {
  const { code, text } = await gate('few', collector(), 10);
  assert.equal(code, 0, text);
});

test('it is inconclusive on many nodes, and passes with the line that the answer shows', async () => {
  const { code, out, text, printed } = await gate('many', collector(), 300);
  assert.equal(code, 98, text);
  const object = 'DaemonSet store/collector';
  assertShape(proposalOf(printed), {
    note: { code: 'bound', clients: [{ object }] },
    changes: including({
      object,
      action: 'added',
      file: fileNamed('chart.yaml'),
      role: (role: string) => role !== 'cleared',
    }),
  });
  record(answerText(printed), closingText(printed));
  const [, key, value] = /^ *(wavetank\/client): "(.*)"$/m.exec(out) ?? [];
  const declared = await gate('declared', collector({ [key]: value }), 300);
  assert.equal(declared.code, 0, declared.text);
});

test('it fails if it declares that it lists all pods', async () => {
  const { code, text, printed } = await gate(
    'all',
    collector({ 'wavetank/client': '{ lists: [pods] }' }),
    300,
  );
  assert.equal(code, 99, text);
  assertShape(
    proposalOf(printed).changes.filter(({ role }) => role === 'guilty'),
    [{ object: 'DaemonSet store/collector' }],
  );
});

test('a rollout that makes the pods of other workloads queue is no harm', async () => {
  const many = yaml(workload('Deployment', 'many', { replicas: 900 }, {}, '10m'));
  const churn = 'kubernetes.production.podLifetime=4m';
  const limit = 'kubernetes.kubeControllerManager.extraArgs.kube-api-qps=200';
  const { code, text } = await gate('queue', many, 30, '-s', churn, '-s', limit, '--seeds', '1');
  assert.equal(code, 0, text);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
