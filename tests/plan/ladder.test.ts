import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { findCapacity } from '../../src/index.ts';
import { runsOf } from '../../src/plan/capacity/result.ts';
import { bundledCluster } from '../../src/plan/size/bundled-cluster.ts';

const test = suite('plan: the harms beyond the limit of a disk');

test('a lease that is lost only after probes have killed an API server counts', async () => {
  const { text } = await bundledCluster('typical', 100);
  const options = { vary: 'etcd.disk.fsync=400ms..500ms', set: ['etcd.compactionAt=never'] };
  const { ladder = [] } = runsOf(
    (await findCapacity(text, { ...options, details: true })).answers[0],
  );
  // The first kill comes after a minute, and the run of the search lasts for 30 s.
  const leases = ladder.filter(({ harm }) => harm === 'leases');
  assert.deepEqual(
    leases.map(({ during, from }) => [during, from !== '']),
    [['steady state', true]],
  );
});

test.run();
