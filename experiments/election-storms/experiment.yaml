apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: election-storms
  description: Disks that stall again and again, below a small control plane
question: From which length and frequency on do stalls of disks become storms of elections?

base:
  horizon: 95s
  warmup: 10s
  seriesInterval: 5s
  etcd: { version: "3.6", members: 3, disk: { fsync: { lognormal: { mean: 0.7ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 8, memory: 32GiB }
    nodeGroups: [{ name: worker, count: 5 }]
    load: [{ name: writes, requests: { verb: create, resource: configmaps, rate: 4/s } }]
  # Five stalls, the last of them at 80 s.
  faults: [{ name: stall, at: 20s, every: 15s, stallDisk: etcd/leader, for: 1s }]

sweep:
  # Of one member, whoever leads; of whoever leads at the time, also more seldom, and with longer
  # timers; of all, as with one storage array.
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
      stalls are longer than the election timeout and hit whoever leads; one bad disk costs one
      election, and disks that stall together cost none
  - name: above
    claim: Storms of elections in etcd take the leaders of scheduler and controllers along.
    verdict: true only if
    condition: a stall lasts longer than their renew deadline of 10 s, with or without an election in etcd
  - name: tuned
    claim: Longer election timeouts stop the storms.
    verdict: true only if
    condition: the timeout is longer than the stalls

thresholds:
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count <= 1
    claim: storms
    shows: elections where one disk stalls five times in 75 s
    where: { disk: one }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count == 0
    claim: storms
    shows: elections where all disks stall together
    where: { disk: all }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count >= 5
    claim: storms
    shows: elections where the disk of whoever leads stalls for 4 s and more, five times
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
    shows: elections with 500/5000 where the disk of whoever leads stalls for up to 4 s
    where: { disk: 'leader, 500/5000', stall: [1.5s, 4s] }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count >= 5
    claim: tuned
    shows: the same with stalls of 12 s, five times
    where: { disk: 'leader, 500/5000', stall: 12s }
  # The scheduler and the controllers.
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    claim: above
    shows: leaderships lost above etcd, stalls of up to 8 s
    where: { stall: [0.5s, 1.5s, 4s, 8s] }
  - metric: wavetank_leader_election_lost_total
    expect: count > 0
    claim: above
    shows: the same with stalls of 12 s
    # Every 30 s they are too few for a mean that is sure: 2, 4 and 5.
    where: { disk: [one, leader, 'leader, 500/5000', all], stall: 12s }
  # What clients feel: writes that succeed.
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
    A storm needs stalls longer than the election timeout, and that they follow the leadership: then
    each of them costs one election, and the scheduler and the controllers lead on. One bad disk costs
    one election, as the leadership leaves it; disks that stall together cost none. Leaders above
    etcd go at stalls of 10 s, whether etcd elects or not.
  bad: Stalls of disks disturb elections otherwise than they did.
