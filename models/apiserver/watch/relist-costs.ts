/**
 * Computes what a server would spend if all its watches had to list again, as they do after a lost
 * connection. Initial objects are encoded separately for each watch (cacher/watcher.ts).
 */
import { type Constants, NS_PER_S } from '../../../engine/core/index.ts';
import {
  type ApiCall,
  matches,
  objectsIn,
  resourceInfo,
  sentBytes,
} from '../../../spec/objects/index.ts';
import type { CauseDemand } from '../../machine/index.ts';
import { Encoder } from '../request/encoder.ts';
import type { ReplicaStorage } from '../storage/types.ts';
import type { WatchTable } from './watches.ts';

/** Returns one entry per resource with cluster-wide watches, and one for opening all watches. */
export function relistCosts(
  watches: WatchTable,
  storage: ReplicaStorage,
  constants: Constants,
): CauseDemand[] {
  const encoder = new Encoder(constants);
  const objectNs = constants.get('cacher.watcherBatchNs');
  const byteNs = constants.get('apiserver.sendByteNs');
  const known = new Map<string, number>();
  const listNs = (call: ApiCall): number => {
    const { resource, labelSelector, encoding = 'protobuf', metadataOnly = false } = call;
    const key = JSON.stringify([resource, labelSelector, encoding, metadataOnly]);
    let ns = known.get(key);
    if (ns !== undefined) return ns;
    ns = 0;
    const info = resourceInfo(resource);
    const { cacher } = storage.of(resource);
    for (const object of [...(cacher?.values() ?? []), ...(cacher?.bundles ?? [])]) {
      if (labelSelector && !matches(labelSelector, object.meta.labels)) continue;
      const bytes = sentBytes(object, metadataOnly);
      const sendNs = byteNs * encoder.wireBytes(info, encoding, bytes);
      ns +=
        objectsIn(object) * Math.round(objectNs + encoder.eventNs(info, encoding, bytes) + sendNs);
    }
    known.set(key, ns);
    return ns;
  };
  const costs = new Map<string, CauseDemand>();
  const add = (detail: string, ns: number, members: number): void => {
    const before = costs.get(detail) ?? { amount: 0, count: 0 };
    const amount = before.amount + (members * ns) / NS_PER_S;
    const count = before.count + members;
    costs.set(detail, { cause: 'relists', detail, counted: 'watches', amount, count });
  };
  add('', constants.get('apiserver.httpNs') + constants.get('apiserver.watchNs'), watches.count);
  for (const { clusterWide, members } of watches.list()) {
    const ns = clusterWide === null ? 0 : listNs(clusterWide);
    if (clusterWide !== null && ns > 0) add(clusterWide.resource, ns, members);
  }
  return [...costs.values()];
}
