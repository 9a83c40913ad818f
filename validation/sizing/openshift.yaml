# OpenShift's cluster-density test, per namespace: 5 Deployments of 2 pods that mount 4 Secrets and
# 4 ConfigMaps, 5 Services, and 10 Secrets and 10 ConfigMaps of 2,048 characters.
# Assumed: churn of 2 pods per second. Left out: image streams, builds, routes, and OpenShift itself.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cluster-density }
horizon: 20s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: auto }
kubernetes:
  production: false
  nodeGroups: [{ name: worker, count: 24, cpu: 8, memory: 32GiB, kubelet: { maxPods: 250 } }]
  objects:
    - name: app
      copies: 2500
      namespaces: 500
      replicas: 2
      service: ClusterIP
      template: { cpu: 10m, memory: 10MiB, secrets: 4, configMaps: 4 }
    - { kind: Secret, name: secrets, copies: 5000, namespaces: 500, size: 2.5KB }
    - { kind: ConfigMap, name: maps, copies: 5000, namespaces: 500, size: 2.5KB }
  load: [{ name: churn, churn: { pods: 2/s, replicas: 2, lifetime: 5s } }]
thresholds:
  - { metric: 'apiserver_request_sli_duration_seconds{verb!="LIST"}', expect: p90 < 1s }
