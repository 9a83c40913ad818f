apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: etcd-txn-of-several-keys
cpuSpeed: reference
horizon: 16s
warmup: 1s
etcd:
  version: "3.4"
  members: 3
  firstLeader: etcd/0
  tls: true
  disk:
    fsync: 1ms
  preload:
    keys: 294
    valueSize: 10000
  extraArgs:
    pre-vote: "false"
    snapshot-count: "100000"
    quota-backend-bytes: "2000000000"
network:
  peerRtt: 12ms
  clientRtt: 15ms
  bandwidth: 100Mbit/s
workload:
  - name: put
    op: put
    target: all
    prefix: /k
    keySpace: 50
    deadline: 2s
    rate: 19/s
    arrivals: constant
    valueSize: 1000
  - name: txn
    op: txn
    target: all
    prefix: /k
    keySpace: 50
    deadline: 2s
    rate: 8/s
    arrivals: constant
    keysPerRequest: 3
    compareFailure: 20%
faults:
  - name: kill-2
    at: 2s
    kill: etcd/0
    for: 3s
seed: first-etcd-2
