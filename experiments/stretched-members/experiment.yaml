apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: stretched-members
  description: Three members with round trips of 0.5 ms to 1 s between their sites
question: How far apart can the members be?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 25s
  warmup: 5s
  etcd:
    version: "3.6"
    members: 3
    disk: { fsync: { lognormal: { mean: 0.7ms, p99: 2ms } } }
  hosts:
    - { name: etcd/0, zone: x }
    - { name: etcd/1, zone: y }
    - { name: etcd/2, zone: z }
  # Clients use the leader, which is 0.5 ms away.
  network:
    peerRtt: 0.5ms
    clientRtt: 0.5ms
    pairs:
      - { between: [x, y], rtt: 0.5ms }
      - { between: [x, z], rtt: 0.5ms }
      - { between: [y, z], rtt: 0.5ms }
  workload:
    - name: writers
      op: put
      rate: 200/s
      target: leader
      keySize: 64
      valueSize: 1KiB
      keySpace: 10000
      start: 4s
    - name: readers
      op: range
      rate: 200/s
      target: leader
      keySize: 64
      valueSize: 1KiB
      keySpace: 10000
      prefix: /writers
      start: 4s
  # The leader is fixed before measurement starts.
  faults: [{ name: place, at: 1s, moveLeader: etcd/0 }]

sweep:
  - name: rtt
    path: ['network.pairs[0].rtt', 'network.pairs[1].rtt', 'network.pairs[2].rtt']
    values: [0.5ms, 2ms, 5ms, 10ms, 20ms, 50ms, 100ms, 500ms, 1s]
  # If two axes set the same field, the later one wins.
  - name: sites
    points:
      three sites: {}
      # etcd/0 and etcd/1 are in one site; the leader is there, or it is the far one.
      third far: { 'network.pairs[0].rtt': 0.5ms }
      leader far: { 'network.pairs[0].rtt': 0.5ms, faults.place.moveLeader: etcd/2 }
  - name: load
    points:
      200/s: {}
      # The maximum throughput of 16 closed-loop clients.
      16 clients:
        horizon: 8s
        workload:
          - name: writers
            op: put
            clients: 16
            target: leader
            keySize: 64
            valueSize: 1KiB
            keySpace: 10000
            start: 4s
seeds: 3

thresholds:
  # Settings that follow etcd's guide (election timeout of at least ten round trips) keep the
  # leader.
  - metric: etcd_server_leader_changes_seen_total
    expect: count == 0
    where: { rtt: [0.5ms, 2ms, 5ms, 10ms, 20ms, 50ms, 100ms] }
  # A distant third member does not affect clients of the other two.
  - metric: 'wavetank_client_request_duration_seconds{op="put"}'
    expect: p99 < 10ms
    where: { sites: third far }
  # Members that are one election timeout apart cannot keep a leader.
  - metric: 'wavetank_client_requests{op="put"}'
    expect: availability < 50%
    where: { rtt: 1s, sites: three sites, load: 200/s }

quick:
  sweep:
    - name: rtt
      path: ['network.pairs[0].rtt', 'network.pairs[1].rtt', 'network.pairs[2].rtt']
      values: [0.5ms, 50ms]
    - name: sites
      points:
        three sites: { horizon: 9s }
        third far: { 'network.pairs[0].rtt': 0.5ms, horizon: 9s }
  seeds: 1

verdict:
  good: >-
    A put takes one round trip to the nearest quorum, and a linearizable read one to two. A distant
    third member adds nothing. A distant leader is as slow as three sites. Three sites cannot keep a
    leader once the round trip reaches the election timeout.
  bad: The effect of distance differs from the expected result; see the thresholds.
