apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: members
  description: Latency, throughput and leader failure with 1, 3, 5 and 7 members
question: What are the costs and benefits of more members?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 12s
  warmup: 2s
  etcd:
    version: "3.6"
    members: 3
    disk: { fsync: { lognormal: { mean: 0.7ms, p99: 2ms } } }
  network: { peerRtt: 0.5ms, clientRtt: 0.5ms }
  workload:
    - name: writers
      op: put
      rate: 500/s
      target: leader
      keySize: 64
      valueSize: 1KiB
      keySpace: 10000

sweep:
  - { name: members, path: etcd.members, values: [1, 3, 5, 7] }
  - name: load
    points:
      # One closed-loop client measures latency without queueing.
      1 client: { workload.writers.clients: 1 }
      500/s: { workload.writers.rate: 500/s }
      # 64 clients measure throughput.
      64 clients: { workload.writers.clients: 64, horizon: 5s }
      # The leader is killed at 5 s and started again 5 s later.
      leader crash:
        workload.writers.rate: 100/s
        horizon: 20s
        faults: [{ name: kill, at: 5s, kill: etcd/leader, for: 5s }]
seeds: 5

thresholds:
  - metric: 'wavetank_client_request_duration_seconds{op="put"}'
    expect: p99 < 10ms
    where: { load: 500/s }
  # With a quorum, the outage is one election. Without one, it lasts until the restart.
  - metric: 'wavetank_client_requests{op="put"}'
    expect: availability > 85%
    where: { load: leader crash, members: [3, 5, 7] }
  - metric: 'wavetank_client_requests{op="put"}'
    expect: availability < 95%
    where: { load: leader crash, members: 1 }

quick:
  sweep:
    - { name: members, path: etcd.members, values: [1, 3] }
    - name: load
      points:
        500/s: { workload.writers.rate: 500/s, horizon: 4s }
        leader crash:
          workload.writers.rate: 100/s
          horizon: 12s
          faults: [{ name: kill, at: 5s, kill: etcd/leader, for: 5s }]
  seeds: 1

verdict:
  good: >-
    Going from one member to three adds one round trip per put; five and seven add little more. They
    tolerate one, two and three failures. A single member is down until it restarts.
  bad: The effect of more members differs from the expected result; see the thresholds.
