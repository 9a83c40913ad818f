# The job controller has too few workers for 20 Jobs per second behind a slow webhook.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: job-churn }
horizon: 30s
warmup: 10s
replications: 1
etcd: { members: 3, disk: { fsync: gp3 } }
kubernetes:
  production: false
  version: "1.35"
  controlPlane: { replicas: 3, cores: 8, memory: 32Gi }
  nodeGroups: [{ name: worker, count: 700, cpu: 16, memory: 64Gi }]
  kubeControllerManager: { extraArgs: { kube-api-qps: 500, kube-api-burst: 500 } }
  kubeAPIServer:
    webhooks: [{ name: policy, kind: mutating, resources: [pods, jobs], latency: 150ms }]
  load:
    - { name: ci, churn: { kind: Job, pods: 20/s, replicas: 1, lifetime: 15s, template: { runsFor: 5s } } }
