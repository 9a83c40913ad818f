/** Tests URL paths, failures and logins of `import --cluster`, with a stand-in for kubectl. */
import * as assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { cluster, fail, failFirst, importWith, list, node } from './fake-kubectl.ts';
import { temporaryFolder } from './support.ts';

const test = suite('cli: import --cluster on a troubled server');
const { path: folder, remove } = temporaryFolder();
const BOTH = /names: \[ a, b \]/;
const SECOND_PAGE = '*/nodes*continue*';
const second = list('Node', [node('b')]);
const EXPIRED = 'Error from server (Expired): The provided continue parameter is too old';
const TIMEOUT =
  'Unable to connect to the server: net/http: request canceled (Client.Timeout exceeded while awaiting headers)';
const REFUSED =
  'The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?';
const limitsOf = (requests: readonly string[], name: string) =>
  requests.flatMap((line) => line.match(`/${name}\\?limit=(\\d+)`)?.[1] ?? []).map(Number);
const crd = (plural: string) => ({
  metadata: { name: `${plural}.example.com` },
  spec: {
    group: 'example.com',
    names: { plural, kind: plural },
    versions: [{ name: 'v1', served: true, storage: true }],
  },
});
const crds = (names: string[], token = '') =>
  list('CustomResourceDefinition', names.map(crd), token, 'apiextensions.k8s.io/v1');

test.after(remove);

for (const [server, prefix, flags] of [
  [
    'https://rancher.example/k8s/clusters/c-1/ inner',
    '/k8s/clusters/c-1',
    ' --server=https://rancher.example --tls-server-name=inner',
  ],
  ['127.0.0.1:8001/lens', '/lens', ' --server=127.0.0.1:8001'],
  ['https://[::1]:6443/ ', '', ''],
]) {
  test(`every request to ${server} keeps the path of that URL`, async () => {
    const { yaml, requests } = await importWith(folder, cluster('', server));
    assert.match(yaml, BOTH);
    const own = new RegExp(`--raw ${prefix}/(version|metrics|apis?/\\S+)${flags}$`);
    for (const line of requests.slice(1)) assert.match(line, own);
  });
}

test('an expired list starts again, and its first pages are dropped', async () => {
  const cases = `${SECOND_PAGE}) ${failFirst(1, 'continue', EXPIRED)}; ${second} ;;
*/nodes*) grep -q continue "$log" && ${list('Node', [node('a')], 'x')} && exit
  ${list('Node', [node('deleted'), node('a')], 'x')} ;;`;
  const { yaml, err } = await importWith(folder, cluster(cases));
  assert.match(yaml, BOTH, err);
  assert.doesNotMatch(yaml, /unread-kind/);
});

test('a list that always expires keeps what was read, as a gap', async () => {
  const { yaml, requests } = await importWith(
    folder,
    cluster(`${SECOND_PAGE}) ${fail(EXPIRED)} ;;`),
  );
  assert.match(yaml, /unread-kind,?\s+text: .*nodes\D+1 \(Expired\)/);
  assert.equal(limitsOf(requests, 'nodes').length, 10);
});

for (const message of [
  'Error from server (ServiceUnavailable): the server is currently unable to handle the request',
  'Error from server (TooManyRequests): the server has received too many requests',
  'Error from server: etcdserver: leader changed',
  'Error from server (InternalError): an error on the server ("Bad Gateway") has prevented the request',
  'error: unexpected EOF',
  REFUSED,
]) {
  test(`retries with back-off: ${message.slice(0, 50)}`, async () => {
    const cases = `${SECOND_PAGE}) ${failFirst(3, 'continue', message)}; ${second} ;;`;
    const { yaml, err, waits } = await importWith(folder, cluster(cases));
    assert.match(yaml, BOTH, err);
    assert.deepEqual(waits.slice(0, 3), [500, 1000, 2000]);
    // After a busy server or a broken response, the next requests pause, less each time.
    const isBusy = /Unavailable|TooMany|EOF/.test(message);
    assert.deepEqual(waits.slice(3), isBusy ? [1000, 500, 250] : []);
  });
}

test('a page that times out shrinks, and the earlier pages stay', async () => {
  const cases = `*definitions?limit=100) ${crds(['as'], 'x')} ;;
*definitions?limit=6\\&*) ${crds(['bs'])} ;;
*definitions*) ${fail(TIMEOUT)} ;;`;
  const { yaml, requests } = await importWith(folder, cluster(cases));
  assert.deepEqual(limitsOf(requests, 'customresourcedefinitions'), [100, 100, 25, 6]);
  assert.match(yaml, /name: example.com, count: 2/);
});

test('kinds that cannot be read are gaps, and the later ones are read', async () => {
  const broken = ['as', 'bs', 'cs', 'ds', 'es'];
  const cases = `*definitions*) ${crds(['hooked', ...broken, 'things'])} ;;
*/hooked*) ${fail('Error from server: conversion webhook for v1 failed: Post "https://a:hunter2@b": dial tcp')} ;;
*/things*) ${list('things', [{ metadata: { name: 'one' } }], '', 'example.com/v1')} ;;
*/example.com/*) echo '<html>hunter2' ;;`;
  const { code, yaml, err, requests } = await importWith(folder, cluster(cases));
  assert.equal(code, 0, err);
  assert.match(yaml, /unread-kind,?\s+text: .*hooked.example.com.*webhook/);
  assert.match(err, /JSON.*: as.example.com, .*es.example.com/);
  assert.match(yaml, /kind: CustomResource,?\s+resource: things.example.com/);
  assert.deepEqual(
    broken.map((name) => limitsOf(requests, name).length),
    [7, 7, 7, 2, 2],
  );
  assert.doesNotMatch(yaml + err, /hunter2/);
});

test('if the server goes away, the capture ends with what it has', async () => {
  const script = `grep -q /api/v1/pods "$log" && ${fail(REFUSED)}\n${cluster('')}`;
  const { code, yaml, err, requests } = await importWith(folder, script);
  assert.equal(code, 0, err);
  assert.match(yaml, BOTH);
  assert.match(yaml, /unread-kind,?\s+text: .*pods, services, /);
  assert.deepEqual(limitsOf(requests, 'services'), []);
});

test('an older server is asked for the older version of a resource', async () => {
  const cases = `*/v1/flowschemas*) ${fail('Error from server (NotFound): no')} ;;`;
  const { yaml, requests } = await importWith(folder, cluster(cases));
  assert.ok(requests.some((line) => line.includes('/v1beta3/flowschemas')));
  assert.doesNotMatch(yaml, /unread-kind/);
});

test('a sign-in code is shown while the plugin waits, and a repeated line only once', async () => {
  const signedIn = join(folder, 'signed-in');
  const script = `echo 'this plugin is old' >&2
${cluster(`/version) printf 'Enter the code \\033]0;ABCD: ' >&2
  until [ -e '${signedIn}' ]; do sleep 0.01; done; echo '{}' ;;`)}`;
  const { code, err } = await importWith(folder, script, [], {
    interruptWhen: (text) => {
      if (text.includes('ABCD: ')) writeFileSync(signedIn, '');
      return false;
    },
  });
  assert.equal(code, 0, err);
  assert.match(err, /Enter the code \\x1b\]0;ABCD: /);
  assert.equal(err.match(/this plugin is old/g)?.length, 1);
});

const PLUGIN_FAILS = `/version) echo 'error: the SSO session has expired' >&2
  ${fail('Unable to connect to the server: getting credentials: exec: executable aws failed with exit code 255')} ;;`;

for (const [what, script, message, requests] of [
  ['a missing kubectl', null, /cannot run kubectl/, 1],
  ['an unknown context', fail('error: cannot locate context a;b'), /cannot locate context/, 1],
  ['an unreachable server', cluster(`*) ${fail(REFUSED)} ;;`), /was refused/, 3],
  ['a failed login', cluster(PLUGIN_FAILS), /SSO session has expired\n.*exit code 255/, 2],
  ['a broken response', cluster(`*) echo '{"data": hunter2' ;;`), /response is not JSON/, 4],
] as const) {
  test(`${what} is an error and changes no file`, async () => {
    const printed = await importWith(folder, script);
    assert.deepEqual([printed.code, printed.yaml], [2, 'kind: Scenario\n']);
    assert.match(printed.err, message);
    assert.doesNotMatch(printed.err, /hunter2/);
    assert.equal(printed.requests.length, requests);
  });
}

test.run();
