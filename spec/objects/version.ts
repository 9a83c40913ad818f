/** Versions of Kubernetes. */

/** client-go features/known_features.go: WatchListClient is on by default since 1.35. */
export const WATCH_LIST_SINCE = 35;

/** Returns 35 for '1.35', 'v1.35' or '1.35.2', and 0 for an invalid version. */
export function minorVersion(version: string): number {
  return Number(/^v?1\.(\d+)/.exec(version)?.[1] ?? '0');
}
