apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: etcd-full
  description: etcd at its quota or on a full disk under a control plane, and how operators recover
question: What stops when etcd runs out of space, and how does it recover?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 160s
  warmup: 20s
  seriesInterval: 5s
  etcd: { compactionAt: never, version: "3.6", members: 3, extraArgs: { quota-backend-bytes: "2147483648" } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 8, memory: 32GiB }
    nodeGroups: [{ name: worker, count: 10 }]
    objects: [{ kind: Deployment, name: base, copies: 5, replicas: 10 }]
    # A one-pod Deployment is created every 2 s and deleted after 20 s.
    load: [{ name: churn, churn: { pods: 0.5/s, replicas: 1, lifetime: 20s } }]
  faults: []

sweep:
  - name: case
    points:
      # One object was overwritten repeatedly, leaving 2 GiB of old revisions.
      nothing done:
        faults: [{ name: full, at: 40s, fillQuota: 100%, superseded: true }]
      compacted and disarmed:
        faults:
          - { name: full, at: 40s, fillQuota: 100%, superseded: true }
          - { name: compact, at: 70s, compact: 0 }
          - { name: disarm, at: 115s, disarm: true }
      compacted and defragmented:
        faults:
          - { name: full, at: 40s, fillQuota: 100%, superseded: true }
          - { name: compact, at: 70s, compact: 0 }
          - { name: defrag-1, at: 80s, defrag: etcd/1 }
          - { name: defrag-2, at: 90s, defrag: etcd/2 }
          - { name: defrag-0, at: 100s, defrag: etcd/0 }
      'compacted, defragmented, disarmed':
        faults:
          - { name: full, at: 40s, fillQuota: 100%, superseded: true }
          - { name: compact, at: 70s, compact: 0 }
          - { name: defrag-1, at: 80s, defrag: etcd/1 }
          - { name: defrag-2, at: 90s, defrag: etcd/2 }
          - { name: defrag-0, at: 100s, defrag: etcd/0 }
          - { name: disarm, at: 115s, disarm: true }
      # The impact of defragmenting 2 GiB in a healthy cluster.
      defragment a follower:
        etcd.disk: &fast { fsync: &ssd { lognormal: { p50: 0.5ms, p99: 2ms } }, bandwidth: 2GB/s }
        faults:
          - { name: large, at: 30s, fillQuota: 90%, superseded: true }
          - { name: place, at: 35s, moveLeader: etcd/0 }
          - { name: full, at: 60s, defrag: etcd/1 }
      defragment the leader:
        etcd.disk: *fast
        faults: &leader
          - { name: large, at: 30s, fillQuota: 90%, superseded: true }
          - { name: place, at: 35s, moveLeader: etcd/0 }
          - { name: full, at: 60s, defrag: etcd/0 }
      defragment the leader, slow disk:
        etcd.disk: { fsync: *ssd, bandwidth: 125MiB/s }
        faults: *leader
      # Causes, with a quota of 32 or 64 MiB so that it fills quickly.
      fifty ConfigMaps rewritten:
        etcd.extraArgs.quota-backend-bytes: "67108864"
        kubernetes.objects:
          - { kind: Deployment, name: base, copies: 5, replicas: 10 }
          - { kind: ConfigMap, name: status, copies: 50, size: 200KB }
        kubernetes.load:
          - { name: churn, churn: { pods: 0.5/s, replicas: 1, lifetime: 20s } }
          - name: cause
            stop: 60s
            requests: { verb: update, resource: configmaps, rate: 10/s }
        faults:
          - { name: compact, at: 70s, compact: 0 }
          - { name: defrag-1, at: 80s, defrag: etcd/1 }
          - { name: defrag-2, at: 90s, defrag: etcd/2 }
          - { name: defrag-0, at: 100s, defrag: etcd/0 }
          - { name: disarm, at: 115s, disarm: true }
      many ConfigMaps:
        etcd.extraArgs.quota-backend-bytes: "67108864"
        kubernetes.load:
          - { name: churn, churn: { pods: 0.5/s, replicas: 1, lifetime: 20s } }
          - name: cause
            stop: 60s
            requests: { verb: create, resource: configmaps, rate: 10/s, size: 200KB }
        faults:
          - { name: compact, at: 70s, compact: 0 }
          - { name: defrag-1, at: 80s, defrag: etcd/1 }
          - { name: defrag-2, at: 90s, defrag: etcd/2 }
          - { name: defrag-0, at: 100s, defrag: etcd/0 }
          - { name: disarm, at: 115s, disarm: true }
      events:
        etcd.extraArgs.quota-backend-bytes: "33554432"
        faults:
          - { name: full, at: 20s, eventStorm: nodes/worker, eventRate: 500/s, about: 10000 }
      events in an etcd of their own:
        etcd.extraArgs.quota-backend-bytes: "33554432"
        kubernetes.kubeAPIServer.eventsEtcd: true
        faults:
          - { name: full, at: 20s, eventStorm: nodes/worker, eventRate: 500/s, about: 10000 }
      # The disk is full, not the quota. The process exits; at 71 s an operator frees space and
      # starts it.
      disk full:
        faults:
          - { name: full, at: 40s, for: 30s, fullDisk: etcd/all }
          - { name: start, at: 71s, restart: etcd/all }
      disk of one member full:
        faults:
          - { name: full, at: 40s, for: 30s, fullDisk: etcd/2 }
          - { name: start, at: 71s, restart: etcd/2 }
seeds: 3

claims:
  - name: heals
    claim: A cluster whose etcd is out of space cannot heal itself.
    verdict: 'true'
  - name: compaction
    claim: Compaction frees space in a full etcd.
    verdict: 'false'
  - name: defrag
    claim: A defragmentation stops the cluster.
    verdict: true only if
    condition: it outlasts the 10 s in which the controllers must renew their leases

thresholds:
  # A Deployment is requested every 2 s. These are the ones that get created.
  - metric: 'wavetank_load_requests{load="churn",outcome="201"}'
    expect: count == 0
    window: 130s..160s
    claim: heals
    shows: >-
      Deployments created 90 to 120 s after the quota was reached, with no or partial recovery steps
    where: { case: [nothing done, compacted and disarmed, compacted and defragmented, events] }
  - metric: 'wavetank_load_requests{load="churn",outcome="201"}'
    expect: rate > 0.45/s
    window: 130s..160s
    claim: heals
    shows: Deployment creation rate after compaction, defragmentation and disarming
    where: { case: ['compacted, defragmented, disarmed', fifty ConfigMaps rewritten] }
  - metric: 'wavetank_load_requests{load="churn",outcome="201"}'
    expect: rate > 0.45/s
    window: 130s..160s
    where:
      case:
        - defragment a follower
        - defragment the leader
        - defragment the leader, slow disk
        - events in an etcd of their own
        - disk full
        - disk of one member full
  # Live objects cannot be freed, so the store is full again within half a minute.
  - metric: 'wavetank_load_requests{load="churn",outcome="201"}'
    expect: count == 0
    window: 145s..160s
    where: { case: many ConfigMaps }
  # During the alarm, objects can be deleted but not created.
  - metric: 'wavetank_load_requests{load="churn",outcome="200"}'
    expect: rate > 0.45/s
    window: 41s..60s
    where: { case: nothing done }
  - metric: 'wavetank_load_requests{load="churn",outcome="201"}'
    expect: count == 0
    window: 41s..60s
    where: { case: nothing done }
  # Database file size.
  - metric: etcd_mvcc_db_total_size_in_bytes
    expect: min > 2GB
    window: 130s..160s
    claim: compaction
    shows: smallest database file after compaction
    where: { case: compacted and disarmed }
  - metric: etcd_mvcc_db_total_size_in_bytes
    expect: max < 100MB
    window: 130s..160s
    claim: compaction
    shows: largest database file after compaction and defragmentation
    where: { case: ['compacted, defragmented, disarmed', compacted and defragmented] }
  # Components that stop.
  - metric: wavetank_leader_election_lost_total
    expect: count > 0
    where:
      case:
        - nothing done
        - compacted and disarmed
        - compacted and defragmented
        - 'compacted, defragmented, disarmed'
        - many ConfigMaps
        - events
        - disk full
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    where:
      case:
        - defragment a follower
        - defragment the leader
        - events in an etcd of their own
        - disk of one member full
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    where: { case: [nothing done, compacted and disarmed, compacted and defragmented, events, disk full] }
  # etcd grants no leases, so events cannot be written either.
  - metric: etcd_debugging_lease_granted_total
    expect: count == 0
    window: 45s..70s
    where: { case: [nothing done, disk full] }
  - metric: etcd_debugging_lease_granted_total
    expect: count > 0
    window: 60s..100s
    where: { case: [defragment a follower, defragment the leader] }
  # Defragmentation blocks its member.
  - metric: 'apiserver_request_duration_seconds{verb="PUT",resource="leases"}'
    expect: max > 2s
    window: 60s..80s
    where: { case: [defragment a follower, defragment the leader] }
  - metric: 'apiserver_request_duration_seconds{verb="PUT",resource="leases"}'
    expect: p50 < 20ms
    window: 60s..80s
    where: { case: [defragment a follower, defragment the leader] }
  - metric: wavetank_kubelet_lease_failures_total
    expect: count < 30
    claim: defrag
    shows: failed node heartbeats while 1.9 GB are defragmented on a disk of 2 GB/s
    where: { case: [defragment a follower, defragment the leader] }
  - metric: etcd_disk_backend_defrag_duration_seconds
    expect: max < 10s
    claim: defrag
    shows: time for which the member is blocked on that disk
    where: { case: [defragment a follower, defragment the leader] }
  - metric: etcd_disk_backend_defrag_duration_seconds
    expect: max > 10s
    claim: defrag
    shows: time for which the member is blocked on a disk of 125 MiB/s
    where: { case: 'defragment the leader, slow disk' }

quick:
  set: { horizon: 90s, kubernetes.nodeGroups.worker.count: 2, kubernetes.objects.base.copies: 1 }
  sweep:
    - name: case
      points:
        'compacted, defragmented, disarmed early':
          faults:
            - { name: full, at: 22s, fillQuota: 100%, superseded: true }
            - { name: compact, at: 45s, compact: 0 }
            - { name: defrag, at: 50s, defrag: etcd/all }
            - { name: disarm, at: 60s, disarm: true }
  seeds: 1

verdict:
  good: >-
    At its quota, etcd accepts only deletions. Ten seconds later all leaders are lost, so no
    controller can clean up or mark nodes. Recovery needs compaction, defragmentation and disarming,
    in this order. If live objects fill the store, the recovery does not last.
  bad: Running out of space, or recovering, differs from the expected result.
