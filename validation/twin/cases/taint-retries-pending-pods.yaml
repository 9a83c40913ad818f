apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: taint-retries-pending-pods
cpuSpeed: reference
horizon: 85s
warmup: 0s
etcd:
  version: "3.4"
  tls: false
  members: 3
  disk:
    fsync: 1ms
kubernetes:
  version: "1.34"
  controlPlane:
    topology: external
  kubeControllerManager:
    extraArgs:
      node-monitor-grace-period: 20s
      concurrent-replicaset-syncs: "1"
  nodeGroups:
    - name: worker
      count: 6
      cpu: 4
      zones:
        - a
        - b
  objects:
    - kind: StorageClass
      name: standard
    - kind: Secret
      name: data
      copies: 20
      size: 20KB
    - kind: Deployment
      name: web
      namespace: shop
      template:
        cpu: 10m
      service: Headless
      replicas: 2
      revisionHistoryLimit: 0
    - kind: StatefulSet
      name: db
      namespace: shop
      template:
        cpu: 10m
        nodeSelector:
          pool: gpu
      service: NodePort
      replicas: 2
    - kind: StatefulSet
      name: api
      namespace: shop
      template:
        cpu: 10m
      replicas: 1
      podManagementPolicy: Parallel
      claims:
        - name: data
    - kind: ResourceQuota
      name: quota
      namespace: shop
      hard:
        cpu: "6"
    - kind: Role
      name: other
      namespace: shop
  load:
    - name: step0
      start: 2s
      scale:
        target: db
        replicas: 5
    - name: step1
      start: 12s
      kubectl: delete pods -l app=db -n shop
faults:
  - name: step2
    at: 22s
    drain: node/worker-2
    disableEviction: true
seed: first-kubernetes-41
