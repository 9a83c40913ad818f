/** Checks to the millisecond what is excluded from pod start-up time. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { meanOf, mergeHistograms } from '../../engine/metrics/index.ts';
import { clusterOf, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: what start-up leaves out');

const named = (names: string) => [...names].map((name) => ({ name }));
const withInits = (names: string) => ({
  spec: { initContainers: named(names), containers: named('z') },
});
const TWO_PULLS = {
  imagePresent: false,
  spec: { containers: [...'ab'].map((name) => ({ name, image: `${name}:1` })) },
};

/** Metrics of the start of one pod, in ms; null for one that it is not in. */
function started(create: Value, more: Value = {}, faults: readonly Value[] = []) {
  const load = [{ name: 'web', start: '2s', create: { replicas: 1, ...create } }];
  const scenario = clusterOf({ load, ...more }, { horizon: '80s', faults });
  const { tallies } = simulate(scenario).result.metrics;
  const ms = (metric: string) => {
    const ofName = tallies.filter(({ name }) => name === metric);
    const all = mergeHistograms(ofName.flatMap(({ perSegment }) => perSegment));
    return all.total === 0 ? null : (all.total * meanOf(all)) / 1e6;
  };
  const less = (whole: string, part: string) => {
    const partMs = ms(part);
    return partMs === null ? null : Math.round(Number(ms(whole)) - partMs);
  };
  return {
    pullsMs: Math.round(ms('kubelet_image_pull_duration_seconds') ?? 0),
    sloMs: ms('wavetank_schedulable_pod_startup_duration_seconds'),
    offKubeletMs: less(
      'kubelet_pod_start_total_duration_seconds',
      'kubelet_pod_start_sli_duration_seconds',
    ),
    offSloMs: less(
      'wavetank_pod_startup_sli_duration_seconds',
      'wavetank_schedulable_pod_startup_duration_seconds',
    ),
  };
}

test('The service level takes nothing off for containers whose images are there.', () => {
  for (const names of ['a', 'abc']) {
    assert.equal(started({ template: { spec: { containers: named(names) } } }).offSloMs, 0, names);
  }
});

// Each runs for 1 s.
test('It takes off the time that init containers run, and not that between them.', () => {
  assert.equal(started({ template: withInits('a') }).offSloMs, 1000);
  assert.equal(started({ template: withInits('abc') }).offSloMs, 3000);
});

test('It takes off two pulls, and not the start of the container between them.', () => {
  const { pullsMs, offSloMs } = started({ template: TWO_PULLS });
  assert.ok(pullsMs > 0);
  assert.equal(offSloMs, pullsMs);
});

// The first try is between 2 and 4 s, and the registry is away until 20 s.
test('A pull that fails is taken off with its back-offs.', () => {
  const faults = [{ at: '1s', for: '19s', registry: 'down' }];
  for (const template of [{ imagePresent: false }, TWO_PULLS]) {
    const { offSloMs, sloMs } = started({ template }, {}, faults);
    assert.ok(Number(offSloMs) > 16_000 && Number(sloMs) < 3000, `${offSloMs} and ${sloMs} ms`);
  }
});

const offKubeletMs = (create: Value, more: Value = {}) =>
  ['1.35', '1.36'].map((version) => started(create, { ...more, version }).offKubeletMs);

test('From 1.36 the SLI of a kubelet takes off an init container, where it is the only one.', () => {
  assert.deepEqual(offKubeletMs({ template: withInits('a') }), [0, 1000]);
  assert.deepEqual(offKubeletMs({ template: withInits('ab') }), [0, 0]);
});

test('From 1.36 it takes off each pull, and before that all from the first to the last.', () => {
  const [old, exact] = ['1.35', '1.36'].map((version) =>
    started({ template: TWO_PULLS }, { version }),
  );
  assert.ok(Number(old.offKubeletMs) > old.pullsMs + 100);
  assert.equal(exact.offKubeletMs, exact.pullsMs);
});

test('From 1.36 a pod with a claim is not in it; one that had to wait for a node still is.', () => {
  const set = { kind: 'StatefulSet', claims: [{ name: 'data' }] };
  const objects = [{ kind: 'StorageClass', name: 'standard' }];
  assert.deepEqual(offKubeletMs(set, { objects }), [0, null]);
  assert.deepEqual(offKubeletMs({}, { nodeGroups: [{ joining: 1, joinAt: '10s' }] }), [0, 0]);
});

test.run();
