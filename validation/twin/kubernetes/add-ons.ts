/** Scripts for the programs around a control plane: a CSI driver, webhooks and a finalizer. */
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { PersistentVolume, PersistentVolumeClaim, Pod } from 'kubernetes-types/core/v1.js';
import type { ObjectMeta } from 'kubernetes-types/meta/v1.js';
import type { VolumeAttachment } from 'kubernetes-types/storage/v1.js';
import { type DistributionSpec, quantile } from '../../../engine/dist/index.ts';
import { LABEL_NAME, LABEL_ZONE, type ResourceName } from '../../../spec/objects/index.ts';
import type { PodTemplateScenario, WebhookScenario } from '../../../spec/scenario/index.ts';
import type { RealCluster } from './cluster.ts';
import { collectionOf } from './manifests.ts';

const WEBHOOK_PORT = 28_000;
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';

/** Calls `act` once for each object, when `isDue` first holds for it. */
function onceEach<T extends { metadata?: ObjectMeta }>(
  { admin }: RealCluster,
  resource: ResourceName,
  isDue: (object: T) => unknown,
  act: (object: T, path: string) => Promise<unknown>,
): void {
  const seen = new Set<string | undefined>();
  admin.watch<T>(collectionOf(resource), '', (type, object) => {
    const { uid, namespace, name } = object.metadata ?? {};
    if (type === 'DELETED' || seen.has(uid) || !isDue(object)) return;
    seen.add(uid);
    void act(object, `${collectionOf(resource, namespace)}/${name}`);
  });
}

/** Provisions, attaches and deletes volumes. Each call takes the median of the model's latency. */
export function startVolumeDriver(cluster: RealCluster): void {
  const { admin } = cluster;
  const { volumeProvision, volumeAttach } = cluster.kubernetes.storageArray;
  const call = (latency: DistributionSpec): Promise<void> =>
    sleep(cluster.hasBegun ? quantile(latency, 0.5) / 1e6 : 0);
  const driverOf = ({ metadata }: PersistentVolumeClaim): string | undefined =>
    metadata?.annotations?.['volume.kubernetes.io/storage-provisioner'];
  onceEach(cluster, 'persistentvolumeclaims', driverOf, async (claim) => {
    const { uid, namespace, name, annotations = {} } = claim.metadata ?? {};
    const zone = cluster.zoneOf(annotations[SELECTED_NODE]);
    const matchExpressions = [{ key: LABEL_ZONE, operator: 'In', values: [zone] }];
    await call(volumeProvision);
    await admin.insist('POST', collectionOf('persistentvolumes'), () => ({
      metadata: {
        name: `pvc-${uid}`,
        annotations: { 'pv.kubernetes.io/provisioned-by': driverOf(claim) },
      },
      spec: {
        storageClassName: claim.spec?.storageClassName,
        accessModes: claim.spec?.accessModes,
        capacity: claim.spec?.resources?.requests,
        persistentVolumeReclaimPolicy: 'Delete',
        claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
        csi: { driver: driverOf(claim), volumeHandle: `${namespace}.${name}` },
        nodeAffinity: zone && { required: { nodeSelectorTerms: [{ matchExpressions }] } },
      },
    }));
  });
  const isReleased = ({ status }: PersistentVolume): boolean => status?.phase === 'Released';
  onceEach(cluster, 'persistentvolumes', isReleased, (_, path) => admin.insist('DELETE', path));
  onceEach<VolumeAttachment>(cluster, 'volumeattachments', Boolean, async (_, path) => {
    await call(volumeAttach);
    await admin.insist('PATCH', `${path}/status`, () => ({ status: { attached: true } }));
  });
}

export function startFinalizer(
  cluster: RealCluster,
  templates: readonly PodTemplateScenario[],
): void {
  const finalizers = templates.flatMap(({ spec }) => spec.finalizers ?? []);
  for (const { name, removeAfterNs } of finalizers.filter((one) => one.removeAfterNs < Infinity)) {
    const isHeld = ({ metadata }: Pod): unknown =>
      metadata?.deletionTimestamp && metadata.finalizers?.includes(name);
    onceEach(cluster, 'pods', isHeld, async ({ metadata }, path) => {
      await sleep(removeAfterNs / 1e6);
      const patch = { metadata: { uid: metadata?.uid, finalizers: null } };
      await cluster.admin.insist('PATCH', path, () => patch);
    });
  }
}

export async function startWebhook(
  cluster: RealCluster,
  webhook: WebhookScenario,
  index: number,
): Promise<void> {
  const { tls } = cluster.plane;
  createServer(tls, async (request, response) => {
    // The API server sends an AdmissionReview.
    const review = (await json(request).catch(() => ({}))) as { request?: { uid: string } };
    const fault = cluster.webhookFaults.get(webhook.name);
    if (fault?.outage === 'refused') request.socket.destroy();
    if (fault?.outage === 'refused' || fault?.outage === 'timeout') return;
    await sleep(quantile(fault?.latency ?? webhook.latency, Math.random()) / 1e6);
    const answer = {
      ...review,
      request: null,
      response: { uid: review.request?.uid, allowed: true },
    };
    response.writeHead(fault?.outage === 'error' ? 500 : 200, {
      'content-type': 'application/json',
    });
    response.end(JSON.stringify(answer));
  }).listen(WEBHOOK_PORT + index, '127.0.0.1');
  const matchExpressions = [
    { key: LABEL_NAME, operator: 'In', values: webhook.namespaces },
    { key: LABEL_NAME, operator: 'NotIn', values: webhook.exceptNamespaces },
  ].filter(({ values }) => values !== undefined);
  const operations = webhook.verbs.map((verb) => verb.toUpperCase());
  const path = `/apis/admissionregistration.k8s.io/v1/${webhook.kind}webhookconfigurations`;
  await cluster.admin.create(path, {
    metadata: { name: webhook.name },
    webhooks: [
      {
        name: `${webhook.name}.wavetank.example`,
        clientConfig: {
          url: `https://127.0.0.1:${WEBHOOK_PORT + index}`,
          caBundle: tls.cert.toString('base64'),
        },
        rules: [{ apiGroups: ['*'], apiVersions: ['*'], resources: webhook.resources, operations }],
        namespaceSelector: { matchExpressions },
        failurePolicy: webhook.failurePolicy,
        timeoutSeconds: webhook.timeoutNs / 1e9,
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
      },
    ],
  });
}
