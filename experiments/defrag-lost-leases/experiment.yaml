apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: defrag-lost-leases }
question: Why do controllers restart during a rolling defragmentation of etcd?

base:
  expectsFailure: true
  horizon: 100s
  warmup: 2s
  cpuSpeed: reference
  etcd:
    compactionAt: never
    version: "3.5"
    members: 3
    extraArgs: { quota-backend-bytes: "8589934592" }
    disk: { fsync: { profile: gp3 }, assumedStalls: false }
    preload: { keys: 207000, keySize: 64, valueSize: 10KB }
  kubernetes:
    controlPlane: { replicas: 3, topology: external }
    nodeGroups: [{ name: worker, count: 1 }]
  faults:
    - { name: first, at: 10s, defrag: etcd/2 }
    - { name: second, at: 36s, defrag: etcd/1 }
    - { name: leader, at: 62s, defrag: etcd/0 }

sweep:
  - name: variant
    points:
      reported: {}
      fixed:
        kubernetes.kubeScheduler.extraArgs: &long
          leader-elect-lease-duration: 120s
          leader-elect-renew-deadline: 100s
          leader-elect-retry-period: 10s
        kubernetes.kubeControllerManager.extraArgs: *long
seeds: 1

thresholds:
  - metric: 'wavetank_leader_election_lost_total'
    expect: count >= 1
    where: { variant: reported }
  - metric: 'etcd_disk_backend_defrag_duration_seconds'
    expect: mean > 12.1s
    where: { variant: reported }
  - metric: 'etcd_disk_backend_defrag_duration_seconds'
    expect: mean < 27.5s
    where: { variant: reported }
  - metric: 'wavetank_leader_election_lost_total'
    expect: count == 0
    where: { variant: fixed }

verdict:
  good: A defragmentation outlasts the renew deadline. Longer leases survive it.
  bad: The simulation no longer matches the report, or the fix no longer works.
