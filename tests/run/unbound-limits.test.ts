/** A run whose rate limit never bound is the run of any higher limit, to the last bit. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { InProcessExecutor } from '../../src/cases/executor/adaptive.ts';
import { memoryStore, StoredExecutor } from '../../src/cases/executor/executor.ts';
import { localStudy } from '../../src/cases/study/local-study.ts';
import { readScenario } from '../../src/library.ts';
import { planRuns } from '../../src/run/plan.ts';
import { encodeRun } from '../../src/run/result-codec.ts';

const test = suite('run: limits that never bound');

const TEXT = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: burst }
replications: 1
etcd: { members: 1 }
kubernetes:
  nodeGroups: [{ name: worker, count: 5 }]
  load: [{ name: burst, start: 6s, create: { kind: Deployment, replicas: 150, service: ClusterIP } }]
`;

/** The number of simulations. Each result must be that of its own simulation. */
async function simulationsFor(name: string, values: number[]): Promise<number> {
  const scenarios = values.map((value) => readScenario(TEXT, {}, [`${name}=${value}`]));
  const executor = new StoredExecutor(new InProcessExecutor(), memoryStore());
  const texts: string[] = [];
  const ignore = (): void => undefined;
  await executor.run(
    planRuns(scenarios),
    {
      done: (index, result) => texts.splice(index, 0, encodeRun(result)),
      failed: (_, failure) => assert.fail(failure),
      progress: ignore,
      note: ignore,
      workers: ignore,
    },
    new AbortController().signal,
  );
  const own = await localStudy().simulate(scenarios, '');
  assert.deepEqual(
    own.map(([run], i) => encodeRun(run) === texts[i]),
    values.map(() => true),
  );
  return executor.counts.simulated;
}

for (const name of ['schedulerQps', 'controllerQps']) {
  test(`${name} is simulated up to the first value that does not bind`, async () => {
    // 150 pods exceed the burst of 20 at 10 per second, but not that of 1,400.
    assert.equal(await simulationsFor(name, [10, 700, 1300, 7000]), 2);
  });
}

test('a lower limit is simulated', async () => {
  assert.equal(await simulationsFor('schedulerQps', [7000, 700]), 2);
});

test.run();
