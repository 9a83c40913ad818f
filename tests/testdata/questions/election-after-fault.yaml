# question: {"law":"advice"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: first-5
replications: 1
slos:
  - healthy
network:
  peerRtt: 2ms
  clientRtt: 1ms
horizon: 26s
warmup: 3s
etcd:
  members: 3
  version: "3.5"
  disk:
    fsync: 4ms
    iops: 3000/s
    bandwidth: 125MB/s
  compactionAt: 5s
kubernetes:
  version: "1.35"
  controlPlane:
    replicas: 3
    cores: 4
    cpuSpeed: 1
    memory: 8Gi
  nodeGroups:
    - name: worker
      count: 3
      zones:
        - a
        - b
  objects: []
  load: []
  operators: []
thresholds: []
faults:
  - name: f1
    at: 7989ms
    restoreSnapshot: etcd/all
    age: 10m
    speed: 100MB/s
