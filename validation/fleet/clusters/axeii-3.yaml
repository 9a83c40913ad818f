# Source: axeII/home-ops#3557 and the README of that repository.
# Stated: 3 Talos nodes, all in the control plane, and 169 CRDs. The largest API server had 1933
# MiB, under a limit of 2 GiB.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: axeii-3 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 3 }
kubernetes:
  controlPlane: { replicas: 3 }
  nodeGroups: [{ name: node, count: 3 }]
  production: { crds: 169 }
