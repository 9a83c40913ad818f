/** Turns a stock into the bundles that stand for its objects in lists and caches. */
import {
  type KubeObject,
  LABEL_FINISHED,
  metaOf,
  resourceInfo,
  Uids,
} from '../../spec/objects/index.ts';
import { type Stock, stockAt } from './stocks.ts';

/** A page ends with a whole bundle. This size divides the usual page sizes. */
const OBJECTS_MIN = 50;
const BUNDLES_WANTED = 1000;
/** A larger bundle would exceed a page from etcd, unless the stock needs too many bundles. */
const OBJECTS_MAX = 500;
const BUNDLES_MAX = 20_000;

/** The objects from before the run. With the run's own, they are the stock at the horizon. */
export function pastObjects(stock: Stock, uptimeSeconds: number): number {
  const { simulatedSeconds: own, initial = 0 } = stock;
  return own === Infinity
    ? 0
    : Math.round(stockAt(stock, own + uptimeSeconds) - stockAt(stock, own) + initial);
}

export function bundlesOf(stock: Stock, count: number): KubeObject[] {
  const { resource, bytes, namespace: prefix = 'default', namespaces } = stock;
  const usual = count > OBJECTS_MIN * BUNDLES_WANTED ? OBJECTS_MAX : OBJECTS_MIN;
  const size = Math.ceil(Math.max(count / BUNDLES_MAX, Math.min(usual, count / (namespaces ?? 1))));
  const labels = {
    ...stock.labels,
    ...(stock.finishedSeconds !== undefined && { [LABEL_FINISHED]: '' }),
  };
  // Nothing refers to a bundle, so it takes no UID from the run.
  const uids = new Uids();
  return Array.from({ length: count && Math.ceil(count / size) }, (_, i) => {
    const numbered = namespaces === undefined ? prefix : `${prefix}-${i % namespaces}`;
    const namespace = resourceInfo(resource).namespaced ? numbered : '';
    const meta = metaOf(uids, 0, { name: `past-${i}`, namespace, labels });
    return {
      resource,
      meta,
      bytes,
      resourceVersion: 1,
      standsFor: Math.min(size, count - i * size),
    };
  });
}
