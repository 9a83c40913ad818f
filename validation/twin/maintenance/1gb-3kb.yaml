apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: maintenance-1gb-3kb }
horizon: 160s
warmup: 1s
hosts: [{ name: host/0, cores: 2, cpuSpeed: 0.26 }]
etcd:
  version: "3.4.23"
  placement: shared
  disk: { fsync: 2ms }
  preload: { keys: 250000, valueSize: 3KB }
network: { peerRtt: 1ms, bandwidth: 1Gbit/s }
workload: [{ name: put, op: put, rate: 10/s, arrivals: constant }]
faults:
  - { name: replace, at: 2s, replaceMember: etcd/2, learner: true }
  - { name: defrag, at: 30s, defrag: etcd/all, rolling: true }
  - { name: save, at: 68s, snapshotSave: etcd/0 }
  - { name: restore, at: 98s, restoreSnapshot: etcd/all }
