# Kueue has enough quota for 200 Jobs of 5 pods.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: kueue-small-jobs }
horizon: 110s
warmup: 0s
etcd: { version: "3.4", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.38 }
  kubeControllerManager: { extraArgs: { kube-api-qps: "40", kube-api-burst: "40" } }
  nodeGroups: [{ name: worker, count: 20, cpu: 64, memory: 256GiB }]
  operators: [{ preset: kueue, queues: [{ name: team, cpu: 1000 }] }]
  load:
    - name: run
      start: 1s
      rate: 20/s
      create:
        kind: Job
        name: run
        copies: 200
        replicas: 5
        queue: team
        template: { cpu: 1, runsFor: forever }
