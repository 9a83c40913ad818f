# Overwrites fill the store to its quota. At 30 s an operator compacts, defragments and disarms the
# alarm.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: full-quota, description: 'What still works under NOSPACE, and how to recover' }
horizon: 55s
warmup: 5s
replications: 1
expectsFailure: true
etcd:
  version: "3.6"
  members: 3
  extraArgs: { quota-backend-bytes: "268435456" } # 256 MiB
  disk: { fsync: 1ms }
network: { peerRtt: 0.5ms, clientRtt: 0.5ms }
workload:
  # The same 100 keys are overwritten. Every revision stays until it is compacted.
  - { name: writers, op: put, rate: 200/s, valueSize: 64KiB, keySpace: 100 }
  - { name: readers, op: range, rate: 200/s, prefix: /writers, keySpace: 100 }
faults:
  # Compaction frees pages, and defragmentation shrinks the file, one member at a time. The alarm
  # stays until it is disarmed.
  - { name: compact, at: 30s, compact: 1000 }
  - { name: defrag-0, at: 35s, defrag: etcd/0 }
  - { name: defrag-1, at: 38s, defrag: etcd/1 }
  - { name: defrag-2, at: 41s, defrag: etcd/2 }
  - { name: disarm, at: 45s, disarm: true }
thresholds:
  - { metric: 'wavetank_client_requests{op="range"}', expect: availability > 99% }
  - { metric: 'wavetank_client_requests{op="put"}', expect: availability < 1%, window: 25s..30s }
  - { metric: 'wavetank_client_requests{op="put"}', expect: availability > 99%, window: after(disarm)+1s }
