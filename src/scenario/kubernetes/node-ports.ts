/** Reads --service-node-port-range, and checks that the initial Services fit into it. */
import {
  DEFAULT_NODE_PORTS,
  NODE_PORT_FLAG,
  parsePortRange,
  portCount,
  takesNodePorts,
} from '../../../spec/limits/index.ts';
import {
  type ApiServerScenario,
  type KubernetesScenario,
  withOwned,
} from '../../../spec/scenario/index.ts';
import type { FlagReader } from '../components/kubernetes-flags.ts';
import type { Checker } from '../reader/checker.ts';

export function nodePortsOf(flags: FlagReader): Pick<ApiServerScenario, 'nodePorts'> {
  const { first, last } = DEFAULT_NODE_PORTS;
  const nodePorts = parsePortRange(flags.text(NODE_PORT_FLAG, `${first}-${last}`));
  return nodePorts && flags.has(NODE_PORT_FLAG) ? { nodePorts } : {};
}

export function checkNodePorts(
  { apiServer, objects, operators }: KubernetesScenario,
  checker: Checker,
): void {
  const { nodePorts: range = DEFAULT_NODE_PORTS } = apiServer;
  const counts = objects.map((owner) =>
    withOwned([owner], operators).reduce(
      (sum, { service, copies }) => sum + (takesNodePorts(service?.type) ? copies : 0),
      0,
    ),
  );
  const needed = counts.reduce((sum, count) => sum + count, 0);
  if (needed <= portCount(range)) return;
  const largest = counts.reduce((best, count, i) => (count > counts[best] ? i : best), 0);
  checker.refuse(
    `kubernetes.objects[${largest}].service`,
    'WT1205',
    `the Services need ${needed} node ports, and the API server refuses those beyond its range`,
    {
      expected: `at most ${portCount(range)}, the ports from ${range.first} to ${range.last}`,
      hint: `use the type ClusterIP, or widen kubeAPIServer.extraArgs.${NODE_PORT_FLAG}`,
    },
  );
}
