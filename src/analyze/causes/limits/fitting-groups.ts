/** Finds the node groups in which more nodes would give waiting pods a place. */
import { fitsEmptyNode } from '../../../../spec/scenario/index.ts';
import type { PodReport } from '../../../run/result.ts';
import type { WaitTracer } from '../waits/wait-tracer.ts';

/** The names of the groups; undefined if the scenario does not have the spec of every pod. */
export function fittingGroups(
  { owners, scenario }: WaitTracer,
  pods: readonly PodReport[],
): string[] | undefined {
  const found = new Set(pods.map(({ path }) => owners.of(path)));
  if (found.size === 0 || found.has(undefined)) return undefined;
  const specs = [...found].flatMap((owner) => owner!.specs);
  return scenario
    .kubernetes!.nodeGroups.filter((group) => specs.some((spec) => fitsEmptyNode(spec, group)))
    .map(({ name }) => name);
}

/** As a filter's reason: the resource of which all these pods want more than any node has. */
export function missingResource(
  { owners, scenario }: WaitTracer,
  pods: readonly PodReport[],
): string | undefined {
  const mostOf = (resource: string): number =>
    Math.max(
      0,
      ...scenario.kubernetes!.nodeGroups.map(
        ({ allocatable }) => allocatable.extended[resource] ?? 0,
      ),
    );
  const missing = [...new Set(pods.map(({ path }) => owners.of(path)))].map((owner) =>
    owner?.specs
      .flatMap(({ requests }) => Object.entries(requests.extended))
      .find(([resource, amount]) => amount > mostOf(resource)),
  );
  if (missing.length === 0 || missing.includes(undefined)) return undefined;
  const [resource, amount] = missing[0]!;
  return `NodeResourcesFit: no node has ${mostOf(resource) > 0 ? `${amount} ` : ''}${resource}`;
}
