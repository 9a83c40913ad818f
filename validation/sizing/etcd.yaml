# The small cluster of etcd's hardware guide: 100 clients, 200 requests per second, 100 MB of data.
# Assumed: half of the requests are puts of 1 KB, and the goal is a p90 below 50 ms.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: etcd-guide }
horizon: 10s
warmup: 2s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: auto, members: 3, preload: { keys: 100000, valueSize: 1KB } }
workload:
  - { name: puts, op: put, rate: 100/s, connections: 50, valueSize: 1KB }
  - { name: reads, op: range, rate: 100/s, connections: 50 }
thresholds:
  - { metric: wavetank_client_request_duration_seconds, expect: p90 < 50ms }
