apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: scheduler-throughput
  description: Pods bound per second with default and raised client limits
question: What limits the scheduler, its CPU time or its client rate limit?

base:
  horizon: 32s
  warmup: 5s
  seriesInterval: 1s
  cpuSpeed: reference
  etcd: { compactionAt: never, version: "3.6", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 16, memory: 64GiB }
    heartbeatCohort: 1 # compared with published results, so every heartbeat is simulated
    kubeAPIServer: { eventsEtcd: true }
    nodeGroups: [{ name: node, count: 1000, cpu: "32", memory: 64GiB, zones: [a, b, c] }]
    load:
      # One client creates the pods directly, as in scheduler_perf.
      - name: pods
        start: 8s
        # As in scheduler_perf, the user is in system:masters and is exempt from priority and
        # fairness.
        user: kubernetes-super-admin
        create: { kind: Pod, copies: 1000, template: { cpu: 100m, memory: 500MB } }

sweep:
  - { name: nodes, path: kubernetes.nodeGroups.node.count, values: [100, 1000, 5000] }
  - name: client
    points:
      50 qps: {}
      100 qps: { kubernetes.kubeScheduler.config.clientConnection: { qps: 100, burst: 100 } }
      200 qps: { kubernetes.kubeScheduler.config.clientConnection: { qps: 200, burst: 200 } }
      5000 qps: { kubernetes.kubeScheduler.config.clientConnection: { qps: 5000, burst: 5000 } }
      5000 qps, spread over zones:
        kubernetes.kubeScheduler.config.clientConnection: { qps: 5000, burst: 5000 }
        kubernetes.load.pods.create.template.spreadOver: zone
seeds: 1

thresholds:
  - metric: 'scheduler_schedule_attempts_total{result="scheduled"}'
    expect: count == 1000
  - metric: wavetank_pods_started_total
    expect: count == 1000

quick:
  set: { horizon: 14s }
  sweep:
    - { name: nodes, path: kubernetes.nodeGroups.node.count, values: [100] }
    - name: client
      points:
        5000 qps: { kubernetes.kubeScheduler.config.clientConnection: { qps: 5000, burst: 5000 } }
  seeds: 1

verdict:
  good: >-
    With default flags, the client rate limit caps any cluster at 50 bindings per second. With a
    higher limit, scheduling time is the bottleneck, and it grows with the number of nodes examined.
  bad: The binding rate differs from the expected result.
