# Deletes 30 nearly empty namespaces beside 10 writes per second, on a slow disk.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: many-namespaces-fault
horizon: 55s
warmup: 3s
replications: 1
cpuSpeed: reference
etcd:
  compactionAt: never
  version: 3.5.16
  members: 1
  tls: false
  disk: { fsync: 50ms }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, memory: 24GiB }
  calibration: { nodes: 10, kubeAPIServer: { cpuFactor: 1.46, idleFactor: 1 }, etcd: { cpuFactor: 1.86 }, kubeControllerManager: { cpuFactor: 1.19 }, kubeScheduler: { cpuFactor: 1.28 } }
  nodeGroups:
    - { name: node, count: 10, cpu: 16, memory: 64GiB }
  objects:
    - { kind: ConfigMap, name: cm, namespace: t, namespaces: 30, copies: 30, size: 1KB }
  load:
    - { name: del, start: 5s, kubectl: delete namespace t-0 t-1 t-2 t-3 t-4 t-5 t-6 t-7 t-8 t-9 t-10 t-11 t-12 t-13 t-14 t-15 t-16 t-17 t-18 t-19 t-20 t-21 t-22 t-23 t-24 t-25 t-26 t-27 t-28 t-29 }
    - { name: probe, requests: { verb: create, resource: configmaps, rate: 10/s } }
