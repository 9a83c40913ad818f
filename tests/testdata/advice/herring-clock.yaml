# Planted: controller manager at 3 QPS and a scale-up at 15 s. A 50 ms clock step at 12 s is harmless.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: herring-clock }
horizon: 40s
warmup: 5s
replications: 1
slos: [sig-scalability, healthy]
faults: [{ name: ntp-nudge, at: 12s, clockStep: control-plane/2, by: 50ms }]
thresholds: [{ metric: wavetank_pod_startup_duration_seconds, expect: p50 < 5s }]
kubernetes:
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 10 }]
  kubeControllerManager: { extraArgs: { kube-api-qps: "3", kube-api-burst: "5" } }
  objects:
    - { kind: Deployment, name: web, replicas: 20, service: ClusterIP }
  load:
    - { name: batch, start: 15s, churn: { pods: 8/s, replicas: 8 } }
