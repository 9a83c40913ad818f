/** Clients that keep listing 2.7 MB of custom resources, and small requests beside them. */

import { openLoop } from '../../measure/loads.ts';
import { bindRole, define } from '../../measure/objects.ts';
import type { Api } from '../../twin/processes/api.ts';
import type { ControlPlane } from '../../twin/processes/control-plane.ts';

const thingsIn = (namespace: string): string =>
  `/apis/example.com/v1/namespaces/${namespace}/things`;
const THINGS = thingsIn('default');
const MAPS = '/api/v1/namespaces/default/configmaps';
const PROBES_PER_S = 5;

export interface Sample {
  /** Unix time. */
  readonly startMs: number;
  readonly latencyMs: number;
}

function sampleSince(sentMs: number): Sample {
  return { startMs: performance.timeOrigin + sentMs, latencyMs: performance.now() - sentMs };
}

let created = 0;
export const PROBES: Readonly<Record<string, (api: Api) => ReturnType<Api['send']>>> = {
  'cached get': (api) => api.send('GET', `${MAPS}/small?resourceVersion=0`),
  get: (api) => api.send('GET', `${MAPS}/small`),
  create: (api) => api.send('POST', MAPS, { metadata: { name: `map-${created++}` } }),
};

/** Creates custom resources of 5.4 KB. */
export async function createThings(api: Api, namespace: string, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    const items = Array.from({ length: 90 }, (_, j) => ({
      name: `item-${j}`,
      value: `value-${i * j}`.padEnd(20, 'x'),
      port: j,
    }));
    const metadata = { name: `thing-${i}` };
    await api.create(thingsIn(namespace), {
      apiVersion: 'example.com/v1',
      kind: 'Thing',
      metadata,
      spec: { items },
    });
  }
}

export async function fill(api: Api): Promise<void> {
  await define(api, 'things', 'Thing');
  await createThings(api, 'default', 500);
  await api.create(MAPS, { metadata: { name: 'small' } });
  await bindRole(api, 'cluster-admin', 'User', ['operator', 'viewer']);
}

/** Lists with gzip in a closed loop. */
export async function keepListing(plane: ControlPlane, endMs: number): Promise<Sample[]> {
  const api = plane.loadClient('viewer');
  const lists: Sample[] = [];
  while (performance.now() < endMs) {
    const sentMs = performance.now();
    await api.skim(`${THINGS}?resourceVersion=0`, { 'accept-encoding': 'gzip' });
    lists.push(sampleSince(sentMs));
  }
  api.close();
  return lists;
}

/** Sends at random times. */
export function probe(api: Api, name: string, endMs: number): Promise<Sample[]> {
  const send = async (): Promise<Sample> => {
    const sentMs = performance.now();
    const { code } = await PROBES[name](api);
    if (code < 200 || code >= 300) throw new Error(`${name}: ${code}`);
    return sampleSince(sentMs);
  };
  return openLoop(PROBES_PER_S, () => performance.now() < endMs, send);
}
