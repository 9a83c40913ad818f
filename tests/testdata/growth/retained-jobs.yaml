apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: ci }
kubernetes:
  production: false
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 150, cpu: 32, memory: 128Gi }]
  load:
    - { name: builds, churn: { kind: Job, pods: 5/s, replicas: 1, lifetime: 24h, template: { runsFor: 10m, size: 20KB } } }
