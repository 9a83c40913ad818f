# question: {"need":{"path":"kubernetes.nodeGroups.worker.count","low":"30","high":"600"},"law":"need"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: my-capacity
horizon: 30s
warmup: 5s
replications: 1
etcd:
  version: "3.6"
  members: 3
  disk:
    fsync:
      profile: gp3
kubernetes:
  version: "1.35"
  controlPlane:
    replicas: 3
    cores: 4
    memory: 16Gi
  nodeGroups:
    - name: worker
      count: 20
      cpu: 8
      memory: 32Gi
  production:
    profile: typical
  load:
    - name: churn
      churn:
        pods: 2/s
        replicas: 2
        lifetime: 10s
slos:
  - healthy
thresholds:
  - metric: apiserver_request_sli_duration_seconds{verb!="LIST"}
    expect: p99 < 1s
  - metric: wavetank_pod_startup_duration_seconds
    expect: p50 < 5s
  - metric: wavetank_offered_work
    expect: availability >= 99%
