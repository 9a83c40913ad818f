# question: {"law":"advice"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: first-4
replications: 1
slos:
  - healthy
network:
  peerRtt: 1ms
  clientRtt: 1ms
horizon: 20s
warmup: 3s
etcd:
  members: 1
  version: "3.5"
  disk:
    fsync: 4ms
    iops: 3000/s
    bandwidth: 125MB/s
kubernetes:
  version: "1.36"
  controlPlane:
    replicas: 1
    cores: 4
    cpuSpeed: 1
    memory: 8Gi
  nodeGroups:
    - name: worker
      count: 3
      zones:
        - a
        - b
  objects:
    - kind: Widget
      name: old
      copies: 200
  load: []
  crds:
    - name: widgets.example.com
      kind: Widget
  operators:
    - name: widgets
      for: Widget
      workers: 1
      replicas: 2
      reconcile:
        time: 241ms
        requeueAfter: 30s
thresholds: []
