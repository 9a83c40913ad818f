# Planted: a 2 s webhook on ConfigMaps and a scheduler at 2 QPS; each fails its own threshold.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: two-independent }
horizon: 40s
warmup: 5s
replications: 1
slos: [sig-scalability, healthy]
thresholds: [{ metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="PUT"}', expect: p50 < 300ms }]
kubernetes:
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 10 }]
  kubeAPIServer: { webhooks: [{ name: policy, resources: [configmaps], latency: 2s }] }
  kubeScheduler: { config: { clientConnection: { qps: 2, burst: 2 } } }
  objects:
    - { kind: Deployment, name: web, replicas: 20, service: ClusterIP }
  load:
    - { name: churn, churn: { pods: 4/s, replicas: 2, lifetime: 20s } }
    - { name: writes, requests: { verb: update, resource: configmaps, rate: 20/s } }
