apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: control-plane-neighbours
  description: User pods on control-plane hosts, by the resource that they use
question: >-
  How do workloads on control-plane hosts affect etcd and the API servers, for each resource?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 44s
  warmup: 4s
  seriesInterval: 5s
  hosts:
    - &machine
      name: control-plane/0
      cores: 4
      memory: 16GiB
      disks:
        - { name: etcd, fsync: { lognormal: { p50: 0.5ms, p99: 2ms } }, queueDepth: 1 }
        - { name: pods, fsync: { lognormal: { p50: 0.5ms, p99: 2ms } }, queueDepth: 1 }
    - { <<: *machine, name: control-plane/1 }
    - { <<: *machine, name: control-plane/2 }
  etcd: { compactionAt: never, version: "3.6", members: 3, disk: { use: etcd } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 4, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 6, zones: [a, b, c] }]
    objects: [{ kind: Deployment, name: base, copies: 3, replicas: 10 }]
    load:
      - { name: churn, churn: { pods: 1/s, replicas: 1, lifetime: 10s } }
      - name: writes
        user: system:serviceaccount:ci:deployer
        client: { count: 1 }
        requests: { verb: create, resource: configmaps, rate: 20/s }
  # On all three hosts, as the scheduler could place them without a taint.
  faults:
    - &pods { name: pods0, at: 0s, noisyNeighbour: control-plane/0, cores: 8, weight: 2 }
    - { <<: *pods, name: pods1, noisyNeighbour: control-plane/1 }
    - { <<: *pods, name: pods2, noisyNeighbour: control-plane/2 }

sweep:
  - name: pods
    points:
      none (tainted): { faults: [] }
      # 8 threads on 4 cores, by cgroup weight. etcd has weight 100 (requests of 100m).
      'CPU, no requests': {}
      'CPU, requests of 1 core': { faults.pods0.weight: 1000, faults.pods1.weight: 1000, faults.pods2.weight: 1000 }
      'CPU, requests of 3 cores': { faults.pods0.weight: 3000, faults.pods1.weight: 3000, faults.pods2.weight: 3000 }
      # 12 of 16 GiB; and 17 GiB, repeatedly.
      memory that fits:
        faults:
          - &fits { name: pods0, at: 0s, noisyNeighbour: control-plane/0, memory: 12GiB }
          - { <<: *fits, name: pods1, noisyNeighbour: control-plane/1 }
          - { <<: *fits, name: pods2, noisyNeighbour: control-plane/2 }
      memory beyond what there is:
        faults:
          - &over { name: pods0, at: 0s, for: 5s, every: 10s, noisyNeighbour: control-plane/0, memory: 17GiB }
          - { <<: *over, name: pods1, noisyNeighbour: control-plane/1 }
          - { <<: *over, name: pods2, noisyNeighbour: control-plane/2 }
      # The disk handles about 1,600 serial syncs per second.
      'disk of etcd, 200 syncs/s':
        faults:
          - &light { name: pods0, at: 0s, noisyNeighbour: control-plane/0, disk: etcd, fsyncRate: 200/s }
          - { <<: *light, name: pods1, noisyNeighbour: control-plane/1 }
          - { <<: *light, name: pods2, noisyNeighbour: control-plane/2 }
      'disk of etcd, 2000 syncs/s':
        faults:
          - &heavy { name: pods0, at: 0s, noisyNeighbour: control-plane/0, disk: etcd, fsyncRate: 2000/s }
          - { <<: *heavy, name: pods1, noisyNeighbour: control-plane/1 }
          - { <<: *heavy, name: pods2, noisyNeighbour: control-plane/2 }
      'another disk, 2000 syncs/s':
        faults:
          - &apart { name: pods0, at: 0s, noisyNeighbour: control-plane/0, disk: pods, fsyncRate: 2000/s }
          - { <<: *apart, name: pods1, noisyNeighbour: control-plane/1 }
          - { <<: *apart, name: pods2, noisyNeighbour: control-plane/2 }
      # The same with 300 writes per second instead of 20.
      'none (tainted), 300/s': { faults: [], kubernetes.load.writes.requests.rate: 300/s }
      'CPU, requests of 3 cores, 300/s':
        faults.pods0.weight: 3000
        faults.pods1.weight: 3000
        faults.pods2.weight: 3000
        kubernetes.load.writes.requests.rate: 300/s
seeds: 20

claims:
  - name: cpu
    claim: Application pods on control-plane machines starve etcd and the API server of CPU.
    verdict: true only if
    condition: >-
      they request CPU: shares follow requests, and kubeadm gives etcd 100m and an API server 250m;
      pods without requests get only idle CPU
  - name: memory
    claim: Application pods on control-plane machines get etcd and the API server killed for lack of memory.
    verdict: 'false'
    condition: >-
      because the kernel kills the application pods first: static pods are node-critical
      (oom_score_adj -997); the effect of less page cache on etcd is not modelled
  - name: disk
    claim: Application pods on control-plane machines slow etcd down by writing to its disk.
    verdict: true only if
    condition: they sync at nearly the disk's maximum rate; 200 syncs per second have little effect
  - name: own-disk
    claim: A dedicated disk protects etcd from the writes of pods.
    verdict: 'true'
  - name: taint
    claim: The control-plane taint prevents all of these problems.
    verdict: 'true'

thresholds:
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean < 5ms
    claim: taint
    shows: mean write latency without neighbours
    where: { pods: [none (tainted), 'none (tainted), 300/s'] }
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean < 5ms
    claim: cpu
    shows: mean write latency next to pods without requests
    where: { pods: 'CPU, no requests' }
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean > 5ms
    claim: cpu
    shows: mean write latency next to pods that request 1 of 4 cores, 20 writes/s
    where: { pods: 'CPU, requests of 1 core' }
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean > 15ms
    claim: cpu
    shows: mean write latency next to pods that request 3 of 4 cores, 20 writes/s
    where: { pods: 'CPU, requests of 3 cores' }
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean > 100ms
    claim: cpu
    shows: mean write latency next to pods that request 3 of 4 cores, 300 writes/s
    where: { pods: 'CPU, requests of 3 cores, 300/s' }
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    claim: cpu
    shows: leaders lost
    where: { pods: ['CPU, no requests', 'CPU, requests of 1 core', 'CPU, requests of 3 cores'] }
  - metric: wavetank_memory_oom_kills_total
    expect: count > 0
    claim: memory
    shows: processes killed when memory runs out
    where: { pods: memory beyond what there is }
  - metric: 'wavetank_load_requests{load="writes"}'
    expect: availability > 99.99%
    claim: memory
    shows: write availability during that time
    where: { pods: [memory that fits, memory beyond what there is] }
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean < 5ms
    claim: memory
    shows: mean write latency
    where: { pods: [memory that fits, memory beyond what there is] }
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean < 5ms
    claim: disk
    shows: mean write latency with 200 syncs/s on etcd's disk
    where: { pods: 'disk of etcd, 200 syncs/s' }
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean > 20ms
    claim: disk
    shows: mean write latency with 2,000 syncs/s on etcd's disk
    where: { pods: 'disk of etcd, 2000 syncs/s' }
  - metric: 'apiserver_request_duration_seconds{resource="configmaps",verb="POST"}'
    expect: mean < 5ms
    claim: own-disk
    shows: mean write latency with 2,000 syncs/s on another disk
    where: { pods: 'another disk, 2000 syncs/s' }
  - metric: 'wavetank_load_requests{load="writes"}'
    expect: availability > 99.99%

quick:
  set: { horizon: 12s, kubernetes.nodeGroups.worker.count: 2, kubernetes.objects.base.copies: 1 }
  sweep:
    - name: pods
      points:
        'CPU, requests of 3 cores': { faults.pods0.weight: 3000, faults.pods1.weight: 3000, faults.pods2.weight: 3000 }
        memory beyond what there is:
          faults: [{ name: pods0, at: 0s, for: 5s, every: 10s, noisyNeighbour: control-plane/0, memory: 17GiB }]
  seeds: 1

verdict:
  good: >-
    CPU is shared by requests, the disk by arrival order, and memory by criticality. Pods that
    request most of the CPU or sync etcd's disk slow every write. Other pods have no visible effect.
  bad: The impact of neighbours differs from the expected result.
