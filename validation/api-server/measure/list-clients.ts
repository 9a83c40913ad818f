/** Clients that keep listing 2.7 MB of custom resources, and small requests beside them. */

import { setTimeout as sleep } from 'node:timers/promises';
import { define } from '../../measure/objects.ts';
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
  await api.create('/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name: 'users' },
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: ['operator', 'viewer'].map((name) => ({ kind: 'User', name })),
  });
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
export async function probe(api: Api, name: string, endMs: number): Promise<Sample[]> {
  const calls: Promise<Sample>[] = [];
  for (;;) {
    await sleep((-Math.log(1 - Math.random()) * 1000) / PROBES_PER_S);
    const sentMs = performance.now();
    if (sentMs >= endMs) return Promise.all(calls);
    const call = PROBES[name](api).then(({ code }) => {
      if (code < 200 || code >= 300) throw new Error(`${name}: ${code}`);
      return sampleSince(sentMs);
    });
    calls.push(call);
  }
}
