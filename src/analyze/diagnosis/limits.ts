/** Every limit that the models declare. tests/diagnosis/planted.ts makes each one bind. */
import { apiServerLimits } from '../../../models/apiserver/index.ts';
import { clientLimits } from '../../../models/client-go/index.ts';
import { cloudLimits } from '../../../models/cloud/index.ts';
import { controllerLimits } from '../../../models/controllers/index.ts';
import { etcdLimits } from '../../../models/etcd/index.ts';
import { machineLimits } from '../../../models/machine/index.ts';
import { networkLimits } from '../../../models/network/index.ts';
import { nodeLimits } from '../../../models/node/index.ts';
import { schedulerLimits } from '../../../models/scheduler/index.ts';
import type { Binding, Limit, Remedy } from '../../../spec/limits/index.ts';

const declared = {
  ...machineLimits,
  ...networkLimits,
  ...etcdLimits,
  ...apiServerLimits,
  ...clientLimits,
  ...controllerLimits,
  ...schedulerLimits,
  ...nodeLimits,
  ...cloudLimits,
};

export type LimitKind = keyof typeof declared;

export const LIMITS: Readonly<Record<LimitKind, Limit>> = declared;

export function isLimitKind(kind: string): kind is LimitKind {
  return Object.hasOwn(LIMITS, kind);
}

/** The remedies for a limit that binds, best first. */
export function remediesFor(
  kind: LimitKind,
  binding: Binding,
): { readonly remedy: Remedy | null; readonly alternatives?: readonly Remedy[] } {
  return { remedy: LIMITS[kind].lift(binding) };
}
