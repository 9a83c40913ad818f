/**
 * Compares the outcome for an imported cluster's Pending pod with a real kube-scheduler. It covers
 * the whole path: manifests, scenario, run, and `explain-pod` data for the first attempt.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { sumAll } from '../../engine/core/index.ts';
import type { ResourceList, SchedulingAttempt } from '../../spec/objects/index.ts';
import { importCluster } from '../../src/import/dump/import-cluster.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import {
  COMMON,
  drawCluster,
  type Manifest,
} from '../../validation/control-plane/measure/clusters.ts';
import { type MeasuredRow, measuredRows } from '../support/measured.ts';
import { resultOf } from '../support/result-of.ts';

const test = suite('placements of a real kube-scheduler');
const DATA = '../../validation/control-plane/data/placements.csv';
/** Test every seventh cluster, which covers all topics. WAVETANK_CLUSTERS=all takes minutes. */
const STRIDE = process.env.WAVETANK_CLUSTERS === 'all' ? 1 : 7;
/** The run is long enough for exactly one scheduling attempt. */
const OVERRIDES = ['horizon=20ms', 'warmup=0s'];

function imported(objects: readonly Manifest[]): string {
  const chunks = [JSON.stringify({ kind: 'List', items: [...COMMON, ...objects] })];
  const options = { name: 'drawn', description: '', partial: false };
  return importCluster([{ name: 'dump.json', chunks }], options).yaml!;
}

/**
 * The measurement had no kubelets, so a node could hold more than is allocatable. A kubelet rejects
 * such pods, and a run starts with them elsewhere.
 */
function hasOverfullNode(yaml: string): boolean {
  const { nodeGroups, objects } = parseScenario(yaml, { file: 'x.yaml' }).scenario!.kubernetes!;
  return nodeGroups.some(({ names, allocatable, kubelet }) =>
    names.some((node) => {
      const requests = objects.flatMap(({ nodes, template }) =>
        nodes.filter((one) => one === node).map(() => template!.spec.requests),
      );
      const exceeds = (of: (list: ResourceList) => number) =>
        sumAll(requests.map(of)) > of(allocatable);
      const extended = requests.flatMap((one) => Object.keys(one.extended));
      return (
        requests.length > kubelet.maxPods ||
        exceeds((list) => list.cpuMilli) ||
        exceeds((list) => list.memoryBytes) ||
        extended.some((name) => exceeds((list) => list.extended[name] ?? 0))
      );
    }),
  );
}

function attemptIn(yaml: string, version: string): SchedulingAttempt {
  const pods = resultOf(yaml, [...OVERRIDES, `kubernetes.version="${version}"`]).timeline!.pods;
  assert.deepEqual(
    pods.map(({ attempts }) => attempts),
    [1],
  );
  return pods[0].last!;
}

function isAsAnswered(attempt: SchedulingAttempt, real: MeasuredRow): void {
  if (real.node === '') isRefused(attempt, real);
  else if (real.scores !== '') isScored(attempt, real.scores.split(' '));
  else assert.deepEqual([attempt.nodeName, attempt.nodesFeasible], [real.node, 1]);
}

/** `real` lists `node=score` for all feasible nodes. Ties are broken at random. */
function isScored({ top, nodesFeasible }: SchedulingAttempt, real: readonly string[]): void {
  assert.equal(nodesFeasible, real.length);
  const scores = real.map((text) => Number(text.split('=')[1])).sort((a, b) => b - a);
  assert.deepEqual(
    top.map(({ score }) => score),
    scores.slice(0, 3),
  );
  for (const { nodeName, score } of top) assert.ok(real.includes(`${nodeName}=${score}`));
}

function isRefused(attempt: SchedulingAttempt, real: MeasuredRow): void {
  const { removed, nodesFeasible, nodesTotal, preemption } = attempt;
  // PreFilter messages have no node counts.
  const isCounted = /available: \d/.test(real.message);
  const counts = new Map<string, number>();
  for (const { nodes, reason } of removed) {
    // The real scheduler does not name the taint.
    const text = reason.replace(/taint \{.*/, 'taint(s)');
    counts.set(text, nodes + (counts.get(text) ?? 0));
  }
  const reasons = [...counts].map(([text, nodes]) => (isCounted ? `${nodes} ${text}` : text));
  const message = `${nodesFeasible}/${nodesTotal} nodes are available: ${reasons.sort().join(', ')}`;
  assert.equal(message, real.message);
  if (real.nominated === '') assert.doesNotMatch(preemption, /nominated/);
  else {
    // The real scheduler does not report how many victims violate a PDB.
    const said = preemption.replace(/ victims?(, \d+ against a budget)?$/, '');
    assert.equal(said, `nominated to ${real.nominated}, ${real.victims}`);
  }
}

test('feasible nodes, top scores, reasons and victims match a real kube-scheduler', () => {
  const differences: string[] = [];
  const all = measuredRows(new URL(DATA, import.meta.url)).filter((_, i) => i % STRIDE === 0);
  assert.ok(all.length >= 300);
  let compared = 0;
  for (const real of all) {
    const { topic, objects, hash } = drawCluster(Number(real.cluster));
    assert.equal(hash, real.hash, 'the generated clusters changed: measure them again');
    const yaml = imported(objects);
    if (hasOverfullNode(yaml)) continue;
    compared++;
    try {
      isAsAnswered(attemptIn(yaml, real.version), real);
    } catch (error) {
      differences.push(`cluster ${real.cluster}, ${topic}: ${error}`.replaceAll(/\s+/g, ' '));
    }
  }
  assert.ok(compared > 0.7 * all.length, `${compared} of ${all.length}`);
  assert.ok(differences.length === 0, `${differences.length} differ:\n${differences.join('\n')}`);
});

test.run();
