# Source: "haproxy + keepalived run 01: api-intensive, 2000 iterations", a report on GitHub whose
# repository is unknown.
# Stated: a new cluster with 3 hosts, 1000 workers and Cilium. Before the test, the API servers had
# 3.6 to 4.5 GiB resident.
# Assumed: no application pods, and an age of one hour.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cilium-1000 }
horizon: 35s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 3 }
kubernetes:
  controlPlane: { replicas: 3 }
  nodeGroups: [{ name: node, count: 1000 }]
  production: { podsPerNode: 0 }
  uptime: 1h
