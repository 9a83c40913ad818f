apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: clock-server-tokens
  description: The API server's clock steps back to before all tokens.
seed: clock-server-tokens
horizon: 60s
warmup: 2s
network: { peerRtt: 25us, clientRtt: 25us, bandwidth: unlimited }
etcd: { version: "3.4.16", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.3, supervisor: systemd }
  nodeGroups: [{ name: node, count: 50, objectSize: 4823 }]
  objects: [{ name: app, copies: 2, replicas: 25, size: 3133, template: { size: 3903 } }]
faults:
  - { clockStep: kube-apiserver/0, at: 5s, by: -2h }
