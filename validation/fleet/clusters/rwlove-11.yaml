# Source: rwlove/home-ops#12722, and README.md and docs/src/pod_security_audit.md of that
# repository.
# Stated: 11 nodes, 422 pods, Flux, and 3 hosts of 3 or 4 cores. The API servers had 5 to 6 GiB.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: rwlove-11 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 3 }
kubernetes:
  controlPlane: { replicas: 3, cores: 3 }
  nodeGroups: [{ name: node, count: 11 }]
  production: { podsPerNode: 33 }
  agents: [flux]
