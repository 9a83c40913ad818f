apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: webhook-on-namespace-deletion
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
  kubeAPIServer:
    webhooks:
      - name: policy
        kind: validating
        resources:
          - configmaps
        verbs:
          - delete
        latency: 1s
        timeout: 5s
  nodeGroups:
    - name: worker
      count: 1
  objects:
    - kind: ConfigMap
      name: data
      namespace: shop
      copies: 40
  load:
    - name: delete
      start: 1s
      kubectl: delete namespace shop --wait=false
