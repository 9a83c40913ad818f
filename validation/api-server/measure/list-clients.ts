/** Clients that keep listing 2.7 MB of custom resources, and small requests beside them. */
import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Api } from '../../twin/processes/api.ts';
import { type ControlPlane, until } from '../../twin/processes/control-plane.ts';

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
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }];
  const names = { plural: 'things', kind: 'Thing' };
  await api.create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: 'things.example.com' },
    spec: { group: 'example.com', scope: 'Namespaced', names, versions },
  });
  await until('the CRD', async () => (await api.send('GET', THINGS)).code === 200);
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
  const { server, certificate, token } = plane.access('viewer');
  // A large window, as in client-go, so that the server never waits for the client.
  const settings = { initialWindowSize: 1 << 22 };
  const session = connect(server, { ca: readFileSync(certificate), settings });
  session.on('connect', () => session.setLocalWindowSize(1 << 30));
  const headers = { authorization: `Bearer ${token}`, 'accept-encoding': 'gzip' };
  const lists: Sample[] = [];
  while (performance.now() < endMs) {
    const sentMs = performance.now();
    const stream = session.request({ ':path': `${THINGS}?resourceVersion=0`, ...headers });
    await new Promise((resolve, reject) =>
      stream.on('close', resolve).on('error', reject).resume(),
    );
    lists.push(sampleSince(sentMs));
  }
  session.close();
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
