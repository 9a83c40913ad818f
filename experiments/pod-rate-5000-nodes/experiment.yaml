apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: pod-rate-5000-nodes
  description: Pods started per second on 5,000 nodes, with one and three API servers
question: >-
  At 5,000 nodes, how many pods per second can start, what stops them, and do three API servers
  help?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 28s
  warmup: 14s
  seriesInterval: 2s
  etcd:
    compactionAt: never
    version: "3.6"
    members: 1
    extraArgs: { quota-backend-bytes: "8589934592" }
    disk: { fsync: { lognormal: { p50: 1ms, p99: 3ms } }, iops: 10000, bandwidth: 1000MiB/s }
  kubernetes:
    version: "1.37"
    controlPlane: { replicas: 1, cores: 96, memory: 360GiB }
    kubeAPIServer: { eventsEtcd: true, extraArgs: { max-requests-inflight: "640" } }
    kubeControllerManager:
      extraArgs:
        kube-api-qps: "1000"
        kube-api-burst: "1000"
        concurrent-deployment-syncs: "50"
        concurrent-replicaset-syncs: "50"
        endpointslice-updates-batch-period: 500ms
    kubeScheduler: { config: { clientConnection: { qps: 50, burst: 100 } } }
    nodeGroups:
      - { name: node, count: 5000, zones: [a, b, c], cpu: 2, memory: 4GiB, kubeProxy: { mode: nftables } }
    objects:
      - name: served
        copies: 2000
        namespaces: 50
        replicas: 0
        service: ClusterIP
        template: &pod
          size: 9KB
          spec:
            initContainers:
              - { name: first, image: tool, command: [sleep, "1"] }
              - { name: second, image: tool, command: [sleep, "1"] }
            containers:
              - { name: main, image: pause, resources: { requests: { cpu: 5m, memory: 20M } } }
              - { name: side, image: pause, resources: { requests: { cpu: 5m, memory: 20M } } }
            volumes:
              - { name: settings, configMap: { name: settings } }
              - { name: password, secret: { secretName: password } }
      - { name: plain, copies: 2000, namespaces: 50, replicas: 0, template: *pod }
    # Together they ask for over 700 pods per second.
    load:
      - { name: served, user: kubernetes-super-admin, over: 28s, scale: { target: served, replicas: 5 } }
      - { name: plain, user: kubernetes-super-admin, over: 28s, scale: { target: plain, replicas: 5 } }

sweep:
  - { name: scheduler qps, path: kubernetes.kubeScheduler.config.clientConnection.qps, values: [50, 200, 500] }
  - name: API servers
    points:
      one: {}
      one profiled: &profiled { kubernetes.kubeAPIServer.extraArgs.contention-profiling: "true" }
      three: { kubernetes.controlPlane.replicas: 3 }
      three profiled: { <<: *profiled, kubernetes.controlPlane.replicas: 3 }
seeds: 1

thresholds:
  - { metric: wavetank_pods_started_total, expect: rate >= 45/s }
  - metric: wavetank_pods_started_total
    expect: rate >= 450/s
    where: { scheduler qps: 500, API servers: [one, three] }
  - metric: wavetank_pods_started_total
    expect: rate > 250/s
    where: { scheduler qps: 500, API servers: three profiled }
  - metric: wavetank_pods_started_total
    expect: rate < 250/s
    where: { scheduler qps: 500, API servers: one profiled }
  - metric: 'apiserver_flowcontrol_rejected_requests_total{priority_level="system"}'
    expect: rate > 100/s
    where: { scheduler qps: 500, API servers: one profiled }

quick:
  set: { horizon: 16s, warmup: 12s }
  sweep:
    - { name: scheduler qps, path: kubernetes.kubeScheduler.config.clientConnection.qps, values: [500] }
    - { name: API servers, points: { one profiled: *profiled } }
  seeds: 1

verdict:
  good: >-
    The scheduler's rate limit sets the pod rate. With contention profiling, one API server is the
    limit: it rejects kubelets while most cores are idle. Three servers lift most of that limit.
  bad: The pod rate differs from the expected result.
