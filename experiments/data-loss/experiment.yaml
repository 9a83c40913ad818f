apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: data-loss
  description: All etcd members lose their data, with and without a snapshot
question: >-
  If etcd loses its data, what is lost, how long is recovery, and what happens to running pods?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 140s
  warmup: 10s
  seriesInterval: 5s
  etcd: { compactionAt: never, version: "3.6", members: 3, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 32GiB }
    nodeGroups: [{ name: worker, count: 20 }]
    objects:
      - { kind: Deployment, name: kept, replicas: 40 }
      - { kind: Deployment, name: deleted, replicas: 20 }
    load:
      # After the snapshot at 30 s and before the loss at 60 s.
      - name: new
        start: 40s
        create: { kind: Deployment, name: new, replicas: 20 }
      - { name: delete, start: 45s, delete: { target: deleted } }
      # After the loss.
      - name: late
        start: 90s
        create: { kind: Deployment, name: late, replicas: 20 }
      - { name: writes, start: 10s, stop: 60s, requests: { verb: create, resource: configmaps, rate: 5/s } }
  # Assumed restore speed: 100 MB per second for each member's files.
  faults: [{ name: restore, at: 60s, restoreSnapshot: etcd/all, age: 30s, speed: 100MB/s }]

sweep:
  - name: case
    points:
      no backup: { faults: [{ name: restore, at: 60s, kill: etcd/all, loseData: true, for: 2s }] }
      no backup, API servers restarted:
        faults:
          - { name: restore, at: 60s, kill: etcd/all, loseData: true, for: 2s }
          - { name: servers, at: 64s, restart: kube-apiserver/all }
      snapshot of 30 s: {}
      snapshot of 30 s, nothing restarted: { faults.restore.restarts: none }
      snapshot of 30 s, revision bumped: { faults.restore.bumpRevision: 1000000000 }
      # Data loss by snapshot age.
      snapshot of 10 s, revision bumped:
        faults.restore.bumpRevision: 1000000000
        faults.restore.age: 10s
      snapshot of 50 s, revision bumped:
        faults.restore.bumpRevision: 1000000000
        faults.restore.age: 50s
      # Recovery time by size, speed and node count.
      0.5 GB: { faults.restore.bumpRevision: 1000000000, 'etcd.preload': { keys: 50000, valueSize: 10KB } }
      2 GB: { faults.restore.bumpRevision: 1000000000, 'etcd.preload': { keys: 200000, valueSize: 10KB } }
      2 GB at 400 MB/s:
        faults.restore.bumpRevision: 1000000000
        faults.restore.speed: 400MB/s
        etcd.disk.bandwidth: 400MB/s
        'etcd.preload': { keys: 200000, valueSize: 10KB }
      200 nodes: { faults.restore.bumpRevision: 1000000000, kubernetes.nodeGroups.worker.count: 200 }
      # A snapshot every N minutes, one write per second, and the loss just before the next
      # snapshot.
      every 2 min: &saved
        horizon: 640s
        etcd.members: 1
        kubernetes.nodeGroups.worker.count: 1
        kubernetes.objects: []
        kubernetes.load:
          - { name: writes, start: 10s, stop: 595s, requests: { verb: create, resource: configmaps, rate: 1/s } }
        faults:
          - { name: save, at: 120s, every: 120s, times: 4, snapshotSave: etcd/0 }
          - &restore { name: restore, at: 595s, restoreSnapshot: etcd/all, speed: 100MB/s, bumpRevision: 1000000000 }
      every 5 min:
        <<: *saved
        faults: [{ name: save, at: 300s, snapshotSave: etcd/0 }, *restore]
      every 10 min:
        <<: *saved
        faults: [{ name: save, at: 10s, snapshotSave: etcd/0 }, *restore]
seeds: 3

claims:
  - name: loses
    claim: Without a backup the loss of etcd's data loses the cluster.
    verdict: 'true'
  - name: rpo
    claim: With a snapshot every N minutes at most N minutes of work are lost.
    verdict: true only if
    condition: >-
      deletions count as work too: pods deleted since the snapshot start again, and pods created
      since then stop
  - name: goes-on
    claim: After a restore, the cluster works normally once the API responds.
    verdict: true only if
    condition: >-
      the revision is bumped; otherwise kubelets miss new pods until the old revision is reached
  - name: rto
    claim: A restore brings the control plane back in less than half a minute.
    verdict: undecided
    condition: >-
      because it depends on database size and restore speed (an input), plus start-up time,
      in which etcd reads the database from its disk

# The number of ConfigMaps is random (5 per second for 50 s). The other keys are fixed.
thresholds:
  - metric: wavetank_etcd_keys_lost_total
    expect: count > 400
    claim: loses
    shows: keys lost without a backup (all)
    where: { case: [no backup, 'no backup, API servers restarted'] }
  - metric: wavetank_pods_started_total
    expect: count == 0
    window: 80s..140s
    claim: loses
    shows: pods that start afterwards
    where: { case: [no backup, 'no backup, API servers restarted'] }
  - metric: 'wavetank_pods_serving{app="kept"}'
    expect: min == 40
    claim: loses
    shows: pods (of 40) that keep serving
    where: { case: [no backup, 'no backup, API servers restarted'] }
  - metric: wavetank_etcd_keys_lost_total
    expect: count < 60
    claim: rpo
    shows: keys lost with a 10 s old snapshot
    where: { case: 'snapshot of 10 s, revision bumped' }
  - metric: wavetank_etcd_keys_lost_total
    expect: count > 200
    claim: rpo
    shows: keys lost with a 30 to 50 s old snapshot
    where: { case: ['snapshot of 30 s, revision bumped', 'snapshot of 50 s, revision bumped'] }
  - metric: wavetank_etcd_keys_lost_total
    expect: count > 90
    claim: rpo
    shows: keys lost at one write per second, just before the next snapshot, taken every 2 min
    where: { case: every 2 min }
  - metric: wavetank_etcd_keys_lost_total
    expect: count > 250
    claim: rpo
    shows: keys lost with a snapshot every 5 min
    where: { case: every 5 min }
  - metric: wavetank_etcd_keys_lost_total
    expect: count > 500
    claim: rpo
    shows: keys lost with a snapshot every 10 min
    where: { case: every 10 min }
  - metric: 'wavetank_pods_serving{app="deleted"}'
    expect: min == 20
    window: 110s..140s
    claim: rpo
    shows: pods that serve again, of 20 deleted since the snapshot
    where: { case: ['snapshot of 30 s, revision bumped', 'snapshot of 50 s, revision bumped'] }
  - metric: 'wavetank_pods_serving{app="new"}'
    expect: max == 0
    window: 110s..140s
    claim: rpo
    shows: pods that still serve, of 20 created since the snapshot
    where: { case: ['snapshot of 30 s, revision bumped', 'snapshot of 50 s, revision bumped'] }
  - metric: wavetank_pods_started_total
    expect: count >= 20
    window: 90s..140s
    claim: goes-on
    shows: pods that start, of 20 requested after the restore, revision bumped
    where: { case: ['snapshot of 30 s, revision bumped', 200 nodes] }
  - metric: wavetank_pods_started_total
    expect: count == 0
    window: 90s..140s
    claim: goes-on
    shows: pods that start if the revision is not bumped, with or without a control-plane restart
    where: { case: [snapshot of 30 s, 'snapshot of 30 s, nothing restarted'] }
  - metric: wavetank_restore_duration_seconds
    expect: max < 10s
    claim: rto
    shows: time until an API server is ready, 5 MB, 20 and 200 nodes
    where: { case: ['snapshot of 30 s, revision bumped', 200 nodes] }
  - metric: wavetank_restore_duration_seconds
    expect: max < 16s
    claim: rto
    shows: time until an API server is ready, 2 GB at 400 MB/s
    where: { case: 2 GB at 400 MB/s }
  - metric: wavetank_restore_duration_seconds
    expect: max > 22s
    claim: rto
    shows: time until an API server is ready, 2 GB at 100 MB/s
    where: { case: 2 GB }

quick:
  set:
    horizon: 50s
    kubernetes.nodeGroups.worker.count: 4
    kubernetes.load.new.start: 14s
    kubernetes.load.delete.start: 15s
    kubernetes.load.late.start: 34s
    kubernetes.load.writes.stop: 20s
  sweep:
    - name: case
      points:
        'snapshot of 8 s, revision bumped':
          faults: [{ name: restore, at: 20s, restoreSnapshot: etcd/all, age: 8s, speed: 100MB/s, bumpRevision: 1000000000 }]
  seeds: 1

verdict:
  good: >-
    Without a backup, everything is lost except the running pods, which are no longer managed. A
    snapshot rolls the cluster back: newer pods stop, deleted pods run again, and new pods start
    only if the revision was bumped.
  bad: The data loss or the recovery differs from the expected result.
