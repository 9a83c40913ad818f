/**
 * What a ResourceQuota or a LimitRange demands of each container, however much room is left
 * (pkg/quota/v1/evaluator/core/pods.go `Constraints`, plugin/pkg/admission/limitranger).
 *
 * Left out: quotas with scopes, and the items of a LimitRange for whole pods and for claims.
 */
import { parseQuantity } from '../syntax/quantity.ts';

type Amounts = Readonly<Record<string, string | undefined>>;

/** The resources of a container, after all defaults. */
export interface StatedResources {
  readonly requests: Amounts;
  readonly limits: Amounts;
}

const RESOURCES = ['cpu', 'memory'];

function isAbove(amount: string | undefined, bound: string | undefined): boolean {
  const [value, limit] = [amount, bound].map((text) => parseQuantity(text ?? ''));
  return value !== null && limit !== null && value > limit;
}

/** Why the quota refuses the container, as a clause; undefined if it does not. */
export function quotaDemand(
  hard: Amounts,
  { requests, limits }: StatedResources,
): string | undefined {
  for (const name of RESOURCES) {
    const countsRequests = (hard[name] ?? hard[`requests.${name}`]) !== undefined;
    if (countsRequests && (requests[name] ?? limits[name]) === undefined)
      return `must set requests.${name}`;
    if (hard[`limits.${name}`] !== undefined && limits[name] === undefined)
      return `must set limits.${name}`;
  }
  return undefined;
}

/** The same for one item of a LimitRange. */
export function limitRangeDemand(
  { min, max }: { readonly min: Amounts; readonly max: Amounts },
  { requests, limits }: StatedResources,
): string | undefined {
  for (const name of RESOURCES) {
    if (isAbove(limits[name], max[name]))
      return `has limits.${name} above the maximum of ${max[name]}`;
    if (isAbove(min[name], requests[name]))
      return `has requests.${name} below the minimum of ${min[name]}`;
    if (isAbove(requests[name], limits[name]))
      return `has requests.${name} above the default limit of ${limits[name]}`;
  }
  return undefined;
}
