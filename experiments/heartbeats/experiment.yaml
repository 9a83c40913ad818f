apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: heartbeats
  description: What idle nodes cost the control plane, from 100 to 15,000 of them
question: What do the heartbeats of idle nodes cost the API server and etcd?

base:
  horizon: 50s
  warmup: 20s
  seriesInterval: 5s
  etcd: { version: "3.6", members: 3 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 16, memory: 64GiB }
    nodeGroups: [{ name: worker, count: 100, zones: [a, b, c] }]
    # They are the subject here: each is simulated, however many nodes there are.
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
    # 100 nodes write too few for a p99.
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
    A tenth of a write per node and second, and nothing else that grows: 15,000 idle nodes are
    1,470 lease writes a second, which etcd's group commit carries on a network disk as well.
  bad: Heartbeats of idle nodes cost more than they did, or are lost.
