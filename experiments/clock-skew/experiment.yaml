apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: clock-skew
  description: The effect of clock offsets, steps, drift, slewing and pauses on etcd elections
question: Does clock skew above 500 ms cause election storms?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 62s
  warmup: 2s
  seriesInterval: 10s
  etcd:
    version: "3.6"
    members: 3
    disk: { fsync: { lognormal: { mean: 0.7ms, p99: 2ms } } }
    overrides: { etcd/0: { clock: {} }, etcd/1: { clock: {} }, etcd/2: { clock: {} } }
  network: { peerRtt: 0.5ms, clientRtt: 0.5ms }
  workload:
    - name: writers
      op: put
      rate: 20/s
      target: leader
      keySize: 64
      valueSize: 1KiB
      keySpace: 10000
  # etcd/0 is made the leader before measurement starts.
  faults: [{ name: place, at: 1s, moveLeader: etcd/0 }]

sweep:
  - name: clock
    points:
      perfect: {}
      # Constant wall-clock offsets.
      offset 0.6 s: { 'etcd.overrides["etcd/1"].clock.offset': 0.6s }
      offset 10 s: { 'etcd.overrides["etcd/1"].clock.offset': 10s }
      offset 10 s of the leader: { 'etcd.overrides["etcd/0"].clock.offset': 10s }
      'offsets -10, 0 and 10 s':
        'etcd.overrides["etcd/0"].clock.offset': -10s
        'etcd.overrides["etcd/2"].clock.offset': 10s
      # Wall-clock steps: five times, every 10 s.
      steps 0.6 s of the leader:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, clockStep: etcd/leader, by: 0.6s }
      steps -0.6 s of the leader:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, clockStep: etcd/leader, by: -0.6s }
      steps 0.6 s of the followers:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, clockStep: etcd/followers, by: 0.6s }
      steps 2 s of one member:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, clockStep: etcd/1, by: 2s }
      steps 2 s of the followers:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, clockStep: etcd/followers, by: 2s }
      steps 2 s of all:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, clockStep: etcd/all, by: 2s }
      steps -2 s of the leader:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, clockStep: etcd/leader, by: -2s }
      # Rate errors: a quartz has up to 50 ppm, ntpd slews by 500 ppm, chrony by up to 100,000 ppm.
      drift 50 ppm: { 'etcd.overrides["etcd/1"].clock.drift': 50ppm }
      drift 500 ppm: { 'etcd.overrides["etcd/1"].clock.drift': 500ppm }
      drift 10000 ppm: { 'etcd.overrides["etcd/1"].clock.drift': 10000ppm }
      drift 100000 ppm: { 'etcd.overrides["etcd/1"].clock.drift': 100000ppm }
      leader half as fast and followers twice:
        'etcd.overrides["etcd/0"].clock.drift': -500000ppm
        'etcd.overrides["etcd/1"].clock.drift': 1000000ppm
        'etcd.overrides["etcd/2"].clock.drift': 1000000ppm
      # NTP corrects a 10 s error on the leader: slowly, quickly, or in one step.
      slew at 500 ppm: { 'etcd.overrides["etcd/0"].clock': { offset: 10s, ntp: slew, ntpPoll: 4s } }
      slew at 100000 ppm:
        'etcd.overrides["etcd/0"].clock': { offset: 10s, ntp: slew, ntpPoll: 4s, ntpMaxSlew: 100000ppm }
      step by NTP: { 'etcd.overrides["etcd/0"].clock': { offset: 10s, ntp: step, ntpPoll: 8s } }
      # Often mistaken for skew: the leader is paused (SIGSTOP, VM stun).
      pauses 0.5 s of the leader:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, pause: etcd/leader, for: 0.5s }
      pauses 2 s of the leader:
        faults:
          - { name: place, at: 1s, moveLeader: etcd/0 }
          - { name: event, at: 7s, every: 10s, times: 5, pause: etcd/leader, for: 2s }
  # Real etcd, and three hypothetical variants: wall-clock election timers, no pre-vote, and the
  # Raft paper's timeouts (150 to 300 ms).
  - name: software
    points:
      etcd: {}
      wall: { etcd.timers: wall }
      'wall, no pre-vote': { etcd.timers: wall, etcd.extraArgs: { pre-vote: "false" } }
      'wall, no pre-vote, 150 ms':
        etcd.timers: wall
        etcd.extraArgs: { pre-vote: "false", heartbeat-interval: "30", election-timeout: "150" }
seeds: 3

claims:
  - name: skew
    claim: Clock skew of more than 500 ms causes election storms in etcd.
    verdict: 'false'

thresholds:
  # No clock error causes an election.
  - metric: etcd_server_leader_changes_seen_total
    expect: count == 0
    claim: skew
    shows: leader changes with clock offsets, steps, drift or slewing
    where:
      software: etcd
      clock:
        - offset 0.6 s
        - offset 10 s
        - offset 10 s of the leader
        - 'offsets -10, 0 and 10 s'
        - steps 0.6 s of the leader
        - steps -0.6 s of the leader
        - steps 0.6 s of the followers
        - steps 2 s of one member
        - steps 2 s of the followers
        - steps 2 s of all
        - steps -2 s of the leader
        - drift 50 ppm
        - drift 500 ppm
        - drift 10000 ppm
        - drift 100000 ppm
        - leader half as fast and followers twice
        - slew at 500 ppm
        - slew at 100000 ppm
        - step by NTP
  - metric: 'wavetank_client_requests{op="put"}'
    expect: availability > 99.9%
    where:
      software: etcd
      clock: [perfect, offset 0.6 s, offset 10 s, steps 2 s of all, slew at 100000 ppm, step by NTP]
  # A 2 s pause of the leader does.
  - metric: etcd_server_leader_changes_seen_total
    expect: count > 0
    claim: skew
    shows: leader changes when the leader is paused for 2 s, five times
    where: { software: [etcd, wall], clock: pauses 2 s of the leader }
  # The claim would need wall-clock timers and a step longer than the election timeout.
  - metric: etcd_server_leader_changes_seen_total
    expect: count == 0
    where:
      software: [wall, 'wall, no pre-vote', 'wall, no pre-vote, 150 ms']
      clock: [offset 0.6 s, offset 10 s, offset 10 s of the leader, 'offsets -10, 0 and 10 s']
  - metric: etcd_server_leader_changes_seen_total
    expect: count == 0
    where:
      software: [wall, 'wall, no pre-vote']
      clock: [steps 0.6 s of the leader, steps -0.6 s of the leader, steps 0.6 s of the followers]
  - metric: etcd_server_leader_changes_seen_total
    expect: count > 0
    where: { software: 'wall, no pre-vote, 150 ms', clock: steps 0.6 s of the followers }
  - metric: etcd_server_leader_changes_seen_total
    expect: count > 0
    where: { software: [wall, 'wall, no pre-vote'], clock: steps 2 s of the followers }

quick:
  set: { horizon: 22s }
  sweep:
    - name: clock
      points:
        perfect: {}
        steps 2 s of the followers:
          faults:
            - { name: place, at: 1s, moveLeader: etcd/0 }
            - { name: event, at: 7s, every: 10s, times: 2, clockStep: etcd/followers, by: 2s }
        pauses 2 s of the leader:
          faults:
            - { name: place, at: 1s, moveLeader: etcd/0 }
            - { name: event, at: 7s, every: 10s, times: 2, pause: etcd/leader, for: 2s }
    - name: software
      points:
        etcd: {}
        wall: { etcd.timers: wall }
  seeds: 1

verdict:
  good: >-
    No. An offset of any size has no effect on etcd, and steps, drift and slewing cause no
    elections. A leader that is paused for 2 s always loses leadership. The claim would be true only
    with wall-clock election timers and a clock step longer than the election timeout.
  bad: The impact of clock errors differs from the expected result.
