/** Models nodes: kubelets, container runtimes, image pulls and kube-proxies. */

export { nodeConstants } from './constants.ts';
export { nodeLimits } from './limits.ts';
export { Nodes } from './nodes.ts';

export type { CrashLoops } from './pods/pod-worker.ts';

export { ProxyCosts } from './proxy/proxy-costs.ts';
