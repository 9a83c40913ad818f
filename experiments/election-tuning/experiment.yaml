apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: election-tuning
  description: Heartbeat interval and election timeout under slow disks, stalls and a leader crash
question: Do longer timeouts help on slow disks, and how much do they delay failover?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 105s
  warmup: 4s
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

sweep:
  - name: event
    points:
      stall 2 s:
        faults: [{ name: event, at: 5s, every: 25s, times: 4, stallDisk: etcd/leader, for: 2s }]
      stall 4 s:
        faults: [{ name: event, at: 5s, every: 25s, times: 4, stallDisk: etcd/leader, for: 4s }]
      # It restarts after 12 s, as a follower.
      leader crash:
        faults: [{ name: event, at: 5s, every: 25s, times: 4, kill: etcd/leader, for: 12s }]
      # Measured fsync histograms from production etcds, on all three members; no fault.
      production-vm-a: { etcd.disk.fsync.profile: production-vm-a, horizon: 304s }
      sick-virtual-disk: { etcd.disk.fsync.profile: sick-virtual-disk, horizon: 104s }
  # Heartbeat interval and election timeout in ms. 100/1000 is etcd's default; 500/2500 is
  # OpenShift's profile for slow platforms.
  - name: timers
    points:
      50/500: { etcd.extraArgs: { heartbeat-interval: "50", election-timeout: "500" } }
      100/1000: { etcd.extraArgs: { heartbeat-interval: "100", election-timeout: "1000" } }
      100/5000: { etcd.extraArgs: { heartbeat-interval: "100", election-timeout: "5000" } }
      500/2500: { etcd.extraArgs: { heartbeat-interval: "500", election-timeout: "2500" } }
      500/5000: { etcd.extraArgs: { heartbeat-interval: "500", election-timeout: "5000" } }
seeds: 5

thresholds:
  - metric: etcd_server_leader_changes_seen_total
    expect: count == 0
    where: { event: stall 2 s, timers: [100/5000, 500/2500, 500/5000] }
  - metric: etcd_server_leader_changes_seen_total
    expect: count == 0
    where: { event: [stall 4 s, production-vm-a], timers: [100/5000, 500/5000] }
  - metric: etcd_server_leader_changes_seen_total
    expect: count > 0
    where: { event: [stall 2 s, stall 4 s, leader crash], timers: [50/500, 100/1000] }
  # The outage after a leader crash grows with the election timeout.
  - metric: 'wavetank_client_requests{op="put"}'
    expect: availability > 90%
    where: { event: leader crash, timers: [50/500, 100/1000] }
  - metric: 'wavetank_client_requests{op="put"}'
    expect: availability < 90%
    where: { event: leader crash, timers: [100/5000, 500/5000] }

quick:
  set: { horizon: 34s }
  sweep:
    - name: event
      points:
        stall 4 s:
          faults: [{ name: event, at: 5s, stallDisk: etcd/leader, for: 4s }]
        leader crash:
          faults: [{ name: event, at: 5s, kill: etcd/leader, for: 12s }]
    - name: timers
      points:
        100/1000: { etcd.extraArgs: { heartbeat-interval: "100", election-timeout: "1000" } }
        500/5000: { etcd.extraArgs: { heartbeat-interval: "500", election-timeout: "5000" } }
  seeds: 1

verdict:
  good: >-
    An election timeout longer than the stalls prevents elections and the failed requests that they
    cause. Clients still wait for the disk. Each leader crash then causes a longer outage.
  bad: The effect of the timeouts differs from the expected result; see the thresholds.
