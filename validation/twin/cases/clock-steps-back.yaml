apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: clock-steps-back
cpuSpeed: reference
horizon: 85s
warmup: 0s
etcd:
  version: "3.4"
  tls: false
  members: 1
  disk:
    fsync: 10ms
kubernetes:
  version: "1.34"
  controlPlane:
    topology: external
  kubeControllerManager:
    extraArgs:
      node-monitor-grace-period: 20s
      node-eviction-rate: "1"
  kubeAPIServer:
    webhooks:
      - name: policy
        kind: mutating
        resources:
          - deployments
        verbs:
          - create
        latency: 100ms
        timeout: 1s
        failurePolicy: Fail
  nodeGroups:
    - name: worker
      count: 4
      cpu: 4
      zones:
        - a
        - b
  objects:
    - kind: StorageClass
      name: standard
    - kind: ConfigMap
      name: data
      copies: 20
      size: 20KB
    - kind: Deployment
      name: web
      namespace: team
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
        stopsAfter: 1h
        terminationGracePeriodSeconds: 3
      service: ClusterIP
      replicas: 8
    - kind: DaemonSet
      name: db
      namespace: shop
      template:
        cpu: "3"
        priority: 100
      maxSurge: 50%
      maxUnavailable: 0
  load:
    - name: step0
      start: 2s
      kubectl: scale deployment/web -n team --replicas=1
    - name: step2
      start: 13s
      rollout:
        target: db
    - name: step3
      start: 22s
      rollout:
        target: db
faults:
  - name: step1
    at: 12s
    clockStep: node/worker-1
    by: -10m
seed: frozen-kubernetes-23
