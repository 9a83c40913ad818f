/** Checks to the millisecond what is excluded from pod start-up time. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { meanOf, mergeHistograms } from '../../engine/metrics/index.ts';
import { clusterOf, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: time excluded from pod start-up');

const named = (names: string) => [...names].map((name) => ({ name }));
const withInits = (names: string) => ({
  spec: { initContainers: named(names), containers: named('z') },
});
const TWO_PULLS = {
  imagePresent: false,
  spec: { containers: [...'ab'].map((name) => ({ name, image: `${name}:1` })) },
};

/** Returns one pod's start-up metrics in ms. A value is null if the metric omits the pod. */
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

test('the start-up SLO excludes no time if the images are present', () => {
  for (const names of ['a', 'abc']) {
    assert.equal(started({ template: { spec: { containers: named(names) } } }).offSloMs, 0, names);
  }
});

// Each init container runs for 1 s.
test('the start-up SLO excludes init container run time, but not the gaps between them', () => {
  assert.equal(started({ template: withInits('a') }).offSloMs, 1000);
  assert.equal(started({ template: withInits('abc') }).offSloMs, 3000);
});

test('the start-up SLO excludes two image pulls, but not the container start between them', () => {
  const { pullsMs, offSloMs } = started({ template: TWO_PULLS });
  assert.ok(pullsMs > 0);
  assert.equal(offSloMs, pullsMs);
});

// The first pull attempt is between 2 and 4 s, and the registry is down until 20 s.
test('the start-up SLO excludes failed pulls and their back-offs', () => {
  const faults = [{ at: '1s', for: '19s', registry: 'down' }];
  for (const template of [{ imagePresent: false }, TWO_PULLS]) {
    const { offSloMs, sloMs } = started({ template }, {}, faults);
    assert.ok(Number(offSloMs) > 16_000 && Number(sloMs) < 3000, `${offSloMs} and ${sloMs} ms`);
  }
});

const offKubeletMs = (create: Value, more: Value = {}) =>
  ['1.35', '1.36'].map((version) => started(create, { ...more, version }).offKubeletMs);

test('from 1.36, the kubelet SLI excludes init container time if the pod has only one', () => {
  assert.deepEqual(offKubeletMs({ template: withInits('a') }), [0, 1000]);
  assert.deepEqual(offKubeletMs({ template: withInits('ab') }), [0, 0]);
});

test('the kubelet SLI excludes each pull from 1.36, and the span of all pulls before 1.36', () => {
  const [old, exact] = ['1.35', '1.36'].map((version) =>
    started({ template: TWO_PULLS }, { version }),
  );
  assert.ok(Number(old.offKubeletMs) > old.pullsMs + 100);
  assert.equal(exact.offKubeletMs, exact.pullsMs);
});

test('from 1.36, the kubelet SLI omits pods with a PVC, but not those waiting for a node', () => {
  const set = { kind: 'StatefulSet', claims: [{ name: 'data' }] };
  const objects = [{ kind: 'StorageClass', name: 'standard' }];
  assert.deepEqual(offKubeletMs(set, { objects }), [0, null]);
  assert.deepEqual(offKubeletMs({}, { nodeGroups: [{ joining: 1, joinAt: '10s' }] }), [0, 0]);
});

test.run();
