# A drain evicts pods of a JobSet with 10 Jobs of 100 pods, so all its Jobs are replaced.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: jobset-restart }
horizon: 180s
warmup: 0s
etcd: { version: "3.4", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.38 }
  nodeGroups: [{ name: worker, count: 20, cpu: 64, memory: 256GiB }]
  operators: [jobset]
  objects:
    - kind: JobSet
      name: train
      jobs: 10
      replicas: 100
      completionMode: Indexed
      backoffLimit: 0
      maxRestarts: 3
      template: { runsFor: forever }
faults: [{ name: drain, at: 1s, drain: node/worker-0 }]
