/** The extended resources, such as GPUs, that assumed nodes have. */

import { at, listOf, mapOf } from '../../import/index.ts';
import type { Layer } from './manifest-layer.ts';
import { itemsAt } from './merge.ts';
import { requestOf } from './sets.ts';

/** Each node has enough for this many of the largest pods, so devices never run out first. */
const PODS_PER_NODE = 110;

const isExtended = (resource: string): boolean =>
  resource.includes('/') || resource.startsWith('hugepages-');

export function assumedDevices(layers: readonly Layer[]): Record<string, number> {
  const devices: Record<string, number> = {};
  for (const set of layers.flatMap(({ fields }) => itemsAt(fields, 'objects'))) {
    const resources = listOf(at(set, 'template', 'spec', 'containers')).flatMap((container) =>
      ['requests', 'limits'].flatMap((key) => Object.keys(mapOf(at(container, 'resources', key)))),
    );
    for (const name of resources.filter(isExtended)) {
      devices[name] = Math.max(devices[name] ?? 0, PODS_PER_NODE * Math.ceil(requestOf(set, name)));
    }
  }
  return devices;
}
