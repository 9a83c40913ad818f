apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: disk-stalls
  description: The leader's disk stalls for 0.2 to 4 s
question: How long can the leader's disk stall before it loses leadership?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 130s
  warmup: 5s
  seriesInterval: 10s
  etcd:
    version: "3.6"
    members: 3
    disk: { fsync: { lognormal: { mean: 0.7ms, p99: 2ms } } }
  network: { peerRtt: 0.5ms, clientRtt: 0.5ms }
  workload:
    - name: writers
      op: put
      rate: 50/s
      target: leader
      keySize: 64
      valueSize: 1KiB
      keySpace: 10000
  # Ten stalls per run. Election timeouts are randomized once per term, so leadership is moved
  # before each stall to get a new sample.
  faults:
    - { name: move-to-0, at: 9s, every: 24s, times: 5, moveLeader: etcd/0 }
    - { name: move-to-1, at: 21s, every: 24s, times: 5, moveLeader: etcd/1 }
    - { name: stall, at: 10s, every: 12s, times: 10, stallDisk: etcd/leader, for: 1s }

sweep:
  - { name: members, path: etcd.members, values: [3, 5] }
  - name: stall
    path: faults.stall.for
    values: [0.2s, 0.5s, 0.8s, 1s, 1.2s, 1.5s, 2s, 4s]
seeds: 5

thresholds:
  # Each move is one leader change. A stall below 0.9 s adds none.
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count <= 10
    where: { stall: [0.2s, 0.5s, 0.8s] }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count > 11
    where: { members: [3, 5], stall: [2s, 4s] }
  # Each stall costs one election, regardless of the stall's length.
  - metric: 'wavetank_client_requests{op="put"}'
    expect: availability > 80%
    where: { stall: [2s, 4s] }

quick:
  set: { horizon: 58s }
  sweep:
    - { name: stall, path: faults.stall.for, values: [0.5s, 2s] }
  seeds: 1

verdict:
  good: >-
    A stall shorter than the election timeout only delays clients. Between one and two timeouts the
    leader sometimes survives, and above that it never does. Requests sent to a replaced leader time
    out.
  bad: The impact of stalls differs from the expected result; see the thresholds.
