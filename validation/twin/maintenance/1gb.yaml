apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: maintenance-1gb }
horizon: 220s
warmup: 1s
hosts: [{ name: host/0, cores: 2, cpuSpeed: 0.26 }]
etcd:
  version: "3.4.23"
  placement: shared
  disk: { fsync: 2ms }
  preload: { keys: 100000, valueSize: 10KB }
network: { peerRtt: 1ms, bandwidth: 1Gbit/s }
workload: [{ name: put, op: put, rate: 10/s, arrivals: constant }]
faults:
  - { name: replace, at: 2s, replaceMember: etcd/2, learner: true }
  - { name: defrag, at: 42s, defrag: etcd/all, rolling: true }
  - { name: save, at: 112s, snapshotSave: etcd/0 }
  - { name: restore, at: 147s, restoreSnapshot: etcd/all }
