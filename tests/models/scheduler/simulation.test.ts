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

/** Returns stub informers with fixed contents. */
function factoryOf(objects: readonly KubeObject[]): InformerFactory {
  const informer = (resource: ResourceName) => ({
    values: () => objects.filter((object) => object.resource === resource),
    get: () => undefined,
    addHandlers: () => {},
  });
  // The stub has every method that the simulation uses.
  return { informer } as unknown as InformerFactory & { informer(): Informer };
}

const cpu = (cpuMilli: number) => ({ ...NO_RESOURCES, cpuMilli, memoryBytes: GI });

/** Creates one 4-core node per list, with one pod per CPU request in millicores. */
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

test('removes nodes while their pods fit elsewhere, and restore undoes it', () => {
  // Three 1-core pods fit on one 4-core node, but not together with the 3-core pod.
  const { away, simulation, state } = simulationOf([1000], [1000], [1000], [3000]);
  const before = state();
  assert.equal(away('n0'), true);
  assert.equal(away('n1'), true);
  // The last two nodes hold 6 cores in total, so neither can be removed.
  assert.equal(away('n2'), false);
  assert.equal(away('n3'), false);
  simulation.restore();
  assert.deepEqual(state(), before);
});

test('pending pods reserve capacity until takeBack undoes it', () => {
  const { simulation, state, waiting } = simulationOf([1000], [2000]);
  const before = state();
  const pods = [3000, 2500, 1500].map(waiting);
  // The nodes have 3 and 2 free cores. The 3-core and 1.5-core pods fit, but not the 2.5-core pod.
  const left = simulation.withoutRoom(pods).map(({ meta }) => meta.name);
  assert.deepEqual(left, ['w2500']);
  simulation.takeBack();
  assert.deepEqual(state(), before);
});

test.run();
