# Rollouts of Deployments that are too large for a shrunk cluster.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: big-services }
horizon: 20s
warmup: 5s
replications: 1
etcd: { members: 3, disk: { fsync: gp3 } }
kubernetes:
  production: false
  version: "1.35"
  controlPlane: { replicas: 3, cores: 8, memory: 32Gi }
  nodeGroups: [{ name: worker, count: 600, cpu: 16, memory: 64Gi }]
  objects:
    - { kind: Deployment, name: web, copies: 4, namespace: shop, namespaces: 2, replicas: 2000, service: ClusterIP }
  load:
    - { name: deploys, rollouts: { pods: 5/s } }
    - { name: dashboards, requests: { verb: list, resource: pods, scope: namespace, prefix: shop, encoding: json, rate: 1/s } }
