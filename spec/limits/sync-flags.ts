/** Maps each controller to the flag that sets its number of workers. */
export const SYNC_FLAGS: Readonly<Record<string, string>> = {
  deployment: 'concurrent-deployment-syncs',
  replicaset: 'concurrent-replicaset-syncs',
  replicationcontroller: 'concurrent-rc-syncs',
  statefulset: 'concurrent-statefulset-syncs',
  daemonset: 'concurrent-daemonset-syncs',
  job: 'concurrent-job-syncs',
  cronjob: 'concurrent-cron-job-syncs',
  endpointslice: 'concurrent-service-endpoint-syncs',
  endpoint: 'concurrent-endpoint-syncs',
  namespace: 'concurrent-namespace-syncs',
  gc: 'concurrent-gc-syncs',
  'horizontal-pod-autoscaler': 'concurrent-horizontal-pod-autoscaler-syncs',
  resourcequota: 'concurrent-resource-quota-syncs',
  'resource-claim': 'concurrent-resourceclaim-syncs',
  'ttl-after-finished': 'concurrent-ttl-after-finished-syncs',
};
