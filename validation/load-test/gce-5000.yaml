# The cluster of the job ci-kubernetes-e2e-gce-scale-performance-5000 in August 2026.
# README.md has the sources.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: gce-5000 }
cpuSpeed: reference
etcd:
  compactionAt: never
  version: "3.6"
  members: 1
  extraArgs: { quota-backend-bytes: "21474836480" }
  disk:
    fsync: { lognormal: { p50: 1ms, p99: 3ms } }
    iops: 10000
    bandwidth: 1000MiB/s
kubernetes:
  version: "1.37"
  controlPlane: { replicas: 1, cores: 96, memory: 360GiB }
  kubeAPIServer:
    eventsEtcd: true
    extraArgs:
      max-requests-inflight: "640"
      contention-profiling: "true"
      v: "3"
      delete-collection-workers: "16"
      etcd-compaction-interval: 150s
  kubeControllerManager:
    extraArgs: { kube-api-qps: "500", kube-api-burst: "500", endpointslice-updates-batch-period: 500ms }
  kubeScheduler: { config: { clientConnection: { qps: 100, burst: 100 } } }
  nodeGroups:
    - name: node
      count: 5000
      zones: [b, c, d]
      cpu: 2
      memory: 4GiB
      kubelet: { maxPods: 96, kubeAPIQPS: 100 }
      kubeProxy: { mode: nftables }
  agents: [{ preset: coredns, count: 313 }]
  objects: [{ kind: StorageClass, name: standard }]
