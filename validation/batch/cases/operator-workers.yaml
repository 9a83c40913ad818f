# Two workers limit an operator whose reconcile takes 100 ms.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: operator-workers }
horizon: 50s
warmup: 0s
etcd: { version: "3.4", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.38 }
  nodeGroups: [{ name: worker, count: 3, cpu: 64, memory: 256GiB }]
  crds: [{ name: databases.example.com, kind: Database, schemaSize: 1KB }]
  operators: [{ for: Database, workers: 2, reconcile: { time: 100ms } }]
  load:
    - { name: create, start: 1s, rate: 50/s, create: { kind: Database, name: db, copies: 300 } }
