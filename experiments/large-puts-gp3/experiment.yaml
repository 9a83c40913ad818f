apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: large-puts-gp3 }
question: Why do puts of 1 MB take seconds on a gp3 volume?

base:
  expectsFailure: true
  horizon: 50s
  warmup: 1s
  cpuSpeed: reference
  etcd:
    version: "3.4"
    members: 3
    extraArgs: { quota-backend-bytes: "68719476736" }
    disk: { fsync: { profile: gp3 } }
  workload:
    - { name: one, op: put, clients: 1, valueSize: 1MB, stop: 21s }
    - name: many
      op: put
      clients: 300
      valueSize: 1MB
      start: 25s
      stop: 40s
      deadline: 60s

sweep:
  - name: variant
    points:
      reported: {}
      fixed:
        etcd.disk.bandwidth: 500MB/s
        etcd.disk.iops: 6000/s
seeds: 1

thresholds:
  - metric: 'wavetank_client_request_duration_seconds{workload="one"}'
    expect: mean > 13.6ms
    where: { variant: reported }
  - metric: 'wavetank_client_request_duration_seconds{workload="one"}'
    expect: mean < 31ms
    where: { variant: reported }
  - metric: 'wavetank_client_request_duration_seconds{workload="many"}'
    expect: mean > 2.64s
    where: { variant: reported }
  - metric: 'wavetank_client_request_duration_seconds{workload="many"}'
    expect: mean < 6s
    where: { variant: reported }
  - metric: 'wavetank_client_request_duration_seconds{workload="many"}'
    expect: mean < 2s
    where: { variant: fixed }

verdict:
  good: The throughput limit of the volume sets the latency. Provisioned throughput lowers it.
  bad: The simulation no longer matches the report, or the fix no longer works.
