apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: etcd-watch-after-restore
cpuSpeed: reference
horizon: 16s
warmup: 1s
etcd:
  version: "3.4"
  members: 1
  firstLeader: etcd/0
  tls: true
  disk:
    fsync: 3ms
  preload:
    keys: 1563
    valueSize: 3000
  extraArgs:
    pre-vote: "true"
    snapshot-count: "100000"
    quota-backend-bytes: "2000000000"
network:
  peerRtt: 10ms
  clientRtt: 11ms
  bandwidth: 100Mbit/s
workload:
  - name: put
    op: put
    target: leader
    prefix: /k
    keySpace: 1000
    deadline: 2s
    rate: 17/s
    arrivals: constant
    valueSize: 5000
  - name: watch
    op: watch
    target: all
    prefix: /k
    clients: 1
faults:
  - name: snapshotSave-2
    at: 2s
    snapshotSave: etcd/0
  - name: restoreSnapshot-5
    at: 5s
    restoreSnapshot: etcd/all
seed: first-etcd-62
