apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: instrument
  description: A steady state, a burst and a restart, on a host that needs no dilation.
horizon: 85s
warmup: 3s
network: { peerRtt: 25us, clientRtt: 25us, bandwidth: unlimited }
etcd: { version: "3.4.16", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.3, memory: 64GiB, supervisor: systemd }
  kubeControllerManager: { extraArgs: { kube-api-qps: "200", kube-api-burst: "200" } }
  kubeScheduler: { config: { clientConnection: { qps: 200, burst: 200 } } }
  nodeGroups: [{ name: node, count: 400, objectSize: 4823 }]
  objects:
    - { name: served, copies: 16, replicas: 25, service: ClusterIP, size: 3133, template: { size: 3903 } }
    - { name: app, copies: 112, replicas: 25, size: 3133, template: { size: 3903 } }
  load:
    - name: burst
      start: 18s
      create: { name: web, namespace: burst, copies: 4, replicas: 50, service: ClusterIP, size: 3133, template: { size: 3903 } }
faults: [{ name: crash, kill: kube-apiserver/0, at: 38s, for: 5s }]
