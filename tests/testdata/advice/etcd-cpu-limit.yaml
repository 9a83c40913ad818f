# Planted: etcd has a CPU limit of 30m.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: etcd-cpu-limit }
horizon: 30s
warmup: 5s
replications: 1
slos: [sig-scalability, healthy]
etcd: { cpuQuota: 0.03 }
kubernetes:
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 10 }]
  objects:
    - { kind: Deployment, name: web, replicas: 20, service: ClusterIP }
  load:
    - { name: churn, churn: { pods: 2/s, replicas: 2, lifetime: 20s } }
    - { name: writes, requests: { verb: update, resource: configmaps, rate: 80/s } }
