/** Tests quota admission when concurrent writers win the race in storage. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Decisions } from '../../../models/apiserver/admission/decisions.ts';
import { QuotaAdmission, type QuotaOptions } from '../../../models/apiserver/admission/quota.ts';
import type { Request } from '../../../models/apiserver/request/request.ts';
import { storeResult } from '../../../models/apiserver/storage/results.ts';
import type { StoreDone, UpdateFunction } from '../../../models/apiserver/storage/types.ts';
import { metaOf, NO_RESOURCES, type ResourceQuota, Uids } from '../../../spec/objects/index.ts';
import { podOf } from '../../run/kubernetes-support.ts';
import { TestServers } from '../../support/api-servers.ts';
import { S } from '../../support/scenario.ts';

const test = suite('apiserver: concurrent quota updates');

const quota: ResourceQuota = {
  resource: 'resourcequotas',
  meta: metaOf(new Uids(), 0, { name: 'quota', namespace: 'default' }),
  bytes: 500,
  resourceVersion: 1,
  hardPods: 10,
  hardRequests: null,
  used: { pods: 0, requests: NO_RESOURCES },
};

function verdictAfter(lostRaces: number): string {
  const cacher = { size: 1, values: () => [quota], get: () => quota };
  const update = (_: string, __: object, change: UpdateFunction, ___: object, done: StoreDone) => {
    let next = change(quota);
    for (let i = 0; i < lostRaces && typeof next !== 'string'; i++) next = change(quota);
    done(
      typeof next === 'string' ? storeResult('refused', { reason: next }) : storeResult('ok', {}),
    );
  };
  let verdict = '';
  const onDecided = (_: Request, code: string) => {
    verdict = code;
  };
  const options = {
    storage: { of: () => ({ cacher, update }) },
    clock: { nowNs: 0 },
    timers: { after: () => {} },
    decisions: new Decisions('ResourceQuota', { nowNs: 0 }),
    plugins: ['ResourceQuota'],
    onDecided,
  };
  const kind = { verb: 'create', info: { name: 'pods' }, subresource: '' };
  const request = {
    kind,
    call: { resource: 'pods', object: podOf('pod', 100) },
    deadlineNs: Infinity,
  };
  // The casts are safe: both stubs have every field that quota admission reads.
  new QuotaAdmission(options as unknown as QuotaOptions).check(request as unknown as Request);
  return verdict;
}

test('a create fails with a conflict after four conflicting quota updates', () => {
  assert.deepEqual([3, 4].map(verdictAfter), ['ok', 'conflict']);
});

test('a create that waits 10 s for quota fails with 500 but still uses quota', () => {
  const t = new TestServers();
  t.store.put(quota);
  t.storages[0].delayNs = 7 * S;
  const answers = ['a', 'b'].map((name) =>
    t.send({ verb: 'create', resource: 'pods', object: t.pod(`default/${name}`) }),
  );
  t.until(60 * S);
  // Each write takes 7 s. Create 1 writes the quota and the pod. Create 2 needs two quota writes.
  assert.deepEqual(
    answers.map(({ result, atNs }) => `${result?.code} ${atNs / S}`),
    ['201 14', '500 10'],
  );
  const stored = t.store.of('resourcequotas').get('default/quota') as ResourceQuota;
  assert.deepEqual([stored.used.pods, t.store.of('pods').size], [2, 1]);
});

test.run();
