# A JobSet starts 4 Jobs of 250 pods, at the controller manager's default rate limit.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: jobset-large-jobs }
horizon: 80s
warmup: 0s
etcd: { version: "3.4", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.38 }
  nodeGroups: [{ name: worker, count: 20, cpu: 64, memory: 256GiB }]
  operators: [jobset]
  load:
    - name: create
      start: 1s
      create:
        kind: JobSet
        name: train
        jobs: 4
        replicas: 250
        completionMode: Indexed
        template: { runsFor: forever }
