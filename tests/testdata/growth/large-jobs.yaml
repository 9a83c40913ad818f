apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: batch }
kubernetes:
  production: false
  nodeGroups: [{ name: worker, count: 10 }]
  load:
    - { name: batch, churn: { kind: Job, pods: 2/s, replicas: 25, lifetime: 7d, template: { runsFor: 30s } } }
