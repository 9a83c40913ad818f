/** Tests the import of systemd units, k3s and RKE2 options, and other files of a host. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { parse } from 'yaml';
import { importCluster } from '../../src/import/dump/import-cluster.ts';
import { list, node } from './dumps.ts';

const test = suite('import: files of a host');

function imported(files: Readonly<Record<string, string>>): ReturnType<typeof parse> {
  const inputs = Object.entries(files).map(([name, text]) => ({ name, chunks: [text] }));
  const { yaml, notes } = importCluster(inputs, { name: 'x', description: '', partial: false });
  assert.doesNotMatch(JSON.stringify([yaml, notes]), /hunter2/);
  return { ...parse(yaml ?? ''), notes: notes.map(({ message }) => message).join('\n') };
}

const unit = (...lines: string[]): string => ['[Service]', ...lines, ''].join('\n');
const NODES = list([node('worker')]);

test('reads etcd flags and members from a systemd unit, also with wrappers and CRLF', () => {
  const flags =
    '--name etcd --heartbeat-interval 200 \\\n# --snapshot-count=1 \\\n --election-timeout=2000 \\\n' +
    ' --initial-cluster a=https://a:2380,b=https://b:2380,c=https://c:2380';
  for (const command of [
    `-/usr/bin/etcd ${flags}`,
    `/bin/bash -c "GOMAXPROCS=4 /usr/bin/etcd ${flags}"`,
    `/usr/bin/docker run --name etcd -v /etcd:/etcd coreos/etcd:v3.5.9 /bin/etcd ${flags}`,
  ]) {
    const { etcd } = imported({ store: unit(`ExecStart=${command}`).replaceAll('\n', '\r\n') });
    assert.equal(etcd.members, 3);
    assert.deepEqual(etcd.extraArgs, { 'heartbeat-interval': '200', 'election-timeout': '2000' });
  }
});

test('drop-ins and environment files override a unit, in any order and from systemctl cat', () => {
  const files = Object.entries({
    '/s/kube-apiserver.service': unit(
      'Environment=SEATS=1 TOKEN=hunter2',
      'ExecStart=/bin/kube-apiserver --event-ttl=2h',
    ),
    '/s/kube-apiserver.service.d/10.conf': unit(
      'ExecStart=',
      'ExecStart=/bin/kube-apiserver --max-requests-inflight=$SEATS $KUBE_API_ARGS',
    ),
    '/s/kube-apiserver.service.d/20.conf': unit('Environment="SEATS=900"'),
    '/s/kube-scheduler.service': unit(
      'Environment=SEATS=7',
      'ExecStart=/bin/kube-scheduler --kube-api-qps $SEATS',
    ),
  });
  const cat = files.map(([path, text]) => `# ${path}\n${text}`).join('\n');
  const env = 'KUBE_API_ARGS="--max-mutating-requests-inflight 300"\n';
  for (const given of [
    Object.fromEntries(files),
    Object.fromEntries(files.toReversed()),
    { cat },
  ]) {
    const { kubeAPIServer, kubeScheduler, controlPlane } = imported({ env, ...given }).kubernetes;
    assert.deepEqual(kubeAPIServer.extraArgs, {
      'max-requests-inflight': '900',
      'max-mutating-requests-inflight': '300',
    });
    assert.deepEqual(kubeScheduler.extraArgs, { 'kube-api-qps': '7' });
    assert.equal(controlPlane.supervisor, 'systemd');
  }
  assert.match(imported({ cat }).notes, /\$KUBE_API_ARGS/);
});

test('warns about an EnvironmentFile that is missing from the input', () => {
  const { notes } = imported({ a: unit('EnvironmentFile=/etc/etcd.env', 'ExecStart=/bin/etcd') });
  assert.match(notes, /EnvironmentFile.*etcd\.env/);
});

test('flags of the kubelet and kube-proxy reach the node groups', () => {
  const [{ kubelet, kubeProxy }] = imported({
    a: unit('Environment="KUBELET_EXTRA_ARGS=--kube-api-qps=7 --serialize-image-pulls=false"'),
    b: 'kind: KubeletConfiguration\nkubeAPIQPS: 3\nkubeAPIBurst: 9\n',
    c: unit('ExecStart=/bin/kube-proxy --proxy-mode=ipvs --ipvs-min-sync-period=5s'),
    NODES,
  }).kubernetes.nodeGroups;
  assert.deepEqual(
    [kubelet.kubeAPIQPS, kubelet.kubeAPIBurst, kubelet.serializeImagePulls],
    [7, 9, false],
  );
  assert.deepEqual(kubeProxy, { mode: 'ipvs', minSyncPeriod: '5s' });
});

test('k3s options come from its file, drop-ins and unit', () => {
  const { etcd, kubernetes } = imported({
    'config.yaml.d/more.yaml': 'etcd-arg+: --snapshot-count=500\n',
    'config.yaml':
      'cluster-init: true\ntoken: hunter2\netcd-arg: [quota-backend-bytes=4294967296]\n',
    unit: unit(
      'ExecStart=/bin/k3s \\',
      ' server --token hunter2 \\',
      " '--kube-apiserver-arg' '--max-requests-inflight=800' \\",
      '',
    ),
  });
  assert.equal(kubernetes.controlPlane.distribution, 'k3s');
  assert.deepEqual(etcd.extraArgs, {
    'quota-backend-bytes': '4294967296',
    'snapshot-count': '500',
  });
  assert.deepEqual(kubernetes.kubeAPIServer.extraArgs, { 'max-requests-inflight': '800' });
});

test('RKE2 is recognized by its path or options, and has one etcd member per server', () => {
  const labels = { 'node-role.kubernetes.io/control-plane': 'true' };
  const nodes = list(
    ['a', 'b', 'c'].map((name) => ({ ...node(name), metadata: { name, labels } })),
  );
  for (const [path, text] of [
    ['rke2/config.yaml', 'tls-san: [a]'],
    ['a', 'cni: cilium\ntls-san: [a]'],
    ['a', 'server: https://a:9345\ntoken: hunter2'],
  ]) {
    const { etcd, kubernetes } = imported({ [path]: text, nodes });
    assert.deepEqual([kubernetes.controlPlane.distribution, etcd.members], ['rke2', 3]);
  }
});

test('a k3s datastore other than etcd is reported', () => {
  for (const a of ['datastore-endpoint: postgres://k3s:hunter2@db/k3s', 'tls-san: [a]']) {
    assert.match(imported({ a }).notes, /\bSQL\b/);
  }
});

test('TLS is off only if all client and peer URLs are plain', () => {
  const tls = (a: string): boolean => imported({ a }).etcd.tls ?? true;
  assert.equal(tls('listen-client-urls: http://a:2379\nlisten-peer-urls: http://a:2380'), false);
  assert.equal(tls(unit('ExecStart=/bin/kube-apiserver --etcd-servers=http://a:2379')), false);
  assert.equal(tls('ETCD_LISTEN_CLIENT_URLS=https://a:2379,http://127.0.0.1:2379'), true);
  assert.equal(tls('listen-metrics-urls: http://a:2381'), true);
});

test('the first provider of an EncryptionConfiguration decides', () => {
  const aescbc = { aescbc: { keys: [{ name: 'a', secret: 'hunter2' }] } };
  const encryption = (...providers: object[]): string => {
    const a = JSON.stringify({
      kind: 'EncryptionConfiguration',
      resources: [{ resources: ['secrets'], providers }],
    });
    return imported({ a }).kubernetes.kubeAPIServer.encryption;
  };
  assert.equal(encryption(aescbc, { identity: {} }), 'aescbc');
  assert.equal(encryption({ identity: {} }, aescbc), 'none');
  assert.equal(encryption({ kms: { apiVersion: 'v2' } }), 'kmsv2');
});

test.run();
