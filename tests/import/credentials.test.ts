/** Plants a marker in every place that can hold a secret, and looks for it in every output. */
import * as assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { suite } from 'uvu';
import { stringify } from 'yaml';
import { harmlessFlag } from '../../src/import/reader/allow-list.ts';
import { readTrace } from '../../src/import/replay/read-trace.ts';
import { publicUrl, withoutUserInfo } from '../../src/import/text/user-info.ts';
import { etcdFlags, modelledFlags } from '../../src/scenario/components/etcd-flags.ts';
import { flagNamesOf } from '../../src/scenario/components/kubernetes-flags.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { call, temporaryFolder } from '../cli/support.ts';
import { caseText, drafted, list, node } from './dumps.ts';

const test = suite('import: credentials');

const S = 'CANARY7x';
const URL = `https://me:${S}@host:2379/${S}?token=${S}`;
const OF_KUBERNETES = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
const PROGRAMS = [...OF_KUBERNETES, 'cloud-controller-manager', 'etcd'] as const;
type Program = (typeof PROGRAMS)[number];

const namesOf = (program: Program): string[] => [
  ...(program === 'etcd' ? etcdFlags.keys() : flagNamesOf(program)),
  'new-password',
];
const flagsOf = (program: Program, value: string) =>
  Object.fromEntries(namesOf(program).map((name) => [name, value]));
const argsOf = (program: Program, value: string) => [
  ...namesOf(program).map((name) => `--${name}=${value}`),
  ...['--token', `-${S}`, '--password', S, `--secret=a$${S}`, '--key', `$${S}`],
];
const variablesOf = (value: string) =>
  Object.fromEntries(
    [...namesOf('etcd').map((name) => `ETCD_${name.toUpperCase().replaceAll('-', '_')}`)]
      .concat('GOGC', 'GOMEMLIMIT', 'HTTPS_PROXY', 'K3S_TOKEN', 'K3S_URL', 'K3S_DATASTORE_ENDPOINT')
      .map((name) => [name, value]),
  );
const entriesOf = (map: object) => Object.entries(map).map(([name, value]) => ({ name, value }));
const linesOf = (map: object) => Object.entries(map).map(([name, value]) => `${name}=${value}`);

const metadata = (name: string, namespace = 'kube-system') => ({
  name,
  namespace,
  annotations: { 'kubectl.kubernetes.io/last-applied-configuration': S },
});
const handler = { exec: { command: ['login', S] }, httpGet: { httpHeaders: [{ value: S }] } };
const podSpec = {
  containers: [
    {
      name: 'a',
      image: `me:${S}@registry.example/a@sha256:0a`,
      command: [S],
      args: [URL],
      env: [{ name: 'PASSWORD', value: S }],
      livenessProbe: handler,
      lifecycle: { preStop: handler, postStart: handler },
    },
  ],
  volumes: [
    { name: 'a', gitRepo: { repository: URL } },
    { name: 'b', csi: { volumeAttributes: { password: S } } },
    { name: 'c', flexVolume: { options: { password: S } } },
  ],
};

function clusterObjects(value: string): object[] {
  const env = entriesOf(variablesOf(value));
  const part = (program: Program) => ({
    extraArgs: entriesOf(flagsOf(program, value)),
    extraEnvs: env,
  });
  const kubeadm = {
    kind: 'ClusterConfiguration',
    controlPlaneEndpoint: URL,
    apiServer: part('kube-apiserver'),
    controllerManager: part('kube-controller-manager'),
    scheduler: part('kube-scheduler'),
    etcd: { local: part('etcd'), external: { endpoints: [URL] } },
  };
  const pods = PROGRAMS.flatMap((program) =>
    [
      { command: [program, ...argsOf(program, value)], env },
      { command: ['sh', '-c', `GOGC=${S} ${program} ${argsOf(program, value).join(' ')}`] },
    ].map((container, i) => ({
      kind: 'Pod',
      metadata: metadata(`${program}-${i}`),
      spec: { containers: [container] },
    })),
  );
  const rules = [{ apiGroups: [''], operations: ['CREATE'], resources: ['pods'] }];
  const named: Record<string, object> = {
    Secret: { data: { a: S }, stringData: { a: S } },
    ConfigMap: { data: { a: S }, binaryData: { a: S } },
    Pod: { spec: podSpec, status: { message: S } },
    Deployment: { spec: { template: { metadata: metadata('a'), spec: podSpec } } },
    StorageClass: { provisioner: 'a', parameters: { restuserkey: S }, mountOptions: [S] },
    PersistentVolume: { spec: { mountOptions: [S], csi: { volumeAttributes: { a: S } } } },
    Lease: { spec: { holderIdentity: S } },
    Widget: { apiVersion: 'example.com/v1', spec: { password: S } },
    ValidatingWebhookConfiguration: {
      webhooks: [{ name: 'a', rules, clientConfig: { url: URL } }],
    },
    CustomResourceDefinition: {
      spec: { conversion: { strategy: 'Webhook', webhook: { clientConfig: { url: URL } } } },
    },
    InitConfiguration: { bootstrapTokens: [{ token: S }], certificateKey: S },
    JoinConfiguration: { nodeRegistration: { kubeletExtraArgs: { token: S, 'max-pods': S } } },
    KubeletConfiguration: { staticPodURL: URL, staticPodURLHeader: { a: [S] } },
    KubeSchedulerConfiguration: { extenders: [{ urlPrefix: URL, tlsConfig: { keyData: S } }] },
    EncryptionConfiguration: {
      resources: [{ providers: [{ aescbc: { keys: [{ secret: S }] } }] }],
    },
    Config: { users: [{ user: { token: S } }], clusters: [{ cluster: { server: URL } }] },
  };
  return [
    { ...node('a'), metadata: metadata('a', '') },
    kubeadm,
    ...pods,
    ...Object.entries(named).map(([kind, rest]) => ({
      kind,
      metadata: metadata('a', 'a'),
      ...rest,
    })),
    ...[
      ['kubeadm-config', { ClusterConfiguration: stringify(kubeadm) }],
      ['kubelet-config', { kubelet: `a: *${S}` }],
    ].map(([name, data]) => ({ kind: 'ConfigMap', metadata: metadata(`${name}`), data })),
  ];
}

function hostFiles(value: string): Record<string, string> {
  const variables = variablesOf(value);
  const units = [...PROGRAMS, 'kubelet', 'k3s'].map((program) => {
    const args = argsOf(PROGRAMS.find((one) => one === program) ?? 'etcd', value).join(' ');
    const environment = `Environment=${linesOf(variables).join(' ')}`;
    return [`${program}.service`, `[Service]\n${environment}\nExecStart=/bin/${program} ${args}\n`];
  });
  const api = flagsOf('kube-apiserver', value);
  const etcd = flagsOf('etcd', value);
  return {
    ...Object.fromEntries(units),
    'etcd.env': `${linesOf(variables).join('\n')}\n`,
    'etcd.yaml': stringify(etcd),
    'members.json': JSON.stringify({ members: [{ name: S, peerURLs: [URL] }] }),
    'k3s.yaml': stringify({
      token: S,
      server: URL,
      'datastore-endpoint': `mysql://me:${S}@tcp(host)/a`,
      'etcd-s3-secret-key': S,
      'etcd-arg': [...linesOf(etcd), S, `password ${S}`],
      'kube-apiserver-arg': linesOf(api),
      'kube-apiserver-extra-env': linesOf(variables),
    }),
    'talos.yaml': stringify({
      machine: { token: S, ca: { key: S } },
      cluster: {
        secretboxEncryptionSecret: S,
        apiServer: { extraArgs: api, env: variables },
        etcd: { extraArgs: etcd },
      },
    }),
    'rke.yaml': stringify({
      nodes: [{ ssh_key: S }],
      services: { 'kube-api': { extra_args: api } },
    }),
    'k0s.yaml': stringify({
      apiVersion: 'k0s.k0sproject.io/v1beta1',
      kind: 'ClusterConfig',
      spec: { api: { extraArgs: api }, storage: { type: 'kine', kine: { dataSource: URL } } },
    }),
  };
}

/** Texts whose parse errors are at the secret. */
const BROKEN = [
  ...[`*${S}`, `|${S}`, `>${S}`, `"\\x${S}"`, `"a" ${S}`, `!${S}!a b`, `[a] ${S}`, `@${S}`]
    .concat(`{a: 1} ${S}`, `"${S}`, `a: ${S}: b`, `!!int ${S}`, `&a &${S} b`)
    .map((value) => `kind: Secret\npassword: ${value}\n`),
  `%${S} a\n%YAML ${S}\n---\nkind: Secret\n`,
  ...[S, `"a" "${S}"`, `"${S}`, `"\\x${S}"`].map((value) => `{"kind":"Secret","a": ${value}}`),
  `export TOKEN=${S}\n${list([node('a')])}`,
  `$ kubectl --token ${S} get nodes -o json\n${list([node('a')])}`,
  `error: ${URL} is not reachable\n`,
  `Bearer ${S}\n`,
  `password=${S},user=a\n`,
];

/** Everything that a command prints for these files, with and without JSON output. */
async function outputs(files: Readonly<Record<string, string | Buffer>>, ...argv: string[]) {
  const { path, remove } = temporaryFolder();
  try {
    const paths = Object.entries(files).map(([name, content]) => {
      mkdirSync(dirname(join(path, name)), { recursive: true });
      writeFileSync(join(path, name), content);
      return join(path, name);
    });
    const printed = await call([...argv, ...paths]);
    const at = `${printed.out}${printed.err}`.search(/CANARY/i);
    assert.equal(at, -1, `${printed.out}${printed.err}`.slice(Math.max(0, at - 200), at + 50));
    return printed;
  } finally {
    remove();
  }
}

const IMPORT = ['import', '--out', '-'];

test('no secret of an object reaches the output, in any format', async () => {
  for (const value of [S, URL]) {
    const all = clusterObjects(value);
    const formats = {
      'list.json': list(all),
      'list.json.gz': gzipSync(list(all)),
      'lines.jsonl': all.map((one) => JSON.stringify(one)).join('\n'),
      'stream.yaml': all.map((one) => stringify(one)).join('---\n'),
    };
    for (const [i, [name, content]] of Object.entries(formats).entries()) {
      const printed = await outputs({ [name]: content }, ...IMPORT, '-o', i % 2 ? 'json' : 'text');
      assert.equal(printed.code, 0, printed.err);
    }
  }
  assert.equal((await outputs({ a: caseText('flag-secrets.json') }, ...IMPORT)).code, 0);
});

test("no secret of a host's files reaches the output", async () => {
  for (const files of [hostFiles(S), hostFiles(URL)]) {
    for (const [name, text] of Object.entries(files)) {
      const printed = await outputs({ [name]: text }, ...IMPORT);
      assert.equal(printed.code, 0, printed.err);
    }
  }
});

test('no parse error quotes a secret', async () => {
  const options = { windowNs: null, timeScale: 1, scale: 1, arrivalsOnly: false };
  for (const text of BROKEN) {
    await outputs({ a: text }, ...IMPORT);
    await outputs({ a: text }, 'calibrate');
    assert.doesNotMatch(
      JSON.stringify(readTrace({ name: 'a', chunks: [text] }, options)),
      /CANARY/,
    );
  }
});

test('no secret of metrics or of an audit log reaches the output', async () => {
  const target = `instance="me:${S}@host:6443",url="${URL}",token="${S}"`;
  const scrape = caseText('just-started.prom')
    .replace(/^(\w+) /gm, '$1{} ')
    .replaceAll('{', `{${target},`)
    .concat(
      `rest_client_requests_total{host="${URL}"} 1\napiserver_request_total{${target} ${S}\n`,
    );
  assert.equal((await outputs({ 'a.prom': scrape }, ...IMPORT)).code, 0);
  const failed = {
    data: { resultType: 'matrix' },
    status: 'error',
    error: `Get "${URL.split('/C')[0]}"`,
  };
  assert.match(
    (await outputs({ a: JSON.stringify(failed) }, ...IMPORT)).err,
    /https:\/\/host:2379/,
  );
  const event = {
    apiVersion: 'audit.k8s.io/v1',
    auditID: 'a',
    stage: 'ResponseComplete',
    verb: 'create',
    requestURI: `/api/v1/namespaces/a/secrets?token=${S}`,
    requestReceivedTimestamp: '2026-01-02T10:00:00Z',
    user: { username: 'a', extra: { token: [S] } },
    objectRef: { resource: 'secrets', namespace: 'a', name: 'a' },
    requestObject: { data: { a: S } },
    responseObject: { data: { a: S } },
    annotations: { a: S },
  };
  const options = { windowNs: null, timeScale: 1, scale: 1, arrivalsOnly: false };
  const trace = readTrace({ name: 'a', chunks: [`${JSON.stringify(event)}\n`] }, options);
  assert.equal(trace.counts.used, 1);
  assert.doesNotMatch(JSON.stringify(trace), /CANARY/);
});

test('a password of digits is dropped as well', () => {
  for (const name of ['discovery-password', 'discovery-token', 'auth-token', 'oidc-client-id']) {
    assert.equal(harmlessFlag(name, '123456'), null);
  }
});

test('every flag that a model reads is allowed', () => {
  const VALUES = [
    '1',
    '1s',
    'true',
    '*',
    'PodSecurity',
    'WatchList=true',
    'periodic',
    'batch',
    'map',
    '30000-32767',
  ];
  const isAllowed = (name: string) => VALUES.some((value) => harmlessFlag(name, value) === value);
  assert.deepEqual(
    Object.keys(modelledFlags).filter((name) => !isAllowed(name)),
    [],
  );
  const fields = [
    'kubeAPIServer',
    'kubeControllerManager',
    'kubeScheduler',
    'cloudControllerManager',
  ];
  for (const [i, field] of fields.entries()) {
    const program = PROGRAMS[i];
    const dropped = namesOf(program).filter((name) => !isAllowed(name) && name !== 'new-password');
    const extraArgs = Object.fromEntries(dropped.map((name) => [name, 'a']));
    const head = { apiVersion: 'wavetank/v1alpha1', kind: 'Scenario', metadata: { name: 'a' } };
    const text = stringify({ ...head, kubernetes: { [field]: { extraArgs } } });
    // A real component would refuse these values, and some of these flags.
    const { scenario, problems } = parseScenario(text, { file: 'a', hasRun: true });
    assert.deepEqual(problems, []);
    const idle = scenario?.kubernetes?.flagsWithoutEffect ?? [];
    assert.deepEqual(
      dropped.filter((name) => !idle.includes(`${program} ${name}`)),
      [],
    );
  }
});

test('URLs keep the number of etcd members, and whether they use TLS', () => {
  const urls = ['a', 'b', 'c'].map((host) => `http://me:p,w@${host}:2379`).join();
  const unit = `[Service]\nExecStart=/bin/kube-apiserver --etcd-servers=${urls}\n`;
  assert.deepEqual(drafted({ unit }).written.etcd.members, 3);
  assert.deepEqual(drafted({ unit }).written.etcd.tls, false);
});

test('URLs lose their user information, however it is written', () => {
  const texts = {
    'at https://me:p@ss/w#d@host/a and http://u@b': 'at https://host/a and http://b',
    "no file 'me:pw@host:9090'": "no file 'host:9090'",
    'me:p=w(1,@host': 'host',
    'image a:1@sha256:0a of me@example.com': 'image a:1@sha256:0a of me@example.com',
  };
  for (const [text, shown] of Object.entries(texts)) assert.equal(withoutUserInfo(text), shown);
  assert.equal(publicUrl('https://me:p w?@host/a?token=b#c'), 'https://host/a');
  assert.equal(publicUrl('https://host/a?token=b@c'), 'https://host/a');
});

test.run();
