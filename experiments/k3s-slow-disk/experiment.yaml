apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: k3s-slow-disk }
question: Why does a whole k3s server exit when its disk stalls?

base:
  expectsFailure: true
  horizon: 60s
  warmup: 2s
  cpuSpeed: reference
  etcd: { compactionAt: never, version: "3.4", members: 3, disk: { bandwidth: unlimited } }
  kubernetes:
    version: "1.28"
    controlPlane: { distribution: k3s, replicas: 3 }
    nodeGroups: [{ name: worker, count: 1 }]
  faults: [{ name: stall, at: 10s, stallDisk: etcd/0, for: 12.5s }]

sweep:
  - name: variant
    points:
      reported: {}
      fixed:
        kubernetes.kubeScheduler.extraArgs: &long
          leader-elect-lease-duration: 45s
          leader-elect-renew-deadline: 30s
          leader-elect-retry-period: 2s
        kubernetes.kubeControllerManager.extraArgs: *long
seeds: 1

thresholds:
  - metric: 'wavetank_leader_election_lost_total'
    expect: count >= 1
    where: { variant: reported }
  - metric: 'wavetank_memory_resident_bytes{process="etcd/0"}'
    expect: min < 1MB
    where: { variant: reported }
  - metric: 'wavetank_leader_election_lost_total'
    expect: count == 0
    where: { variant: fixed }
  - metric: 'wavetank_memory_resident_bytes{process="etcd/0"}'
    expect: min > 1MB
    where: { variant: fixed }

verdict:
  good: A lost lease takes etcd and the API server down too. Longer leases survive a stall below 30 s.
  bad: The simulation no longer matches the report, or the fix no longer works.
