# Source: blog-5f3.pages.dev/posts/2025-12-22-k3s-memory-optimization-journey.
# Stated: 7 k3s nodes. `free` showed 2.7 GiB used on the first server.
# Assumed: 3 servers with embedded etcd.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: k3s-7 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 3 }
kubernetes:
  controlPlane: { replicas: 3, distribution: k3s }
  nodeGroups: [{ name: node, count: 7 }]
  production: true
