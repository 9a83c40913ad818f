# Source: keiretsu-labs/kubernetes-manifests#2760 and the README of that repository.
# Stated: 1 control-plane node and 2 GPU workers. The API server had 4.1 GiB resident. #2762 reports
# 2043 MiB after a change of its pod. Clients send 7 LISTs of custom resources per second.
# Assumed: those LISTs are left out, because their size is unknown.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: stpetersburg-3 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 1 }
kubernetes:
  controlPlane: { replicas: 1 }
  nodeGroups: [{ name: node, count: 3 }]
  production: true
