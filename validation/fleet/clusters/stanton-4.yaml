# Source: gavinmcfall/home-ops#1974.
# Stated: 3 control-plane nodes and 1 worker. The highest working set of an API server in 14 days
# was 8.4 GiB. One node reached 110 pods during a drain; the usual count is not given.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: stanton-4 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 3 }
kubernetes:
  controlPlane: { replicas: 3 }
  nodeGroups: [{ name: node, count: 4 }]
  production: true
