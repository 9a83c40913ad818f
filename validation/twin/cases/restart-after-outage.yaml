apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: restart-after-outage
cpuSpeed: reference
horizon: 55s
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
      count: 3
  load:
    - name: create
      start: 30s
      create:
        name: web
        replicas: 3
faults:
  - name: outage
    at: 1s
    kill: kube-apiserver/0
    for: 12s
