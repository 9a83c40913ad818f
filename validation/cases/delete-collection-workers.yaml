# Deletes a namespace with 500 ConfigMaps, with ten workers and a slow disk.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: namespace-delete-own
horizon: 37s
warmup: 3s
replications: 1
cpuSpeed: reference
etcd:
  compactionAt: never
  version: 3.5.16
  members: 1
  tls: false
  disk: { fsync: 25ms }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, memory: 24GiB }
  calibration: { nodes: 10, kubeAPIServer: { cpuFactor: 1.46, idleFactor: 1 }, etcd: { cpuFactor: 1.86 }, kubeControllerManager: { cpuFactor: 1.19 }, kubeScheduler: { cpuFactor: 1.28 } }
  nodeGroups:
    - { name: node, count: 10, cpu: 16, memory: 64GiB }
  objects:
    - { kind: ConfigMap, name: cm, namespace: team, copies: 500, size: 1KB }
  load:
    - { name: del, start: 5s, kubectl: delete namespace team }
  kubeAPIServer: { extraArgs: { delete-collection-workers: "10" } }
