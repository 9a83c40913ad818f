import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { EventStore, PENDING_MAX } from '../../engine/core/event-store.ts';
import {
  HORIZON_NS_MAX,
  InvariantViolation,
  LimitError,
  NO_EVENT,
  NS_PER_DAY,
  NS_PER_MS,
  NS_PER_S,
  NS_PER_US,
  Simulation,
  type Waitable,
} from '../../engine/core/index.ts';
import { assertNames } from '../support/names.ts';
import { wordingOf } from '../support/wording.ts';

const test = suite('core/simulation');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

function simulation(horizonNs = 1e12): Simulation {
  return new Simulation({ seed: 'seed', horizonNs });
}

function violation(body: () => unknown): InvariantViolation {
  try {
    body();
  } catch (error) {
    assert.ok(error instanceof InvariantViolation, String(error));
    return error;
  }
  assert.fail('nothing was thrown');
}

test('accepts a horizon of 100 days and throws WT2001 above it', () => {
  assert.equal(HORIZON_NS_MAX, 100 * NS_PER_DAY);
  assert.ok(HORIZON_NS_MAX < Number.MAX_SAFE_INTEGER);
  assert.equal(simulation(HORIZON_NS_MAX).horizonNs, HORIZON_NS_MAX);
  for (const horizonNs of [HORIZON_NS_MAX + 1, 0, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY]) {
    assert.throws(
      () => simulation(horizonNs),
      (error) => error instanceof LimitError && error.code === 'WT2001',
    );
  }
});

test('an event at the last nanosecond of 100 days runs', () => {
  const sim = simulation(HORIZON_NS_MAX);
  let atNs = 0;
  const type = sim.eventType('last', () => {
    atNs = sim.nowNs;
  });
  sim.scheduleAt(HORIZON_NS_MAX - 1, type);
  assert.equal(sim.advance(10), 1);
  assert.equal(atNs, HORIZON_NS_MAX - 1);
});

test('more than 2^24 pending events throw WT2002', () => {
  const store = new EventStore();
  for (let i = 0; i < PENDING_MAX; i++) assert.ok(store.allocate() === i);
  assert.equal(store.used, PENDING_MAX);
  assert.throws(
    () => store.allocate(),
    (error) => error instanceof LimitError && error.code === 'WT2002',
  );
  store.release(5);
  assert.equal(store.allocate(), 5);
});

test('scheduling in the past throws an error with the event, the time and the seed', () => {
  const sim = simulation();
  const late = sim.eventType('etcd/0/late', () => sim.schedule(-1, late));
  sim.schedule(5000, late);
  const error = violation(() => sim.advance(10));
  record(assertNames(error.message, 'etcd/0/late', 4999, 5000));
  assert.deepEqual(error.position, { seed: 'seed', nowNs: 5000, eventSequence: 1 });
});

test('rejects non-integer times, unknown event types and non-int32 payloads', () => {
  const sim = simulation();
  const type = sim.eventType('x', () => {});
  const assertRejects = (value: number, body: () => unknown) =>
    record(assertNames(violation(body).message, value));
  for (const delay of [0.5, Number.NaN]) assertRejects(delay, () => sim.schedule(delay, type));
  for (const at of [Number.POSITIVE_INFINITY, -1])
    assertRejects(at, () => sim.scheduleAt(at, type));
  for (const unknown of [-1, 1, 0.5, Number.NaN])
    assertRejects(unknown, () => sim.schedule(0, unknown));
  for (const payload of [0.5, 2 ** 31, -(2 ** 31) - 1, Number.NaN]) {
    assertRejects(payload, () => sim.schedule(0, type, payload));
    assertRejects(payload, () => sim.schedule(0, type, 0, payload));
  }
  sim.schedule(0, type, -(2 ** 31), 2 ** 31 - 1);
  assert.equal(sim.advance(10), 1);
});

test('the simulation still works after schedule() rejects an event', () => {
  const sim = simulation();
  const type = sim.eventType('x', () => {});
  for (let i = 0; i < 10; i++) violation(() => sim.schedule(0, type, 0.5));
  sim.schedule(1, type);
  assert.equal(sim.advance(10), 1);
});

test('payloads and types arrive as they were sent', () => {
  const sim = simulation();
  const seen: string[] = [];
  const types = ['p', 'q'].map((name) =>
    sim.eventType(name, (a, b) => seen.push(`${name} ${a} ${b}`)),
  );
  assert.deepEqual(types, [0, 1]);
  sim.schedule(2, types[1], -7, 2 ** 31 - 1);
  sim.schedule(1, types[0]);
  sim.advance(10);
  assert.deepEqual(seen, ['p 0 0', `q -7 ${2 ** 31 - 1}`]);
  assert.equal(sim.typeName(1), 'q');
});

test('advance runs at most the requested number of events', () => {
  const sim = simulation();
  const type = sim.eventType('tick', () => {
    sim.schedule(1, type);
  });
  sim.schedule(1, type);
  assert.equal(sim.advance(0), 0);
  assert.equal(sim.advance(3), 3);
  assert.equal(sim.nowNs, 3);
  assert.equal(sim.advance(200_000), 200_000);
  assert.equal(sim.eventCount, 200_003);
  assert.equal(sim.finished, false);
});

test('a run with nothing left to do is finished at its horizon', () => {
  const sim = simulation(1000);
  assert.equal(sim.finished, false);
  assert.equal(sim.advance(1), 0);
  assert.equal(sim.finished, true);
  assert.equal(sim.nowNs, 1000);
});

test('ordinary errors from an event handler propagate unchanged', () => {
  const sim = simulation();
  const type = sim.eventType('x', () => {
    throw new RangeError('handler failed');
  });
  sim.schedule(0, type);
  assert.throws(() => sim.advance(1), new RangeError('handler failed'));
});

test('schedule never returns NO_EVENT, and cancelling NO_EVENT has no effect', () => {
  const sim = simulation();
  const type = sim.eventType('x', () => {});
  assert.notEqual(sim.schedule(1, type), NO_EVENT);
  assert.equal(sim.cancel(NO_EVENT), false);
  assert.equal(sim.cancel(Number.NaN), false);
  assert.equal(sim.advance(10), 1);
});

test('event ids stay unique when a slot is reused', () => {
  const sim = simulation();
  const type = sim.eventType('x', () => {});
  const seen = new Set<number>();
  for (let i = 0; i < 10_000; i++) {
    const id = sim.schedule(1, type);
    assert.ok(Number.isSafeInteger(id) && !seen.has(id));
    seen.add(id);
    if (i % 2 === 0) assert.equal(sim.cancel(id), true);
    sim.advance(1);
  }
});

test('a process waits for the delays and Waitables that it yields', () => {
  const sim = simulation();
  const seen: string[] = [];
  const door: Waitable & { open(): void } = {
    waiting: [] as (() => void)[],
    wait(on: Simulation, type: number, a: number, b: number) {
      this.waiting.push(() => on.schedule(0, type, a, b));
    },
    open() {
      for (const wake of this.waiting.splice(0)) wake();
    },
  } as Waitable & { open(): void; waiting: (() => void)[] };
  function* visitor(name: string, delayNs: number) {
    seen.push(`${name} starts at ${sim.nowNs}`);
    yield delayNs;
    seen.push(`${name} knocks at ${sim.nowNs}`);
    yield door;
    seen.push(`${name} enters at ${sim.nowNs}`);
  }
  function* porter() {
    yield 100;
    door.open();
  }
  sim.spawn('first', visitor('first', 20));
  sim.spawn('second', visitor('second', 10));
  sim.spawn('porter', porter());
  assert.deepEqual(seen, []);
  sim.advance(1000);
  assert.deepEqual(seen, [
    'first starts at 0',
    'second starts at 0',
    'second knocks at 10',
    'first knocks at 20',
    'second enters at 100',
    'first enters at 100',
  ]);
});

test('a process that is woken after its end is an invariant violation', () => {
  const sim = simulation();
  const twice: Waitable = {
    wait(on, type, a, b) {
      on.schedule(0, type, a, b);
      on.schedule(5, type, a, b);
    },
  };
  function* short() {
    yield twice;
  }
  sim.spawn('short', short());
  const { message, position } = violation(() => sim.advance(100));
  assert.equal(position?.nowNs, 5);
  record(assertNames(message, 'short'));
});

test('1,000 short processes can be spawned one after another', () => {
  const sim = simulation();
  let ended = 0;
  function* one(): Generator<number, void, void> {
    yield 1;
    ended++;
  }
  function* many(): Generator<number, void, void> {
    for (let i = 0; i < 1000; i++) {
      sim.spawn(`child ${i}`, one());
      yield 2;
    }
  }
  sim.spawn('many', many());
  sim.advance(1e6);
  assert.equal(ended, 1000);
});

test('units of time are integers of nanoseconds', () => {
  assert.deepEqual([NS_PER_US, NS_PER_MS, NS_PER_S], [1e3, 1e6, 1e9]);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
