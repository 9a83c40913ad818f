/** Tests how an import recognizes a managed control plane. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { ClusterDraft } from '../../src/import/draft/cluster-draft.ts';
import type { ClusterImport } from '../../src/import/dump/import-cluster.ts';
import { canonicalScenario } from '../../src/scenario/derived/canonical.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { importText, list, node, scenarioOf } from './dumps.ts';
import { call, objects, observed, scrapes } from './scrapes.ts';

const test = suite('import: providers');

const EKS = 'v1.33.5-eks-113cf36';
const GKE = 'v1.33.5-gke.1080000';
const PLAIN = 'v1.33.5';
const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

type Row = readonly [kubeletVersion: string, label?: string];

function dumpOf(rows: readonly Row[], ...others: object[]): ClusterImport {
  const nodes = rows.map(([kubeletVersion, label = 'pool'], i) => ({
    ...node('', { nodeInfo: { kubeletVersion } }),
    metadata: { name: `n${i}`, labels: { [label]: 'a' } },
    spec: { providerID: `aws:///eu-west-1a/i-${i}` },
  }));
  return importText(list([...nodes, ...others]));
}

const providerOf = (...rows: Row[]) => scenarioOf(dumpOf(rows)).provider;

function fromMetrics(build: string, dump?: ClusterImport, ...others: ReturnType<typeof scrapes>) {
  const gauges = {
    ...objects({ nodes: 3, pods: 9 }),
    [`kubernetes_build_info{git_version="${build}"}`]: 1,
  };
  const { observation } = observed([
    ...scrapes('api', gauges, { [call('GET', 'pods')]: 1 }),
    ...others,
  ]);
  return /^ {2}provider: (\w+)/m.exec(
    new ClusterDraft(observation, { name: 'x', dump }).text(),
  )?.[1];
}

test("a kubelet's build or a node label names the provider", () => {
  assert.equal(providerOf([EKS], [PLAIN]), 'eks');
  assert.equal(providerOf([GKE]), 'gke');
  assert.equal(providerOf([PLAIN, 'eks.amazonaws.com/nodegroup']), 'eks');
  assert.equal(providerOf([PLAIN, 'cloud.google.com/gke-nodepool']), 'gke');
  assert.equal(providerOf([PLAIN, 'kubernetes.azure.com/cluster']), 'aks');
});

test("a providerID or a cloud's other labels do not make a cluster managed", () => {
  assert.equal(providerOf([PLAIN], [PLAIN, 'cloud.google.com/metadata-proxy-ready']), undefined);
  assert.equal(providerOf(['v1.33.5+k3s1', 'topology.k8s.aws/zone-id']), undefined);
});

test('a build outweighs a label, and the most nodes decide', () => {
  const aks: Row = [PLAIN, 'kubernetes.azure.com/cluster'];
  assert.equal(providerOf([GKE, 'eks.amazonaws.com/capacityType']), 'gke');
  assert.equal(providerOf(aks, [EKS], aks), 'aks');
  assert.equal(providerOf(aks, [EKS]), undefined);
});

test('a cluster whose control plane is visible is not managed', () => {
  assert.equal(providerOf([EKS], [EKS, CONTROL_PLANE]), undefined);
  const apiServer = {
    kind: 'Pod',
    metadata: { name: 'kube-apiserver-a', namespace: 'kube-system' },
    spec: { containers: [{ name: 'kube-apiserver', image: 'a', command: ['kube-apiserver'] }] },
  };
  assert.equal(scenarioOf(dumpOf([[GKE]], apiServer)).provider, undefined);
  assert.equal(fromMetrics(EKS, dumpOf([[EKS], [EKS, CONTROL_PLANE]])), undefined);
  const etcd = scrapes(
    'etcd',
    { etcd_server_has_leader: 1 },
    { etcd_server_proposals_committed_total: 5 },
    2000,
  );
  assert.equal(fromMetrics(EKS, undefined, ...etcd), undefined);
});

test("the API server's build names the provider, with or without a dump", () => {
  assert.equal(fromMetrics(EKS), 'eks');
  assert.equal(fromMetrics(GKE, dumpOf([[PLAIN]])), 'gke');
  assert.equal(fromMetrics(PLAIN), undefined);
  assert.equal(fromMetrics(PLAIN, dumpOf([[PLAIN, 'kubernetes.azure.com/cluster']])), 'aks');
});

test('the provider is no part of what is simulated', () => {
  const [plain, managed] = [[], ['kubernetes.provider=aks']].map(
    (overrides) =>
      parseScenario(dumpOf([[PLAIN]]).yaml ?? '', { file: 'x.yaml', overrides }).scenario!,
  );
  assert.equal(managed.kubernetes?.provider, 'aks');
  assert.equal(canonicalScenario(managed), canonicalScenario(plain));
});

test.run();
