# question: {"law":"advice"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: final-7
replications: 1
slos:
  - healthy
network:
  peerRtt: 1ms
  clientRtt: 1ms
horizon: 20s
warmup: 3s
etcd:
  members: 3
  version: "3.6"
  disk:
    fsync: 2ms
    iops: 3000/s
    bandwidth: 125MB/s
  compactionAt: 5s
  extraArgs:
    compaction-batch-limit: "50"
kubernetes:
  version: "1.31"
  uptime: 7d
  controlPlane:
    replicas: 3
    cores: 4
    cpuSpeed: 1
    memory: 8Gi
  kubeControllerManager:
    extraArgs:
      kube-api-qps: "20"
  nodeGroups:
    - name: worker
      count: 6
      zones:
        - a
        - b
  objects:
    - kind: Deployment
      name: web
      replicas: 3
      service: ClusterIP
    - kind: ConfigMap
      name: settings
      copies: 50
      size: 2KB
  load:
    - name: churn
      churn:
        pods: 0.6/s
        replicas: 1
        lifetime: 10s
    - name: writers
      requests:
        verb: patch
        resource: configmaps
        rate: 2/s
thresholds: []
faults:
  - name: f0
    at: 4011ms
    for: 6s
    stallDisk: etcd/0
