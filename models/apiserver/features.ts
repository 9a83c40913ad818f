/** Lists how kube-apiserver differs between minor versions, with default feature gates. */

import { minorVersion } from '../../spec/objects/index.ts';
import type { ApiServerGate } from '../../spec/scenario/index.ts';

export interface ApiServerFeatures {
  /** Retry-After of flow control follows the drops (1.27). */
  readonly retryAfterByDrops: boolean;
  /** Lists are estimated by bytes (SizeBasedListCostEstimate, 1.34). */
  readonly listSeatsBySize: boolean;
  /** Watches that ask for all objects are as wide as lists (WatchList: 1.32, and from 1.34). */
  readonly wideWatchLists: boolean;
  /** So are those from resourceVersion 0 (1.35, kubernetes#134601). */
  readonly wideWatchesFromZero: boolean;
  /** No flow schema takes Endpoints or ConfigMaps for locks (1.34, kubernetes#131215). */
  readonly locksAreLeases: boolean;
  /** Lists without resourceVersion come from the cache (ConsistentListFromCache, 1.31). */
  readonly consistentListFromCache: boolean;
  /** Lists are encoded item by item (StreamingCollectionEncoding, 1.33). */
  readonly streamingLists: boolean;
  /** /readyz waits for the watch caches (WatchCacheInitializationPostStartHook, 1.36). */
  readonly readyWaitsForCaches: boolean;
  /** Widths of writes count watchers (1.29, where it left its gate). */
  readonly mutatingSeatsByWatchers: boolean;
  /** Large responses are compressed (APIResponseCompression, 1.16). */
  readonly compressedResponses: boolean;
}

const gated: Readonly<Record<ApiServerGate, keyof ApiServerFeatures>> = {
  APIResponseCompression: 'compressedResponses',
  SizeBasedListCostEstimate: 'listSeatsBySize',
  WatchCacheInitializationPostStartHook: 'readyWaitsForCaches',
};

/** '1.34' or '1.34.2'; `gates` over what it has. */
export function featuresOf(
  version: string,
  gates: Readonly<Partial<Record<ApiServerGate, boolean>>> = {},
): ApiServerFeatures {
  const minor = minorVersion(version);
  const features = {
    retryAfterByDrops: minor >= 27,
    listSeatsBySize: minor >= 34,
    wideWatchLists: minor === 32 || minor >= 34,
    wideWatchesFromZero: minor >= 35,
    locksAreLeases: minor >= 34,
    consistentListFromCache: minor >= 31,
    streamingLists: minor >= 33,
    readyWaitsForCaches: minor >= 36,
    mutatingSeatsByWatchers: minor >= 23,
    compressedResponses: minor >= 16,
  };
  for (const [gate, feature] of Object.entries(gated)) {
    // Keys of the table are gates.
    const value = gates[gate as ApiServerGate];
    if (value !== undefined) features[feature] = value;
  }
  return features;
}
