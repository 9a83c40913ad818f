apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: clock-skew-cluster
  description: Clock offsets, steps and drift on control-plane hosts and nodes
question: Which clock errors affect a Kubernetes cluster, and where?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 110s
  warmup: 10s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 3 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 8, memory: 32GiB }
    nodeGroups: [{ name: worker, count: 6, joining: 3, joinAt: 40s }]
    objects: [{ kind: Deployment, name: base, copies: 3, replicas: 30, template: { cpu: 10m, memory: 8MiB } }]
    load: [{ name: churn, churn: { pods: 0.1/s, replicas: 1, lifetime: 20s } }]
  faults: []

sweep:
  - name: clock
    points:
      correct: {}
      # Wall clocks of the control plane, and of nodes.
      control plane 600 ms apart:
        faults:
          - { name: one, at: 5s, clockStep: control-plane/0, by: 600ms }
          - { name: other, at: 5s, clockStep: control-plane/1, by: -600ms }
      control plane 4 min apart:
        faults: [{ name: one, at: 5s, clockStep: control-plane/0, by: 4m }]
      control plane 10 min apart:
        faults: [{ name: one, at: 5s, clockStep: control-plane/0, by: 10m }]
      10 min apart, 1.28:
        kubernetes.version: "1.28"
        etcd.version: "3.5"
        faults: [{ name: one, at: 5s, clockStep: control-plane/0, by: 10m }]
      10 min apart, chrony steps:
        hosts: [{ name: control-plane/0, cores: 8, memory: 32GiB, clock: { ntp: step, ntpPoll: 16s } }]
        faults: [{ name: one, at: 5s, clockStep: control-plane/0, by: 10m }]
      10 min apart, chrony slews:
        hosts:
          - name: control-plane/0
            cores: 8
            memory: 32GiB
            clock: { ntp: slew, ntpPoll: 16s, ntpMaxSlew: 100000ppm }
        faults: [{ name: one, at: 5s, clockStep: control-plane/0, by: 10m }]
      ten steps of 2 s:
        faults: [{ name: one, at: 15s, every: 10s, times: 10, clockStep: control-plane/0, by: 2s }]
      nodes 1 h behind:
        faults: [{ name: one, at: 5s, clockStep: nodes/worker, by: -1h }]
      nodes 1 h ahead:
        faults: [{ name: one, at: 5s, clockStep: nodes/worker, by: 1h }]
      # Drift: the leaders' host runs slow and the standbys' hosts run fast.
      leader slow by 10 %:
        faults: [{ name: one, at: 5s, clockDrift: control-plane/0, rate: -100000ppm }]
      leader half, standbys twice:
        faults:
          - { name: one, at: 5s, clockDrift: control-plane/0, rate: -500000ppm }
          - { name: other, at: 5s, clockDrift: control-plane/1, rate: 1000000ppm }
          - { name: third, at: 5s, clockDrift: control-plane/2, rate: 1000000ppm }
      # The same, with the leaders' host partitioned so that they cannot renew.
      partitioned:
        faults: [{ name: cut, at: 60s, for: 60s, partition: [[control-plane/0], [control-plane/1, control-plane/2]] }]
      partitioned, standbys 1.2 times:
        faults:
          - { name: one, at: 5s, clockDrift: control-plane/1, rate: 200000ppm }
          - { name: other, at: 5s, clockDrift: control-plane/2, rate: 200000ppm }
          - { name: cut, at: 60s, for: 60s, partition: [[control-plane/0], [control-plane/1, control-plane/2]] }
      partitioned, standbys 2 times:
        faults:
          - { name: one, at: 5s, clockDrift: control-plane/1, rate: 1000000ppm }
          - { name: other, at: 5s, clockDrift: control-plane/2, rate: 1000000ppm }
          - { name: cut, at: 60s, for: 60s, partition: [[control-plane/0], [control-plane/1, control-plane/2]] }
      # Often mistaken for skew: the leaders' host is paused.
      pause of 20 s:
        faults: [{ name: one, at: 60s, pause: control-plane/0, for: 20s }]
      # 50 minutes, in which 48 agents each renew their token once.
      tokens, 10 min apart:
        horizon: 3000s
        etcd.members: 1
        kubernetes.nodeGroups.worker.count: 1
        kubernetes.nodeGroups.worker.joining: 0
        kubernetes.objects: []
        kubernetes.load: []
        kubernetes.agents:
          - &agent { name: agent-0, kind: deployment, lists: [services], watches: false, relist: 60s }
          - { <<: *agent, name: agent-1 }
          - { <<: *agent, name: agent-2 }
          - { <<: *agent, name: agent-3 }
          - { <<: *agent, name: agent-4 }
          - { <<: *agent, name: agent-5 }
          - { <<: *agent, name: agent-6 }
          - { <<: *agent, name: agent-7 }
          - { <<: *agent, name: agent-8 }
          - { <<: *agent, name: agent-9 }
          - { <<: *agent, name: agent-10 }
          - { <<: *agent, name: agent-11 }
          - { <<: *agent, name: agent-12 }
          - { <<: *agent, name: agent-13 }
          - { <<: *agent, name: agent-14 }
          - { <<: *agent, name: agent-15 }
          - { <<: *agent, name: agent-16 }
          - { <<: *agent, name: agent-17 }
          - { <<: *agent, name: agent-18 }
          - { <<: *agent, name: agent-19 }
          - { <<: *agent, name: agent-20 }
          - { <<: *agent, name: agent-21 }
          - { <<: *agent, name: agent-22 }
          - { <<: *agent, name: agent-23 }
          - { <<: *agent, name: agent-24 }
          - { <<: *agent, name: agent-25 }
          - { <<: *agent, name: agent-26 }
          - { <<: *agent, name: agent-27 }
          - { <<: *agent, name: agent-28 }
          - { <<: *agent, name: agent-29 }
          - { <<: *agent, name: agent-30 }
          - { <<: *agent, name: agent-31 }
          - { <<: *agent, name: agent-32 }
          - { <<: *agent, name: agent-33 }
          - { <<: *agent, name: agent-34 }
          - { <<: *agent, name: agent-35 }
          - { <<: *agent, name: agent-36 }
          - { <<: *agent, name: agent-37 }
          - { <<: *agent, name: agent-38 }
          - { <<: *agent, name: agent-39 }
          - { <<: *agent, name: agent-40 }
          - { <<: *agent, name: agent-41 }
          - { <<: *agent, name: agent-42 }
          - { <<: *agent, name: agent-43 }
          - { <<: *agent, name: agent-44 }
          - { <<: *agent, name: agent-45 }
          - { <<: *agent, name: agent-46 }
          - { <<: *agent, name: agent-47 }
        faults: [{ name: one, at: 5s, clockStep: control-plane/0, by: 10m }]
seeds: 5

claims:
  - name: health
    claim: Clock skew makes nodes NotReady.
    verdict: true only if
    condition: a node's clock steps back by more than the grace period; it is then NotReady once
  - name: leases
    claim: Clock skew breaks the leader election of scheduler and controllers.
    verdict: true only if
    condition: >-
      a standby's clock runs more than 1.25 times as fast as the leader's while the leader cannot
      renew (the scheduler has no such margin); offsets and steps have no effect
  - name: credentials
    claim: Clock skew locks nodes and agents out.
    verdict: true only if
    condition: >-
      API servers are more than 5 minutes behind the certificate signer (affects new nodes), or more
      than a minute behind the token issuer; from 1.29, a rejected client reconnects until it reaches
      a server that accepts it

thresholds:
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    window: 70s..
    claim: health
    shows: maximum NotReady nodes, for any other clock error
    where:
      clock:
        - correct
        - control plane 600 ms apart
        - control plane 4 min apart
        - control plane 10 min apart
        - '10 min apart, chrony steps'
        - '10 min apart, chrony slews'
        - ten steps of 2 s
        - nodes 1 h ahead
        - leader slow by 10 %
        - 'leader half, standbys twice'
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max > 0
    claim: health
    shows: maximum NotReady nodes, after their clocks step back
    where: { clock: nodes 1 h behind }
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    claim: leases
    shows: leaderships lost with offsets, steps and rates alone
    where: &reachable
      clock:
        - correct
        - control plane 600 ms apart
        - control plane 4 min apart
        - control plane 10 min apart
        - '10 min apart, chrony steps'
        - '10 min apart, chrony slews'
        - ten steps of 2 s
        - nodes 1 h behind
        - nodes 1 h ahead
        - leader slow by 10 %
        - 'leader half, standbys twice'
  - metric: wavetank_leader_election_leaders
    expect: max == 1
    where: *reachable
  - metric: 'wavetank_leader_election_leaders{name="kube-controller-manager"}'
    expect: max == 1
    claim: leases
    shows: >-
      simultaneous controller manager leaders during a partition, with correct clocks or standbys
      1.2 times as fast
    where: { clock: [partitioned, 'partitioned, standbys 1.2 times'] }
  # A scheduler keeps working during the 5 s in which it tries to release its lock.
  - metric: 'wavetank_leader_election_leaders{name="kube-scheduler"}'
    expect: max == 1
    window: 78s..
    where: { clock: partitioned }
  - metric: 'wavetank_leader_election_leaders{name="kube-scheduler"}'
    expect: max == 2
    claim: leases
    shows: simultaneous scheduler leaders, with standbys 1.2 times as fast
    where: { clock: 'partitioned, standbys 1.2 times' }
  - metric: wavetank_leader_election_leaders
    expect: max == 2
    claim: leases
    shows: simultaneous leaders of either kind, with standbys twice as fast
    where: { clock: 'partitioned, standbys 2 times' }
  - metric: wavetank_leader_election_leaders
    expect: max == 2
    where: { clock: pause of 20 s }
  - metric: wavetank_leader_election_lost_total
    expect: count == 2
    where: { clock: [partitioned, 'partitioned, standbys 1.2 times', 'partitioned, standbys 2 times', pause of 20 s] }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count == 0
    where: *reachable
  - metric: 'wavetank_load_requests{load="churn"}'
    expect: availability > 99.9%
    where: *reachable
  - metric: wavetank_kubelet_lease_failures_total
    expect: count == 0
    where: *reachable
  # Three nodes join at 40 s, and the active controller manager signs their certificates. Only the
  # server whose clock is ahead accepts them. Up to 1.28, only nodes connected to it can join.
  - metric: kubelet_node_startup_duration_seconds
    expect: count == 3
    claim: credentials
    shows: >-
      nodes (of 3) that joined, with correct clocks, up to 4 min of skew, or skew corrected by steps
    where:
      clock: [correct, control plane 600 ms apart, control plane 4 min apart, '10 min apart, chrony steps', nodes 1 h behind, nodes 1 h ahead]
  - metric: kubelet_node_startup_duration_seconds
    expect: count < 3
    claim: credentials
    shows: nodes (of 3) that joined, with the signer 10 min ahead, in 1.28
    where: { clock: '10 min apart, 1.28' }
  # From 1.29, a 401 closes the connection, and the next one can go to another server.
  - metric: kubelet_node_startup_duration_seconds
    expect: count == 3
    claim: credentials
    shows: the same in 1.35, uncorrected or slewed
    where: { clock: [control plane 10 min apart, '10 min apart, chrony slews'] }
  - metric: 'apiserver_request_total{code="401"}'
    expect: count > 0
    claim: credentials
    shows: requests rejected with 401 for new nodes and tokens, at 10 min of skew
    where:
      clock: [control plane 10 min apart, '10 min apart, 1.28', '10 min apart, chrony slews', 'tokens, 10 min apart']
  # Each new pod requests a token once. Kubelets whose clocks are far ahead request them repeatedly.
  - metric: 'apiserver_request_total{resource="serviceaccounts",subresource="token"}'
    expect: rate < 0.3/s
    where: { clock: [correct, control plane 10 min apart, ten steps of 2 s, nodes 1 h behind] }
  - metric: 'apiserver_request_total{resource="serviceaccounts",subresource="token"}'
    expect: rate > 1/s
    where: { clock: nodes 1 h ahead }

quick:
  set: { horizon: 80s, kubernetes.objects.base.copies: 1 }
  sweep:
    - name: clock
      points:
        'partitioned, standbys 2 times':
          faults:
            - { name: one, at: 5s, clockDrift: control-plane/1, rate: 1000000ppm }
            - { name: other, at: 5s, clockDrift: control-plane/2, rate: 1000000ppm }
            - { name: cut, at: 60s, for: 60s, partition: [[control-plane/0], [control-plane/1, control-plane/2]] }
  seeds: 1

verdict:
  good: >-
    Clock offsets and steps can invalidate credentials. API servers reject new nodes if they are
    more than 5 min behind the signer, and agents if more than a minute behind the issuer. A
    node whose clock steps back is NotReady once. Elections do not use wall clocks, and even
    unrealistic drift is harmless unless a leader cannot renew.
  bad: The impact of clock errors differs from the expected result.
