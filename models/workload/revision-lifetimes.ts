/** Computes how long the revisions of steady writes stay live. */
import { groupsBy } from '../../engine/core/index.ts';
import type { ResourceName } from '../../spec/objects/index.ts';
import type { SteadyWrite } from './steady-writes.ts';
import type { Stock } from './stocks.ts';

export interface RevisionLifetime {
  readonly resource: ResourceName;
  readonly perSecond: number;
  readonly valueBytes: number;
  readonly liveSeconds: number;
  /** False if the objects take turns, so that all revisions live equally long. */
  readonly isRandom: boolean;
}

const HEARTBEATS: readonly ResourceName[] = ['leases', 'nodes'];

/**
 * An object's writes come in quick succession, and only the last one stays. It lives for the
 * object's retention if it has one. Otherwise, by Little's law, the time until the next change is
 * the number of objects divided by the rate of changes.
 */
export function revisionLifetimes(
  writes: readonly SteadyWrite[],
  stocks: readonly Stock[],
  objectsOf: (resource: ResourceName) => number,
): RevisionLifetime[] {
  return groupsBy(writes, ({ resource }) => resource).flatMap((group) => {
    const [{ resource }] = group;
    const sum = (of: (write: SteadyWrite) => number): number =>
      group.reduce((total, write) => total + of(write), 0);
    const puts = sum(({ creates, updates }) => creates + updates);
    const valueBytes = sum(({ creates, updates, bytes }) => (creates + updates) * bytes) / puts;
    const brief = { resource, valueBytes, liveSeconds: 0, isRandom: false };
    const retained = stocks
      .filter((stock) => stock.resource === resource && stock.simulatedSeconds < Infinity)
      .map(({ perSecond, bytes, keptSeconds, finishedSeconds = 0 }) => {
        return {
          ...brief,
          perSecond,
          valueBytes: bytes,
          liveSeconds: keptSeconds - finishedSeconds,
        };
      });
    const kept = retained.reduce((total, { perSecond }) => total + perSecond, 0);
    const changed = Math.max(0, sum(({ objects }) => objects) - kept);
    const isRandom = !HEARTBEATS.includes(resource);
    return [
      ...retained,
      { ...brief, perSecond: changed, liveSeconds: objectsOf(resource) / changed, isRandom },
      { ...brief, perSecond: puts - changed - kept },
      { ...brief, perSecond: sum(({ deletes }) => deletes), valueBytes: 0 },
    ].filter(({ perSecond }) => perSecond > 0);
  });
}
