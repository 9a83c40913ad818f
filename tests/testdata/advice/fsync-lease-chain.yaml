# Planted: a disk with 12 s stalls (no fault entry), so the controllers lose their leases. Remedy: the disk.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: fsync-lease-chain }
horizon: 90s
warmup: 5s
replications: 1
slos: [healthy]
etcd:
  members: 1
  disk: { fsync: { mixture: { body: 2ms, stall: { startPerSecond: 0.04, length: 12s } } } }
kubernetes:
  controlPlane: { replicas: 1, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 10 }]
  objects:
    - { kind: Deployment, name: web, replicas: 20, service: ClusterIP }
  load:
    - { name: churn, churn: { pods: 2/s, replicas: 2, lifetime: 20s } }
