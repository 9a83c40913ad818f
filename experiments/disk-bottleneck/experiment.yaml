apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: disk-bottleneck
  description: etcd's disks slow down for 120 s under a full control plane
question: How does etcd's disk affect the API, leader election and the nodes?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 270s
  warmup: 10s
  seriesInterval: 5s
  etcd: { compactionAt: never, version: "3.6", members: 3, disk: { fsync: { profile: nvme-plp } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 8, memory: 32GiB }
    nodeGroups: [{ name: worker, count: 10, zones: [a, b, c] }]
    objects: [{ kind: Deployment, name: base, copies: 3, replicas: 10 }]
    load:
      - { name: churn, churn: { pods: 0.5/s, replicas: 1, lifetime: 30s } }
  # From 20 to 140 s, all members use a slower disk.
  faults: [{ name: disk, at: 20s, for: 120s, slowDisk: etcd/all, fsync: 1ms }]

sweep:
  - name: disk
    points:
      NVMe: { 'faults.disk.fsync': { profile: nvme-plp } }
      gp3: { 'faults.disk.fsync': { profile: gp3 } }
      Azure Premium: { 'faults.disk.fsync': { profile: azure-premium } }
      HDD: { 'faults.disk.fsync': { profile: hdd } }
      100 ms: { 'faults.disk.fsync': 100ms }
      500 ms: { 'faults.disk.fsync': 500ms }
      1 s: { 'faults.disk.fsync': 1s }
      4 s: { 'faults.disk.fsync': 4s }
      nothing: { faults: [{ name: disk, at: 20s, for: 120s, stallDisk: etcd/all }] }
seeds: 8

claims:
  - name: disk
    claim: The disk of etcd is the bottleneck of Kubernetes.
    verdict: true only if
    condition: >-
      an fsync takes 20 ms or more, as on a hard disk; NVMe and cloud volumes make no difference

thresholds:
  # Flash and cloud volumes add a few ms to requests and nothing to pod start-up.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: mean < 1.52s
    window: during(disk)
    claim: disk
    shows: mean pod start-up on NVMe and cloud volumes
    where: { disk: [NVMe, gp3, Azure Premium] }
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: mean > 1.52s
    window: during(disk)
    claim: disk
    shows: mean pod start-up on a hard disk or slower
    where: { disk: [HDD, 100 ms, 500 ms, 1 s] }
  - metric: 'apiserver_request_duration_seconds{verb="PUT",resource="leases"}'
    expect: mean < 15ms
    window: during(disk)
    where: { disk: [NVMe, gp3, Azure Premium] }
  - metric: 'apiserver_request_duration_seconds{verb="PUT",resource="leases"}'
    expect: mean > 40ms
    window: during(disk)
    where: { disk: [HDD, 100 ms, 500 ms, 1 s, 4 s, nothing] }
  - metric: 'apiserver_request_duration_seconds{verb="GET",resource="pods",scope="resource"}'
    expect: mean < 15ms
    window: during(disk)
    where: { disk: [NVMe, gp3, Azure Premium] }
  - metric: 'apiserver_request_duration_seconds{verb="GET",resource="pods",scope="resource"}'
    expect: mean > 30ms
    window: during(disk)
    where: { disk: [HDD, 100 ms, 500 ms, 1 s] }
  # Errors: Deployments created (one is requested every 2 s), and failed heartbeats.
  - metric: 'wavetank_load_requests{load="churn",outcome="201"}'
    expect: rate > 0.49/s
    window: during(disk)
    where: { disk: [NVMe, gp3, Azure Premium, HDD, 100 ms] }
  - metric: 'wavetank_load_requests{load="churn",outcome="201"}'
    expect: count > 20
    window: during(disk)
    where: { disk: [500 ms, 1 s] }
  - metric: 'wavetank_load_requests{load="churn",outcome="201"}'
    expect: count < 5
    window: during(disk)
    where: { disk: [4 s, nothing] }
  - metric: wavetank_kubelet_lease_failures_total
    expect: count == 0
    window: during(disk)
    where: { disk: [NVMe, gp3, Azure Premium, HDD, 100 ms] }
  # At 500 ms, failures depend on the seed.
  - metric: wavetank_kubelet_lease_failures_total
    expect: count > 0
    window: during(disk)
    where: { disk: [1 s, 4 s, nothing] }
  # /livez reads from etcd with a 2 s timeout.
  - metric: wavetank_probe_kills_total
    expect: count == 0
    window: during(disk)
    claim: disk
    shows: API servers killed by their probes, with fsync up to 100 ms
    where: { disk: [NVMe, gp3, Azure Premium, HDD, 100 ms] }
  - metric: wavetank_probe_kills_total
    expect: count > 0
    window: during(disk)
    claim: disk
    shows: API servers killed by their probes in 120 s, with fsync of 500 ms or more
    where: { disk: [500 ms, 1 s, 4 s, nothing] }
  # Leaders exit if they cannot renew for 10 s. At 500 ms and 1 s, this depends on the seed.
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    window: during(disk)
    claim: disk
    shows: scheduler and controller manager leaders that exit, with fsync up to 100 ms
    where: { disk: [NVMe, gp3, Azure Premium, HDD, 100 ms] }
  - metric: wavetank_leader_election_lost_total
    expect: count > 0
    window: during(disk)
    claim: disk
    shows: scheduler and controller manager leaders that exit, with fsync of 4 s or more
    where: { disk: [4 s, nothing] }
  # What does not happen.
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    window: during(disk)
    where: { disk: [NVMe, gp3, Azure Premium, HDD, 100 ms, 4 s, nothing] }
  - metric: apiserver_flowcontrol_current_inqueue_requests
    expect: max == 0
    window: during(disk)
  - metric: etcd_server_leader_changes_seen_total
    expect: count == 0
    window: during(disk)
    where: { disk: [NVMe, gp3, Azure Premium, HDD, 100 ms, 500 ms, 1 s] }
  # The cluster recovers within 90 s after the disk does: clients back off for up to a minute.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: mean < 3s
    window: after(disk)+90s
    where: { disk: [NVMe, gp3, Azure Premium, HDD, 100 ms] }

quick:
  set: { horizon: 45s, faults.disk.for: 20s, kubernetes.nodeGroups.worker.count: 3, kubernetes.objects.base.copies: 1 }
  sweep:
    - name: disk
      points:
        'HDD, briefly': { 'faults.disk.fsync': { profile: hdd } }
        '4 s, briefly': { 'faults.disk.fsync': 4s }
  seeds: 1

verdict:
  good: >-
    True for hard disks and anything else with an fsync of tens of milliseconds. Pods start equally
    fast on NVMe and cloud volumes. The control plane fails through the API server's liveness
    probe, which reads etcd with a 2 s timeout, more often than through a lost lease.
  bad: The impact of slow disks differs from the expected result.
