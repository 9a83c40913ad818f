# question: {"law":"cause"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: back-200
replications: 1
slos:
  - healthy
network:
  peerRtt: 1ms
  clientRtt: 1ms
horizon: 26s
warmup: 3s
etcd:
  members: 1
  version: "3.6"
  disk:
    fsync: 160ms
    iops: 3000/s
    bandwidth: 125MB/s
  compactionAt: 5s
  extraArgs:
    compaction-batch-limit: "50"
kubernetes:
  version: "1.33"
  controlPlane:
    replicas: 1
    cores: 4
    cpuSpeed: 1
    memory: 8Gi
  nodeGroups:
    - name: worker
      count: 6
      zones:
        - a
        - b
  objects: []
  load:
    - name: churn
      churn:
        pods: 0.3/s
        replicas: 1
        lifetime: 10s
thresholds: []
