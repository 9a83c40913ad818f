# Three maintenance procedures, one after the other. Set your keys, disk and network.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: etcd-maintenance
  description: Replace a member, defragment all members and restore a database of 1 GB.
horizon: 150s
warmup: 2s
replications: 3
etcd:
  preload: { keys: 250000, valueSize: 3KB }
  disk: { fsync: gp3 }
network: { bandwidth: 1Gbit/s }
workload: [{ name: writers, op: put, rate: 20/s, target: all }]
faults:
  - { name: replace, at: 5s, replaceMember: etcd/2, learner: true }
  - { name: defrag, at: 45s, defrag: etcd/all, rolling: true }
  - { name: restore, at: 105s, restoreSnapshot: etcd/all, age: 5s }
