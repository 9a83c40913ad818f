# Source: deckhouse/deckhouse#20881, candi/control-plane/kube-apiserver.yaml.tpl at 1f89853b.
# Stated: proposed API server requests for 25 to 99 nodes, with GOGC=50. The 0.75 cores follow the
# median use of real clusters. The 5248 MiB include a reserve.
# Assumed: the middle of that range, and 3 hosts.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: deckhouse-62 }
horizon: 35s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 3 }
kubernetes:
  controlPlane: { replicas: 3 }
  nodeGroups: [{ name: node, count: 62 }]
  production: true
  kubeAPIServer: { gogc: 50 }
