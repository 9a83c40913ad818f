apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: cni-daemon-oom }
question: Why is the Multus daemon OOM-killed when a node reboots?

base:
  expectsFailure: true
  horizon: 3m
  warmup: 2s
  cpuSpeed: reference
  etcd: { compactionAt: never, members: 1 }
  kubernetes:
    nodeGroups: [{ name: worker, count: 1, networkPlugin: { preset: multus, daemonSet: cni } }]
    objects:
      - kind: DaemonSet
        name: cni
        template:
          spec:
            containers:
              - { name: daemon, resources: { requests: { memory: 50Mi }, limits: { memory: 50Mi } } }
      - { name: app, replicas: 60 }
  faults: [{ name: reboot, at: 10s, kill: node/worker-0, for: 30s }]

sweep:
  - name: variant
    points:
      reported: {}
      fixed:
        kubernetes.nodeGroups.worker.networkPlugin.parallelRequests: 4
seeds: 1

thresholds:
  - metric: 'wavetank_memory_oom_kills_total'
    expect: count >= 1
    window: after(reboot)
    where: { variant: reported }
  - metric: 'wavetank_memory_oom_kills_total'
    expect: count == 0
    where: { variant: fixed }

verdict:
  good: The burst of sandboxes kills the daemon. A limit on parallel requests prevents that.
  bad: The simulation no longer matches the report, or the fix no longer works.
