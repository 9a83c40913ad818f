apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: clock-skew-cluster
  description: Clocks of control-plane hosts and nodes that are off, step or run at another rate
question: Which errors of clocks does a Kubernetes cluster notice, and where?

base:
  horizon: 110s
  warmup: 10s
  seriesInterval: 10s
  etcd: { version: "3.6", members: 3 }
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
      right: {}
      # Wall clocks of the control plane, and of nodes.
      control plane 600 ms apart:
        faults:
          - { name: one, at: 5s, clockStep: control-plane/0, by: 600ms }
          - { name: other, at: 5s, clockStep: control-plane/1, by: -600ms }
      control plane 4 min apart:
        faults: [{ name: one, at: 5s, clockStep: control-plane/0, by: 4m }]
      control plane 10 min apart:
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
      # Rates: the host of the leaders slow, those of the standbys fast.
      leader slow by 10 %:
        faults: [{ name: one, at: 5s, clockDrift: control-plane/0, rate: -100000ppm }]
      leader half, standbys twice:
        faults:
          - { name: one, at: 5s, clockDrift: control-plane/0, rate: -500000ppm }
          - { name: other, at: 5s, clockDrift: control-plane/1, rate: 1000000ppm }
          - { name: third, at: 5s, clockDrift: control-plane/2, rate: 1000000ppm }
      # The same where the leaders cannot renew, as their host is cut off from the others.
      cut off:
        faults: [{ name: cut, at: 60s, for: 60s, partition: [[control-plane/0], [control-plane/1, control-plane/2]] }]
      cut off, standbys 1.2 times:
        faults:
          - { name: one, at: 5s, clockDrift: control-plane/1, rate: 200000ppm }
          - { name: other, at: 5s, clockDrift: control-plane/2, rate: 200000ppm }
          - { name: cut, at: 60s, for: 60s, partition: [[control-plane/0], [control-plane/1, control-plane/2]] }
      cut off, standbys 2 times:
        faults:
          - { name: one, at: 5s, clockDrift: control-plane/1, rate: 1000000ppm }
          - { name: other, at: 5s, clockDrift: control-plane/2, rate: 1000000ppm }
          - { name: cut, at: 60s, for: 60s, partition: [[control-plane/0], [control-plane/1, control-plane/2]] }
      # What is confused with it: the host of the leaders does not run.
      pause of 20 s:
        faults: [{ name: one, at: 60s, pause: control-plane/0, for: 20s }]
      # 50 minutes, in which 48 agents, each with a token of its own, renew it once.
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
seeds: 3

claims:
  - name: health
    claim: Clock skew makes nodes NotReady.
    verdict: 'false'
  - name: leases
    claim: Clock skew breaks the leader election of scheduler and controllers.
    verdict: true only if
    condition: >-
      clocks run at different rates, a standby's more than 1.25 times as fast as the leader's, and the
      leader cannot renew meanwhile (a scheduler has no such margin); offsets and steps do nothing
  - name: credentials
    claim: Clock skew locks nodes and agents out.
    verdict: true only if
    condition: >-
      API servers are more than 5 minutes behind whoever signs certificates, which hits new nodes, or
      more than a minute behind whoever issues tokens

thresholds:
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    window: 70s..
    claim: health
    shows: most nodes that were not ready at a time, whatever the clocks
    where: &reachable
      clock:
        - right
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
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    claim: leases
    shows: leaderships lost with offsets, steps and rates alone
    where: *reachable
  - metric: wavetank_leader_election_leaders
    expect: max == 1
    where: *reachable
  - metric: 'wavetank_leader_election_leaders{name="kube-controller-manager"}'
    expect: max == 1
    claim: leases
    shows: controller managers that lead at a time where theirs is cut off, and clocks are right or standbys 1.2 times as fast
    where: { clock: [cut off, 'cut off, standbys 1.2 times'] }
  # A scheduler works on for the 5 s in which it tries to release its lock.
  - metric: 'wavetank_leader_election_leaders{name="kube-scheduler"}'
    expect: max == 1
    window: 78s..
    where: { clock: cut off }
  - metric: 'wavetank_leader_election_leaders{name="kube-scheduler"}'
    expect: max == 2
    claim: leases
    shows: schedulers that do, with standbys 1.2 times as fast
    where: { clock: 'cut off, standbys 1.2 times' }
  - metric: wavetank_leader_election_leaders
    expect: max == 2
    claim: leases
    shows: leaders of either kind with standbys that are twice as fast
    where: { clock: 'cut off, standbys 2 times' }
  - metric: wavetank_leader_election_leaders
    expect: max == 2
    where: { clock: pause of 20 s }
  - metric: wavetank_leader_election_lost_total
    expect: count == 2
    where: { clock: [cut off, 'cut off, standbys 1.2 times', 'cut off, standbys 2 times', pause of 20 s] }
  - metric: etcd_server_leader_changes_seen_total{member="etcd/2"}
    expect: count == 0
    where: *reachable
  - metric: 'wavetank_load_requests{load="churn"}'
    expect: availability > 99.9%
    where: *reachable
  - metric: wavetank_kubelet_lease_failures_total
    expect: count == 0
    where: *reachable
  # Three nodes join at 40 s; their certificates are signed by the leader of the controllers. The
  # server whose clock is ahead takes them, so that who happens to be connected to it gets in.
  - metric: kubelet_node_startup_duration_seconds
    expect: count == 3
    claim: credentials
    shows: nodes of 3 that could join, clocks right, apart by up to 4 min, or put right by steps
    where:
      clock: [right, control plane 600 ms apart, control plane 4 min apart, '10 min apart, chrony steps', nodes 1 h behind, nodes 1 h ahead]
  - metric: kubelet_node_startup_duration_seconds
    expect: count < 3
    claim: credentials
    shows: the same with the signer 10 min ahead, left so or slewed
    where: { clock: [control plane 10 min apart, '10 min apart, chrony slews'] }
  - metric: 'apiserver_request_total{code="401"}'
    expect: count > 0
    claim: credentials
    shows: requests answered with 401, new nodes and tokens, 10 min apart
    where: { clock: [control plane 10 min apart, '10 min apart, chrony slews', 'tokens, 10 min apart'] }
  # Tokens of pods: asked for once by each pod that comes, and all over again by kubelets far ahead.
  - metric: 'apiserver_request_total{resource="serviceaccounts",subresource="token"}'
    expect: rate < 0.3/s
    where: { clock: [right, control plane 10 min apart, ten steps of 2 s, nodes 1 h behind] }
  - metric: 'apiserver_request_total{resource="serviceaccounts",subresource="token"}'
    expect: rate > 1/s
    where: { clock: nodes 1 h ahead }

quick:
  set: { horizon: 80s, kubernetes.objects.base.copies: 1 }
  sweep:
    - name: clock
      points:
        'cut off, standbys 2 times':
          faults:
            - { name: one, at: 5s, clockDrift: control-plane/1, rate: 1000000ppm }
            - { name: other, at: 5s, clockDrift: control-plane/2, rate: 1000000ppm }
            - { name: cut, at: 60s, for: 60s, partition: [[control-plane/0], [control-plane/1, control-plane/2]] }
  seeds: 1

verdict:
  good: >-
    Offsets and steps of clocks are noticed by certificates and tokens alone: new nodes, where API
    servers are more than 5 min behind the signer; agents, where they are more than a minute behind
    the issuer. Health of nodes and elections do not look at wall clocks. Rates that no real clock has
    are harmless as well, until a leader cannot renew.
  bad: Clocks disturb a cluster otherwise than they did.
