# A small write beside clients that keep listing 2.7 MB of custom resources, on one core.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: write-beside-lists }
horizon: 25s
warmup: 3s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, version: "3.5.16", members: 1, tls: false, disk: { fsync: 0.1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 1, memory: 24GiB, topology: external, supervisor: systemd }
  calibration: { nodes: 1, kubeAPIServer: { cpuFactor: 1.46, idleFactor: 1 } }
  kubeAPIServer: { gogc: 800 }
  nodeGroups: [{ name: node, count: 1 }]
  objects: [{ kind: CustomResource, name: things, copies: 500, size: 5.4KB }]
  load:
    - { name: lists, user: bob, requests: { verb: list, resource: customresources, consistency: any, clients: 1 } }
    - { name: writes, user: alice, requests: { verb: create, resource: configmaps, rate: 5/s } }
