apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: restart-5000 }
horizon: 56s
warmup: 2s
network: { peerRtt: 6us, clientRtt: 6us, bandwidth: unlimited }
etcd:
  version: "3.4.16"
  members: 1
  tls: false
  extraArgs: { snapshot-count: "10000", quota-backend-bytes: "8589934592" }
  disk: { fsync: 2us }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 3, memory: 64GiB, supervisor: systemd }
  kubeAPIServer: { cpuWeight: 100, extraArgs: { v: "1", feature-gates: "WatchList=false,SizeBasedListCostEstimate=false" } }
  kubeControllerManager: { extraArgs: { kube-api-qps: "500", kube-api-burst: "500" } }
  kubeScheduler: { config: { clientConnection: { qps: 500, burst: 500 } } }
  nodeGroups: [{ name: node, count: 5000, objectSize: 4823 }]
  objects:
    - { name: served, copies: 200, replicas: 25, service: ClusterIP, size: 3133, template: { size: 3903 } }
    - { name: app, copies: 800, replicas: 25, size: 3133, template: { size: 3903 } }
    - { kind: ConfigMap, name: probe, copies: 100, size: 1KB }
    - { name: web, namespace: burst, copies: 20, replicas: 100, service: ClusterIP, size: 3133, template: { size: 3903 } }
  load:
    - { name: admin, client: { count: 1 }, requests: { verb: update, resource: configmaps, size: 1KB, rate: 10/s } }
faults: [{ name: crash, kill: kube-apiserver/0, at: 2s, for: 5s }]
