/** Matches the custom resources of an audit log with the kinds of a scenario. */

import { type CustomKind, namesResource, reportedAs } from '../../../spec/objects/index.ts';
import type { LoadScenario } from '../../../spec/scenario/index.ts';

/**
 * A load from the log has its PLURAL.GROUP in `only`. If the scenario lacks that kind, the load
 * goes to the custom resources without a declared kind.
 */
export function withCustomKind(load: LoadScenario, kinds: readonly CustomKind[]): LoadScenario {
  if (load.kind !== 'requests' || load.resource !== 'customresources') return load;
  const { only = '', ...rest } = load;
  const resources = kinds.map(({ resource }) => resource);
  const resource = resources.find((one) => namesResource(only, one));
  if (resource !== undefined) return { ...rest, resource };
  const alsoOn = resources.filter((one) => reportedAs(one) === load.resource);
  return alsoOn.length > 0 && load.verb !== 'create' ? { ...rest, alsoOn } : rest;
}
