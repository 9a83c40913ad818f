# question: {"law":"ends"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: back-645
replications: 1
slos:
  - healthy
network:
  peerRtt: 2ms
  clientRtt: 1ms
horizon: 20s
warmup: 3s
etcd:
  members: 1
  version: "3.6"
  disk:
    fsync: 2ms
    iops: 3000/s
    bandwidth: 125MB/s
  compactionAt: 5s
  extraArgs:
    compaction-batch-limit: "1000"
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
  objects:
    - kind: Widget
      name: old
      copies: 100
  load: []
  crds:
    - name: widgets.example.com
      kind: Widget
  operators:
    - name: widgets
      for: Widget
      workers: 8
      replicas: 1
      reconcile:
        time: 271ms
        requeueAfter: 15s
thresholds: []
faults:
  - name: f0
    at: 8959ms
    restart: operator/widgets
    graceful: false
    rolling: false
