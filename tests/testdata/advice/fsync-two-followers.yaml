# Planted: both followers have 60 ms disks, the leader a fast one. Remedy: the disks of etcd/1 or etcd/2.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: fsync-two-followers }
horizon: 20s
warmup: 5s
replications: 1
slos: [healthy]
workload: [{ name: writers, op: put, rate: 200/s }]
thresholds: [{ metric: 'wavetank_client_request_duration_seconds{op="put"}', expect: p99 < 50ms }]
etcd:
  firstLeader: etcd/0
  overrides: { etcd/1: { disk: { fsync: 60ms } }, etcd/2: { disk: { fsync: 60ms } } }
