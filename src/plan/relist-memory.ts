/** Estimates the memory of the lists that one API server serves at once after a restart. */

import { minorVersion, WATCH_LIST_SINCE } from '../../spec/objects/index.ts';
import type { KubernetesScenario, Scenario } from '../../spec/scenario/index.ts';
import type { CauseDemand, ReplicaDemand } from '../run/index.ts';
import type { ClusterDemand } from './demand/demand.ts';

/** A large list from the watch cache takes this many seats (flow-control/width.ts). */
const SEATS_PER_LIST = 10;
/** The default level of service accounts has 245 of 600 seats, and can borrow 123 more. */
const LEVEL_SHARE = 368 / 600;

/** From this version on, a list needs no buffer for its whole response. */
const STREAMED_SINCE = 33;

/** The live bytes if every informer listed. One that lists through a watch holds no copies. */
export function relistMemoryOf(
  demand: readonly ReplicaDemand[],
  { kubernetes }: Scenario,
): CauseDemand[] {
  const minor = kubernetes === null ? Infinity : minorVersion(kubernetes.version);
  if (minor >= WATCH_LIST_SINCE) return [];
  return demand
    .flatMap(({ relists = [] }) => relists)
    .flatMap(({ copyBytes, bufferBytes = 0, ...list }) =>
      copyBytes ? { ...list, amount: copyBytes + (minor < STREAMED_SINCE ? bufferBytes : 0) } : [],
    );
}

function listsAtOnce({ apiServer, agents }: KubernetesScenario): number {
  const {
    priorityAndFairness,
    maxRequestsInFlight: reads,
    maxMutatingRequestsInFlight: writes,
  } = apiServer;
  const isExempt = agents.some(
    ({ user, lists }) => lists.length > 0 && user.groups.includes('system:masters'),
  );
  if (isExempt) return Infinity;
  return priorityAndFairness
    ? Math.ceil((LEVEL_SHARE * (reads + writes)) / SEATS_PER_LIST)
    : reads || Infinity;
}

/** Resident bytes, with the collector's headroom. The largest lists fill the seats. */
export function relistBytes(
  { relistMemory = [] }: ClusterDemand,
  { kubernetes }: Scenario,
): number {
  if (kubernetes === null) return 0;
  const lists = relistMemory
    .flatMap(({ amount, count }) => (count > 0 ? { each: amount / count, count } : []))
    .sort((a, b) => b.each - a.each);
  let [left, bytes] = [listsAtOnce(kubernetes), 0];
  for (const { each, count } of lists) {
    const served = Math.min(left, count);
    bytes += served * each;
    left -= served;
  }
  // With GOGC=off, only GOMEMLIMIT bounds the garbage, and the steady use has that already.
  const { percent = 100 } = kubernetes.apiServer.gc ?? {};
  return bytes * (1 + (percent < Infinity ? percent / 100 : 0));
}
