# The rate limit of controller-runtime before 0.21 limits an operator with ten workers.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: operator-rate-limit }
horizon: 50s
warmup: 0s
etcd: { version: "3.4", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.38 }
  nodeGroups: [{ name: worker, count: 3, cpu: 64, memory: 256GiB }]
  crds: [{ name: databases.example.com, kind: Database, schemaSize: 1KB }]
  operators: [{ for: Database, workers: 10, qps: 20, burst: 30, reconcile: { time: 10ms } }]
  load:
    - { name: create, start: 1s, rate: 50/s, create: { kind: Database, name: db, copies: 600 } }
