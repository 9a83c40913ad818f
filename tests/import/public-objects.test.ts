/** Tests that the objects of a saved capture hold no secret, and give the same scenario. */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { readTextChunks } from '../../src/host/files.ts';
import { importCluster } from '../../src/import/dump/import-cluster.ts';
import { publicList } from '../../src/import/dump/public-objects.ts';
import { ROOT } from '../cli/support.ts';

const test = suite('public objects');
const S = 'hunter2';
const URL = `https://me:${S}@host:2379/${S}?token=${S}`;

function imported(text: string) {
  const options = { name: 'x', description: '', partial: false };
  const { yaml, kinds } = importCluster([{ name: 'dump', chunks: [text] }], options);
  assert.ok(yaml);
  return { yaml, kinds };
}

const object = (apiVersion: string, kind: string, name: string, rest: object, more = {}) => ({
  apiVersion,
  kind,
  metadata: {
    name,
    namespace: 'kube-system',
    resourceVersion: '1',
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': S, [S]: S },
    managedFields: [{ manager: S }],
    ...more,
  },
  ...rest,
});
const hook = { exec: { command: ['sh', '-c', `login ${S}; sleep 5`] } };
const container = {
  name: 'app',
  image: `me:${S}@registry/app:1`,
  command: ['app', S],
  args: [`--password=${S}`],
  env: [
    { name: 'TOKEN', value: S },
    { name: 'GOGC', value: S },
    { name: 'KEY', valueFrom: { secretKeyRef: { name: 'keys', key: S } } },
  ],
  lifecycle: { postStart: hook, preStop: hook },
  livenessProbe: { httpGet: { path: S, httpHeaders: [{ name: 'Authorization', value: S }] } },
};
const spec = {
  containers: [container],
  initContainers: [{ ...container, name: 'init' }],
  ephemeralContainers: [container],
  volumes: [
    { name: 'git', gitRepo: { repository: URL } },
    { name: 'csi', csi: { driver: 'd', volumeAttributes: { password: S } } },
  ],
};
const template = { metadata: { labels: { app: 'a' }, annotations: { token: S } }, spec };
const staticPod = (name: string, command: string[], env: object[] = []) =>
  object('v1', 'Pod', name, {
    spec: {
      nodeName: 'a',
      containers: [{ name, image: `${name}:v1.33.1`, command, env: [...container.env, ...env] }],
    },
    status: { message: S },
  });
const configMap = (name: string, key: string, value: object) =>
  object('v1', 'ConfigMap', name, { data: { [key]: JSON.stringify(value), other: S } });
const schema = { openAPIV3Schema: { properties: { a: { default: S, description: `é"${S}` } } } };

const PLANTED = [
  object('v1', 'Node', 'a', {
    spec: { providerID: S },
    status: { capacity: { cpu: '4', memory: '8Gi' }, conditions: [{ type: 'Ready', message: S }] },
  }),
  object('v1', 'Secret', 'keys', { data: { [S]: S }, stringData: { a: S } }, { labels: { a: S } }),
  object('v1', 'ConfigMap', 'settings', { data: { a: S }, binaryData: { b: S } }),
  object('v1', 'Pod', 'bare', { spec }),
  object('apps/v1', 'Deployment', 'web', { spec: { replicas: 2, template } }),
  object('batch/v1', 'CronJob', 'backup', {
    spec: { schedule: '* * * * *', jobTemplate: { ...template, spec: { template } } },
  }),
  staticPod(
    'kube-apiserver',
    [
      ...['kube-apiserver', '--max-requests-inflight=800', `--etcd-servers=${URL},${URL}`],
      ...[`--oidc-client-secret=${S}`, '--token', `-${S}`, `--audit-log-path=/${S}`, S],
    ],
    [
      { name: 'GOMEMLIMIT', value: '3GiB' },
      { name: 'HTTPS_PROXY', value: URL },
    ],
  ),
  staticPod(
    'etcd',
    ['sh', '-c', `export A=${S}; etcd --snapshot-count=5000 --auth-token=${S}`],
    [
      { name: 'ETCD_INITIAL_CLUSTER_TOKEN', value: S },
      { name: 'ETCD_HEARTBEAT_INTERVAL', value: '200' },
    ],
  ),
  configMap('kubeadm-config', 'ClusterConfiguration', {
    kind: 'ClusterConfiguration',
    kubernetesVersion: 'v1.33.1',
    controlPlaneEndpoint: URL,
    controllerManager: {
      extraArgs: { 'kube-api-qps': '70', 'cloud-key': S },
      extraEnvs: [...container.env, { name: 'GOMEMLIMIT', value: '1GiB' }],
    },
    etcd: { external: { endpoints: [URL, URL, URL], keyFile: S } },
  }),
  configMap('kubelet-config', 'kubelet', {
    kind: 'KubeletConfiguration',
    kubeAPIQPS: 70,
    syncFrequency: '2m0s',
    staticPodURLHeader: { Authorization: [S] },
  }),
  configMap('kube-proxy', 'config.conf', { kind: 'KubeProxyConfiguration', mode: 'ipvs', a: S }),
  object('v1', 'PersistentVolume', 'disk', { spec: { csi: { volumeAttributes: { key: S } } } }),
  object('storage.k8s.io/v1', 'StorageClass', 'gluster', { parameters: { restuserkey: S } }),
  object('v1', 'Service', 'outside', { spec: { type: 'ExternalName', externalName: S } }),
  object('coordination.k8s.io/v1', 'Lease', 'operator', {
    spec: { holderIdentity: S, leaseDurationSeconds: 15 },
  }),
  object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'policy', {
    webhooks: [
      {
        name: 'policy',
        clientConfig: { url: URL },
        matchConditions: [{ name: 'a', expression: S }],
        rules: [{ apiGroups: [''], resources: ['pods'], operations: ['CREATE'] }],
      },
    ],
  }),
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'pods.example.com', {
    spec: {
      group: 'example.com',
      names: { kind: 'Pod' },
      versions: [{ name: 'v1', schema }],
      conversion: { strategy: 'Webhook', webhook: { clientConfig: { url: URL } } },
    },
  }),
  object('example.com/v1', 'Pod', 'custom', { spec: { tolerations: [S] }, status: { [S]: 1 } }),
];

test('a marker in each place that can hold a secret is gone, and the scenario is the same', () => {
  const list = { kind: 'List', items: PLANTED };
  const text = publicList(list);
  assert.doesNotMatch(text, new RegExp(S));
  const { yaml } = imported(text);
  assert.equal(yaml, imported(JSON.stringify(list)).yaml);
  for (const kept of [
    'max-requests-inflight',
    'snapshot-count',
    'kube-api-qps',
    'ipvs',
    'goMemLimit',
  ]) {
    assert.ok(yaml.includes(kept), kept);
  }
});

test('the dump of a real shop gives the same scenario without its other fields', () => {
  const text = readFileSync(join(ROOT, 'validation/control-plane/data/dump.jsonl'), 'utf8');
  const lines = text.trim().split('\n');
  const items = lines.map((line) => JSON.parse(line));
  assert.deepEqual(imported(publicList({ items })), imported(text));
});

for (const path of [
  'examples/import/cluster.json',
  'validation/own-cluster/data/batch-30/dump.json.gz',
]) {
  test(`${path} gives the same scenario without its other fields`, () => {
    const text = [...readTextChunks(join(ROOT, path), 'dump')].join('');
    assert.deepEqual(imported(publicList(JSON.parse(text))), imported(text));
  });
}

test.run();
