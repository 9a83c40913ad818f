# An operator reads a Secret, and owns a ConfigMap and a Deployment for each object.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: operator-children }
horizon: 50s
warmup: 0s
etcd: { version: "3.4", members: 1, tls: false, disk: { fsync: 1ms } }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.38 }
  kubeControllerManager: { extraArgs: { kube-api-qps: "50", kube-api-burst: "50" } }
  nodeGroups: [{ name: worker, count: 10, cpu: 64, memory: 256GiB }]
  crds: [{ name: databases.example.com, kind: Database, schemaSize: 1KB }]
  operators:
    - for: Database
      workers: 2
      reconcile: { time: 100ms, calls: [{ verb: get, resource: secrets }] }
      owns:
        - { kind: ConfigMap, name: settings }
        - { kind: Deployment, name: server, replicas: 2 }
  objects: [{ kind: Secret, name: db, copies: 100 }]
  load:
    - { name: create, start: 1s, rate: 20/s, create: { kind: Database, name: db, copies: 100 } }
