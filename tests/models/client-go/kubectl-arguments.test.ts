import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { kubectlCommandOf, matches, readKubectl } from '../../../spec/objects/index.ts';

const test = suite('kubectl: command lines');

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
  const refused = {
    'scale deploy web --replicas=abc': /--replicas takes a whole number/,
    'scale deploy web --replicas=-1': /0 or more/,
    'scale deploy web': /--replicas/,
    'scale pods a --replicas=1': /only for deployments/,
    'get pods --chunk-size=1.5': /whole number/,
    'get pods -n': /-n takes a value/,
    'get pods -n -A': /no namespace name/,
    'get pods --all-namespace': /no flag --all-namespace/,
    '--colour red get pods': /no flag --colour/,
    '--force get pods': /no flag --force/,
    'get pods -A=yes': /true or false/,
    'get pods -o jsn': /no output format/,
    'delete pod a --dry-run=server': /not modelled/,
    'delete -f web.yaml': /no manifest files/,
    'get pods -l a=b=c': /no label selector/,
    'get pods -l a=b,': /no label selector/,
    'get pods -l app in (a,b)': /name cannot be combined with a selector/,
    'get pods a -A': /-A/,
    'get pods pod/a': /TYPE NAME/,
    'get constructor': /no resource/,
    'get nodes.longhorn.io': /no resource/,
    'delete pods --field-selector status.phase=Failed': /cannot select by status.phase/,
    'rollout undo deploy/web': /only with restart/,
    'logs deploy/web': /only for pods/,
    'delete --raw /api/v1/pods': /no flag --raw/,
    'get --raw /api/v1/pods?limit=many': /whole number/,
    'get --raw /apis/example.com/v1/widgets': /no resource/,
  };
  for (const [text, why] of Object.entries(refused))
    assert.match(read(text).problems[0] ?? '', why, text);
});

test('lists what it approximates', () => {
  const { problems, words, approximations: ignored } = read('get pods --as bob');
  assert.deepEqual([problems, words, ignored], [[], ['pods'], ['--as is ignored']]);
  const fields = read('get pods --field-selector status.phase=Running,spec.nodeName=n');
  assert.deepEqual(fields.fieldSelector, { field: 'spec.nodeName', value: 'n' });
  assert.deepEqual(fields.approximations, ['the list ignores status.phase=Running']);
  for (const text of ['get po -w', 'logs -f a', 'get --raw /apis']) {
    assert.deepEqual([read(text).problems.length, read(text).approximations.length], [0, 1], text);
  }
  const { rawCall, approximations } = read('get --raw /api/v1/pods?labelSelector=app%21%3Dweb');
  assert.deepEqual(approximations, []);
  assert.equal(rawCall?.labelSelector?.requirements[0].operator, 'NotIn');
});

test('a command with a verb, a resource and a name opens, with a note on the rest', () => {
  const noted = {
    'get pods -A > /dev/null': /`> \/dev\/null` is ignored/,
    'get pods -A 2>&1': /`2>&1` is ignored/,
    'get pods -A --no-headers | wc -l': /`\| wc -l` is ignored/,
    'get pods -n $NS': /not expanded/,
    "get pods -l 'app": /quote/,
    'logs deployment/web --tail=10': /only reads deployments/,
    'scale deployment web --replicas=5 --record': /--record is ignored/,
    'get pods --all-namespace': /ignored .*--all-namespace/,
    'get nodes.longhorn.io': /only reads customresources/,
    'get --raw /debug/pprof': /one health check/,
  };
  for (const [text, note] of Object.entries(noted)) {
    assert.equal(readKubectl(text).problem, null, text);
    assert.match(readKubectl(text).notes[0], note);
  }
  assert.deepEqual(readKubectl('get pods -A 2>&1 | wc -l').command, ['get', 'pods', '-A']);
});

test('a command changes nothing if it is unclear what it would change', () => {
  for (const text of [
    'delete pod a --dry-run=server',
    'delete pods --context prod',
    'delete pods -l a=b=c > log',
    'scale deploy web --replicas=$N',
  ]) {
    assert.deepEqual([readKubectl(text).problem, read(text).onlyReads], [null, true], text);
  }
  assert.equal(read('scale deploy web --replicas=5 --record > log').onlyReads, false);
});

test.run();
