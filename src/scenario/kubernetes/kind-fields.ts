/** Lists the object set fields that apply only to some kinds and would have no effect on others. */

import { kindIs, kindsWith } from '../../../spec/objects/index.ts';
import {
  kindsWithPods,
  type ObjectSetValue,
  objectSetGroup,
} from '../fields/kubernetes-objects.ts';
import type { Checker } from '../reader/checker.ts';
import { groupNode } from '../reader/print-fields.ts';
import { SURGING } from './update-strategy.ts';

export const WITH_PODS: readonly string[] = kindsWithPods;
const JOBS = kindsWith('batch');
const VOLUMES = ['PersistentVolume', 'PersistentVolumeClaim'];
const AUTOSCALER = ['HorizontalPodAutoscaler'];

type OfEveryKind =
  | 'kind'
  | 'name'
  | 'copies'
  | 'namespace'
  | 'namespaces'
  | 'size'
  | 'labels'
  | 'selector';

export const kindsOfField: Readonly<Record<string, readonly string[] | undefined>> = {
  resource: ['CustomResource'],
  replicas: [...kindsWith('declarable', 'replicated'), ...JOBS, ...AUTOSCALER],
  template: WITH_PODS,
  service: [...WITH_PODS, 'Service'],
  nodes: WITH_PODS,
  pending: [...WITH_PODS, 'PersistentVolumeClaim'],
  claims: ['StatefulSet'],
  storageClass: VOLUMES,
  storage: VOLUMES,
  accessMode: ['PersistentVolumeClaim'],
  volumeNodeAffinity: VOLUMES,
  provisioner: ['StorageClass'],
  volumeBindingMode: ['StorageClass'],
  hard: ['ResourceQuota'],
  value: ['PriorityClass'],
  strategy: kindsWith('rolling'),
  maxSurge: SURGING,
  maxUnavailable: [...SURGING, 'PodDisruptionBudget'],
  minAvailable: ['PodDisruptionBudget'],
  podManagementPolicy: ['StatefulSet'],
  completions: JOBS,
  parallelism: JOBS,
  every: ['CronJob'],
  concurrencyPolicy: ['CronJob'],
  minReadySeconds: kindsWith('declarable', 'workload').filter((kind) => !kindIs(kind, 'batch')),
  paused: ['Deployment'],
  progressDeadlineSeconds: ['Deployment'],
  partition: ['StatefulSet'],
  completionMode: JOBS,
  backoffLimit: JOBS,
  activeDeadlineSeconds: JOBS,
  ttlSecondsAfterFinished: JOBS,
  successfulJobsHistoryLimit: ['CronJob'],
  revisionHistoryLimit: ['Deployment'],
  spread: ['CronJob'],
  suspend: JOBS,
  queue: ['Job'],
  jobs: ['JobSet'],
  maxRestarts: ['JobSet'],
  immutable: ['ConfigMap', 'Secret'],
  target: AUTOSCALER,
  maxReplicas: AUTOSCALER,
  targetCpuUtilization: AUTOSCALER,
  cpuDemand: AUTOSCALER,
} satisfies Record<Exclude<keyof ObjectSetValue, OfEveryKind>, readonly string[]>;

/** Rejects fields that do not apply to the kind. Defaults pass: printed scenarios include them. */
export function checkKindFields(value: ObjectSetValue, path: string, checker: Checker): void {
  const { kind } = value;
  // A JobSet also has the fields of its Jobs.
  const kinds = kind === 'JobSet' ? [kind, 'Job'] : [kind];
  const foreign = checker
    .keysAt(path)
    .filter((key) => kinds.every((one) => kindsOfField[key]?.includes(one) === false));
  if (foreign.length === 0 || checker.bad(`${path}.kind`)) return;
  const given = groupNode(objectSetGroup, value);
  const usual = groupNode(objectSetGroup, checker.reader.group(objectSetGroup, undefined, path));
  for (const key of foreign) {
    if (JSON.stringify(given[key]) === JSON.stringify(usual[key])) continue;
    const isCount = key === 'replicas' && kind !== 'DaemonSet';
    checker.at(`${path}.${key}`, 'WT1018', `${key} does not apply to a ${kind}`, {
      expected: `${key} goes with ${kindsOfField[key]?.join(', ')}`,
      hint: isCount ? 'use copies to set the number of objects' : '',
    });
  }
}
