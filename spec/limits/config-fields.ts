/** Where the configuration files of the kubelet and kube-proxy have a field of a node group. */
import type { NodeGroupScenario } from '../scenario/index.ts';
import type { RealSetting } from './limit.ts';

/** The real names that differ from those in a scenario, whatever the mode of kube-proxy is. */
export const NODE_FIELD_NAMES: Readonly<Record<string, string>> = {
  eventedPLEG: 'featureGates.EventedPLEG',
  qps: 'clientConnection.qps',
  burst: 'clientConnection.burst',
};

/** `path` is relative to the group, such as `kubelet.maxPods`. Empty if no file has the field. */
export function nodeSetting(path: string, value: string, group: NodeGroupScenario): RealSetting[] {
  const [part, field] = path.split('.');
  const component = ({ kubelet: 'kubelet', kubeProxy: 'kube-proxy' } as const)[part];
  // kube-proxy uses the backend of the node's iptables.
  if (component === undefined || field === 'iptablesBackend') return [];
  const { mode } = group.kubeProxy;
  const names: Readonly<Record<string, string>> = {
    ...NODE_FIELD_NAMES,
    minSyncPeriod: `${mode}.minSyncPeriod`,
    syncPeriod: `${mode}.syncPeriod`,
  };
  return [{ component, place: 'config', name: names[field] ?? field, value }];
}
