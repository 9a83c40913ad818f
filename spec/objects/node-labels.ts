/** Labels that a kubelet gives its node, and whether a pod asks for a node with them. */
import { termMatches } from './selectors.ts';
import { LABEL_HOSTNAME, LABEL_ZONE, type Labels, type PodSpec } from './types.ts';

/**
 * Returns a node's labels. `own` is the labels of its node group. Source:
 * kubernetes/pkg/kubelet/kubelet_node_status.go `initialNode`.
 */
export function nodeLabels(own: Labels, name: string, zone: string): Labels {
  return {
    'kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    ...own,
    [LABEL_HOSTNAME]: name,
    ...(zone === '' ? {} : { [LABEL_ZONE]: zone }),
  };
}

/** Whether a pod's node selector and required node affinity match the node. */
export function selectsNode(
  spec: PodSpec,
  { labels, name }: { readonly labels: Labels; readonly name: string },
): boolean {
  for (const key in spec.nodeSelector) {
    if (labels[key] !== spec.nodeSelector[key]) return false;
  }
  const required = spec.affinity?.nodeRequired ?? null;
  if (required === null) return true;
  for (const term of required) if (termMatches(term, labels, name)) return true;
  return false;
}

/** The fields of a spec that decide which nodes it selects and tolerates, as a key for caches. */
export function nodeRulesOf({ nodeSelector, affinity, tolerations }: PodSpec): string {
  return JSON.stringify([nodeSelector, affinity?.nodeRequired ?? null, tolerations]);
}
