/** A search over a delay starts in the middle, and predicts its limit from the latencies. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { byFullRuns } from '../../src/plan/search/search.ts';

const test = suite('plan: a search by latency');

const RANGE = {
  low: 1,
  high: 500,
  scale: 'log',
  whole: false,
  tolerance: 0.25,
  digits: 2,
} as const;
const LIMITS = [0.5, 1.1, 3, 8, 21, 23, 60, 140, 390, 499, 800];

function search(limit: number, strainAt: (value: number) => number, worsens = true) {
  return byFullRuns({ ...RANGE, worsens }, async (value) => ({
    verdict: value <= limit ? 'pass' : 'fail',
    strain: strainAt(value),
  }));
}

const STRAINS: Record<string, (value: number, limit: number) => number> = {
  'in proportion': (value, limit) => value / limit,
  'with a fixed part': (value, limit) => 0.3 + (0.7 * value) / limit,
  'with a queue': (value, limit) => (value / limit) ** 3,
  'of another cause': (value) => value / 5000,
  absent: () => 0,
};

for (const [name, strainAt] of Object.entries(STRAINS)) {
  test(`runs confirm both sides of any limit, with a latency ${name}`, async () => {
    for (const limit of LIMITS) {
      const { good, bad, tested } = await search(limit, (value) => strainAt(value, limit));
      if (limit < RANGE.low) assert.deepEqual([good, bad], [null, RANGE.low]);
      else if (limit > RANGE.high) assert.deepEqual([good, bad], [RANGE.high, null]);
      else {
        assert.ok(
          good! <= limit && limit < bad! && bad! <= 1.25 * good!,
          `${limit}: ${good}, ${bad}`,
        );
        assert.deepEqual([tested.get(good!), tested.get(bad!)], ['pass', 'fail']);
      }
    }
  });
}

test('a latency in proportion needs at most three quarters of the runs of a bisection', async () => {
  const runs = { predicted: 0, bisected: 0 };
  for (const limit of LIMITS) {
    runs.predicted += (await search(limit, (value) => value / limit)).tested.size;
    runs.bisected += (await search(limit, () => 0, false)).tested.size;
  }
  assert.ok(4 * runs.predicted <= 3 * runs.bisected, JSON.stringify(runs));
});

test.run();
