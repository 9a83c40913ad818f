/** Tests quota admission when concurrent writers win the race in storage. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { QuotaAdmission, type QuotaOptions } from '../../../models/apiserver/quota.ts';
import type { Request } from '../../../models/apiserver/request.ts';
import { storeResult } from '../../../models/apiserver/storage/results.ts';
import type { StoreDone, UpdateFunction } from '../../../models/apiserver/storage/types.ts';
import { metaOf, NO_RESOURCES, type ResourceQuota, Uids } from '../../../spec/objects/index.ts';
import { podOf } from '../../run/kubernetes-support.ts';
import { TestServers } from '../../support/api-servers.ts';
import { S } from '../../support/scenario.ts';

const test = suite('apiserver: races for a quota');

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
    plugins: ['ResourceQuota'],
    onDecided,
  };
  const kind = { verb: 'create', info: { name: 'pods' }, subresource: '' };
  const request = { kind, call: { object: podOf('pod', 100) }, deadlineNs: Infinity };
  // Both have what admission looks at.
  new QuotaAdmission(options as unknown as QuotaOptions).check(request as unknown as Request);
  return verdict;
}

test('a create that loses four races for its quota is a conflict', () => {
  assert.deepEqual([3, 4].map(verdictAfter), ['ok', 'conflict']);
});

test('a create that waits 10 s for its quota fails with 500, and is counted all the same', () => {
  const t = new TestServers();
  t.store.put(quota);
  t.storages[0].delayNs = 7 * S;
  const answers = ['a', 'b'].map((name) =>
    t.send({ verb: 'create', resource: 'pods', object: t.pod(`default/${name}`) }),
  );
  t.until(60 * S);
  // The quota and the pod of the first take 7 s each; the second waits for two writes of the quota.
  assert.deepEqual(
    answers.map(({ result, atNs }) => `${result?.code} ${atNs / S}`),
    ['201 14', '500 10'],
  );
  const stored = t.store.of('resourcequotas').get('default/quota') as ResourceQuota;
  assert.deepEqual([stored.used.pods, t.store.of('pods').size], [2, 1]);
});

test.run();
