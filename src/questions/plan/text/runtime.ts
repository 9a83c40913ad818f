/** What `size` says when watch events fill the API servers' Go runtime. */
import type { HostPlan, HostSize } from '../size/hosts.ts';

type Limit = NonNullable<HostPlan['runtime']>;

export function runtimeText({ demand }: Limit, { hosts }: HostSize): string {
  const servers = hosts === 1 ? 'the API server' : `each of ${hosts - 1} API servers (one is down)`;
  return `watch events need ${Math.round(100 * demand)} % of Go's runtime in ${servers}. More cores do not speed it up.`;
}

export function runtimeAdvice({ isProfiled }: Limit): string {
  return isProfiled
    ? 'turn off --contention-profiling of kube-apiserver.'
    : 'run fewer watchers, batch EndpointSlice updates, or split the cluster.';
}
