/** Recognizes the Jobs that create no pods until something that is not modelled starts them. */

import { kindIs } from '../../../spec/objects/index.ts';
import { at } from '../../import/index.ts';
import type { Manifest } from '../proposal/manifests.ts';

/** Kueue's webhook suspends a Job with this label, and Kueue resumes it once it has quota. */
const QUEUE_LABEL = 'kueue.x-k8s.io/queue-name';

export function isHeldJob({ kind, value }: Manifest): boolean {
  if (!kindIs(kind, 'batch')) return false;
  const job = kind === 'Job' ? value : at(value, 'spec', 'jobTemplate');
  return (
    at(job, 'spec', 'suspend') === true || at(job, 'metadata', 'labels', QUEUE_LABEL) !== undefined
  );
}
