# A JobSet starts 250 Jobs of 4 pods.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: jobset-small-jobs }
horizon: 100s
warmup: 0s
etcd: { version: "3.4", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.38 }
  kubeControllerManager: { extraArgs: { kube-api-qps: "40", kube-api-burst: "40" } }
  nodeGroups: [{ name: worker, count: 20, cpu: 64, memory: 256GiB }]
  operators: [jobset]
  load:
    - name: create
      start: 1s
      create:
        kind: JobSet
        name: train
        jobs: 250
        replicas: 4
        completionMode: Indexed
        template: { runsFor: forever }
