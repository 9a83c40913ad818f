/** Reads a JobSet as Jobs. A scenario's JobSet has one Job template, and a real one has several. */
import { groupsBy } from '../../../../engine/core/index.ts';
import {
  at,
  compact,
  type Json,
  type JsonMap,
  keyOf,
  listOf,
  mapOf,
  numberOf,
  textOf,
} from '../json.ts';
import { cleanSpec } from '../pod-spec.ts';
import type { NoteTaker } from '../tally.ts';

/** The replicated Jobs of one JobSet that have the same pods. */
export interface JobSetPart {
  /** The names of those replicated Jobs. */
  readonly names: readonly string[];
  /** One of its Jobs, with the JobSet's metadata. */
  readonly job: JsonMap;
  /** The scenario fields that a JobSet has beside those of a Job. */
  readonly fields: JsonMap;
}

function unmodelledFields({ spec }: JsonMap): string[] {
  const { successPolicy, failurePolicy, startupPolicy, replicatedJobs, managedBy } = mapOf(spec);
  const endsEarly =
    at(successPolicy, 'operator') === 'Any' ||
    listOf(at(successPolicy, 'targetReplicatedJobs')).length > 0;
  const given = {
    successPolicy: endsEarly,
    'failurePolicy.rules': listOf(at(failurePolicy, 'rules')).length > 0,
    'failurePolicy.restartStrategy':
      textOf(at(failurePolicy, 'restartStrategy'), 'Recreate') !== 'Recreate',
    startupPolicy: at(startupPolicy, 'startupPolicyOrder') === 'InOrder',
    dependsOn: listOf(replicatedJobs).some((one) => listOf(at(one, 'dependsOn')).length > 0),
    managedBy: !textOf(managedBy, 'jobset.sigs.k8s.io/').startsWith('jobset.sigs.k8s.io/'),
    volumeClaimPolicies: listOf(at(spec, 'volumeClaimPolicies')).length > 0,
    ttlSecondsAfterFinished: at(spec, 'ttlSecondsAfterFinished') !== undefined,
  };
  return Object.entries(given).flatMap(([field, isSet]) => (isSet ? field : []));
}

/** With the defaults of JobSet's webhook (jobset pkg/webhooks `Default`). */
function jobOf(jobSet: JsonMap, replicated: Json): JsonMap {
  const spec = mapOf(at(replicated, 'template', 'spec'));
  const template = mapOf(spec.template);
  const metadata = mapOf(jobSet.metadata);
  const annotations = {
    ...mapOf(metadata.annotations),
    ...mapOf(at(replicated, 'template', 'metadata', 'annotations')),
  };
  return {
    metadata: { ...metadata, annotations },
    spec: {
      completionMode: 'Indexed',
      ...spec,
      suspend: at(jobSet, 'spec', 'suspend') === true,
      template: { ...template, spec: { restartPolicy: 'OnFailure', ...mapOf(template.spec) } },
    },
  };
}

function shapeOf(replicated: Json): string {
  const { template, ...job } = mapOf(at(replicated, 'template', 'spec'));
  const pod = at(template, 'spec');
  const containers = listOf(at(pod, 'containers')).map((one) => ({ ...mapOf(one), name: '' }));
  const { spec } = cleanSpec({ ...mapOf(pod), containers }, 'Always');
  return keyOf([job, spec, at(pod, 'resourceClaims') ?? null]);
}

const podsOf = ({ job, fields }: JobSetPart): number =>
  numberOf(fields.jobs, 1) * numberOf(at(job, 'spec', 'parallelism'), 1);

/** The part with the most pods comes first. */
export function jobSetParts(jobSet: JsonMap, note: NoteTaker): JobSetPart[] {
  for (const field of unmodelledFields(jobSet)) note(`${field} is not modelled and is skipped`, '');
  const replicasOf = (one: Json): number => numberOf(at(one, 'replicas'), 1);
  const replicated = listOf(at(jobSet, 'spec', 'replicatedJobs')).filter(replicasOf);
  const maxRestarts = at(jobSet, 'spec', 'failurePolicy', 'maxRestarts') || undefined;
  return groupsBy(replicated, shapeOf)
    .map((same) => ({
      names: same.map((one) => textOf(at(one, 'name'))),
      job: jobOf(jobSet, same[0]),
      fields: compact({
        jobs: same.reduce((sum: number, one) => sum + replicasOf(one), 0),
        maxRestarts,
      }),
    }))
    .sort((a, b) => podsOf(b) - podsOf(a));
}
