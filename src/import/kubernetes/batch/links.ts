/** Reads the names by which a workload refers to a queue, a pod group and device claims. */
import { LABEL_QUEUE } from '../../../../spec/objects/index.ts';
import { at, type Json, type JsonMap, listOf, mapOf, textOf } from '../json.ts';

const LABEL_PRIORITY = 'kueue.x-k8s.io/priority-class';
const LABEL_COSCHEDULING = 'scheduling.x-k8s.io/pod-group';
/** The labels of a workload itself that the import reads. */
export const BATCH_LABELS: readonly string[] = [LABEL_QUEUE, LABEL_PRIORITY];
/** Annotations that change how Kueue or JobSet places or admits a workload. */
export const BATCH_ANNOTATIONS: readonly string[] = [
  ...['required', 'preferred', 'unconstrained', 'slice-required'].map(
    (level) => `kueue.x-k8s.io/podset-${level}-topology`,
  ),
  'kueue.x-k8s.io/job-min-parallelism',
  'kueue.x-k8s.io/elastic-job',
  'alpha.jobset.sigs.k8s.io/exclusive-topology',
];
/** The PodSpec fields that `linksOf` reads. */
export const LINK_FIELDS: readonly string[] = ['resourceClaims', 'schedulingGroup', 'workloadRef'];

export interface WorkloadLinks {
  /** The name of a LocalQueue, or ''. */
  readonly queue: string;
  /** The name of a WorkloadPriorityClass, or ''. */
  readonly queuePriority: string;
  /** Whether it is a suspended Job, or creates such Jobs. */
  readonly isSuspended: boolean;
  /** The name of a PodGroup, or WORKLOAD/GROUP, or ''. */
  readonly group: string;
  readonly claims: readonly Json[];
  /** Those of `BATCH_ANNOTATIONS` that it has. */
  readonly annotations: readonly string[];
}

function groupOf(template: Json | undefined): string {
  const { schedulingGroup, workloadRef } = mapOf(at(template, 'spec'));
  if (workloadRef) return ['name', 'podGroup'].map((key) => textOf(at(workloadRef, key))).join('/');
  return textOf(
    at(schedulingGroup, 'podGroupName') ?? at(template, 'metadata', 'labels', LABEL_COSCHEDULING),
  );
}

export function linksOf(kind: string, value: JsonMap, template: Json | undefined): WorkloadLinks {
  const job = kind === 'CronJob' ? at(value, 'spec', 'jobTemplate') : value;
  const label = (key: string): string => textOf(at(job, 'metadata', 'labels', key));
  return {
    queue: label(LABEL_QUEUE),
    queuePriority: label(LABEL_PRIORITY),
    isSuspended: at(job, 'spec', 'suspend') === true,
    group: groupOf(template),
    claims: listOf(at(template, 'spec', 'resourceClaims')),
    annotations: BATCH_ANNOTATIONS.filter((key) =>
      [job, template].some((one) => at(one, 'metadata', 'annotations', key) !== undefined),
    ),
  };
}
