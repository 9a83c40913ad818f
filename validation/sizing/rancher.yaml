# The sizing test of RKE2: a workload that scales up and down, one that is deleted and recreated, a
# constant one with CRDs, and Prometheus. It gives no counts or rates, so all of these are assumed.
# The k3s table is compared under the same load.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: rancher }
horizon: 20s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: auto }
kubernetes:
  controlPlane: { distribution: rke2 }
  nodeGroups: [{ name: worker, count: 225 }]
  objects:
    - { kind: DaemonSet, name: system, copies: 2 }
    - { name: constant, copies: 20, replicas: 5, service: ClusterIP }
  crds: [{ count: 20 }]
  agents: [prometheus, coredns]
  load: [{ name: churn, churn: { pods: 2/s, replicas: 2, lifetime: 5s } }]
thresholds:
  - { metric: 'apiserver_request_sli_duration_seconds{verb!="LIST"}', expect: p90 < 1s }
