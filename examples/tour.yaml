# For the tour in docs/guide/quick-start.md: etcd at 300 puts per second. How slow can its disk be?
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: tour }
horizon: 15s
warmup: 1s
replications: 2
etcd:
  members: 3
  disk: { fsync: { constant: 2ms } }
network: { peerRtt: 1ms }
workload:
  - { name: writers, op: put, rate: 300/s, target: leader }
thresholds:
  - { metric: 'wavetank_client_request_duration_seconds{op="put"}', expect: p90 < 50ms }
