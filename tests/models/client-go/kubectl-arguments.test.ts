import assert from 'node:assert/strict';
import { suite } from 'uvu';
import {
  type KubectlCommand,
  kubectlCommandOf,
  matches,
  readKubectl,
} from '../../../spec/objects/index.ts';
import { assertNames } from '../../support/names.ts';
import { assertShape, type Shape } from '../../support/shape.ts';
import { wordingOf } from '../../support/wording.ts';

const test = suite('kubectl: command lines');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

const read = (text: string) => kubectlCommandOf(readKubectl(text).command);

test('label selectors select what they select in Kubernetes', () => {
  const objects = { web: { app: 'web' }, db: { app: 'db', 'a.io/n': '3' }, bare: {} };
  const selected = {
    'app=web': 'web',
    'app==web': 'web',
    'app!=web': 'db bare',
    app: 'web db',
    '!app': 'bare',
    'app in (web, db)': 'web db',
    'app notin (web,x),app': 'db',
    'a.io/n>2': 'db',
    'app=web,app=db': '',
    'app=': '',
  };
  for (const [text, expected] of Object.entries(selected)) {
    const { labelSelector, problems } = read(`get pods -l '${text}'`);
    assert.deepEqual(problems, [], text);
    const found = Object.entries(objects).filter(([, labels]) => matches(labelSelector!, labels));
    assert.equal(found.map(([name]) => name).join(' '), expected, text);
  }
});

test('reads every spelling of a flag, before and after the verb', () => {
  for (const text of [
    'get pods -nkube-system',
    'get pods -n=kube-system',
    'get -n x pods --namespace kube-system',
    'kubectl --context prod -v 6 --namespace="kube-system" get pods',
    'get pods --context prod --kubeconfig /a/b -L app -n kube-system',
  ]) {
    const { namespace, targets, problems } = read(text);
    assert.deepEqual(
      [namespace, targets, problems],
      ['kube-system', [{ resource: 'pods', name: '' }], []],
      text,
    );
  }
  const { allNamespaces, output } = read('get pods -Aojson');
  assert.deepEqual([allNamespaces, output], [true, 'json']);
  assert.equal(read('get pods -A=false').allNamespaces, false);
  assert.equal(read('get pods -lapp=x').labels.app, 'x');
  assert.deepEqual(read('exec -it web -- ls -l').problems, []);
});

test('only --force deletes without a grace period', () => {
  const seconds = (flags: string) => read(`delete pod a ${flags}`).graceNs / 1e9;
  const flags = ['', '--now', '--grace-period 0', '--grace-period=7', '--force'];
  assert.deepEqual(flags.map(seconds), [Number.NaN, 1, 1, 7, 0]);
});

test('finds what kubectl refuses, and what is not modelled', () => {
  // The corrected command has no problem, which shows that the mistake alone causes it.
  const refused: [text: string, corrected: string, ...names: string[]][] = [
    ['scale deploy web --replicas=abc', 'scale deploy web --replicas=3', '--replicas'],
    ['scale deploy web --replicas=-1', 'scale deploy web --replicas=0', '--replicas', '0'],
    ['scale deploy web', 'scale deploy web --replicas=1', '--replicas'],
    ['scale pods a --replicas=1', 'scale deploy a --replicas=1', 'scale', 'deployments'],
    ['get pods --chunk-size=1.5', 'get pods --chunk-size=1', '--chunk-size'],
    ['get pods -n', 'get pods -n a', '-n'],
    ['get pods -n -A', 'get pods -n a -A', '-A', 'namespace'],
    ['get pods --all-namespace', 'get pods --all-namespaces', '--all-namespace'],
    ['--colour red get pods', '--context red get pods', '--colour'],
    ['--force get pods', '--force delete pods a', '--force', 'get'],
    ['get pods -A=yes', 'get pods -A=true', '-A', 'true', 'false'],
    ['get pods -o jsn', 'get pods -o json', 'jsn'],
    ['delete pod a --dry-run=server', 'delete pod a', '--dry-run', 'dryRun'],
    ['delete -f web.yaml', 'delete deploy web', '-f'],
    ['get pods -l a=b=c', 'get pods -l a=b', 'a=b=c'],
    ['get pods -l a=b,', 'get pods -l a=b,c', 'a=b,'],
    ['get pods -l app in (a,b)', "get pods -l 'app in (a,b)'", '--all'],
    ['get pods a -A', 'get pods -A', '-A'],
    ['get pods pod/a', 'get pod/a', 'pod/a', 'TYPE/NAME'],
    ['get constructor', 'get pods', 'constructor'],
    ['get nodes.metrics.k8s.io', 'get nodes.longhorn.io', 'nodes.metrics.k8s.io'],
    [
      'delete pods --field-selector status.phase=Failed',
      'delete pods --field-selector spec.nodeName=n',
      'status.phase=Failed',
      'spec.nodeName',
    ],
    ['rollout undo deploy/web', 'rollout restart deploy/web', 'rollout', 'restart'],
    ['logs deploy/web', 'logs pod/web', 'logs', 'pods'],
    ['delete --raw /api/v1/pods', 'get --raw /api/v1/pods', 'delete', '--raw'],
    ['get --raw /api/v1/pods?limit=many', 'get --raw /api/v1/pods?limit=5', 'limit'],
    ['get --raw /apis/batch/v1/widgets', 'get --raw /apis/example.com/v1/widgets', 'widgets'],
  ];
  for (const [text, corrected, ...names] of refused) {
    const { problems } = read(text);
    assert.ok(problems.length > 0, text);
    assert.deepEqual(read(corrected).problems, [], corrected);
    record(`${text}: ${assertNames(problems[0], ...names)}`);
  }
});

test('lists what it approximates', () => {
  const { problems, words, approximations: ignored } = read('get pods --as bob');
  assert.deepEqual([problems, words, ignored.length], [[], ['pods'], 1]);
  record(assertNames(ignored[0], '--as'));
  const fields = read('get pods --field-selector status.phase=Running,spec.nodeName=n');
  assert.deepEqual(fields.fieldSelector, { field: 'spec.nodeName', value: 'n' });
  assert.equal(fields.approximations.length, 1);
  record(assertNames(fields.approximations[0], 'status.phase=Running'));
  for (const text of ['get po -w', 'logs -f a', 'get --raw /apis']) {
    assert.deepEqual([read(text).problems.length, read(text).approximations.length], [0, 1], text);
  }
  const { rawCall, approximations } = read('get --raw /api/v1/pods?labelSelector=app%21%3Dweb');
  assert.deepEqual(approximations, []);
  assert.equal(rawCall?.labelSelector?.requirements[0].operator, 'NotIn');
});

test('a command with a verb, a resource and a name opens, with a note on the rest', () => {
  const noted: [text: string, command: Shape<KubectlCommand>, ...names: string[]][] = [
    [
      'logs deployment/web --tail=10',
      { onlyReads: true, targets: [{ resource: 'deployments' }] },
      'deployments',
    ],
    ['scale deployment web --replicas=5 --record', { onlyReads: false, replicas: 5 }, '--record'],
    ['get pods --all-namespace', { onlyReads: false, allNamespaces: false }, '--all-namespace'],
    [
      'get nodes.metrics.k8s.io',
      { onlyReads: true, targets: [{ resource: 'customresources' }] },
      'customresources',
    ],
    [
      'get --raw /debug/pprof',
      { onlyReads: true, targets: [], rawCall: undefined },
      '/debug/pprof',
    ],
  ];
  for (const [text, command, ...names] of noted) {
    const { problem, notes } = readKubectl(text);
    assert.equal(problem, null, text);
    assertShape(read(text), command, text);
    record(`${text}: ${assertNames(notes[0], ...names)}`);
  }
  assert.deepEqual(readKubectl('get pods -A 2>&1 | wc -l').command, ['get', 'pods', '-A']);
});

test('a filter or a redirection changes nothing, and any other use of a shell is refused', () => {
  for (const rest of ['> /dev/null', '2>&1', '--no-headers | grep "a|b" | wc -l', '# all'])
    assertShape(readKubectl(`get pods -A ${rest}`), { refusal: undefined, notes: [] }, rest);
  for (const rest of ['| xargs kubectl delete', '&& kubectl delete pods --all', '-n $NS', "-l 'a"])
    assert.ok(readKubectl(`get pods ${rest}`).refusal, rest);
  assert.ok(readKubectl('get pods --all-namespace').refusal);
});

test('an unclear change is refused, and changes nothing in a stored scenario', () => {
  for (const text of [
    'delete pod a --dry-run=server',
    'delete pods --context prod',
    'delete pods -l a=b=c > log',
    'scale deploy web --replicas=$N',
  ]) {
    assert.deepEqual([readKubectl(text).problem, read(text).onlyReads], [null, true], text);
    assert.ok(readKubectl(text).refusal, text);
  }
  assert.equal(read('scale deploy web --replicas=5 --record > log').onlyReads, false);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
