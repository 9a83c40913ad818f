apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: load-test
  description: The clusterloader2 load test on 100 nodes, at two rates
question: >-
  Does a 100-node cluster meet its SLOs while it is filled with 30 pods per node, scaled and
  emptied?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 980s
  warmup: 5s
  seriesInterval: 10s
  slos: [sig-scalability]
  etcd: { compactionAt: never, version: "3.6", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 16, memory: 64GiB }
    kubeAPIServer:
      eventsEtcd: true
      extraArgs: { max-requests-inflight: "640", max-mutating-requests-inflight: "0" }
    kubeControllerManager: { extraArgs: { kube-api-qps: "100", kube-api-burst: "100" } }
    kubeScheduler: { config: { clientConnection: { qps: 100, burst: 100 } } }
    nodeGroups: [{ name: worker, count: 100, zones: [a, b, c] }]
    objects: [{ kind: StorageClass, name: standard }]
    load:
      # 3,000 pods: a quarter in workloads of 250, a quarter in those of 30, half in those of 5.
      # One of each size is a Job, one of the smaller two a StatefulSet.
      - name: big-job
        start: 210s
        create:
          kind: Job
          replicas: 250
          completions: 750
          template: &pod
            cpu: 5m
            memory: 20MB
            terminationGracePeriodSeconds: 1
            runsFor: forever
            stopsAfter: 0s
            tolerations:
              - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 900 }
              - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 900 }
      - { name: medium-job, start: 70s, create: { kind: Job, replicas: 30, completions: 90, template: *pod } }
      - { name: small-job, start: 30s, create: { kind: Job, replicas: 5, completions: 15, template: *pod } }
      - name: medium-set
        start: 50s
        create: &set { kind: StatefulSet, replicas: 30, podManagementPolicy: Parallel, service: Headless, claims: [{ name: pv, size: 100MiB }], template: *pod }
      - { name: small-set, start: 90s, create: { <<: *set, replicas: 5 } }
      - name: daemon
        start: 130s
        create: { kind: DaemonSet, maxUnavailable: "10", template: { <<: *pod, priority: 1000000, tolerations: [] } }
      - name: big
        start: 10s
        rate: 0.01/s
        create: &deployment { kind: Deployment, copies: 2, replicas: 250, service: ClusterIP, template: { <<: *pod, secrets: 1, configMaps: 1 } }
      - { name: medium, start: 10s, rate: 0.077/s, create: { <<: *deployment, copies: 23, replicas: 30 } }
      - { name: small, start: 10s, rate: 1/s, create: { <<: *deployment, copies: 298, replicas: 5 } }
      # The 500 single pods whose start-up the CI measures, created in the full cluster.
      - { name: latency, start: 320s, rate: 5/s, create: { kind: Deployment, namespace: latency, copies: 500, template: { <<: *pod, cpu: 50m, memory: 200MB } } }
      - { name: delete-latency, start: 430s, over: 50s, delete: { target: latency } }
      # Each workload is scaled to 0.5 to 1.5 times its size, and the DaemonSet is updated.
      - { name: scale-big, start: 490s, over: 75s, scale: &big { target: big, replicas: 125, replicasMax: 375 } }
      - { name: scale-medium, start: 490s, over: 75s, scale: &medium { target: medium, replicas: 15, replicasMax: 45 } }
      - { name: scale-small, start: 490s, over: 75s, scale: &small { target: small, replicas: 2, replicasMax: 7 } }
      - { name: scale-big-job, start: 490s, over: 37s, scale: { <<: *big, target: big-job } }
      - { name: scale-medium-job, start: 490s, over: 37s, scale: { <<: *medium, target: medium-job } }
      - { name: scale-small-job, start: 490s, over: 37s, scale: { <<: *small, target: small-job } }
      - { name: scale-medium-set, start: 490s, over: 37s, scale: { <<: *medium, target: medium-set } }
      - { name: scale-small-set, start: 490s, over: 37s, scale: { <<: *small, target: small-set } }
      - { name: update-daemon, start: 490s, over: 37s, rollout: { target: daemon } }
      - { name: delete-big, start: 620s, over: 300s, delete: { target: big } }
      - { name: delete-medium, start: 620s, over: 300s, delete: { target: medium } }
      - { name: delete-small, start: 620s, over: 300s, delete: { target: small } }
      - { name: delete-big-job, start: 620s, over: 214s, delete: { target: big-job } }
      - { name: delete-medium-job, start: 620s, over: 214s, delete: { target: medium-job } }
      - { name: delete-small-job, start: 620s, over: 214s, delete: { target: small-job } }
      - { name: delete-medium-set, start: 620s, over: 214s, delete: { target: medium-set } }
      - { name: delete-small-set, start: 620s, over: 214s, delete: { target: small-set } }
      - { name: delete-daemon, start: 620s, over: 214s, delete: { target: daemon } }
  # The chaos monkey: 1 % of the nodes, for ten minutes.
  faults:
    - { at: 300s, kill: node/worker-7, for: 10m }

sweep:
  - name: pace
    points:
      10 pods/s: {}
      # As in the CI overrides: 20 pods per second, and 14 during deletion.
      20 pods/s:
        kubernetes.load.big-job.start: 110s
        kubernetes.load.big.rate: 0.02/s
        kubernetes.load.medium.rate: 0.154/s
        kubernetes.load.small.rate: 2/s
        kubernetes.load.scale-big.over: 37s
        kubernetes.load.scale-medium.over: 37s
        kubernetes.load.scale-small.over: 37s
        kubernetes.load.delete-big.over: 214s
        kubernetes.load.delete-medium.over: 214s
        kubernetes.load.delete-small.over: 214s
seeds: 1

thresholds:
  - metric: wavetank_pods_started_total
    expect: count > 3599
    where: { pace: [10 pods/s, 20 pods/s] }
  - metric: wavetank_pods_started_total
    expect: count > 109
    where: { pace: "20 pods/s, 110 pods" }
  # In addition to the SLO profile: time until a pod is ready, two API calls, and the network.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p99 < 5s
  - metric: 'apiserver_request_sli_duration_seconds{scope="resource",resource="pods",verb="POST"}'
    expect: p99 < 1s
  - metric: 'apiserver_request_sli_duration_seconds{scope="resource",resource="pods",verb="DELETE"}'
    expect: p99 < 1s
  - metric: kubeproxy_network_programming_duration_seconds
    expect: p99 < 30s

quick:
  sweep:
    - name: pace
      points:
        20 pods/s, 110 pods:
          kubernetes.nodeGroups.worker.count: 10
          kubernetes.load:
            - { name: job, start: 10s, create: { kind: Job, replicas: 20, completions: 60, template: *pod } }
            - { name: daemon, start: 12s, create: { kind: DaemonSet, template: *pod } }
            - { name: medium, start: 11s, create: { <<: *deployment, copies: 1, replicas: 30 } }
            - { name: small, start: 10s, rate: 2/s, create: { <<: *deployment, copies: 10, replicas: 5 } }
            - { name: scale-job, start: 18s, over: 4s, scale: { <<: *medium, target: job } }
            - { name: scale-medium, start: 18s, over: 4s, scale: *medium }
            - { name: scale-small, start: 18s, over: 4s, scale: *small }
            - { name: delete-job, start: 25s, over: 4s, delete: { target: job } }
            - { name: delete-medium, start: 25s, over: 4s, delete: { target: medium } }
            - { name: delete-small, start: 25s, over: 4s, delete: { target: small } }
          faults: []
  set: { horizon: 32s }
  seeds: 1

verdict:
  good: The SLOs that these runs test are met at both rates.
  bad: An SLO is violated.
