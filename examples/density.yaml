# A density benchmark in steps (docs/reference/loads.md): 30 pods per node are created, rolled out,
# scaled and deleted. The load follows the node count: -s kubernetes.nodeGroups[0].count=100
# Above 100 nodes, also raise `horizon` and the limits below.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: density }
horizon: 5m
warmup: 2s
replications: 3
etcd: { members: 3 }
kubernetes:
  version: "1.35"
  controlPlane: { replicas: 3, cores: 8, memory: 32Gi }
  kubeControllerManager: { extraArgs: { kube-api-qps: "100", kube-api-burst: "100" } }
  kubeScheduler: { config: { clientConnection: { qps: 100, burst: 100 } } }
  nodeGroups: [{ name: worker, count: 10, cpu: 8, memory: 32Gi }]
  load:
    - name: fill
      start: 2s
      perNode: 3
      qps: 20
      create: { kind: Deployment, replicas: 10, template: { cpu: 10m, memory: 20Mi } }
    - { name: roll, after: fill, qps: 20, rollout: { target: fill } }
    - { name: grow, after: roll, qps: 20, scale: { target: fill, replicas: 15 } }
    - name: batch
      after: roll
      perNode: 0.2
      create: { kind: Job, replicas: 5, completions: 10, template: { cpu: 10m, runsFor: 5s } }
    - { name: empty, after: [grow, batch], qps: 20, delete: { target: fill } }
slos: [healthy]
thresholds:
  - { metric: wavetank_step_duration_seconds, each: [load], expect: max < 3m }
