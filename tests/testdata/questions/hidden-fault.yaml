# question: {"law":"cause"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: question
seed: frozen-48
replications: 1
slos:
  - healthy
network:
  peerRtt: 3ms
  clientRtt: 1ms
horizon: 26s
warmup: 3s
etcd:
  members: 3
  version: "3.6"
  disk:
    fsync: 3ms
    iops: 3000/s
    bandwidth: 125MB/s
  compactionAt: 5s
  extraArgs:
    compaction-batch-limit: "20"
kubernetes:
  version: "1.36"
  uptime: 7d
  controlPlane:
    replicas: 3
    cores: 2
    cpuSpeed: 1
    memory: 8Gi
  kubeControllerManager:
    extraArgs:
      kube-api-qps: "20"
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
  load:
    - name: churn
      churn:
        pods: 0.6/s
        replicas: 1
        lifetime: 10s
    - name: writers
      requests:
        verb: patch
        resource: configmaps
        rate: 4/s
  kubeAPIServer:
    webhooks:
      - name: policy
        resources:
          - configmaps
        latency: 32ms
thresholds:
  - metric: apiserver_request_sli_duration_seconds{verb!="LIST"}
    expect: mean < 100ms
faults:
  - name: f0
    at: 6487ms
    for: 12s
    pause: nodes/worker
  - name: f1
    at: 5579ms
    restart: control-plane/2
