# Source: "k8s_cluster receiver scale limits (2026-10-20)", a report on GitHub whose repository is
# unknown.
# Stated: 3 hosts of 4 vCPUs, 4 workers and 573 pods. Before the test, the three API servers used
# 0.87 cores together, and the largest had 2.7 GiB.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: openshift-7 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 3 }
kubernetes:
  controlPlane: { replicas: 3, cores: 4 }
  nodeGroups: [{ name: node, count: 7 }]
  production: { podsPerNode: 77 }
