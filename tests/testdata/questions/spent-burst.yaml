# question: {"law":"worst"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: frozen-42
replications: 1
slos:
  - healthy
network:
  peerRtt: 3ms
  clientRtt: 1ms
horizon: 26s
warmup: 3s
etcd:
  members: 1
  version: "3.6"
  disk:
    fsync: 3ms
    iops: 3000/s
    bandwidth: 125MB/s
  compactionAt: 5s
  extraArgs:
    compaction-batch-limit: "1000"
kubernetes:
  version: "1.36"
  uptime: 7d
  controlPlane:
    replicas: 1
    cores: 4
    cpuSpeed: 1
    memory: 8Gi
  kubeControllerManager:
    extraArgs:
      kube-api-qps: 1
  nodeGroups:
    - name: worker
      count: 3
      zones:
        - a
        - b
  objects:
    - kind: Deployment
      name: web
      replicas: 3
      service: ClusterIP
    - kind: ConfigMap
      name: settings
      copies: 50
      size: 2KB
    - kind: Widget
      name: old
      copies: 300
  load:
    - name: churn
      churn:
        pods: 0.6/s
        replicas: 2
        lifetime: 10s
    - name: writers
      requests:
        verb: patch
        resource: configmaps
        rate: 4/s
  crds:
    - name: widgets.example.com
      kind: Widget
  operators:
    - name: widgets
      for: Widget
      workers: 16
      replicas: 1
      reconcile:
        time: 144ms
        requeueAfter: 15s
  agents:
    - name: cni
      lists:
        - nodes
      calls:
        - verb: get
          resource: configmaps
          rate: 0.5/s
thresholds:
  - metric: apiserver_request_sli_duration_seconds{verb!="LIST"}
    expect: mean < 100ms
