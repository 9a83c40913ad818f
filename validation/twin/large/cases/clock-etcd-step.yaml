apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: clock-etcd-step
  description: The etcd leader's clock steps back. Do Events outlive their TTL?
seed: clock-etcd-step
horizon: 45s
warmup: 2s
network: { peerRtt: 25us, clientRtt: 25us, bandwidth: unlimited }
etcd: { version: "3.4.16", members: 3, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { topology: external, cores: 2, cpuSpeed: 0.3, supervisor: systemd }
  nodeGroups: [{ name: node, count: 50, objectSize: 4823 }]
  objects: [{ name: app, copies: 2, replicas: 25, size: 3133, template: { size: 3903 } }]
  kubeAPIServer: { extraArgs: { event-ttl: 20s } }
  load:
    - name: burst
      start: 2s
      create: { name: web, namespace: burst, replicas: 10, size: 3133, template: { size: 3903 } }
faults:
  - { clockStep: etcd/leader, at: 12s, by: -1h }
