/** Brings a real cluster to the settled state in which a simulated run begins. */
import type { PersistentVolumeClaim, Pod } from 'kubernetes-types/core/v1.js';
import { namespacesOf } from '../../../models/workload/initial.ts';
import { LABEL_COPY, type Labels } from '../../../spec/objects/index.ts';
import {
  type KubernetesScenario,
  type ObjectSetScenario,
  ownedSets,
  type PodTemplateScenario,
  type Scenario,
} from '../../../spec/scenario/index.ts';
import { until } from '../processes/control-plane.ts';
import { isReady } from '../processes/scripted-pods.ts';
import { SELECTED_NODE, startFinalizer, startVolumeDriver, startWebhook } from './add-ons.ts';
import type { RealCluster } from './cluster.ts';
import { collectionOf, manifestsOf } from './manifests.ts';
import { startOperator } from './operators.ts';
import { initialPods } from './simulate.ts';

export function setsOf({ objects, load }: KubernetesScenario): ObjectSetScenario[] {
  return [...objects, ...load.flatMap((one) => (one.kind === 'create' ? one.set : []))];
}

export function templatesOf(kubernetes: KubernetesScenario): PodTemplateScenario[] {
  const owners = [...setsOf(kubernetes), ...ownedSets(kubernetes.operators), ...kubernetes.load];
  return owners.flatMap((one) => ('template' in one && one.template) || []);
}

/** Creates the initial objects of some kinds. */
export async function createInitial(
  { admin, kubernetes }: RealCluster,
  isWanted: (kind: string) => boolean,
): Promise<void> {
  for (const set of kubernetes.objects.filter(({ kind, custom }) =>
    isWanted(custom?.kind ?? kind),
  )) {
    for (let copy = 0; copy < set.copies; copy++) {
      for (const { collection, body } of manifestsOf(set, copy))
        await admin.create(collection, body);
    }
  }
}

const groupOf = (namespace = '', labels: Labels = {}): string =>
  `${namespace}/${labels[LABEL_COPY] ?? labels.app}`;

/** Binds the pods that the controllers create to the nodes that they have in the model. */
async function placePods(cluster: RealCluster, scenario: Scenario): Promise<void> {
  const { admin } = cluster;
  const places = initialPods(scenario).filter(({ nodeName }) => nodeName !== '');
  const waiting = new Set(places);
  const seen = new Set<string | undefined>();
  const ready = new Set<string | undefined>();
  const stop = admin.watch<Pod>(collectionOf('pods'), '', async (_, pod) => {
    const { uid, name, namespace, labels } = pod.metadata ?? {};
    if (isReady(pod)) ready.add(uid);
    if (seen.has(uid)) return;
    seen.add(uid);
    const required =
      pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    const daemonNode = required?.nodeSelectorTerms[0].matchFields?.[0].values?.[0];
    const isNamed = pod.metadata?.ownerReferences?.[0].kind === 'StatefulSet';
    const place = [...waiting].find(
      ({ meta, nodeName }) =>
        groupOf(meta.namespace, meta.labels) === groupOf(namespace, labels) &&
        (isNamed ? meta.name === name : nodeName === (daemonNode ?? nodeName)),
    );
    if (place === undefined) return;
    waiting.delete(place);
    for (const { persistentVolumeClaim: claim } of pod.spec?.volumes ?? []) {
      const path = `${collectionOf('persistentvolumeclaims', namespace)}/${claim?.claimName}`;
      const annotations = { [SELECTED_NODE]: place.nodeName };
      if (claim !== undefined) await admin.send('PATCH', path, { metadata: { annotations } });
    }
    const binding = { metadata: { name }, target: { name: place.nodeName } };
    await admin.create(`${collectionOf('pods', namespace)}/${name}/binding`, binding);
  });
  await until('the initial pods', () => ready.size >= places.length);
  stop();
}

/** In the model, every initial claim has a volume, even if no pod uses it. */
async function bindClaims({ admin, machines }: RealCluster): Promise<void> {
  const resource = 'persistentvolumeclaims';
  const annotations = { [SELECTED_NODE]: machines.at(0)?.manifest.metadata?.name };
  await until('the initial claims', async () => {
    const claims = await admin.list<PersistentVolumeClaim>(collectionOf(resource));
    const unbound = claims.filter(({ status }) => status?.phase !== 'Bound');
    for (const { metadata } of unbound) {
      const path = `${collectionOf(resource, metadata?.namespace)}/${metadata?.name}`;
      await admin.send('PATCH', path, { metadata: { annotations } });
    }
    return unbound.length === 0;
  });
}

/** Leaves out Jobs and CronJobs, which start at time 0. */
export async function settle(cluster: RealCluster, scenario: Scenario): Promise<void> {
  const { admin, kubernetes } = cluster;
  const templates = templatesOf(kubernetes);
  for (const value of new Set(templates.map(({ spec }) => spec.priority))) {
    await admin.create(collectionOf('priorityclasses'), {
      metadata: { name: `priority-${value}` },
      value,
    });
  }
  await createInitial(cluster, (kind) => kind === 'Namespace');
  for (const name of namespacesOf(kubernetes)) {
    await admin.send('POST', collectionOf('namespaces'), { metadata: { name } });
    const account = `${collectionOf('serviceaccounts', name)}/default`;
    await until(account, async () => (await admin.send('GET', account)).code === 200);
  }
  for (const operator of kubernetes.operators ?? []) await startOperator(cluster, operator);
  startVolumeDriver(cluster);
  startFinalizer(cluster, templates);
  await createInitial(cluster, (kind) => !/^(Namespace|ResourceQuota|Job|CronJob)$/.test(kind));
  await placePods(cluster, scenario);
  await until('quiet controllers', () => cluster.isQuiet(1000));
  await bindClaims(cluster);
  await createInitial(cluster, (kind) => kind === 'ResourceQuota');
  const scripted = kubernetes.apiServer.webhooks.filter(({ operator }) => operator === undefined);
  await Promise.all(scripted.map((one, i) => startWebhook(cluster, one, i)));
}
