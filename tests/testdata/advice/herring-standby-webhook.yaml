# Planted: a 6 s webhook on Secrets, whose load starts at 15 s. The restart of one kube-proxy at 14 s is harmless.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: herring-standby-webhook }
horizon: 40s
warmup: 5s
replications: 1
slos: [sig-scalability, healthy]
faults: [{ name: proxy, at: 14s, kill: kube-proxy/worker-3 }]
kubernetes:
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 10 }]
  kubeAPIServer: { webhooks: [{ name: vault, resources: [secrets], latency: 6s }] }
  objects:
    - { kind: Deployment, name: web, replicas: 20, service: ClusterIP }
  load:
    - { name: churn, churn: { pods: 2/s, replicas: 2, lifetime: 20s } }
    - { name: sync, start: 15s, requests: { verb: create, resource: secrets, rate: 3/s } }
