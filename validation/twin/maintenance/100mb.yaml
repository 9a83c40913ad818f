apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: maintenance-100mb }
horizon: 60s
warmup: 1s
hosts: [{ name: host/0, cores: 2, cpuSpeed: 0.26 }]
etcd:
  version: "3.4.23"
  placement: shared
  disk: { fsync: 2ms }
  preload: { keys: 75000, valueSize: 1KB }
network: { peerRtt: 1ms, bandwidth: 1Gbit/s }
workload: [{ name: put, op: put, rate: 10/s, arrivals: constant }]
faults:
  - { name: replace, at: 2s, replaceMember: etcd/2, learner: true }
  - { name: defrag, at: 17s, defrag: etcd/all, rolling: true }
  - { name: save, at: 29s, snapshotSave: etcd/0 }
  - { name: restore, at: 35s, restoreSnapshot: etcd/all }
