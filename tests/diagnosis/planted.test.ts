/** Plants each limit in a seeded cluster. Set PLANTED_SEED to try other clusters. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { remediesOf } from '../../scripts/questions/untried-remedies.ts';
import { LIMITS } from '../../src/explain/limits/limits.ts';
import { remediesToTry } from '../../src/explain/remedies/remedy-order.ts';
import { casesOfLevel } from '../support/level.ts';
import { causeText } from './cause-lines.ts';
import { etcdCluster, kubernetesCluster, picker, simulate } from './clusters.ts';
import { PLANTED } from './planted.ts';

const test = suite('diagnosis: planted causes');
const SEED = process.env.PLANTED_SEED ?? '1';

test('every limit that a model declares has a planted cause', () => {
  assert.deepEqual(
    [...new Set(PLANTED.map(({ kind }) => kind))].sort(),
    Object.keys(LIMITS).sort(),
  );
});

/** No setting lifts these, so advice would only undo the question. */
const GIVEN = ['peer-latency', 'client-latency', 'packet-loss', 'pod-security'];

for (const row of casesOfLevel(PLANTED, (one) => PLANTED.indexOf(one) % 2 === 0)) {
  const title = `${row.kind} ${row.title ?? ''}`.trim();
  test(`${title}: the diagnosis names it, and its remedy makes the run pass`, () => {
    const pick = picker(`${title} ${SEED}`);
    const [cluster, set] = [row.cluster(pick), row.set(pick)];
    const { diagnosis, runs } = simulate(cluster, set);
    assert.notEqual(diagnosis.verdict, 'pass');
    const causes = diagnosis.causes.filter(({ kind }) => kind !== 'fault');
    const [{ kind, name, remedy }] = causes;
    assert.deepEqual([kind, name], [row.kind, row.name ?? name], causeText(diagnosis));
    if (GIVEN.includes(kind)) return assert.equal(remedy, null);
    // After a fault, the reruns try the remedy before it is advised.
    if (causes[0].needsRerun) assert.equal(remediesToTry(causes)[0], remedy);
    else assert.equal(remediesOf(diagnosis.causes)[0].setting, remedy!.setting);
    for (const { name, limit } of runs[0].metrics.resources) {
      assert.ok(Object.hasOwn(LIMITS, limit?.kind ?? ''), `the resource ${name} declares no limit`);
    }
    const after = simulate(cluster, [...set, ...remedy!.set]).diagnosis;
    assert.equal(after.verdict, 'pass', causeText(after));
  });
}

for (const cluster of [etcdCluster, kubernetesCluster]) {
  test(`a healthy ${cluster.name} has no cause, and reports its room`, () => {
    for (let i = 0; i < 4; i++) {
      const { diagnosis } = simulate(cluster(picker(`healthy ${SEED} ${i}`)), ['slos=[healthy]']);
      assert.deepEqual([diagnosis.verdict, diagnosis.causes], ['pass', []]);
      assert.ok(diagnosis.room!.used > 0 && diagnosis.room!.used < 1);
    }
  });
}

test.run();
