apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: adopted-orphans
cpuSpeed: reference
horizon: 85s
warmup: 0s
etcd:
  version: "3.4"
  tls: false
  members: 1
  disk:
    fsync: 1ms
kubernetes:
  version: "1.34"
  controlPlane:
    topology: external
  kubeControllerManager:
    extraArgs:
      node-monitor-grace-period: 20s
  kubeScheduler:
    config:
      clientConnection:
        qps: 10
        burst: 10
  nodeGroups:
    - name: worker
      count: 4
      cpu: 4
      zones:
        - a
  objects:
    - kind: StatefulSet
      name: db
      namespace: shop
      template:
        cpu: 10m
        tolerations:
          - key: node.kubernetes.io/unreachable
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 2
          - key: node.kubernetes.io/not-ready
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 2
      service: Headless
      replicas: 3
  load:
    - name: step2
      start: 22s
      kubectl: delete statefulset/db -n shop --cascade=orphan
    - name: step3
      start: 29s
      create:
        kind: StatefulSet
        name: db
        namespace: shop
        template:
          cpu: 10m
          tolerations:
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 2
            - key: node.kubernetes.io/not-ready
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 2
        service: Headless
        replicas: 3
faults: []
seed: first-kubernetes-12
