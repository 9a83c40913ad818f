/** Brings a large cluster to the settled state in which a simulated run begins. */
import type { Lease } from 'kubernetes-types/coordination/v1.js';
import { inParallel } from '../../measure/objects.ts';
import { collectionOf, type Manifest, manifestsOf } from '../kubernetes/manifests.ts';
import type { Api } from '../processes/api.ts';
import { until } from '../processes/control-plane.ts';
import { ImitatedNodes } from './nodes.ts';
import { serviceOf } from './objects.ts';
import type { LargePlane, Replica } from './plane.ts';
import { seed } from './seed.ts';

/**
 * The set-up is limited by CPU time. So a slower clock costs nothing, and keeps leases from ending.
 * These are the nodes per unit of dilation while the controllers sync, and while the nodes connect.
 */
const NODES_PER_DILATION = { syncing: 2000, connecting: 400 };

/** As in the model, the first host has the leader. */
async function elect(root: Api, [first, ...standbys]: readonly Replica[]): Promise<void> {
  first.process.start();
  const leases = collectionOf('leases', 'kube-system');
  const [program] = first.name.split('/');
  await until(`the lease of ${program}`, async () => {
    const held = await root.list<Lease>(`${leases}?fieldSelector=metadata.name%3D${program}`);
    return held.length > 0;
  });
  for (const { process } of standbys) process.start();
}

/** Creates the objects that `seed` does not copy, and waits for the EndpointSlices. */
async function createOthers(root: Api, { kubernetes }: LargePlane): Promise<void> {
  const manifests = kubernetes.objects.flatMap((set) =>
    Array.from({ length: set.copies }, (_, copy): Manifest[] => {
      if (set.kind !== 'Deployment') return manifestsOf(set, copy);
      return set.service === null ? [] : [serviceOf(set, copy)];
    }).flat(),
  );
  await inParallel(manifests.length, 4, (i) =>
    root.create(manifests[i].collection, manifests[i].body),
  );
  const services = kubernetes.objects.reduce((sum, set) => sum + (set.service ? set.copies : 0), 0);
  const path = `${collectionOf('endpointslices')}?resourceVersion=0`;
  const accept = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';
  await until('the EndpointSlices', async () => {
    const { items } = await root.call<{ items: unknown[] | null }>('GET', path, undefined, {
      accept,
    });
    return (items?.length ?? 0) >= services;
  });
}

export async function setUp(plane: LargePlane, dilation: number): Promise<ImitatedNodes> {
  const { clock, kubernetes } = plane;
  const [{ count }] = kubernetes.nodeGroups;
  const proxyToken = await seed(plane);
  clock.dilate(Math.max(1, count / NODES_PER_DILATION.syncing));
  await plane.startServers();
  plane.startLoadBalancer(dilation);
  const root = plane.root();
  await Promise.all([elect(root, plane.managers), elect(root, plane.schedulers)]);
  await createOthers(root, plane);
  root.close();
  clock.dilate(Math.max(1, count / NODES_PER_DILATION.connecting));
  const nodes = new ImitatedNodes(plane, proxyToken, count);
  await until('the nodes', () => nodes.connected === count);
  const hasLost = nodes.ticks.some(({ counts }) => 'notReady' in counts);
  if (hasLost || plane.replicas.some(({ process }) => process.ownExits > 0))
    throw new Error('a lease or a node was lost before time 0');
  clock.dilate(dilation);
  return nodes;
}
