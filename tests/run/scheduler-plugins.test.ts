/** The example of docs/reference/library.md, and what a plugin changes. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { SchedulerPlugin } from '../../models/scheduler/index.ts';
import { createRun } from '../../src/run/create-run.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

const test = suite('scheduler plugins of the library');

const stack: SchedulerPlugin = {
  name: 'stack',
  weight: 100,
  nodeNs: 500,
  score: (_pod, _node, podsOnNode) => Math.min(100, 10 * podsOnNode),
};

const pairs: SchedulerPlugin = {
  name: 'pairs',
  filter: (_pod, _node, podsOnNode) => (podsOnNode < 2 ? '' : 'node has its two pods'),
};

function run(schedulerPlugins: readonly SchedulerPlugin[]) {
  const { scenario, problems } = parseScenario(
    `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: plugins }
horizon: 20s
etcd: { members: 1 }
kubernetes:
  nodeGroups: [{ name: worker, count: 3 }]
  load: [{ name: web, start: 5s, create: { kind: Deployment, replicas: 9 } }]
`,
    { file: 'plugins.yaml' },
  );
  if (scenario === null) throw new Error(JSON.stringify(problems));
  const started = createRun(scenario, { seed: '1', schedulerPlugins });
  while (!started.advance(100_000));
  const result = started.finish();
  const nodes = new Map<string, number>();
  const reasons = new Set<string>();
  for (const { nodeName, last } of result.timeline?.pods ?? []) {
    for (const { plugin, reason } of last?.removed ?? []) reasons.add(`${plugin}: ${reason}`);
    if (nodeName !== '') nodes.set(nodeName, (nodes.get(nodeName) ?? 0) + 1);
  }
  const pods = [...nodes.values()].sort((a, b) => a - b);
  return { pods, key: result.key, reasons: [...reasons], counts: result.timeline?.counts };
}

test('a bin-packing score plugin puts all pods on one node', () => {
  const without = run([]);
  const stacked = run([stack]);
  assert.equal(without.pods, [3, 3, 3]);
  assert.equal(stacked.pods, [9]);
  assert.is.not(stacked.key, without.key);
});

test('a filter plugin leaves pods unscheduled and reports its reason', () => {
  const { pods, reasons, counts } = run([pairs]);
  assert.equal(pods, [2, 2, 2]);
  assert.equal(reasons, ['pairs: node has its two pods']);
  assert.is(counts?.unscheduled, 3);
  // The filter still applies when it is combined with a score plugin.
  assert.equal(run([pairs, stack]).pods, [2, 2, 2]);
});

test('the CPU of a filter is charged for each node that it looks at', () => {
  const slow = run([{ ...pairs, nodeNs: 10e9 }]);
  // Each cycle needs 10 s of CPU for each of three nodes, so only a few cycles fit in 15 s.
  assert.ok(slow.pods.reduce((sum, n) => sum + n, 0) < 6);
});

test('throws if a plugin returns a score above 100', () => {
  assert.throws(() => run([{ ...stack, score: () => 101 }]), /stack must be from 0 to 100/);
});

test('throws if a filter returns true instead of a string', () => {
  // JavaScript callers can return the wrong type.
  const filter = () => true as never;
  assert.throws(() => run([{ ...pairs, filter }]), /filter must return a reason or ''/);
});

test.run();
