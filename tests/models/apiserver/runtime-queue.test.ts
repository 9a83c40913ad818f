/** What more cores do not speed up: the queue of Go's runtime, and a priority level's lock. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Simulation } from '../../../engine/core/index.ts';
import { LevelLocks } from '../../../models/apiserver/flow-control/level-locks.ts';
import { conditionsFor } from '../../../src/analyze/notes/model-notes.ts';
import { parseScenario } from '../../../src/scenario/index.ts';
import { simulate } from '../../diagnosis/clusters.ts';

const test = suite("the serial parts of the API server's runtime");
const PROFILED = 'kubernetes.kubeAPIServer.extraArgs.contention-profiling=true';
const cores = (count: number) => `kubernetes.controlPlane.cores=${count}`;

/** One client creates Services. Each wakes the watches of every kubelet and kube-proxy. */
const SERVICES = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: services }
horizon: 1500ms
warmup: 500ms
replications: 1
etcd: { members: 1, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { replicas: 1, cores: 32, memory: 128GiB }
  nodeGroups: [{ name: node, count: 1000 }]
  load: [{ name: services, requests: { verb: create, resource: services, clients: 1 } }]`;

function createdPerSecond(...set: string[]): number {
  const { point } = simulate(SERVICES, set);
  return point.metrics.find(({ name }) => name === 'wavetank_load_request_duration_seconds')!.pooled
    .count!;
}

test('with contention profiling, a fan-out does not speed up with more cores', () => {
  const [few, many] = [16, 64].map((count) => createdPerSecond(cores(count), PROFILED));
  assert.ok(few > 10 && many < 1.2 * few, `${few} ${many}`);
});

test('without it, the same cluster gains from those cores', () => {
  const [few, many] = [16, 64].map((count) => createdPerSecond(cores(count)));
  assert.ok(many > 1.4 * few, `${few} ${many}`);
});

test('a result with contention profiling says that its cost is fitted', () => {
  const { scenario } = parseScenario(SERVICES, { file: 'test', overrides: [PROFILED] });
  assert.ok(conditionsFor(scenario!).some(({ code }) => code === 'contention-profiling'));
});

test("a level's lock delays only that level, and takes longer while the runtime is busy", () => {
  const runtime = { stallNs: 0 };
  const locks = new LevelLocks(new Simulation({ seed: '1', horizonNs: 1e9 }), runtime, 2, 10_000);
  assert.equal(locks.take(0, 100), 0);
  assert.equal(locks.take(0, 100), 1e6);
  assert.equal(locks.take(1, 1), 0);
  locks.reset();
  runtime.stallNs = 40_000;
  locks.take(0, 100);
  assert.equal(locks.take(0, 1, 2), 2 * 5e6);
});

test.run();
