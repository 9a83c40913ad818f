import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { EventStore } from '../../engine/core/event-store.ts';
import { topTypes } from '../../engine/core/flood-guard.ts';
import { LimitError, Simulation } from '../../engine/core/index.ts';
import { assertNames } from '../support/names.ts';
import { wordingOf } from '../support/wording.ts';

const test = suite('core/flood');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

const LIMIT = { events: 4 * 65_536, spanNs: 1000 };

function limitOf(body: () => unknown): LimitError {
  try {
    body();
  } catch (error) {
    assert.ok(error instanceof LimitError, String(error));
    return error;
  }
  assert.fail('nothing was thrown');
}

/** `spin` events reschedule themselves after `delayNs`. Every third also schedules an `echo`. */
function flooding(delayNs: number): Simulation {
  const sim = new Simulation({ seed: 's', horizonNs: 1e12, flood: LIMIT });
  let n = 0;
  const echo = sim.eventType('echo', () => {});
  const spin = sim.eventType('spin', () => {
    if (n++ % 3 === 0) sim.schedule(0, echo);
    sim.schedule(delayNs, spin);
  });
  sim.scheduleAt(500, spin);
  return sim;
}

test('a zero-delay livelock throws WT2003 and names the most frequent event types', () => {
  const error = limitOf(() => flooding(0).advance(10_000_000));
  assert.equal(error.code, 'WT2003');
  // The count starts at 0 ns: at the first check (2^16 events), less than spanNs had passed.
  record(assertNames(error.message, LIMIT.events, 0, 500));
  assert.match(error.message, /spin 75 %, echo 25 %/);
});

test('events that barely advance the clock also throw WT2003', () => {
  // 2^18 events of 1 ns each cover 262 us, but the limit requires 1 s.
  const slow = new Simulation({
    seed: 's',
    horizonNs: 1e12,
    flood: { events: LIMIT.events, spanNs: 1e9 },
  });
  const spin = slow.eventType('spin', () => void slow.schedule(1, spin));
  slow.scheduleAt(0, spin);
  assert.equal(limitOf(() => slow.advance(10_000_000)).code, 'WT2003');
});

test('livelock detection allows an advancing clock and does not depend on the step size', () => {
  const sim = flooding(1);
  for (let i = 0; i < 100; i++) sim.advance(10_007);
  assert.equal(sim.eventCount, 1_000_700);
  const stuck = flooding(0);
  limitOf(() => {
    for (;;) stuck.advance(10_007);
  });
  assert.equal(stuck.eventCount, LIMIT.events);
});

test('liveByType counts pending events, excluding released and cancelled ones', () => {
  const store = new EventStore();
  for (const type of [2, 0, 2, 2, 0]) {
    const slot = store.allocate();
    store.ints[slot * 8 + 5] = type;
  }
  store.release(1);
  store.markCancelled(0);
  assert.deepEqual(store.liveByType(), [1, 0, 2]);
  assert.equal(
    topTypes([1, 0, 2], (type) => `t${type}`),
    't2 67 %, t0 33 %',
  );
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
