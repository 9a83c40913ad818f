apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: election-storms
  description: Repeated disk stalls under a small control plane
question: At what length and frequency do disk stalls cause election storms?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 95s
  warmup: 10s
  seriesInterval: 5s
  etcd: { compactionAt: never, version: "3.6", members: 3, disk: { fsync: { lognormal: { mean: 0.7ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 8, memory: 32GiB }
    nodeGroups: [{ name: worker, count: 5 }]
    load: [{ name: writes, requests: { verb: create, resource: configmaps, rate: 4/s } }]
  # Five stalls, the last of them at 80 s.
  faults: [{ name: stall, at: 20s, every: 15s, stallDisk: etcd/leader, for: 1s }]

sweep:
  # Stalls hit one fixed member; the current leader (also less often, and with longer timeouts); or
  # all members, as with shared storage.
  - name: disk
    points:
      one: { faults.stall.stallDisk: etcd/0 }
      leader: {}
      'leader, every 30 s': { faults.stall.every: 30s }
      'leader, 500/5000': { etcd.extraArgs: { heartbeat-interval: "500", election-timeout: "5000" } }
      all: { faults.stall.stallDisk: etcd/all }
  - name: stall
    path: faults.stall.for
    values: [0.5s, 1.5s, 4s, 8s, 12s]
seeds: 3

claims:
  - name: storms
    claim: Slow disks cause storms of leader elections in etcd.
    verdict: true only if
    condition: >-
      stalls exceed the election timeout and always hit the current leader; one bad disk causes one
      election, and disks that stall together cause none
  - name: above
    claim: Election storms in etcd make the scheduler and the controller manager lose leadership.
    verdict: true only if
    condition: a stall exceeds their 10 s renew deadline, with or without an etcd election
  - name: tuned
    claim: Longer election timeouts stop the storms.
    verdict: true only if
    condition: the timeout is longer than the stalls

thresholds:
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count <= 1
    claim: storms
    shows: elections when one disk stalls five times in 75 s
    where: { disk: one }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count == 0
    claim: storms
    shows: elections when all disks stall together
    where: { disk: all }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count >= 5
    claim: storms
    shows: elections when the current leader's disk stalls for 4 s or more, five times
    where: { disk: leader, stall: [4s, 8s, 12s] }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count == 3
    where: { disk: 'leader, every 30 s', stall: [4s, 8s, 12s] }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count == 0
    where: { disk: [leader, 'leader, every 30 s', 'leader, 500/5000'], stall: 0.5s }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count == 0
    claim: tuned
    shows: elections with a 5 s election timeout when the current leader's disk stalls for up to 4 s
    where: { disk: 'leader, 500/5000', stall: [1.5s, 4s] }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count >= 5
    claim: tuned
    shows: elections with a 5 s election timeout and five stalls of 12 s
    where: { disk: 'leader, 500/5000', stall: 12s }
  # The scheduler and the controllers.
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    claim: above
    shows: Kubernetes leaderships lost, stalls of up to 8 s
    where: { stall: [0.5s, 1.5s, 4s, 8s] }
  - metric: wavetank_leader_election_lost_total
    expect: count > 0
    claim: above
    shows: Kubernetes leaderships lost, stalls of 12 s
    # With a stall every 30 s, there are too few for a reliable mean.
    where: { disk: [one, leader, 'leader, 500/5000', all], stall: 12s }
  # Client impact: successful writes.
  - metric: 'wavetank_load_requests{load="writes"}'
    expect: availability > 99%
    where: { disk: 'leader, 500/5000', stall: [1.5s, 4s] }
  - metric: 'wavetank_load_requests{load="writes"}'
    expect: availability < 99%
    where: { disk: leader, stall: [8s, 12s] }
  - metric: 'wavetank_load_requests{load="writes"}'
    expect: availability < 99%
    where: { disk: 'leader, 500/5000', stall: 12s }

quick:
  set: { kubernetes.nodeGroups.worker.count: 2 }
  sweep:
    - name: disk
      points:
        leader: {}
        'leader, 500/5000': { etcd.extraArgs: { heartbeat-interval: "500", election-timeout: "5000" } }
    - { name: stall, path: faults.stall.for, values: [4s] }
  seeds: 1

verdict:
  good: >-
    A storm needs stalls that exceed the election timeout and follow the leader. Each stall then
    causes one election, and the scheduler and controller manager keep their leases. One bad disk
    causes only one election, and disks that stall together cause none. Kubernetes leaders are lost
    at stalls of 10 s, with or without an etcd election.
  bad: The effect of disk stalls on elections differs from the expected result.
