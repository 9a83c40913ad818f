/** Fields of the cluster autoscaler. */
import type { Group } from '../schema/field.ts';
import * as field from '../schema/field.ts';

const autoscalerFields = {
  groups: field.list(
    field.group(
      () => ({
        name: 'autoscaled',
        description: 'One node group.',
        fields: {
          group: field.string({ description: 'Name of the node group.', required: true }),
          min: field.integer({ description: 'Fewest nodes.', default: '0', min: '0' }),
          max: field.integer({ description: 'Most nodes.', required: true, min: '1' }),
        },
      }),
      { description: 'A node group with its limits.' },
    ),
    { description: 'Node groups that the autoscaler can resize.' },
  ),
  scanInterval: field.duration({
    description: 'Interval between cluster scans.',
    default: '10s',
    min: '1s',
    flag: '--scan-interval',
  }),
  scaleDownUnneeded: field.duration({
    description: 'How long a node must be unneeded before it is removed.',
    default: '10m',
    min: '0s',
    flag: '--scale-down-unneeded-time',
  }),
  scaleDownUtilization: field.ratio({
    description:
      'A node is unneeded if its CPU and memory requests are below this fraction and its ' +
      'pods fit on other nodes.',
    default: '50%',
    min: '0',
    max: '1',
    flag: '--scale-down-utilization-threshold',
  }),
  scaleDownDelayAfterAdd: field.duration({
    description: 'Delay after a scale-up before any scale-down.',
    default: '10m',
    min: '0s',
    flag: '--scale-down-delay-after-add',
  }),
  maxGracefulTermination: field.duration({
    description: 'Maximum termination grace period for pods on a drained node.',
    default: '10m',
    min: '0s',
    flag: '--max-graceful-termination-sec',
  }),
  maxScaleDownParallelism: field.integer({
    description: 'Maximum number of nodes removed in parallel.',
    default: '10',
    min: '1',
    flag: '--max-scale-down-parallelism',
  }),
  maxDrainParallelism: field.integer({
    description: 'Maximum number of non-empty nodes drained in parallel.',
    default: '1',
    min: '0',
    flag: '--max-drain-parallelism',
  }),
  skipNodesWithSystemPods: field.boolean({
    description:
      'Keep nodes that run kube-system pods without a disruption budget, except DaemonSet pods.',
    default: 'true',
    flag: '--skip-nodes-with-system-pods',
  }),
  skipNodesWithLocalStorage: field.boolean({
    description: 'Keep nodes that run pods with an emptyDir or hostPath volume.',
    default: 'true',
    flag: '--skip-nodes-with-local-storage',
  }),
};

export const autoscalerGroup: Group<typeof autoscalerFields> = {
  name: 'clusterAutoscaler',
  description: 'Autoscaler.',
  fields: autoscalerFields,
};
