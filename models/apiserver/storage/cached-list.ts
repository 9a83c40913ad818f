/** Selects the objects of a list from the watch cache (pkg/storage/cacher/cacher.go `GetList`). */

import { type KubeObject, NONE, objectsIn } from '../../../spec/objects/index.ts';
import { GroupRead } from '../../etcd/index.ts';
import type { WatchCache } from '../cacher/cacher.ts';
import {
  EVERYTHING_IN_SCOPE,
  inRange,
  inScope,
  isEverything,
  type Scope,
} from '../cacher/scope.ts';
import type { ListOptions } from './types.ts';

/** Takes about one of Go's time slices to encode. */
const BUNDLE_BYTES = 1e6;

interface Filtered {
  readonly items: KubeObject[];
  readonly count: number;
  readonly bytes: number;
  readonly examined: number;
}

/** Selects the cached objects that are in scope. */
export function filter(cacher: WatchCache, scope: Scope, wantItems: boolean): Filtered {
  if (!wantItems && isEverything(scope)) {
    return { items: [], count: cacher.size, bytes: cacher.bytes, examined: cacher.size };
  }
  const items: KubeObject[] = [];
  let count = 0;
  let bytes = 0;
  let examined = 0;
  const everything = isEverything(scope);
  for (const object of cacher.candidates(scope)) {
    examined++;
    if (!everything && !inScope(scope, object)) continue;
    count++;
    bytes += object.bytes;
    if (wantItems) items.push(object);
  }
  for (const bundle of scope.fieldSelector === null ? cacher.bundles : NONE) {
    if (inRange(scope, bundle)) examined += objectsIn(bundle);
    if (!inScope(scope, bundle)) continue;
    count += objectsIn(bundle);
    bytes += objectsIn(bundle) * bundle.bytes;
    if (wantItems) items.push(bundle);
  }
  return { items, count, bytes, examined };
}

/** Stands for the objects in scope, for a client that does not look at them. */
export function inBundles(cacher: WatchCache, scope: Scope): readonly KubeObject[] {
  const { count, bytes } = filter(cacher, scope, false);
  if (bytes < BUNDLE_BYTES) return filter(cacher, scope, true).items;
  const [like = cacher.bundles[0]] = cacher.values();
  const mean = { ...like, bytes: Math.round(bytes / count) };
  const standsFor = Math.ceil(BUNDLE_BYTES / mean.bytes);
  const bundles = new Array<KubeObject>(Math.floor(count / standsFor)).fill({ ...mean, standsFor });
  if (count % standsFor > 0) bundles.push({ ...mean, standsFor: count % standsFor });
  return bundles;
}

/** Returns a list's first page from the watch cache, and the etcd read for the later pages. */
export function firstPage(
  cacher: WatchCache,
  group: number,
  o: ListOptions,
): { readonly items: readonly KubeObject[]; readonly read: GroupRead } {
  const values = filter(cacher, { ...EVERYTHING_IN_SCOPE, namespace: o.namespace }, true).items;
  const items: KubeObject[] = [];
  let next = 0;
  for (let count = 0; next < values.length && count < o.limit; next++) {
    if (!inScope(o, values[next])) continue;
    items.push(values[next]);
    count += objectsIn(values[next]);
  }
  const read = new GroupRead(group, o.limit);
  read.values = values;
  read.revision = cacher.resourceVersion;
  read.advance(next);
  return { items, read };
}
