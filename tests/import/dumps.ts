/** Provides dumps for the import tests, and the scenario that they produce. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import type { KubernetesScenario } from '../../spec/scenario/index.ts';
import { ClusterDraft } from '../../src/import/draft/cluster-draft.ts';
import { type ClusterImport, importCluster } from '../../src/import/dump/import-cluster.ts';
import { observe } from '../../src/import/prometheus/observe.ts';
import type { TextInput } from '../../src/import/prometheus/read-text.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { NO_WORK } from './support.ts';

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

/** A file of tests/testdata/import. */
export const casePath = (name: string): string =>
  fileURLToPath(new URL(`../testdata/import/${name}`, import.meta.url));
export const caseText = (name: string): string => readFileSync(casePath(name), 'utf8');

/** Imports files by name, and scrapes, as the command does but without simulating. */
export function drafted(files: Readonly<Record<string, string>>, scrapes: TextInput[] = []) {
  const inputs = Object.entries(files).map(([name, text]) => ({ name, chunks: [text] }));
  const options = { name: 'x', description: '', partial: true };
  const dump = inputs.length === 0 ? undefined : importCluster(inputs, options);
  const elapsedSeconds = scrapes.length > 1 ? 100 : undefined;
  const observation =
    scrapes.length === 0 ? null : observe(scrapes, { elapsedSeconds }).observation;
  const draft = new ClusterDraft(observation, { name: 'x', dump });
  for (const step of draft.steps) step.apply(NO_WORK);
  const text = draft.text();
  const { scenario, problems } = parseScenario(text, { file: 'x.yaml' });
  assert.equal(problems, []);
  const messages = [...(dump?.notes ?? []), ...draft.notes].map(({ message }) => message);
  const kubernetes = scenario!.kubernetes!;
  const gap = (kind: string) => kubernetes.gaps?.find((one) => one.kind === kind);
  return {
    scenario: scenario!,
    kubernetes,
    written: parse(text),
    text,
    draft,
    dump,
    messages,
    gap,
  };
}
