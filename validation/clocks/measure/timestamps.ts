/** Lets the real controllers read timestamps that a node, or an earlier leader, has shifted. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Deployment } from 'kubernetes-types/apps/v1.js';
import type { Job } from 'kubernetes-types/batch/v1.js';
import type { Lease } from 'kubernetes-types/coordination/v1.js';
import type { Node, PodList } from 'kubernetes-types/core/v1.js';
import { ScriptedNode } from '../../twin/processes/scripted-node.ts';
import { DEADLINE_S, MIN_READY_S, TTL_S, WATCHED_S } from '../cases.ts';
import { nowS, type Stage } from './stage.ts';

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const JOBS = '/apis/batch/v1/namespaces/default/jobs';
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

const podsOf = ({ name }: Stage): string =>
  `/api/v1/namespaces/default/pods?labelSelector=case=${name}`;
const stamp = ({ aheadS }: Stage): string => new Date(Date.now() + aheadS * 1000).toISOString();

/** A pod for the node of the case. It stays Pending if the case starts no node. */
function templateOf({ name, index }: Stage, restartPolicy: string): object {
  const containers = [{ name: 'main', image: 'example.com/main', command: ['false'] }];
  const nodeSelector = { 'kubernetes.io/hostname': `node-${index}` };
  return {
    metadata: { labels: { case: name } },
    spec: { containers, nodeSelector, restartPolicy },
  };
}

async function createDeployment(stage: Stage, more: object): Promise<string> {
  const { name, call } = stage;
  const selector = { matchLabels: { case: name } };
  const spec = { selector, template: templateOf(stage, 'Always'), ...more };
  await call('POST', DEPLOYMENTS, { metadata: { name }, spec });
  return `${DEPLOYMENTS}/${name}`;
}

async function createJob(stage: Stage, more: object): Promise<string> {
  const { name, call } = stage;
  const spec = { template: templateOf(stage, 'Never'), ...more };
  await call('POST', JOBS, { metadata: { name }, spec });
  return `${JOBS}/${name}`;
}

async function startNode({ plane, index, aheadS }: Stage): Promise<ScriptedNode> {
  const node = new ScriptedNode(plane, index, aheadS * 1000);
  await node.start();
  return node;
}

const hasCondition = (
  status: { conditions?: { type: string; status: string }[] } | undefined,
  wanted: string,
): boolean => status?.conditions?.some((c) => c.type === wanted && c.status === 'True') === true;

export async function minReady(stage: Stage): Promise<number> {
  await startNode(stage);
  const path = await createDeployment(stage, { minReadySeconds: MIN_READY_S });
  const readyS = await stage.when<PodList>(podsOf(stage), (list) =>
    hasCondition(list?.items[0]?.status, 'Ready'),
  );
  return (await stage.when<Deployment>(path, (d) => d?.status?.availableReplicas === 1)) - readyS;
}

export async function jobBackoff(stage: Stage): Promise<number> {
  await startNode(stage);
  await createJob(stage, { backoffLimit: 1 });
  const path = podsOf(stage);
  const failedS = await stage.when<PodList>(path, (l) => l?.items[0]?.status?.phase === 'Failed');
  return (await stage.when<PodList>(path, (list) => list?.items.length === 2)) - failedS;
}

/** Writes the status of a Job that the previous leader has finished. */
export async function jobTtl(stage: Stage): Promise<number> {
  const path = await createJob(stage, { ttlSecondsAfterFinished: TTL_S });
  const [time, finishedS] = [stamp(stage), nowS()];
  const conditions = ['SuccessCriteriaMet', 'Complete'].map((type) => ({
    type,
    status: 'True',
    lastTransitionTime: time,
  }));
  const status = { startTime: time, completionTime: time, succeeded: 1, conditions };
  await stage.call('PATCH', `${path}/status`, { status });
  return (await stage.when<Job>(path, (job) => job === null)) - finishedS;
}

/** Writes the status of a Job that the previous leader has started. */
export async function jobDeadline(stage: Stage): Promise<number> {
  const path = await createJob(stage, { activeDeadlineSeconds: DEADLINE_S });
  const startedS = nowS();
  await stage.call('PATCH', `${path}/status`, { status: { startTime: stamp(stage) } });
  return (await stage.when<Job>(path, (job) => hasCondition(job?.status, 'Failed'))) - startedS;
}

/** Dates the last progress as the previous leader would have. */
export async function progressDeadline(stage: Stage): Promise<number> {
  const path = await createDeployment(stage, { progressDeadlineSeconds: DEADLINE_S });
  await stage.when<Deployment>(path, (one) => one?.status?.updatedReplicas === 1);
  await sleep(2000);
  const { status } = await stage.call<Deployment>('GET', path);
  const progressedS = nowS();
  const conditions = status?.conditions?.map((one) => ({ ...one, lastUpdateTime: stamp(stage) }));
  await stage.call('PATCH', `${path}/status`, { status: { conditions } });
  const isLate = (one: Deployment | null): boolean =>
    one?.status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded') === true;
  return (await stage.when(path, isLate)) - progressedS;
}

export async function leaseRenewed(stage: Stage): Promise<number> {
  await startNode(stage);
  const endS = nowS() + WATCHED_S;
  const hasEnded = (node: Node | null): boolean =>
    nowS() >= endS || !hasCondition(node?.status, 'Ready');
  return Math.max(0, endS - (await stage.when(`/api/v1/nodes/node-${stage.index}`, hasEnded)));
}

export async function leaseStopped(stage: Stage): Promise<number> {
  const node = await startNode(stage);
  await sleep(20_000);
  const path = `${LEASES}/node-${stage.index}`;
  const { spec } = await stage.call<Lease>('GET', path);
  const renewedS = await stage.when<Lease>(path, (one) => one?.spec?.renewTime !== spec?.renewTime);
  node.crash();
  const isLost = (one: Node | null): boolean => !hasCondition(one?.status, 'Ready');
  return (await stage.when(`/api/v1/nodes/node-${stage.index}`, isLost)) - renewedS;
}
