apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: etcd-memory-large-values }
question: Why does etcd run out of memory with a small database?

base:
  expectsFailure: true
  horizon: 3m
  warmup: 1s
  cpuSpeed: reference
  etcd:
    version: "3.4"
    members: 3
    memoryLimit: 1GiB
    extraArgs: { quota-backend-bytes: "268435456" }
  workload: [{ name: rewrite, op: put, rate: 5/s, arrivals: constant, valueSize: 1MiB, keySpace: 1 }]
  faults: [{ name: trim, at: 20s, every: 20s, compact: 1 }]

sweep:
  - name: variant
    points:
      reported: {}
      fixed:
        workload.rewrite.valueSize: 32KiB
seeds: 1

thresholds:
  - metric: 'wavetank_memory_oom_kills_total'
    expect: count >= 1
    where: { variant: reported }
  - metric: 'wavetank_memory_oom_kills_total'
    expect: count == 0
    where: { variant: fixed }

verdict:
  good: The Raft log of large values fills the memory. Small values fit.
  bad: The simulation no longer matches the report, or the fix no longer works.
