/** Sums up the installed CRDs of a scenario. */

import { SCHEMA_BYTES_PER_FIELD } from '../../../spec/objects/index.ts';
import type { ApiServerScenario } from '../../../spec/scenario/index.ts';
import type { CrdsValue } from '../fields/crds.ts';

export function installedCrdsOf(
  sets: readonly CrdsValue[],
): Pick<ApiServerScenario, 'crds' | 'crdKinds' | 'clusterCrds'> {
  const crds = { count: 0, versions: 0, schemaBytes: 0, schemaFields: 0 };
  for (const { count, versions, schemaSize, schemaFields } of sets) {
    crds.count += count;
    crds.versions += count * versions;
    crds.schemaBytes += count * versions * schemaSize;
    crds.schemaFields += count * versions * (schemaFields ?? schemaSize / SCHEMA_BYTES_PER_FIELD);
  }
  if (crds.count === 0) return {};
  const crdKinds = sets.filter(({ kind }) => kind !== undefined).length;
  const clusterCrds = sets
    .filter(({ kind, scope }) => kind === undefined && scope === 'Cluster')
    .reduce((sum, { count }) => sum + count, 0);
  return { crds, ...(crdKinds > 0 && { crdKinds }), ...(clusterCrds > 0 && { clusterCrds }) };
}
