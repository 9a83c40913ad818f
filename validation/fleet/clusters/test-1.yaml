# Source: newrelic/nri-kubernetes, internal/testutil/data/1_35/controlplane.
# Stated: 21 pods, 3 DaemonSets, no CRD. After 150 s the API server had used 6.65 CPU seconds, which
# include its start, and had 302 MB resident.
# Assumed: no churn, and no agents that need CRDs.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: test-1 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 1 }
kubernetes:
  controlPlane: { replicas: 1 }
  nodeGroups: [{ name: node, count: 1 }]
  production: { podsPerNode: 18, daemonSets: 3, crds: 0, agents: false, podLifetime: forever }
  uptime: 150s
  agents: [coredns, kube-state-metrics]
