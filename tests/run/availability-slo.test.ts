/** Tests how the sig-scalability profile measures API availability. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { figureValues } from '../../src/analyze/index.ts';
import { clusterOf, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: availability SLO');

/** Returns the number of /readyz polls in 198 s, and the number that succeeded. */
function polls(faults: readonly Value[]) {
  const scenario = clusterOf({}, { horizon: '198s', slos: ['sig-scalability'], faults });
  const [{ metric }] = scenario.thresholds.filter(({ expect }) => expect.startsWith('avail'));
  const { result } = simulate(scenario);
  const figure = (word: string) => Number(figureValues(metric, word, [result]).values[0]);
  return { asked: figure('count'), good: Math.round(figure('count') * figure('availability')) };
}

test('a healthy cluster is polled every 5 s and is always ready', () => {
  assert.deepEqual(polls([]), { asked: 39, good: 39 });
});

// The 30 polls from 25 to 170 s fail.
test('a cluster is unavailable while its only API server is down', () => {
  const faults = [{ at: '22s', for: '150s', kill: 'kube-apiserver/0' }];
  assert.deepEqual(polls(faults), { asked: 39, good: 9 });
});

// The API server is in a crash loop when etcd returns. Polls succeed again at 190 and 195 s.
test('a cluster is unavailable while etcd is down', () => {
  const faults = [{ at: '22s', for: '150s', kill: 'etcd/0' }];
  assert.deepEqual(polls(faults), { asked: 39, good: 6 });
});

// The poll sent at 25 s returns at 42 s. There are 4 polls before it and 31 after it.
test('a /readyz poll has no timeout, and blocks the next poll', () => {
  const faults = [{ at: '22s', for: '20s', pause: 'kube-apiserver/0' }];
  assert.equal(polls(faults).asked, 36);
});

test('/readyz is not polled without an availability threshold', () => {
  const { counters } = simulate(clusterOf({})).result.metrics;
  assert.equal(counters.filter(({ name }) => name === 'wavetank_readyz_polls_total').length, 0);
});

test.run();
