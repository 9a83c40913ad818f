apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: etcd-slow-start-probe }
question: Why does a large etcd never come back after a restart?

base:
  expectsFailure: true
  horizon: 5m
  warmup: 2s
  cpuSpeed: reference
  etcd:
    compactionAt: never
    members: 1
    extraArgs: { quota-backend-bytes: "8589934592" }
    disk: { fsync: { profile: gp3 } }
    preload: { keys: 20000000, keySize: 32, valueSize: 200 }
  kubernetes:
    controlPlane: { distribution: rke2 }
    etcdPod: { startupProbe: false }
    nodeGroups: [{ name: worker, count: 1 }]
  faults: [{ name: again, at: 10s, restart: etcd/0, graceful: false }]

sweep:
  - name: variant
    points:
      reported: {}
      fixed:
        horizon: 7m
        kubernetes.etcdPod.startupProbe: { failureThreshold: 60 }
seeds: 1

thresholds:
  - metric: 'wavetank_probe_kills_total{container="etcd/0"}'
    expect: count >= 2
    window: 10s..
    where: { variant: reported }
  - metric: 'wavetank_probe_kills_total{container="etcd/0"}'
    expect: count == 0
    where: { variant: fixed }
  - metric: 'etcd_server_has_leader'
    expect: min >= 1
    window: 410s..
    where: { variant: fixed }

verdict:
  good: The liveness probe kills etcd at each start. A startup probe lets it finish.
  bad: The simulation no longer matches the report, or the fix no longer works.
