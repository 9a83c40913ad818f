/** What `gate` does with each kind of side, and with bad input. */
import * as assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { answerText, closingText, verdictText } from '../cli/answer-text.ts';
import { call, temporaryFolder } from '../cli/support.ts';
import { checkedChanges, errorsOf, gateOf, proposalOf, reportOf } from '../cli/typed-answers.ts';
import { twoLevelSuite } from '../support/level.ts';
import { assertShape, including, type Shape } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';
import { fileNamed, findingsOf, type GateFindings } from './findings.ts';
import { BASE, collector, type Files, inStore, kubeadm, web, write, yaml } from './repository.ts';

const test = twoLevelSuite('gate: sides', {
  fullOnly: ['two imports without load', 'the cluster of stored results', 'whose size is assumed'],
});
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
test.after(remove);
const at = (name: string) => join(folder, name);
const base = write(at('base'));
let count = 0;

async function gate(...words: string[]) {
  const printed = await call(['gate', ...words, '--seeds', '1']);
  const text = (printed.out + printed.err).replace(/\s+/g, ' ');
  return { code: printed.code, text, printed };
}
const changed = (files: Files, ...words: string[]) =>
  gate(write(at(`change-${count++}`), files), '--baseline', base, ...words);

function file(name: string, text: string): string {
  writeFileSync(at(name), text);
  return at(name);
}
const scenario = (fields: object) =>
  yaml({ apiVersion: 'wavetank/v1alpha1', kind: 'Scenario', metadata: { name: 's' }, ...fields });
const SLOW = kubeadm({ manager: { 'kube-api-qps': '2', 'kube-api-burst': '2' } });

test('simulates nothing for comments, formatting and moved objects', async () => {
  const { code, printed } = await changed({
    'web.yaml': null,
    'apps/shop.yml': `# Moved.\n${web()}`,
  });
  assert.equal(code, 0);
  const { changes, seeds, unjudged } = proposalOf(printed);
  assert.deepEqual([changes, seeds, unjudged], [[], 0, []]);
});

test('lists what changed and is not modelled, without showing values', async () => {
  const secret = (password: string) => inStore('v1', 'Secret', { stringData: { password } });
  const earlier = write(at('secret'), { 's.yaml': secret('hunter2') });
  const now = write(at('secret-2'), { 's.yaml': secret('hunter3'), 'values.yaml': 'a: 1\n' });
  const { code, text, printed } = await gate(now, '--baseline', earlier);
  assert.equal(code, 0);
  assertShape(proposalOf(printed), {
    files: {
      judged: [],
      withoutEffect: [],
      unjudged: [fileNamed('s.yaml'), fileNamed('values.yaml')],
    },
    unjudged: [{ code: 'not-kubernetes' }, { code: 'unread-field', fields: ['stringData'] }],
  });
  record(answerText(printed), closingText(printed));
  assert.doesNotMatch(text, /hunter/);
});

/** A refusal has no findings, so a pattern checks its code or its place. */
const NEVER_PASSING: [
  name: string,
  files: Files,
  code: number,
  expected: Shape<GateFindings> | RegExp,
][] = [
  ['invalid YAML', { 'web.yaml': 'kind: Pod\nspec: [' }, 104, /web.yaml\D+2\b/],
  [
    'a template',
    { 'new.yaml': '{{ if .Values.on }}\nkind: Pod\n' },
    0,
    { changes: [], unjudged: [{ code: 'template', file: fileNamed('new.yaml') }] },
  ],
  [
    'replicas that are no number',
    { 'web.yaml': web({ replicas: 'many' }) },
    99,
    {
      unread: [
        {
          code: 'rejected',
          file: fileNamed('web.yaml'),
          text: (text) => text.includes('replicas'),
        },
      ],
    },
  ],
  [
    'a mistyped flag',
    { 'kubeadm.yaml': kubeadm({ manager: { 'kube-api-qsp': '9' } }) },
    98,
    { unread: [{ code: 'rejected', text: (text) => text.includes('--kube-api-qsp') }] },
  ],
  [
    'an object that is defined twice',
    { 'x.yaml': web({ replicas: 1 }) },
    98,
    { unread: [{ code: 'defined-twice' }] },
  ],
  [
    'an invalid declaration',
    { 'c.yaml': collector({ 'wavetank/client': '{ list: [pods] }' }) },
    104,
    /WT1002.*\blists\b/,
  ],
  [
    'a side without objects',
    { 'web.yaml': '', 'nodes.yaml': '# None.\n', 'kubeadm.yaml': null },
    2,
    /WT8091/,
  ],
];

for (const [name, files, code, expected] of NEVER_PASSING) {
  test(`exits ${code} for ${name}`, async () => {
    const found = await changed(files);
    assert.equal(found.code, code, found.text);
    if (expected instanceof RegExp) assert.match(found.text, expected);
    else assertShape(findingsOf(found.printed), expected);
    record(expected instanceof RegExp ? found.printed.err : answerText(found.printed));
  });
}

test('ignores a chart that the change does not touch', async () => {
  const chart = { 'app/Chart.yaml': 'name: app\n', 'app/templates/a.yaml': 'a: {{ .b }} {{' };
  const [earlier, now] = ['chart', 'chart-2'].map((name) => write(at(name), chart));
  assert.equal((await gate(now, '--baseline', earlier)).code, 0);
});

test('gives no verdict after Ctrl-C', async () => {
  const head = write(at('stopped'), { 'web.yaml': web({ replicas: 9 }) });
  const { code, out } = await call(['gate', head, '--baseline', base], { interruptAtStart: true });
  assert.deepEqual([code, out], [105, '']);
});

test('needs a baseline, and a missing one never passes', async () => {
  const { printed } = await gate(base);
  assert.deepEqual(errorsOf(printed), [2, 'WT8033']);
  record(printed.err);
  assert.equal((await gate(base, '--baseline', at('none'))).code, 2);
  assert.equal((await gate(base, '--baseline', at('none'), '--allow-missing-baseline')).code, 98);
});

test("lays manifests over an import, and adds the user's own load and thresholds", async () => {
  assert.equal((await call(['import', base, '--out', at('cluster.yaml')])).code, 0);
  const load = [{ name: 'mine', requests: { verb: 'get', resource: 'pods', rate: '5/s' } }];
  const metric = 'wavetank_load_request_duration_seconds{load="mine"}';
  const thresholds = [{ metric, expect: 'mean < 1s' }];
  const own = file('own.yaml', scenario({ horizon: '30s', thresholds, kubernetes: { load } }));
  const sides = [8, 12].map((replicas) => file(`web-${replicas}.yaml`, web({ replicas })));
  const over = [
    '--over',
    at('cluster.yaml'),
    '--over',
    own,
    '-s',
    'thresholds[0].expect=mean < 2s',
  ];
  const { code, text, printed } = await gate(
    sides[1],
    '--baseline',
    sides[0],
    ...over,
    '--out',
    at('out'),
    '--details',
  );
  assert.equal(code, 0, text);
  const { nodes, changes } = proposalOf(printed);
  assert.deepEqual([nodes, changes.map(({ role }) => role)], [9, ['cleared']]);
  const mine = reportOf(printed).checks.find((one) => one.threshold?.metric.includes('"mine"'));
  assert.equal(mine?.verdict, 'pass');
  const stored = (name: string) => JSON.parse(readFileSync(at(`${name}/manifest.json`), 'utf8'));
  assert.match(stored('out').scenario, /replicas: 12/);
  assert.doesNotMatch(stored('out/baseline').scenario, /replicas: 12/);
  assert.equal((await gate(at('out'), '--baseline', at('out/baseline'))).code, 0);
});

test('a change of manifests fails if it does harm only with another leader', async () => {
  const pairs = [0, 1].map((i) => ({
    between: [`control-plane/${i}`, 'control-plane/2'],
    rtt: '50ms',
  }));
  const kubernetes = { controlPlane: { replicas: 3 } };
  const own = file('far.yaml', scenario({ network: { pairs }, kubernetes }));
  const manager = { 'concurrent-replicaset-syncs': '1', 'concurrent-deployment-syncs': '1' };
  const { code, text, printed } = await changed(
    { 'kubeadm.yaml': kubeadm({ manager }) },
    '--over',
    own,
  );
  assert.equal(code, 99, text);
  const failed = checkedChanges(reportOf(printed)).filter(({ verdict }) => verdict === 'fail');
  assert.deepEqual([...new Set(failed.map(({ axes }) => axes))], ['leader=etcd/2'], text);
});

test("reports a mistake in the user's scenario at its line", async () => {
  const own = file('typo.yaml', scenario({ horizn: '30s' }));
  const { code, text } = await changed({ 'web.yaml': web({ replicas: 9 }) }, '--over', own);
  assert.equal(code, 104);
  assert.match(text, /horizn.* at \S+typo.yaml:5:1/);
});

test('gives two imports without load the standard load', async () => {
  const slow = write(at('slow'), { 'kubeadm.yaml': SLOW });
  for (const side of [base, slow]) await call(['import', side, '--out', `${side}.yaml`]);
  const short = ['-s', 'horizon=40s'];
  const { code, text, printed } = await gate(
    `${slow}.yaml`,
    '--baseline',
    `${base}.yaml`,
    ...short,
  );
  assert.equal(code, 99, text);
  assertShape(
    findingsOf(printed).effects,
    including('kube-controller-manager --kube-api-qps 40 → 2; --kube-api-burst 50 → 2'),
  );
  assert.equal((await gate(slow, '--baseline', `${base}.yaml`, ...short)).code, 99);
});

test('takes the cluster of stored results as the baseline of manifests', async () => {
  const agent = file('agent.yaml', collector());
  // One check compares the highest latency, which needs more than one paired run.
  const printed = await call(['gate', agent, '--baseline', at('out/baseline')]);
  assert.equal(printed.code, 0, printed.out + printed.err);
  const { nodes, changes } = proposalOf(printed);
  assert.deepEqual([nodes, changes.map(({ role }) => role)], [9, Array(3).fill('cleared')]);
  const refused = (await gate(at('out'), '--baseline', base, '--nodes', '5')).printed;
  assert.deepEqual(errorsOf(refused), [2, 'WT8091']);
  record(refused.err);
});

test('simulates two scenarios with their own load', async () => {
  const etcd = (fsync: string) =>
    scenario({
      horizon: '2s',
      etcd: { disk: { fsync } },
      workload: [{ name: 'w', op: 'put', rate: '200/s' }],
      thresholds: [{ metric: 'wavetank_client_request_duration_seconds', expect: 'mean < 1s' }],
    });
  const [fast, slow] = ['1ms', '4ms'].map((fsync) => file(`${fsync}.yaml`, etcd(fsync)));
  assert.equal((await gate(slow, '--baseline', fast)).code, 99);
  assert.equal((await gate(fast, '--baseline', slow, '--out', at('plain'))).code, 0);
  assert.ok(existsSync(at('plain/baseline/manifest.json')));
});

test('a missing baseline of results is not the bundled example of that name', async () => {
  const { code, text, printed } = await gate(
    at('plain'),
    '--baseline',
    'ci-gate',
    '--allow-missing-baseline',
  );
  assert.equal(code, 98, text);
  assertShape(gateOf(printed), {
    written: { cases: [] },
    uncompared: (reason) => reason.includes('ci-gate'),
  });
  record(verdictText(printed));
});

test('is inconclusive if pods do not fit on nodes whose size is assumed', async () => {
  // Assumed nodes grow for requests of up to 96 cores.
  const big = file('big.yaml', web({ replicas: 2 }, {}, '120'));
  const { code, text, printed } = await gate(big, '--nodes', '4', '--profile', 'light');
  assert.equal(code, 98, text);
  assert.equal(proposalOf(printed).note?.code, 'nodes');
});

test('is inconclusive if the baseline cannot finish the standard load either', async () => {
  const stuck = { ...BASE, 'kubeadm.yaml': SLOW };
  const earlier = write(at('stuck'), {}, stuck);
  const now = write(at('stuck-2'), { 's.yaml': inStore('v1', 'ConfigMap', {}) }, stuck);
  const { code, text, printed } = await gate(now, '--baseline', earlier);
  assert.equal(code, 98, text);
  assert.equal(proposalOf(printed).note?.code, 'baseline');
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
