apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: pod-startup
  description: Pod start-up latency at 100, 1,000 and 5,000 nodes with 30 pods each
question: Does a pod start later in a large cluster, and where is the time lost?

base:
  horizon: 60s
  warmup: 20s
  seriesInterval: 5s
  cpuSpeed: reference
  etcd: { compactionAt: never, version: "3.6", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 64, memory: 256GiB }
    heartbeatCohort: 1 # compared with published results, so every heartbeat is simulated
    # As in the Kubernetes scalability tests.
    kubeAPIServer:
      eventsEtcd: true
      extraArgs: { max-requests-inflight: "640", max-mutating-requests-inflight: "0" }
    kubeControllerManager: { extraArgs: { kube-api-qps: "100", kube-api-burst: "100" } }
    kubeScheduler: { config: { clientConnection: { qps: 100, burst: 100 } } }
    # LATENCY_POD_CPU of clusterloader2's density test is "calculated for 1-core 4GB node".
    nodeGroups: [{ name: worker, count: 100, zones: [a, b, c], cpu: "1", memory: 3.75GiB }]
    initialPlacement: afterChurn
    objects: [{ kind: Deployment, name: base, copies: 100, namespaces: 10, replicas: 30, template: { cpu: 5m, memory: 20MB } }]
    load:
      - name: churn
        churn: { pods: 10/s, replicas: 5, lifetime: 40s, template: { cpu: 5m, memory: 20MB } }

sweep:
  - name: nodes
    points:
      "100": {}
      "1000":
        kubernetes.nodeGroups.worker.count: 1000
        kubernetes.objects.base.copies: 1000
        kubernetes.objects.base.namespaces: 50
      "5000":
        kubernetes.nodeGroups.worker.count: 5000
        kubernetes.objects.base.copies: 5000
        kubernetes.objects.base.namespaces: 100
  - name: churn
    points:
      10 pods/s: {}
      burst of 500:
        kubernetes.load: &burst
          - name: burst
            start: 30s
            create: { kind: Deployment, copies: 50, replicas: 10, template: { cpu: 5m, memory: 20MB } }
      # Before 1.27, a kubelet was limited to 5 calls per second (kubernetes#116121).
      burst, kubelets of 1.26:
        kubernetes.load: *burst
        kubernetes.nodeGroups.worker.kubelet:
          { kubeAPIQPS: 5, kubeAPIBurst: 10, eventRecordQPS: 5, eventBurst: 10 }
seeds: 1

thresholds:
  # The SLO of stateless pods is p99 <= 5 s; 400 pods are too few for a p99.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: max < 5s
    where: { churn: [10 pods/s] }
  # Cluster size adds nothing.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p50 < 1.7s
    where: { churn: [10 pods/s] }
  # At 100 pods per second, pods contend on nodes.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p90 < 6s
    where: { churn: [burst of 500] }

quick:
  set:
    horizon: 26s
    warmup: 6s
    kubernetes.objects.base.copies: 10
    kubernetes.load.churn.churn: { pods: 4/s, replicas: 4, lifetime: 40s, template: { cpu: 5m, memory: 20MB } }
  sweep:
    - name: nodes
      points:
        "20": { kubernetes.nodeGroups.worker.count: 20 }
  seeds: 1

verdict:
  good: >-
    The node dominates start-up time. The control plane adds milliseconds, and in a burst pods
    contend on nodes.
  bad: Pods in large clusters start later than expected.
