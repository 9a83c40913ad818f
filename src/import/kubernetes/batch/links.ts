/** Finds the names by which a workload refers to a queue and a pod group, and their fields. */

import type { OmitField } from '../../reader/reading.ts';
import { LABEL_COSCHEDULING, type PodTemplateManifest } from '../manifests/pod-template.ts';
import type { WorkloadManifest } from '../manifests/workload.ts';

/** The name of a PodGroup, or WORKLOAD/GROUP, or ''. */
export function podGroupOf({ metadata, spec }: PodTemplateManifest): string {
  const { schedulingGroup, workloadRef } = spec ?? {};
  if (workloadRef) return `${workloadRef.name}/${workloadRef.podGroup}`;
  return schedulingGroup?.podGroupName ?? metadata?.labels?.[LABEL_COSCHEDULING] ?? '';
}

export function omittingGroup({
  reading,
  template: { metadata, spec },
}: WorkloadManifest): OmitField {
  const key = (['workloadRef', 'schedulingGroup'] as const).find((one) => spec?.[one]);
  return (reason, details) =>
    key === undefined
      ? reading.omit(metadata?.labels, LABEL_COSCHEDULING, reason, details)
      : reading.omit(spec, key, reason, details);
}

/** The label can be absent, since a workload joins the default queue without one. */
export function omittingLabel({ reading }: WorkloadManifest, label: string): OmitField {
  const job = reading.object.kind === 'CronJob' ? ['spec', 'jobTemplate'] : [];
  return (reason, details) =>
    reading.omitAt([...job, 'metadata', 'labels', label], reason, details);
}
