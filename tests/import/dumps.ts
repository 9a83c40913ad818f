/** Provides dumps for the import tests, and the scenario that they produce. */
import * as assert from 'uvu/assert';
import { type ClusterImport, importCluster } from '../../src/import/index.ts';
import { type KubernetesScenario, parseScenario } from '../../src/scenario/index.ts';

export function importText(text: string, partial = false, pieces = 1): ClusterImport {
  const size = Math.max(1, Math.ceil(text.length / pieces));
  const chunks: string[] = [];
  for (let i = 0; i < text.length; i += size) chunks.push(text.slice(i, i + size));
  return importCluster([{ name: 'dump', chunks }], { name: 'x', description: '', partial });
}

export function scenarioOf({ yaml, notes }: ClusterImport): KubernetesScenario {
  if (yaml === null) throw new Error(JSON.stringify(notes));
  const { scenario, problems } = parseScenario(yaml, { file: 'x.yaml' });
  assert.equal(problems, []);
  if (scenario?.kubernetes === null || scenario === null) throw new Error('no Kubernetes');
  return scenario.kubernetes;
}

export const kindOf = (imported: ClusterImport, kind: string) =>
  imported.kinds.find((found) => found.kind === kind);

export const node = (name: string, more: object = {}) => ({
  kind: 'Node',
  metadata: { name },
  status: { capacity: { cpu: '4', memory: '8Gi', pods: '50' }, ...more },
});
export const container = { name: 'app', image: 'app:1', resources: { requests: { cpu: '100m' } } };
export const deployment = (name: string, more: object = {}, labels: object = { app: 'x' }) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace: 'a', ...more },
  spec: { replicas: 2, template: { metadata: { labels }, spec: { containers: [container] } } },
});
export const list = (items: readonly object[]) => JSON.stringify({ kind: 'List', items }, null, 1);
