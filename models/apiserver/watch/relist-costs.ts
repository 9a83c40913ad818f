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
import { ListMemory } from '../process/list-memory.ts';
import { Encoder } from '../request/encoder.ts';
import type { ReplicaStorage } from '../storage/types.ts';
import type { WatchTable } from './watches.ts';

/** The CPU time of one list, and its live memory unless it is a watch (WatchList). */
interface ListCost {
  readonly ns: number;
  readonly copyBytes: number;
  readonly bufferBytes: number;
}

/** Returns one entry per resource with cluster-wide watches, and one for opening all watches. */
export function relistCosts(
  watches: WatchTable,
  storage: ReplicaStorage,
  constants: Constants,
): CauseDemand[] {
  const encoder = new Encoder(constants);
  const memory = new ListMemory(constants);
  const objectNs = constants.get('cacher.watcherBatchNs');
  const byteNs = constants.get('apiserver.sendByteNs');
  const known = new Map<string, ListCost>();
  const costOf = (call: ApiCall): ListCost => {
    const { resource, labelSelector, encoding = 'protobuf', metadataOnly = false } = call;
    const key = JSON.stringify([resource, labelSelector, encoding, metadataOnly]);
    let cost = known.get(key);
    if (cost !== undefined) return cost;
    let ns = 0;
    const list = { count: 0, bytes: 0, fromCache: true };
    const info = resourceInfo(resource);
    const { cacher } = storage.of(resource);
    for (const object of [...(cacher?.values() ?? []), ...(cacher?.bundles ?? [])]) {
      if (labelSelector && !matches(labelSelector, object.meta.labels)) continue;
      const count = objectsIn(object);
      const bytes = sentBytes(object, metadataOnly);
      const sendNs = byteNs * encoder.wireBytes(info, encoding, bytes);
      ns += count * Math.round(objectNs + encoder.eventNs(info, encoding, bytes) + sendNs);
      list.count += count;
      list.bytes += count * bytes;
    }
    const bufferBytes = memory.bufferBytes(info, list, encoding, false);
    cost = { ns, copyBytes: memory.objectBytes(info, list), bufferBytes };
    known.set(key, cost);
    return cost;
  };
  const openNs =
    watches.connections * constants.get('apiserver.tlsHandshakeNs') +
    watches.count * (constants.get('apiserver.httpNs') + constants.get('apiserver.watchNs'));
  const opening: CauseDemand = {
    cause: 'relists',
    detail: '',
    counted: 'watches',
    amount: openNs / NS_PER_S,
    count: watches.count,
  };
  const lists = new Map<string, CauseDemand>();
  for (const { clusterWide, members } of watches.list()) {
    const cost = clusterWide && costOf(clusterWide);
    if (!clusterWide || !cost?.ns) continue;
    const detail = clusterWide.resource;
    const { amount = 0, count = 0, copyBytes = 0, bufferBytes = 0 } = lists.get(detail) ?? {};
    lists.set(detail, {
      ...opening,
      detail,
      amount: amount + (members * cost.ns) / NS_PER_S,
      count: count + members,
      copyBytes: copyBytes + members * cost.copyBytes,
      bufferBytes: bufferBytes + members * cost.bufferBytes,
    });
  }
  return [opening, ...lists.values()];
}
