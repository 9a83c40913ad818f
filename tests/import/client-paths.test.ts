/** Tests what the import finds about the paths to the API servers. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { publicList } from '../../src/import/kubernetes/public-objects.ts';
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
      paths: { nodePath: 'loadBalancer' },
      shutdownDelayNs: 9e9,
      shutdownWatchGraceNs: 3e9,
      goawayChance: 0.001,
    },
  });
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
