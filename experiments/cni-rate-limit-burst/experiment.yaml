apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: cni-rate-limit-burst }
question: Why are pods stuck for half an hour when many start on one Cilium node?

base:
  horizon: 43m
  warmup: 2s
  cpuSpeed: reference
  etcd: { compactionAt: never, members: 1 }
  kubernetes:
    nodeGroups:
      - name: worker
        count: 1
        cpu: 16
        memory: 64GiB
        kubelet: { maxPods: 250 }
        networkPlugin: { preset: cilium, addresses: { warm: 16, batch: 16, refill: 5m } }
    load: [{ name: burst, start: 5s, create: { kind: Pod, name: step, copies: 135 } }]

sweep:
  - name: variant
    points:
      reported: {}
      fixed:
        horizon: 4m
        kubernetes.nodeGroups.worker.networkPlugin.addresses.warm: 150
seeds: 1

thresholds:
  - metric: 'wavetank_pod_startup_duration_seconds'
    expect: p50 > 792s
    where: { variant: reported }
  - metric: 'wavetank_pod_startup_duration_seconds'
    expect: max < 60m
    where: { variant: reported }
  - metric: 'wavetank_pods_started_total'
    expect: count == 135
    where: { variant: reported }
  - metric: 'wavetank_pods_started_total'
    expect: count == 135
    where: { variant: fixed }

verdict:
  good: The pods wait for addresses. A warm pool that covers the burst starts them in minutes.
  bad: The simulation no longer matches the report, or the fix no longer works.
