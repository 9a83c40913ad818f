/** The plugins of kube-scheduler (pkg/scheduler/apis/config/v1/default_plugins.go). */

/** The modelled scheduler plugins, each with its extension points. */
export const SCHEDULER_PLUGINS: Readonly<Record<string, readonly string[]>> = {
  TaintToleration: ['filter', 'score'],
  NodeAffinity: ['filter', 'score'],
  PodTopologySpread: ['filter', 'score'],
  InterPodAffinity: ['filter', 'score'],
  NodeResourcesFit: ['filter', 'score'],
  NodeResourcesBalancedAllocation: ['score'],
  ImageLocality: ['score'],
  SchedulingGates: ['preEnqueue'],
  NodeUnschedulable: ['filter'],
  NodeName: ['filter'],
  NodePorts: ['filter'],
  VolumeRestrictions: ['filter'],
  NodeVolumeLimits: ['filter'],
  VolumeBinding: ['filter'],
  VolumeZone: ['filter'],
  DynamicResources: ['filter'],
  DefaultPreemption: ['postFilter'],
};

export const schedulerPlugins: readonly string[] = Object.keys(SCHEDULER_PLUGINS);
export const scorePlugins: readonly string[] = schedulerPlugins.filter((name) =>
  SCHEDULER_PLUGINS[name].includes('score'),
);
