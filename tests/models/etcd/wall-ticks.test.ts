import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { WallTicks } from '../../../models/etcd/lifecycle/wall-ticks.ts';
import { Clock } from '../../../models/machine/index.ts';
import { createRun } from '../../../src/run/create-run.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { at, clockScenario, world } from '../machine/world.ts';

const test = suite('etcd/wall-ticks');
const MS = 1e6;

/** Ticks of 100 ms, the first at 50 ms, as [time in ms, count]. */
function ticks(untilMs: number, stepAtMs: number, stepMs: number): [number, number][] {
  const w = world({ horizonNs: 10_000 * MS });
  const clock = new Clock(w, 'clock', clockScenario());
  const seen: [number, number][] = [];
  const wall = new WallTicks(w.sim, clock, 'member', 100 * MS, (count) => {
    seen.push([w.sim.nowNs / MS, count]);
  });
  wall.start(50 * MS);
  at(w, stepAtMs * MS, () => clock.step(stepMs * MS));
  w.runTo(untilMs * MS);
  return seen;
}

test('a forward clock step fires all skipped ticks at once', () => {
  // The clock steps from 300 to 850 ms, so 6 ticks fire. It reaches 950 ms at true time 400 ms.
  assert.deepEqual(ticks(420, 300, 550), [
    [50, 1],
    [150, 1],
    [250, 1],
    [300, 6],
    [400, 1],
  ]);
});

test('a backward clock step stops ticks until the clock catches up', () => {
  // At 300 ms the clock goes back to 100 ms; it shows 350 ms again at 550 ms.
  assert.deepEqual(ticks(660, 300, -200), [
    [50, 1],
    [150, 1],
    [250, 1],
    [550, 1],
    [650, 1],
  ]);
});

/** Summarizes campaigns and elections after a fault at 10 s in an idle 30 s run. */
function afterFault(timers: string, version: string, fault: string): string {
  const text = `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: wall }
horizon: 30s
warmup: 5s
etcd: { members: 3, version: "${version}", timers: ${timers}, disk: { fsync: 1ms } }
faults: [{ at: 10s, ${fault} }]
`;
  const parsed = parseScenario(text, { file: 'wall.yaml' });
  assert.deepEqual(parsed.problems, []);
  const scenario = parsed.scenario;
  assert.ok(scenario !== null);
  const run = createRun(scenario, { seed: 'wall' });
  while (!run.advance(100_000)) {
    // Run until the end of the simulation.
  }
  const { events } = run.finish().metrics;
  const count = (kind: string) => events.filter((e) => e.kind === kind && e.timeNs > 1e10).length;
  return `${count('campaign') > 0 ? 'campaign' : 'quiet'}, ${count('elected')} elected`;
}

function after(timers: string, version: string, target: string, by: string): string {
  return afterFault(timers, version, `clockStep: ${target}, by: ${by}`);
}

test('a leader replaced during a pause causes no second election when it resumes', () => {
  for (const ms of [3000, 3010, 3020, 3030, 3040]) {
    const fault = `pause: etcd/leader, for: ${ms}ms`;
    assert.equal(afterFault('wall', '3.4', fault), 'campaign, 1 elected');
  }
});

test('a -3 s leader clock step causes an election only with wall-clock timers', () => {
  // The leader is silent for 3 s, above the longest timeout of 1.9 s. Go's ticker is unaffected.
  for (const version of ['3.4', '3.6']) {
    assert.equal(after('wall', version, 'etcd/leader', '-3s'), 'campaign, 1 elected');
    assert.equal(after('monotonic', version, 'etcd/leader', '-3s'), 'quiet, 0 elected');
  }
});

test('pre-vote prevents an election after a forward clock step on one follower', () => {
  const each = (timers: string, version: string) =>
    [0, 1, 2].map((i) => after(timers, version, `etcd/${i}`, '2s')).sort();
  // Each member's clock is stepped in a separate run. The leader passes its quorum check.
  assert.deepEqual(each('wall', '3.6'), [
    'campaign, 0 elected',
    'campaign, 0 elected',
    'quiet, 0 elected',
  ]);
  // 3.4: the higher term of the campaign unseats the leader.
  assert.deepEqual(each('wall', '3.4').slice(0, 2), Array(2).fill('campaign, 1 elected'));
  assert.deepEqual(each('monotonic', '3.4'), Array(3).fill('quiet, 0 elected'));
});

test('a forward step on all followers causes an election only with wall-clock timers', () => {
  assert.equal(after('wall', '3.6', 'etcd/followers', '2s'), 'campaign, 1 elected');
  assert.equal(after('monotonic', '3.6', 'etcd/followers', '2s'), 'quiet, 0 elected');
});

test('a clock step shorter than the election timeout has no effect', () => {
  // The timeout is 1.0 to 1.9 s and the last heartbeat at most 0.1 s old.
  for (const version of ['3.4', '3.6']) {
    assert.equal(after('wall', version, 'etcd/all', '500ms'), 'quiet, 0 elected');
    assert.equal(after('wall', version, 'etcd/leader', '-500ms'), 'quiet, 0 elected');
  }
});

test.run();
