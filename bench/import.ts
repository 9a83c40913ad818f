/** CPU time and peak memory of `wavetank import`, on two dumps of which one is ten times larger. */
import { appendFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import { markdownTable } from '../src/output/index.ts';
import { canMeasure, inTemporaryDirectory, measureCommand, WAVETANK } from './command.ts';

const PODS_PER_NODE = 30;
const REPLICAS = 10;

/** A Deployment, its Service and its pods, each of about 3 KB. */
function application(index: number, nodes: number): object[] {
  const name = `app-${index}`;
  const labels = { app: name };
  const metadata = { name, namespace: `team-${index % nodes}` };
  const env = Array.from({ length: 30 }, (_, i) => ({
    name: `OPTION_${i}`,
    value: 'x'.repeat(60),
  }));
  const spec = {
    containers: [{ name: 'app', image: name, env, resources: { requests: { cpu: '100m' } } }],
  };
  const pods = Array.from({ length: REPLICAS }, (_, i) => ({
    kind: 'Pod',
    metadata: {
      ...metadata,
      name: `${name}-a-${i}`,
      labels: { ...labels, 'pod-template-hash': 'a' },
      ownerReferences: [{ kind: 'ReplicaSet', name: `${name}-a`, controller: true }],
    },
    spec: { ...spec, nodeName: `node-${(index * REPLICAS + i) % nodes}` },
  }));
  return [
    {
      kind: 'Deployment',
      metadata,
      spec: { replicas: REPLICAS, template: { metadata: { labels }, spec } },
    },
    { kind: 'Service', metadata, spec: { selector: labels } },
    ...pods,
  ];
}

function measure(directory: string, pods: number): number[] {
  const dump = join(directory, 'dump.json');
  const nodes = Array.from({ length: pods / PODS_PER_NODE }, (_, i) => ({
    kind: 'Node',
    metadata: { name: `node-${i}` },
    status: { capacity: { cpu: '16', memory: '64Gi' } },
  }));
  appendFileSync(dump, `{"kind":"List","items":${JSON.stringify(nodes).slice(0, -1)}`);
  for (let i = 0; i < pods / REPLICAS; i++) {
    appendFileSync(dump, `,${JSON.stringify(application(i, nodes.length)).slice(1, -1)}`);
  }
  appendFileSync(dump, ']}');
  const usage = measureCommand(directory, [process.execPath, WAVETANK, 'import', dump]);
  return [
    pods,
    Math.round(statSync(dump).size / 1e6),
    Number(usage.cpuSeconds.toFixed(1)),
    Math.round(usage.rssMegabytes),
  ];
}

export function runImportBench({ quick }: { readonly quick: boolean }): {
  table: string;
  csv: string;
} {
  const sizes = quick ? [150, 1500] : [15_000, 150_000];
  const rows = (canMeasure() ? sizes : []).map((pods) =>
    inTemporaryDirectory((directory) => measure(directory, pods)),
  );
  const columns = ['pods', 'dump MB', 'CPU s', 'RSS MB'];
  return {
    table: `${markdownTable(columns, rows).join('\n')}\n`,
    csv: stringify([columns, ...rows]),
  };
}
