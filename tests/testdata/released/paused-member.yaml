apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: paused-member }
horizon: 8s
warmup: 1s
replications: 1
etcd: { members: 1, disk: { fsync: 1ms } }
workload:
  - { name: writers, op: put, rate: 100/s }
faults:
  - { name: hang, at: 2s, pause: etcd/0, for: 3s }
thresholds:
  - { metric: 'wavetank_client_request_duration_seconds{op="put"}', expect: mean < 20ms }
