/** Tests how the sig-scalability profile measures API availability. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { figureValues } from '../../src/analyze/index.ts';
import { clusterOf, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: service level of availability');

/** How often the threshold of the profile has looked in 198 s, and how often all was well. */
function polls(faults: readonly Value[]) {
  const scenario = clusterOf({}, { horizon: '198s', slos: ['sig-scalability'], faults });
  const [{ metric }] = scenario.thresholds.filter(({ expect }) => expect.startsWith('avail'));
  const { result } = simulate(scenario);
  const figure = (word: string) => Number(figureValues(metric, word, [result]).values[0]);
  return { asked: figure('count'), good: Math.round(figure('count') * figure('availability')) };
}

test('A healthy cluster is asked every 5 s, and is always ready.', () => {
  assert.deepEqual(polls([]), { asked: 39, good: 39 });
});

// The 30 polls from 25 to 170 s find nobody.
test('While its only API server is dead, a cluster is not available.', () => {
  const faults = [{ at: '22s', for: '150s', kill: 'kube-apiserver/0' }];
  assert.deepEqual(polls(faults), { asked: 39, good: 9 });
});

// When etcd is back the server is in its crash loop: the polls of 190 and 195 s find it again.
test('Nor is it without etcd, though its API server answers.', () => {
  const faults = [{ at: '22s', for: '150s', kill: 'etcd/0' }];
  assert.deepEqual(polls(faults), { asked: 39, good: 6 });
});

// The poll of 25 s is answered at 42 s; 4 come before it and 31 after.
test('A poll has no timeout, and the next one waits for it.', () => {
  const faults = [{ at: '22s', for: '20s', pause: 'kube-apiserver/0' }];
  assert.equal(polls(faults).asked, 36);
});

test('Nobody polls where no threshold asks for it.', () => {
  const { counters } = simulate(clusterOf({})).result.metrics;
  assert.equal(counters.filter(({ name }) => name === 'wavetank_readyz_polls_total').length, 0);
});

test.run();
