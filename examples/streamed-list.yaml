# An operator starts in a cluster of 165,000 pods. How long does its informer take to sync, with
# WatchList and with one compressed LIST? Published: 13.5 s and 10.9 s (kubernetes#138327).
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: streamed-list }
horizon: 40s
warmup: 2s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 1, extraArgs: { quota-backend-bytes: "8589934592" } }
kubernetes:
  version: "1.36"
  controlPlane: { replicas: 1, cores: 64, memory: 256GiB }
  nodeGroups: [{ name: worker, count: 2200 }]
  objects:
    - { name: base, copies: 1655, replicas: 100, namespaces: 100, template: { cpu: 5m, memory: 20MB, size: 9500B } }
  load:
    - { name: stream, start: 3s, requests: { verb: watch, resource: pods, clients: 1 } }
    - { name: list, start: 20s, stop: 21s, requests: { verb: list, resource: pods, clients: 1 } }
