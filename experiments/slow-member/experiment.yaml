apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: slow-member
  description: One slow or failed etcd member with stacked and external topologies
question: Who is affected by a slow or failed etcd member, with stacked and with external etcd?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 60s
  warmup: 10s
  seriesInterval: 1s
  etcd: { compactionAt: never, version: "3.6", members: 3, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 8, memory: 32GiB }
    nodeGroups: [{ name: worker, count: 300, zones: [a, b, c] }]
    objects: [{ kind: Deployment, name: base, copies: 60, namespaces: 10, replicas: 10 }]
    load:
      - { name: churn, churn: { pods: 5/s, replicas: 5, lifetime: 30s } }

sweep:
  - name: topology
    path: kubernetes.controlPlane.topology
    values: [stacked, external]
  - name: member
    points:
      healthy: {}
      slow: { faults: [{ name: slow, at: 20s, slowDisk: etcd/2, fsync: 100ms, for: 20s }] }
      crashed: { faults: [{ name: dead, at: 20s, kill: etcd/2, for: 20s }] }
seeds: 3

thresholds:
  - metric: 'apiserver_request_duration_seconds{verb="PUT",resource="leases"}'
    expect: p99 < 1s
    where: { member: healthy }
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: max < 5s
    where: { topology: external, member: [healthy, crashed] }
  # A third of the kubelets use the failed member's API server.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: max > 10s
    where: { topology: stacked, member: crashed }

quick:
  set:
    horizon: 40s
    kubernetes.nodeGroups.worker.count: 15
    kubernetes.objects.base.copies: 3
    kubernetes.load.churn.churn: { pods: 0.3/s, replicas: 1, lifetime: 30s }
  sweep:
    - { name: topology, path: kubernetes.controlPlane.topology, values: [stacked] }
    - name: member
      points:
        crashed: { faults: [{ name: dead, at: 15s, kill: etcd/2, for: 15s }] }
  seeds: 1

verdict:
  good: >-
    With external etcd, a failed member has no effect. With stacked etcd, its API server fails a
    third of the nodes until they reconnect elsewhere. A slow member affects a third of the nodes if
    stacked, and a third of all calls if external.
  bad: A slow or failed member affects different clients than expected.
