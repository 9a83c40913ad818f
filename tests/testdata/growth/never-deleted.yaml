apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: argo }
kubernetes:
  production: false
  provider: eks
  nodeGroups: [{ name: worker, count: 20 }]
  load:
    - { name: runs, requests: { verb: create, resource: customresources, size: 50KB, rate: 1/s } }
