apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: clock-etcd-drift
  description: The etcd leader's clock runs twice as fast. Do Events expire early?
seed: clock-etcd-drift
horizon: 50s
warmup: 2s
network: { peerRtt: 25us, clientRtt: 25us, bandwidth: unlimited }
etcd: { version: "3.4.16", members: 3, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { topology: external, cores: 2, cpuSpeed: 0.3, supervisor: systemd }
  nodeGroups: [{ name: node, count: 50, objectSize: 4823 }]
  objects: [{ name: app, copies: 2, replicas: 25, size: 3133, template: { size: 3903 } }]
  kubeAPIServer: { extraArgs: { event-ttl: 60s } }
  load:
    - name: burst
      start: 2s
      create: { name: web, namespace: burst, replicas: 10, size: 3133, template: { size: 3903 } }
faults:
  - { clockDrift: etcd/leader, at: 2s, rate: 1000000ppm }
