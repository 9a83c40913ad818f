# The quota holds 200 of 1,000 pods. The Jobs that come later have a higher priority.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: kueue-quota }
horizon: 140s
warmup: 0s
etcd: { version: "3.4", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.38 }
  kubeControllerManager: { extraArgs: { kube-api-qps: "40", kube-api-burst: "40" } }
  nodeGroups: [{ name: worker, count: 20, cpu: 64, memory: 256GiB }]
  operators: [{ preset: kueue, queues: [{ name: team, cpu: 200 }] }]
  load:
    - name: low
      start: 1s
      rate: 20/s
      create:
        kind: Job
        name: low
        copies: 25
        replicas: 20
        queue: team
        template: { cpu: 1, runsFor: 10s }
    - name: high
      start: 5s
      rate: 20/s
      create:
        kind: Job
        name: high
        copies: 25
        replicas: 20
        queue: team
        template: { cpu: 1, runsFor: 10s, priority: 100 }
