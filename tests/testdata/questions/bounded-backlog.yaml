# question: {"law":"worst"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: third-9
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
    fsync: 4ms
    iops: 3000/s
    bandwidth: 125MB/s
kubernetes:
  version: "1.33"
  controlPlane:
    replicas: 1
    cores: 4
    cpuSpeed: 1
    memory: 8Gi
  nodeGroups:
    - name: worker
      count: 5
      zones:
        - a
        - b
  objects:
    - kind: Widget
      name: old
      copies: 300
  load:
    - name: churn
      churn:
        pods: 0.6/s
        replicas: 1
        lifetime: 10s
  crds:
    - name: widgets.example.com
      kind: Widget
  operators:
    - name: widgets
      for: Widget
      workers: 16
      replicas: 1
      reconcile:
        time: 19s
        requeueAfter: 15s
    - name: jobset
      preset: jobset
thresholds: []
