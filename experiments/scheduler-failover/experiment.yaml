apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: scheduler-failover
  description: The active scheduler loses its host, is killed, or shuts down gracefully
question: How long do pods wait when the active scheduler fails, and is the failure visible?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 55s
  warmup: 25s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 2, cores: 4, memory: 8GiB, topology: external }
    kubeAPIServer: { replicas: 1 }
    kubeControllerManager: { replicas: 1 }
    nodeGroups: [{ name: worker, count: 2 }]
    load:
      - name: pods
        start: 20s
        rate: 4/s
        create: { kind: Pod, copies: 100, template: { cpu: 1m, memory: 1MB } }
  # The initial leader renews at the same times in every run. The first crash only randomizes that
  # phase; the crash at 26 s is measured.
  faults:
    - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
    - { name: death, at: 26s, kill: kube-scheduler/leader, for: 60s }

sweep:
  - name: case
    points:
      # The host fails and does not restart.
      'machine lost, 1 standby': {}
      'machine lost, 2 standbys': { kubernetes.controlPlane.replicas: 3 }
      'machine lost, 4 standbys': { kubernetes.controlPlane.replicas: 5 }
      # The kubelet restarts it immediately, and it then waits like any standby.
      'killed, 0 standbys':
        kubernetes.controlPlane.replicas: 1
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, kill: kube-scheduler/leader }
      'killed, 1 standby':
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, kill: kube-scheduler/leader }
      # SIGTERM: it releases its lease and restarts.
      'restarted, 0 standbys':
        kubernetes.controlPlane.replicas: 1
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, restart: kube-scheduler/leader }
      'restarted, 1 standby':
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, restart: kube-scheduler/leader }
      # The same, on a host that is then turned off. Replica 0 returns too late to win the first
      # election, so that host has the leader.
      'ended, 1 standby':
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 10s }
          - { name: death, at: 26s, restart: kube-scheduler/leader }
          - { name: off, at: 26.1s, kill: kube-scheduler/1, for: 60s }
seeds: 20

claims:
  - name: failover
    claim: Only one scheduler is active; its crash delays pods, but it is not a silent failure.
    verdict: true only if
    condition: >-
      there is a standby or a restart, and you monitor the lease or the age of pending pods: the
      scheduler's own latency metrics do not include the wait.

thresholds:
  - metric: 'wavetank_leader_election_leaders{name="kube-scheduler"}'
    expect: max <= 1
    claim: failover
    shows: schedulers that believe they are the leader
  # The limits come from a separate Monte Carlo model of the election algorithm. Its mean is 17.4 s
  # with one standby, 16.5 s with two and 15.9 s with four, and its maximum is 23.3 s.
  - metric: wavetank_scheduling_resumed_seconds
    expect: mean > 14.9s
    claim: failover
    shows: time from the crash to the first binding (mean of 20 crashes)
    where:
      case:
        - 'machine lost, 1 standby'
        - 'machine lost, 2 standbys'
        - 'machine lost, 4 standbys'
        - 'killed, 0 standbys'
        - 'killed, 1 standby'
  - metric: wavetank_scheduling_resumed_seconds
    expect: max < 24s
  - metric: wavetank_scheduling_resumed_seconds
    expect: count == 1
  - metric: wavetank_scheduling_resumed_seconds
    expect: mean < 18.6s
    where: { case: ['machine lost, 1 standby', 'killed, 1 standby'] }
  - metric: wavetank_scheduling_resumed_seconds
    expect: mean < 17s
    where: { case: 'machine lost, 4 standbys' }
  # A released lease is taken at the next poll, or by the restarted process.
  - metric: wavetank_scheduling_resumed_seconds
    expect: max < 5s
    claim: failover
    shows: time to the first binding if the lease is released (mean of 20)
    where: { case: ['restarted, 0 standbys', 'restarted, 1 standby', 'ended, 1 standby'] }
  # The scheduler's own metric starts when a pod is first taken from the queue.
  - metric: scheduler_pod_scheduling_sli_duration_seconds
    expect: max < 5s
    claim: failover
    shows: longest pod wait according to the scheduler's own metric (mean of 20)

quick:
  sweep:
    - name: case
      points:
        # A single crash is compared with the longest wait, not with the mean of twenty.
        machine lost once: {}
        'ended, 1 standby':
          faults:
            - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 10s }
            - { name: death, at: 26s, restart: kube-scheduler/leader }
            - { name: off, at: 26.1s, kill: kube-scheduler/1, for: 60s }
  seeds: 1

verdict:
  good: >-
    After a crash, pods wait for the 15 s lease plus a poll, even if the scheduler restarts. If the
    lease is released, they wait only for a poll. Two schedulers are never active at once. The
    scheduler's own latency metrics do not show the wait.
  bad: Scheduler failover differs from what the election algorithm predicts.
