/** Reads the audit log and the final objects of a real cluster. */
import { readFileSync } from 'node:fs';
import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from 'kubernetes-types/apps/v1.js';
import type { Job } from 'kubernetes-types/batch/v1.js';
import type { Node, PersistentVolume, Pod, ResourceQuota } from 'kubernetes-types/core/v1.js';
import type { EndpointSlice } from 'kubernetes-types/discovery/v1.js';
import type { ObjectMeta } from 'kubernetes-types/meta/v1.js';
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1.js';
import type { ResourceName } from '../../../spec/objects/index.ts';
import type { KubernetesScenario } from '../../../spec/scenario/index.ts';
import type { Api } from '../processes/api.ts';
import { isReady } from '../processes/scripted-pods.ts';
import { comparedOf, type Facts, type FinalObject, reasonsOf, type Served } from './figures.ts';
import { collectionOf } from './manifests.ts';

export const AUDIT_POLICY = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived', 'ResponseStarted'],
  rules: [{ level: 'None', userGroups: ['system:masters', 'system:nodes'] }, { level: 'Metadata' }],
};

const FACTS: Partial<Record<ResourceName, (object: never) => Facts>> = {
  pods: (pod: Pod) => {
    const message = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message;
    const reasons = /available: (.*?)\.( |$)/.exec(message ?? '')?.[1].split(', ') ?? [];
    return { phase: pod.status?.phase, ready: isReady(pod), reasons: reasonsOf(reasons) };
  },
  nodes: ({ spec, status }: Node) => ({
    ready: status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True'),
    taints: spec?.taints
      ?.map(({ key, effect }) => `${key}:${effect}`)
      .sort()
      .join(),
  }),
  deployments: ({ status }: Deployment) => ({
    replicas: status?.replicas,
    updated: status?.updatedReplicas,
    available: status?.availableReplicas,
    pastDeadline: status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded'),
  }),
  replicasets: ({ spec, status }: ReplicaSet) => ({
    wanted: spec?.replicas,
    ready: status?.readyReplicas,
  }),
  statefulsets: ({ status }: StatefulSet) => ({
    updated: status?.updatedReplicas,
    ready: status?.readyReplicas,
  }),
  daemonsets: ({ status }: DaemonSet) => ({
    wanted: status?.desiredNumberScheduled,
    updated: status?.updatedNumberScheduled,
    ready: status?.numberReady,
  }),
  jobs: ({ status }: Job) => ({
    end: status?.conditions?.find(({ type }) => type === 'Complete' || type === 'Failed')?.type,
    succeeded: status?.succeeded,
    failed: status?.failed,
  }),
  endpointslices: ({ endpoints }: EndpointSlice) => ({
    ready: endpoints?.filter(({ conditions }) => conditions?.ready).length,
  }),
  poddisruptionbudgets: ({ status }: PodDisruptionBudget) => ({
    allowed: status?.disruptionsAllowed,
  }),
  resourcequotas: ({ status }: ResourceQuota) => ({ pods: Number(status?.used?.pods) }),
  persistentvolumeclaims: ({ status }: PersistentVolume) => ({ phase: status?.phase }),
  persistentvolumes: ({ status }: PersistentVolume) => ({ phase: status?.phase }),
};

/** The state that validation/batch/operator.go writes, and the restarts of a JobSet. */
interface CustomStatus {
  readonly state?: string;
  readonly restarts?: number;
}

export async function finalObjects(
  api: Api,
  kubernetes: KubernetesScenario,
): Promise<FinalObject[]> {
  const lists = comparedOf(kubernetes).map(async (resource) => {
    const items = await api.list<{ metadata: ObjectMeta; status?: CustomStatus }>(
      collectionOf(resource),
    );
    return items.map((object) => ({
      resource,
      namespace: object.metadata.namespace ?? '',
      name: object.metadata.name ?? '',
      app: object.metadata.labels?.app,
      isTerminating: object.metadata.deletionTimestamp !== undefined,
      // The items of a resource have the type that its entry takes.
      facts: FACTS[resource]?.(object as never) ?? {
        state: object.status?.state,
        restarts: object.status?.restarts,
      },
    }));
  });
  return (await Promise.all(lists)).flat();
}

/** The requests for objects that were answered from `originMs` on, in Unix time. */
export function servedSince(file: string, originMs: number): Served[] {
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  return lines.flatMap((line) => {
    const { user, verb, objectRef, responseStatus, stageTimestamp, requestReceivedTimestamp } =
      JSON.parse(line);
    const atS = (Date.parse(stageTimestamp) - originMs) / 1000;
    if (objectRef === undefined || atS < 0) return [];
    const { apiGroup = '', subresource } = objectRef;
    const isCustom = apiGroup.includes('.') && !apiGroup.endsWith('.k8s.io');
    const name = isCustom ? `${objectRef.resource}.${apiGroup}` : objectRef.resource;
    const resource = [name, subresource].filter(Boolean).join('/');
    const seconds = (Date.parse(stageTimestamp) - Date.parse(requestReceivedTimestamp)) / 1000;
    return { user: user.username ?? '', verb, resource, code: responseStatus.code, atS, seconds };
  });
}
