apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: dead-pool }
horizon: 4s
warmup: 1s
replications: 1
seriesInterval: 2s
etcd: { members: 1, disk: { fsync: 1ms } }
kubernetes:
  controlPlane: { replicas: 1 }
  nodeGroups: [{ name: app, count: 2 }]
  objects: [{ kind: Deployment, name: web, replicas: 2 }]
faults: [{ name: cut, at: 2s, kill: nodes/app }]
thresholds:
  - { metric: wavetank_offered_work, expect: availability >= 99% }
