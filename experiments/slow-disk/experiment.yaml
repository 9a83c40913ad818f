apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: slow-disk
  description: One of three disks is slow, on the leader or on a follower
question: Which clients does one slow disk affect, and by how much?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 17s
  warmup: 2s
  etcd:
    version: "3.6"
    members: 3
    disk: { fsync: { lognormal: { mean: 0.7ms, p99: 2ms } } }
  network: { peerRtt: 0.5ms, clientRtt: 0.5ms }
  workload:
    - name: writers
      op: put
      rate: 300/s
      target: etcd/0
      keySize: 64
      valueSize: 1KiB
      keySpace: 10000
    - name: readers
      op: range
      rate: 300/s
      target: etcd/0
      keySize: 64
      valueSize: 1KiB
      keySpace: 10000
      prefix: /writers
  # etcd/0 is made the leader before measurement starts.
  faults: [{ name: place, at: 1s, moveLeader: etcd/0 }]

sweep:
  # Mean fsync of one member; the other two stay at 0.7 ms. etcd/1 is never slow.
  - name: slow
    points:
      no disk: {}
      leader 5 ms:
        'etcd.overrides["etcd/0"].disk.fsync': { lognormal: { mean: 5ms, p99: 14ms } }
      leader 25 ms:
        'etcd.overrides["etcd/0"].disk.fsync': { lognormal: { mean: 25ms, p99: 70ms } }
      leader 100 ms:
        'etcd.overrides["etcd/0"].disk.fsync': { lognormal: { mean: 100ms, p99: 280ms } }
      follower 5 ms:
        'etcd.overrides["etcd/2"].disk.fsync': { lognormal: { mean: 5ms, p99: 14ms } }
      follower 25 ms:
        'etcd.overrides["etcd/2"].disk.fsync': { lognormal: { mean: 25ms, p99: 70ms } }
      follower 100 ms:
        'etcd.overrides["etcd/2"].disk.fsync': { lognormal: { mean: 100ms, p99: 280ms } }
  # The member that clients use, as an API server uses its local etcd.
  - name: endpoint
    path: [workload.writers.target, workload.readers.target]
    values: [etcd/0, etcd/1, etcd/2]
    labels: [leader, follower, slow follower]
seeds: 3

thresholds:
  # A slow follower does not affect clients of the other members.
  - metric: 'wavetank_client_request_duration_seconds{op="put"}'
    expect: p99 < 10ms
    where: { slow: [no disk, follower 5 ms, follower 25 ms, follower 100 ms], endpoint: [leader, follower] }
  - metric: 'wavetank_client_request_duration_seconds{op="range"}'
    expect: p99 < 10ms
    where: { slow: [no disk, follower 5 ms, follower 25 ms, follower 100 ms], endpoint: [leader, follower] }
  # It delays its own clients by several fsyncs. A slow leader delays all clients.
  - metric: 'wavetank_client_request_duration_seconds{op="put"}'
    expect: p50 > 40ms
    where: { slow: [follower 25 ms, follower 100 ms], endpoint: slow follower }
  - metric: 'wavetank_client_request_duration_seconds{op="put"}'
    expect: p50 > 25ms
    where: { slow: [leader 25 ms, leader 100 ms] }
  - metric: etcd_server_leader_changes_seen_total
    expect: count == 0

quick:
  set: { horizon: 6s }
  sweep:
    - name: slow
      points:
        leader 25 ms:
          'etcd.overrides["etcd/0"].disk.fsync': { lognormal: { mean: 25ms, p99: 70ms } }
        follower 25 ms:
          'etcd.overrides["etcd/2"].disk.fsync': { lognormal: { mean: 25ms, p99: 70ms } }
    - name: endpoint
      path: [workload.writers.target, workload.readers.target]
      values: [etcd/0, etcd/2]
      labels: [leader, slow follower]
  seeds: 1

verdict:
  good: >-
    A slow follower delays only its own clients, by several of its fsyncs. A slow leader delays all
    clients. Neither causes an election.
  bad: The impact of a slow disk differs from the expected result; see the thresholds.
