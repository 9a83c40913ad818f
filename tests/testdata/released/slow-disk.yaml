apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: slow-disk }
horizon: 6s
warmup: 1s
replications: 1
etcd: { members: 3, disk: { fsync: 40ms } }
workload:
  - { name: writers, op: put, rate: 100/s }
thresholds:
  - { metric: 'wavetank_client_request_duration_seconds{op="put"}', expect: mean < 20ms }
