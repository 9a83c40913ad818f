apiVersion: wavetank/v1alpha1
kind: Experiment
metadata: { name: operator-cache-oom }
question: Why is a small operator OOM-killed when the cluster gains pods?

base:
  expectsFailure: true
  horizon: 10s
  warmup: 0s
  cpuSpeed: reference
  etcd: { compactionAt: never, members: 1 }
  kubernetes:
    nodeGroups: [{ name: worker, count: 80, cpu: 16, memory: 64GiB }]
    objects: [{ kind: ReplicaSet, name: jobs, replicas: 8209, template: { size: 6.5KB } }]
    agents:
      - { name: external-dns, kind: deployment, lists: [pods, services, nodes], memoryLimit: 256MiB }

sweep:
  - name: variant
    points:
      reported: {}
      fixed:
        kubernetes.agents.external-dns.memoryLimit: 512MiB
seeds: 1

thresholds:
  - metric: 'wavetank_memory_oom_kills_total'
    expect: count >= 1
    where: { variant: reported }
  - metric: 'wavetank_memory_oom_kills_total'
    expect: count == 0
    where: { variant: fixed }
  - metric: 'wavetank_memory_resident_bytes{process="agent/external-dns/0"}'
    expect: max > 191MiB
    where: { variant: fixed }
  - metric: 'wavetank_memory_resident_bytes{process="agent/external-dns/0"}'
    expect: max < 435MiB
    where: { variant: fixed }

verdict:
  good: The pod cache exceeds the limit. A limit that follows the pod count fixes it.
  bad: The simulation no longer matches the report, or the fix no longer works.
