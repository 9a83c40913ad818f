apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: node-throughput
  description: A hundred pods at once on one node, by core count and kubelet QPS
question: How fast does one node start a hundred pods, and what limits it?

base:
  cpuSpeed: reference
  horizon: 130s
  warmup: 5s
  seriesInterval: 1s
  etcd: { compactionAt: never, version: "3.6", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 32GiB }
    kubeControllerManager: { extraArgs: { kube-api-qps: "100", kube-api-burst: "100" } }
    kubeScheduler: { config: { clientConnection: { qps: 100, burst: 100 } } }
    nodeGroups: [{ name: worker, count: 1, cpu: "4", memory: 32GiB }]
    load:
      - name: pods
        start: 10s
        create: { kind: Deployment, replicas: 100, template: { cpu: 5m, memory: 20MB } }

sweep:
  - { name: cores, path: kubernetes.nodeGroups.worker.cpu, values: ["1", "4", "8"] }
  - name: kubelet
    points:
      50 calls/s: {}
      # The default until 1.26 (kubernetes#116121).
      5 calls/s:
        kubernetes.nodeGroups.worker.kubelet:
          { kubeAPIQPS: 5, kubeAPIBurst: 10, eventRecordQPS: 5, eventBurst: 10 }
seeds: 1

thresholds:
  - metric: wavetank_pods_started_total
    expect: count == 100
  # Kubernetes CI requires five pods per second from containerd.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: max < 20s
    where: { cores: ["4", "8"], kubelet: 50 calls/s }

quick:
  sweep:
    - { name: cores, path: kubernetes.nodeGroups.worker.cpu, values: ["4"] }
    - name: kubelet
      points:
        50 calls/s: { horizon: 40s }
  seeds: 1

verdict:
  good: >-
    The container runtime limits how fast a node starts pods. The kubelet's old limit of 5 calls per
    second is slower still.
  bad: A node starts pods more slowly than expected.
