/** Models nodes: kubelets, container runtimes, image pulls and kube-proxies. */
export type { NodesOptions } from './api.ts';
export { nodeConstants } from './constants.ts';
export { type PressureSignal, pressureSignals } from './evictions.ts';
export type { NodeState } from './node-pool.ts';
export { Nodes } from './nodes.ts';
export type { CrashLoops } from './pod-worker.ts';
export { ProxyCosts, type ProxyTables } from './proxy-costs.ts';
