# question: {"law":"cause"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: final-2
replications: 1
slos:
  - healthy
network:
  peerRtt: 3ms
  clientRtt: 1ms
horizon: 16s
warmup: 1s
etcd:
  members: 1
  version: "3.6"
  disk:
    fsync: 2ms
    iops: 3000/s
    bandwidth: 125MB/s
workload:
  - name: writers
    op: put
    rate: 12/s
    valueSize: 2KB
    target: leader
  - name: readers
    op: range
    rate: 5/s
thresholds:
  - metric: wavetank_client_request_duration_seconds
    expect: mean < 30ms
faults:
  - name: f0
    at: 5676ms
    replaceMember: etcd/leader
    learner: false
  - name: f1
    at: 5893ms
    for: 12s
    delay:
      - etcd/0
      - a
    add: 40ms
