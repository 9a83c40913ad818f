apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: initial-progress-deadline
cpuSpeed: reference
horizon: 25s
warmup: 0s
etcd:
  version: "3.4"
  tls: false
  members: 1
  disk:
    fsync: 1ms
kubernetes:
  version: "1.34"
  nodeGroups:
    - name: worker
      count: 1
  objects:
    - kind: Deployment
      name: web
      replicas: 2
      progressDeadlineSeconds: 20
      template:
        nodeSelector:
          pool: gpu
