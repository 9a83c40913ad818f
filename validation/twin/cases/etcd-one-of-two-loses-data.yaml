apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: etcd-one-of-two-loses-data
cpuSpeed: reference
horizon: 16s
warmup: 1s
etcd:
  version: "3.4"
  members: 2
  firstLeader: etcd/0
  disk:
    fsync: 5ms
  preload:
    keys: 200
    valueSize: 10000
network:
  peerRtt: 5ms
  bandwidth: 1Gbit/s
workload:
  - name: put
    op: put
    target: etcd/0
    rate: 18/s
    arrivals: constant
    valueSize: 5000
    deadline: 10s
faults:
  - name: wipe
    at: 2s
    kill: etcd/1
    loseData: true
    restartAfter: 3s
