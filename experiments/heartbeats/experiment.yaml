apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: heartbeats
  description: Control-plane load from 100 to 15,000 idle nodes
question: How much load do the heartbeats of idle nodes put on the API server and etcd?

base:
  horizon: 50s
  warmup: 20s
  seriesInterval: 5s
  cpuSpeed: reference
  etcd: { compactionAt: never, version: "3.6", members: 3 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 16, memory: 64GiB }
    nodeGroups: [{ name: worker, count: 100, zones: [a, b, c] }]
    # Heartbeats are the subject here, so each one is simulated.
    heartbeatCohort: 1

sweep:
  - { name: nodes, path: kubernetes.nodeGroups.worker.count, values: [100, 1000, 5000, 15000] }
  - name: disk
    points:
      nvme: { etcd.disk.fsync: { lognormal: { p50: 0.3ms, p99: 1ms } } }
      network disk: { etcd.disk.fsync: { lognormal: { p50: 3ms, p99: 15ms } } }
seeds: 1

thresholds:
  # A lease that cannot be written within its 40 s makes a node NotReady; clients time out at 10 s.
  - metric: 'apiserver_request_duration_seconds{resource="leases",verb="PUT"}'
    expect: p99 < 1s
    # 100 nodes give too few writes for a p99.
    where: { nodes: [1000, 5000, 15000] }
  - metric: wavetank_kubelet_lease_failures_total
    expect: count == 0

quick:
  set: { horizon: 20s, warmup: 5s }
  sweep:
    - { name: nodes, path: kubernetes.nodeGroups.worker.count, values: [200] }
    - name: disk
      points:
        network disk: { etcd.disk.fsync: { lognormal: { p50: 3ms, p99: 15ms } } }
  seeds: 1

verdict:
  good: >-
    Each node adds one write per 10 s. etcd's group commit handles 15,000 idle nodes even on a
    network disk.
  bad: Heartbeats are slower than expected, or fail.
