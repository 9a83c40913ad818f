/** When owners of pods write their status, and what it says. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { DaemonSet } from '../../../models/objects/index.ts';
import { Bed } from './bed.ts';
import { daemonSet } from './owners.ts';

const test = suite('controllers/statuses');

/** What was sent as the status of this resource, in order. */
function sent<T>({ endpoint }: Bed, resource: string): T[] {
  return endpoint.calls
    .filter((call) => call.resource === resource && call.subresource === 'status')
    .map(({ object }) => object as T); // Of that resource.
}

// Batches of 1, 2 and 4: when the last answer is there, the watch has brought four pods.
test('The first status of a DaemonSet counts the pods of its sync that the cache has by then.', () => {
  const bed = new Bed({ nodes: 7, kubelets: false }).to(1);
  bed.apply(daemonSet(bed));
  const counts = sent<DaemonSet>(bed.to(5), 'daemonsets').map(({ status }) => status.current);
  assert.deepEqual(counts, [4, 7]);
});

test.run();
