# Defragments 124 MB. The real disk is not published, so its bandwidth and the keys are assumed.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: defrag-on-default-disk }
replications: 1
horizon: 30s
cpuSpeed: reference
etcd: { version: "3.5.6", preload: { keys: 12000, valueSize: 10KB } }
workload: [{ name: writers, op: put, rate: 20/s, target: all }]
faults: [{ name: defrag, at: 15s, defrag: etcd/1 }]
