# The largest supported cluster: 5,000 nodes with 30 pods each, and churn of 20 pods per second. It
# takes about a minute and 1 GB (docs/speed.md).
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: large-cluster }
horizon: 5m
warmup: 90s
replications: 1
seriesInterval: 5s
etcd: { version: "3.6", members: 3, extraArgs: { quota-backend-bytes: "8589934592" } }
slos: [sig-scalability]
kubernetes:
  controlPlane: { replicas: 3, cores: 32, memory: 128GiB }
  kubeAPIServer: { eventsEtcd: true }
  kubeControllerManager:
    extraArgs: { kube-api-qps: "100", kube-api-burst: "100" }
  nodeGroups:
    - { name: worker, count: 5000, zones: [a, b, c] }
  objects:
    - { kind: Deployment, name: base, copies: 5000, namespaces: 100, replicas: 30, service: ClusterIP }
  load:
    - { name: churn, churn: { pods: 20/s, replicas: 10, lifetime: 60s } }
