/**
 * Models the informers that the garbage collector and the quota controller share for CRD objects.
 * Discovery finds new and deleted resources every 30 s, and each new one is listed. A list that
 * selects nothing stands for that, so a CRD that nothing uses needs no watch cache in the model.
 *
 * Source: kubernetes pkg/controller/garbagecollector/garbagecollector.go `Sync`.
 */
import { DISCOVERY } from '../../../spec/objects/index.ts';
import { perform, type Steps, sendAll } from '../environment.ts';
import type { ManagerRuntime } from '../runtime.ts';

const SYNC_NS = 30e9;
const LIST = {
  verb: 'list',
  resource: 'customresources',
  consistency: 'any',
  metadataOnly: true,
  wantItems: false,
} as const;

export function* monitorCrds(runtime: ManagerRuntime): Steps {
  const { ctx, process, jitter } = runtime;
  const crds = runtime.informer('customresourcedefinitions');
  runtime.crdFactory.start(false);
  const client = runtime.client('metadata-informers', 1, 1);
  const eachBytes = ctx.constants.get('controllers.crdMemoryBytes');
  let monitored = new Set<string>();
  for (let waitNs = Math.round(jitter.uniform() * SYNC_NS); ; waitNs = SYNC_NS) {
    yield waitNs;
    if ((yield* perform(client, DISCOVERY)) !== '') continue;
    const served = [...crds.values()]
      .filter(({ condition }) => condition === 'Established')
      .map(({ meta }) => meta.name);
    const added = served.filter((name) => !monitored.has(name));
    yield* sendAll(
      client,
      added.map((value) => ({ ...LIST, fieldSelector: { field: 'metadata.name', value } })),
    );
    process.addMemory((served.length - monitored.size) * eachBytes, process.demand.memory('CRDs'));
    monitored = new Set(served);
  }
}
