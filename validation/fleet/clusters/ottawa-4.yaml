# Source: keiretsu-labs/kubernetes-manifests#2760 and the README of that repository.
# Stated: 3 control-plane nodes and 1 worker. The API servers had 4.2 to 4.5 GiB after 22 days.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: ottawa-4 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 3 }
kubernetes:
  controlPlane: { replicas: 3 }
  nodeGroups: [{ name: node, count: 4 }]
  production: true
