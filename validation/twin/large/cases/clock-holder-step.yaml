apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: clock-holder-step
  description: The clock of the host that has all leaders steps back, and then ahead.
seed: clock-holder-step
horizon: 55s
warmup: 2s
network: { peerRtt: 25us, clientRtt: 25us, bandwidth: unlimited }
etcd: { version: "3.4.16", members: 3, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { replicas: 3, cores: 2, cpuSpeed: 0.3, supervisor: systemd }
  nodeGroups: [{ name: node, count: 50, objectSize: 4823 }]
  objects: [{ name: app, copies: 2, replicas: 25, size: 3133, template: { size: 3903 } }]
faults:
  - { clockStep: control-plane/0, at: 5s, by: -30s, for: 25s }
