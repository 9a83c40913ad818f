/** Tests the simulation of a node's removal: its results, and that it has no side effects. */
import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Constants, Simulation } from '../../../engine/core/index.ts';
import { Metrics } from '../../../engine/metrics/index.ts';
import type { Informer, InformerFactory } from '../../../models/client-go/index.ts';
import { SchedulingSimulation, schedulerConstants } from '../../../models/scheduler/index.ts';
import {
  type KubeObject,
  NO_RESOURCES,
  type Pod,
  type ResourceName,
  Uids,
} from '../../../spec/objects/index.ts';
import { GI, nodeOf, podOf, S, specOf } from './objects.ts';

const test = suite('scheduler: simulation');

/** Informers that are full, and hear of nothing more. */
function factoryOf(objects: readonly KubeObject[]): InformerFactory {
  const informer = (resource: ResourceName) => ({
    values: () => objects.filter((object) => object.resource === resource),
    get: () => undefined,
    addHandlers: () => {},
  });
  // What a view of the cluster asks for.
  return { informer } as unknown as InformerFactory & { informer(): Informer };
}

const cpu = (cpuMilli: number) => ({ ...NO_RESOURCES, cpuMilli, memoryBytes: GI });

/** Nodes of 4 cores, with a pod of so many milli-cores for each number. */
function simulationOf(...nodes: readonly (readonly number[])[]) {
  const uids = new Uids();
  const names = nodes.map((_, i) => `n${i}`);
  const pods = nodes.flatMap((requests, i) =>
    requests.map((milli, k) =>
      podOf(uids, `p${i}-${k}`, specOf({ requests: cpu(milli) }), { nodeName: names[i] }),
    ),
  );
  const ctx = {
    sim: new Simulation({ seed: 'simulation', horizonNs: S }),
    metrics: new Metrics({ warmupNs: 0, horizonNs: S, cutsNs: [], seriesIntervalNs: 0 }),
    constants: new Constants(schedulerConstants),
  };
  const objects = [...names.map((name) => nodeOf(uids, name)), ...pods];
  const simulation = new SchedulingSimulation(ctx, 'test', factoryOf(objects), -Infinity);
  simulation.start();
  const state = () =>
    names.map((name) => [
      simulation.utilization(name),
      ...simulation.podsOn(name).map(({ meta }) => meta.name),
    ]);
  const waiting = (milli: number): Pod =>
    podOf(uids, `w${milli}`, specOf({ requests: cpu(milli) }));
  return {
    simulation,
    state,
    waiting,
    away: (n: string) => simulation.moveAway(n, simulation.podsOn(n)),
  };
}

test('nodes go while the others have room for their pods, and all come back', () => {
  // 1 + 1 + 1 core fit on any node of 4; then 3 + 3 do not.
  const { away, simulation, state } = simulationOf([1000], [1000], [1000], [3000]);
  const before = state();
  assert.equal(away('n0'), true);
  assert.equal(away('n1'), true);
  // On the last two are 6 cores: neither takes the other's.
  assert.equal(away('n2'), false);
  assert.equal(away('n3'), false);
  simulation.restore();
  assert.deepEqual(state(), before);
});

test('waiting pods take room from each other, until that is taken back', () => {
  const { simulation, state, waiting } = simulationOf([1000], [2000]);
  const before = state();
  const pods = [3000, 2500, 1500].map(waiting);
  // 3 cores are left, and 2: 3 fit, 2.5 then do not, 1.5 do.
  const left = simulation.withoutRoom(pods).map(({ meta }) => meta.name);
  assert.deepEqual(left, ['w2500']);
  simulation.takeBack();
  assert.deepEqual(state(), before);
});

test.run();
