apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: unequal-members }
horizon: 8s
warmup: 1s
replications: 1
etcd: { members: 3, disk: { fsync: { lognormal: { p50: 1ms, p99: 3ms } } } }
network:
  pairs:
    - { between: [etcd/0, etcd/2], rtt: 40ms }
    - { between: [etcd/1, etcd/2], rtt: 40ms }
workload:
  - { name: writers, op: put, rate: 100/s }
thresholds:
  - { metric: 'wavetank_client_request_duration_seconds{op="put"}', expect: mean < 30ms }
  - { metric: etcd_disk_wal_fsync_duration_seconds, expect: max < 8ms }
