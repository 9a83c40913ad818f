/** Tests what the import finds about the paths to the API servers. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { pathsOfPod } from '../../src/import/configuration/client-paths.ts';
import { publicList } from '../../src/import/dump/public-objects.ts';
import { assertShape } from '../support/shape.ts';
import { importText, list, node, scenarioOf } from './dumps.ts';

const test = suite('import: client paths');

test('a node reveals its distribution', () => {
  const found = [
    { kubeletVersion: 'v1.33.1+k3s1' },
    { kubeletVersion: 'v1.33.1+rke2r1' },
    { kubeletVersion: 'v1.33.1', osImage: 'Talos (v1.10.3)' },
    { kubeletVersion: 'v1.33.1', osImage: 'Ubuntu 24.04' },
  ].map((nodeInfo) => scenarioOf(importText(list([node('a', { nodeInfo })]))).distribution);
  assert.deepEqual(found, ['k3s', 'rke2', 'talos', undefined]);
});

test('the drills replace the hosts of Cluster API, also in a capture of its nodes', () => {
  const apiVersion = 'controlplane.cluster.x-k8s.io/v1beta2';
  const plane = { apiVersion, kind: 'KubeadmControlPlane', metadata: { name: 'a' }, spec: {} };
  const ownedBy = (kind: string): string => {
    const metadata = { name: 'a', annotations: { 'cluster.x-k8s.io/owner-kind': kind } };
    return publicList(JSON.parse(list([{ ...node('a'), metadata }])));
  };
  const inputs = [list([plane, node('a')]), ownedBy('KubeadmControlPlane'), ownedBy('MachineSet')];
  const rolls = inputs.map((text) => scenarioOf(importText(text)).roll);
  assert.deepEqual(rolls, ['replace', 'replace', undefined]);
});

test('a Talos configuration gives its virtual IP, KubePrism and shutdown flags', () => {
  const machine = {
    features: { kubePrism: { enabled: false } },
    network: { interfaces: [{ vip: { ip: '192.0.2.1' } }] },
  };
  const extraArgs = {
    'shutdown-delay-duration': '9s',
    'shutdown-watch-termination-grace-period': '3s',
    'goaway-chance': '0.001',
  };
  const file = { version: 'v1alpha1', machine, cluster: { apiServer: { extraArgs } } };
  assertShape(scenarioOf(importText(JSON.stringify(file))), {
    distribution: 'talos',
    apiServer: {
      loadBalancer: 'virtualIP',
      loadBalancerHealthThreshold: 60,
      paths: { nodePath: 'loadBalancer', healthCheck: 'readyz' },
      shutdownDelayNs: 9e9,
      shutdownWatchGraceNs: 3e9,
      goawayChance: 0.001,
    },
  });
});

const talosDocument = (kind: string, fields: object) =>
  JSON.stringify({ apiVersion: 'v1alpha1', kind, ...fields });

test("Talos's documents are read in any order, and in the output of talosctl", () => {
  const documents = [
    JSON.stringify({ version: 'v1alpha1', machine: { ca: { crt: 'placeholder' } } }),
    talosDocument('KubePrismConfig', { port: 7445 }),
    talosDocument('Layer2VIPConfig', { name: '192.0.2.1', link: 'eth0' }),
    talosDocument('KubeAPIServerConfig', {
      image: 'registry.k8s.io/kube-apiserver:v1.36.2',
      extraArgs: { 'goaway-chance': '0.001' },
    }),
    talosDocument('KubeControllerManagerConfig', { extraArgs: { 'kube-api-qps': '70' } }),
    talosDocument('KubeSchedulerConfig', { config: { clientConnection: { qps: 80 } } }),
    talosDocument('KubeletConfig', { config: { kubeAPIQPS: 9 } }),
    talosDocument('KubeProxyConfig', {}),
  ];
  const [inOrder, reversed] = [documents, documents.toReversed()].map((all) => all.join('\n---\n'));
  const resource = { metadata: { type: 'MachineConfigs.config.talos.dev' }, spec: inOrder };
  for (const text of [inOrder, reversed, JSON.stringify(resource)]) {
    const { nodeGroups, ...found } = scenarioOf(importText(`${text}\n---\n${list([node('a')])}`));
    assertShape(found, {
      version: '1.36',
      apiServer: { loadBalancer: 'virtualIP', goawayChance: 0.001 },
      controllerManager: { qps: 70 },
      scheduler: { qps: 80 },
    });
    assertShape(nodeGroups[0], { kubelet: { qps: 9 }, kubeProxy: { mode: 'nftables' } });
    assert.notEqual(found.apiServer.replicas[0].probes.liveness, null);
    assert.notEqual(found.apiServer.paths?.nodePath, 'loadBalancer');
  }
  const withoutPrism = scenarioOf(importText(documents[0]));
  assert.equal(withoutPrism.apiServer.paths?.nodePath, 'loadBalancer');
  assert.equal(withoutPrism.apiServer.replicas[0].probes.liveness, null);
});

test("kube-vip's default lease follows its version", () => {
  const env = [{ name: 'cp_enable', value: 'true' }];
  const leases = [':v0.8.0', ':v1.0.4', ':v1.1.0', ':latest', ''].map((tag) => {
    const containers = [{ image: `registry.example:5000/kube-vip${tag}`, env }];
    return pathsOfPod({ spec: { containers } }).healthThreshold;
  });
  assert.deepEqual(leases, [5, 5, 15, 15, 15]);
});

test('kube-vip is a virtual IP only if it serves the control plane, also in a capture', () => {
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: 'a', controller: true }];
  const metadata = { name: 'kube-vip-a', namespace: 'kube-system', ownerReferences };
  for (const value of ['true', 'false']) {
    const env = [{ name: 'cp_enable', value }];
    const containers = [{ name: 'vip', image: 'ghcr.io/kube-vip/kube-vip:v0.8.0', env }];
    const text = list([node('a'), { kind: 'Pod', metadata, spec: { nodeName: 'a', containers } }]);
    for (const dump of [text, publicList(JSON.parse(text))]) {
      const { loadBalancer } = scenarioOf(importText(dump)).apiServer;
      assert.equal(loadBalancer, value === 'true' ? 'virtualIP' : 'none');
    }
  }
});

test.run();
