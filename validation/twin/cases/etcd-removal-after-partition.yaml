apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: etcd-removal-after-partition
cpuSpeed: reference
horizon: 25s
warmup: 1s
etcd:
  version: "3.4"
  members: 3
  firstLeader: etcd/0
  tls: false
  disk:
    fsync: 11ms
  preload:
    keys: 2500
    valueSize: 1000
  extraArgs:
    pre-vote: "true"
    snapshot-count: "100000"
    quota-backend-bytes: "2000000000"
network:
  peerRtt: 2ms
  clientRtt: 16ms
  bandwidth: 1Gbit/s
workload:
  - name: put
    op: put
    target: all
    prefix: /k
    keySpace: 50
    deadline: 10s
    rate: 16/s
    arrivals: constant
    valueSize: 1000
  - name: lease-keepalive
    op: lease-keepalive
    target: all
    clients: 5
    thinkTime: 500ms
    ttl: 5s
faults:
  - name: partition-2
    at: 2s
    partition:
      - - etcd/0
      - - everything
    oneWay: false
    for: 4s
  - name: removeMember-11
    at: 11s
    removeMember: etcd/2
seed: first-etcd-10
