/**
 * Models client-go: API clients, informers, work queues, leader election and component processes.
 */

export { backoffNs } from './client/backoff.ts';
export { UNTHROTTLED_RUN_NS_MIN } from './client/client-state.ts';
export { type KubectlOutcome, kubectl, kubectlClient } from './client/kubectl.ts';
export { clientGoConstants } from './constants.ts';
export { isHerd } from './informers/herd.ts';
export { NO_SINK } from './informers/reflector.ts';
export { ClientLibrary } from './library.ts';
export { clientLimits } from './limits.ts';
export { MergedClient } from './merged/client.ts';
export { type MergedKind, MergedKinds } from './merged/kinds.ts';
export { mergingLibrary } from './merged/library.ts';
export {
  electorTimeoutNs,
  LeaderElector,
} from './runtime/leader-elector.ts';
export { ComponentProcess } from './runtime/process.ts';
export { SerialLoop } from './runtime/serial-loop.ts';
export { WaitGroup } from './runtime/wait-group.ts';
export { ItemQueue, type ItemQueueOptions } from './runtime/work-queue.ts';
export { type Sync, Workers } from './runtime/workers.ts';
export { AgentBalancer } from './transport/agent-balancer.ts';
export { KubePrism } from './transport/kube-prism.ts';
export type { LoadBalancerOptions } from './transport/load-balancer.ts';
export { isSuccess } from './transport/local-results.ts';
export type { RequestCounts } from './transport/request-counts.ts';
export { ServiceEndpoints } from './transport/service-endpoints.ts';
export type * from './types.ts';
