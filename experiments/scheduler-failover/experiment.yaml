apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: scheduler-failover
  description: The scheduler that leads loses its machine, is killed, or ends in order
question: How long do pods wait when the scheduler that leads dies, and does anybody notice?

base:
  horizon: 55s
  warmup: 25s
  seriesInterval: 10s
  etcd: { version: "3.6", members: 1 }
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
  # A leader of the start writes at times that are the same in every run: the first death only makes
  # somebody lead from a moment of chance on. The one at 26 s is measured.
  faults:
    - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
    - { name: death, at: 26s, kill: kube-scheduler/leader, for: 60s }

sweep:
  - name: case
    points:
      # The machine is gone: nobody starts it again.
      'machine lost, 1 standby': {}
      'machine lost, 2 standbys': { kubernetes.controlPlane.replicas: 3 }
      'machine lost, 4 standbys': { kubernetes.controlPlane.replicas: 5 }
      # Its kubelet starts it again: at once after a long life, and it waits as every standby does.
      'killed, 0 standbys':
        kubernetes.controlPlane.replicas: 1
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, kill: kube-scheduler/leader }
      'killed, 1 standby':
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, kill: kube-scheduler/leader }
      # SIGTERM: it gives its lease back, and is started again.
      'restarted, 0 standbys':
        kubernetes.controlPlane.replicas: 1
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, restart: kube-scheduler/leader }
      'restarted, 1 standby':
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, restart: kube-scheduler/leader }
      # The same on a machine that is then turned off: 1 leads after the shuffle.
      'ended, 1 standby':
        faults:
          - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
          - { name: death, at: 26s, restart: kube-scheduler/leader }
          - { name: off, at: 26.1s, kill: kube-scheduler/1, for: 60s }
seeds: 20

claims:
  - name: failover
    claim: Only one scheduler is active; its crash delays pods, but it is not a silent failure.
    verdict: true only if
    condition: >-
      a standby is there or something starts it again, and somebody watches the lease or the age of
      pending pods: the latencies that schedulers report of themselves do not contain the wait.

thresholds:
  - metric: 'wavetank_leader_election_leaders{name="kube-scheduler"}'
    expect: max <= 1
    claim: failover
    shows: schedulers that take themselves for the leader
  # Monte Carlo of the algorithm: 17.4 s with one standby, 16.5 s with two, 15.9 s with four, at
  # most 23.3 s; standard deviation of one 1.4 s, so that of the mean of 20 is 0.3 s.
  - metric: wavetank_scheduling_resumed_seconds
    expect: mean > 14.9s
    claim: failover
    shows: from the crash to the first pod that is bound (means of 20 crashes)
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
  # 1.7 s where it stays away; it is back itself after 2 s.
  - metric: wavetank_scheduling_resumed_seconds
    expect: max < 5s
    claim: failover
    shows: the same where the lease is given back
    where: { case: ['restarted, 0 standbys', 'restarted, 1 standby', 'ended, 1 standby'] }
  # What schedulers say of themselves: it starts when a pod is first taken from the queue.
  - metric: scheduler_pod_scheduling_sli_duration_seconds
    expect: max < 5s
    claim: failover
    shows: the longest wait of a pod by the metric of the schedulers themselves (mean of 20)

quick:
  sweep:
    - name: case
      points:
        # One death is held against the longest wait, not against the mean of twenty.
        machine lost once: {}
        'ended, 1 standby':
          faults:
            - { name: shuffle, at: 3s, kill: kube-scheduler/0, for: 1s }
            - { name: death, at: 26s, restart: kube-scheduler/leader }
            - { name: off, at: 26.1s, kill: kube-scheduler/1, for: 60s }
  seeds: 1

verdict:
  good: >-
    After a crash pods wait for the 15 s of the lease and a few seconds more, whoever starts the
    dead one again; about 2 s where the lease was given back. Two never schedule at once. The
    leader's own latencies stay at milliseconds.
  bad: Scheduling resumes later, earlier or more visibly than the algorithm says.
