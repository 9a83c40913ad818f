/** Reads a Pod. */

import type { Pod } from 'kubernetes-types/core/v1.js';
import { inert, OTHER_FIELDS, type TableFor } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { text } from '../../reader/values.ts';
import { ANY_OBJECT, selectedLabels } from './metadata.ts';
import { LABEL_COSCHEDULING, POD_SPEC, POD_TEMPLATE } from './pod-template.ts';
import { BATCH_LABELS, WORKLOAD_METADATA, type WorkloadManifest, workloadOf } from './workload.ts';

const POD = {
  ...ANY_OBJECT,
  metadata: {
    ...WORKLOAD_METADATA,
    labels: selectedLabels(LABEL_COSCHEDULING, ...Object.keys(BATCH_LABELS)),
    annotations: POD_TEMPLATE.metadata.annotations,
    deletionTimestamp: text,
  },
  spec: { ...POD_SPEC, nodeName: text },
  status: { phase: text, [OTHER_FIELDS]: inert },
} satisfies TableFor<Pod>;

export interface PodManifest extends WorkloadManifest {
  /** '' if it is not bound. */
  readonly node: string;
  readonly isDeleted: boolean;
}

export const hasPodEnded = (phase = ''): boolean => phase === 'Succeeded' || phase === 'Failed';

export function readPod(source: ObjectSource): PodManifest {
  const reading = source.read(POD);
  const { metadata, spec, status } = reading.value;
  const pod = workloadOf(source, reading, { template: reading.value }, {});
  return {
    ...pod,
    idle: hasPodEnded(status?.phase) ? 'it has ended' : undefined,
    node: spec?.nodeName ?? '',
    isDeleted: Boolean(metadata?.deletionTimestamp),
  };
}
