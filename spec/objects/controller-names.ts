/** The modelled controllers of kube-controller-manager, by their names in --controllers. */

/** Maps controllers to their pre-1.28 names, still accepted (cmd/kube-controller-manager/names). */
export const controllerAliases = {
  'endpoints-controller': 'endpoint',
  'endpointslice-controller': 'endpointslice',
  'replicationcontroller-controller': 'replicationcontroller',
  'pod-garbage-collector-controller': 'podgc',
  'resourcequota-controller': 'resourcequota',
  'namespace-controller': 'namespace',
  'serviceaccount-controller': 'serviceaccount',
  'garbage-collector-controller': 'garbagecollector',
  'daemonset-controller': 'daemonset',
  'job-controller': 'job',
  'deployment-controller': 'deployment',
  'replicaset-controller': 'replicaset',
  'horizontal-pod-autoscaler-controller': 'horizontalpodautoscaling',
  'disruption-controller': 'disruption',
  'statefulset-controller': 'statefulset',
  'cronjob-controller': 'cronjob',
  'ttl-controller': 'ttl',
  'node-ipam-controller': 'nodeipam',
  'node-lifecycle-controller': 'nodelifecycle',
  'taint-eviction-controller': 'taint-eviction',
  'persistentvolume-binder-controller': 'persistentvolume-binder',
  'persistentvolume-attach-detach-controller': 'attachdetach',
  'resourceclaim-controller': 'resource-claim-controller',
  'ttl-after-finished-controller': 'ttl-after-finished',
  'root-ca-certificate-publisher-controller': 'root-ca-cert-publisher',
} as const;

export type ControllerName = keyof typeof controllerAliases;

// `Object.keys` forgets the type of the keys.
/** In the order in which they start, which affects simulated results. */
export const controllerNames = Object.keys(controllerAliases) as readonly ControllerName[];
