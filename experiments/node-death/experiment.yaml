apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: node-death
  description: Node and zone crashes and partitions, from the failure to a ready replacement pod
question: How long after a node crash do its pods run elsewhere, and when do they not?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 620s
  warmup: 5s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 1, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 30, zones: [a, b, c] }]
    objects:
      - { kind: Deployment, name: web, replicas: 90, service: ClusterIP, template: { cpu: 100m } }
      - { kind: StatefulSet, name: db, replicas: 3, nodes: [worker-0, worker-1, worker-3], podManagementPolicy: Parallel }
      - { kind: DaemonSet, name: agent }

sweep:
  - name: case
    points:
      # Eight machines fail, at times that cover all phases of heartbeats (10 s) and monitor passes
      # (5 s).
      nodes, 1.31:
        kubernetes.version: "1.31"
        faults: &deaths
          - { name: death-0, at: 60s, kill: node/worker-0 }
          - { name: death-1, at: 76.3s, kill: node/worker-4 }
          - { name: death-2, at: 92.6s, kill: node/worker-8 }
          - { name: death-3, at: 108.9s, kill: node/worker-9 }
          - { name: death-4, at: 125.2s, kill: node/worker-13 }
          - { name: death-5, at: 141.5s, kill: node/worker-17 }
          - { name: death-6, at: 157.8s, kill: node/worker-18 }
          - { name: death-7, at: 174.1s, kill: node/worker-22 }
      nodes, 1.35: { faults: *deaths }
      # A zone of ten nodes, six of ten, 36 of 60.
      a zone: { faults: [{ name: death, at: 60s, kill: zone/c }] }
      60 % of a zone: { faults: [{ name: death, at: 60s, kill: zone/c, part: 60% }] }
      60 % of a large zone:
        kubernetes.nodeGroups:
          - { name: worker, count: 20, zones: [a, b] }
          - { name: large, count: 60, zones: [c] }
        faults: [{ name: death, at: 60s, kill: nodes/large, part: 60% }]
      # The machines keep running, but cannot reach the API for eight minutes.
      a zone partitioned: { faults: [{ name: cut, at: 60s, partition: [[zone/c], [control-plane/0]], for: 8m }] }
      60 % of a zone partitioned:
        faults: [{ name: cut, at: 60s, partition: [[zone/c], [control-plane/0]], part: 60%, for: 8m }]
      60 % of a zone partitioned, no limits:
        kubernetes.kubeControllerManager.extraArgs: { unhealthy-zone-threshold: "1.1", node-eviction-rate: "10" }
        faults: [{ name: cut, at: 60s, partition: [[zone/c], [control-plane/0]], part: 60%, for: 8m }]
      all nodes partitioned: { faults: [{ name: cut, at: 60s, partition: [[nodes], [control-plane/0]], for: 8m }] }
      # The machine of a pod with a volume crashes. The cloud either reports it as deleted or does
      # not.
      a volume, cloud:
        kubernetes.cloudControllerManager: { routes: false }
        kubernetes.objects: &volumes
          - { kind: StorageClass, name: standard }
          - { kind: Deployment, name: web, replicas: 30, template: { cpu: 100m } }
          - { kind: StatefulSet, name: db, replicas: 3, nodes: [worker-0, worker-1, worker-3], claims: [{ name: data }] }
        faults: [{ name: death, at: 60s, kill: node/worker-0 }]
seeds: 5

claims:
  - name: five-minutes
    claim: The pods of a crashed node run elsewhere after five minutes.
    verdict: true only if
    condition: >-
      they are not in a StatefulSet, and less than 55 % of the zone failed, or all of it; the five
      minutes start when the node is NotReady
  - name: notice
    claim: Since 1.32, a failed node is detected 10 s later than before.
    verdict: 'true'
  - name: slow-zone
    claim: When a zone fails, its pods are evicted more slowly.
    verdict: true only if
    condition: >-
      55 to 99 % of a zone with more than 50 nodes failed (0.01 nodes per second); in a smaller zone
      evictions stop, and in a fully failed zone they continue at the usual 0.1
  - name: rates
    claim: Eviction rate limits protect healthy pods on nodes that only lost the network.
    verdict: 'true'
  - name: volume
    claim: A StatefulSet pod and its volume move to another node when their node crashes.
    verdict: true only if
    condition: the cloud or an operator deletes the Node; the volume is then detached 6 min later

thresholds:
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="ready"}'
    expect: mean > 340s
    claim: five-minutes
    shows: mean time from the crash to a ready replacement (1.35)
    where: { case: 'nodes, 1.35' }
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="ready"}'
    expect: max < 362s
    claim: five-minutes
    shows: longest time from the crash to a ready replacement (1.35)
    where: { case: 'nodes, 1.35' }
  - metric: 'wavetank_pods_serving{app="web"}'
    window: 600s..
    expect: max < 80
    claim: five-minutes
    shows: serving pods (of 90) 9 min after 60 % of a zone failed
    where: { case: 60 % of a zone }
  - metric: 'wavetank_pods_serving{app="db"}'
    window: 600s..
    expect: max == 2
    claim: five-minutes
    shows: serving pods of a StatefulSet of 3, 9 min after one lost its node
    where: { case: ['nodes, 1.31', 'nodes, 1.35'] }

  - metric: 'wavetank_node_outage_seconds{stage="notReady"}'
    expect: mean < 42.5s
    claim: notice
    shows: mean time from the crash to NotReady, 1.31
    where: { case: 'nodes, 1.31' }
  - metric: 'wavetank_node_outage_seconds{stage="notReady"}'
    expect: mean > 44.5s
    claim: notice
    shows: mean time from the crash to NotReady, 1.35
    where: { case: 'nodes, 1.35' }
  - metric: 'wavetank_node_outage_seconds{stage="notReady"}'
    expect: min > 38s
    where: { case: 'nodes, 1.35' }
  - metric: 'wavetank_node_outage_seconds{stage="notReady"}'
    expect: max < 56s
    where: { case: 'nodes, 1.35' }
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="deleted"}'
    expect: mean < 350s
    where: { case: 'nodes, 1.31' }
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="ready"}'
    expect: mean < 350s
    where: { case: 'nodes, 1.31' }

  - metric: 'node_collector_evictions_total{zone="/c"}'
    expect: count == 10
    claim: slow-zone
    shows: nodes (of 10) tainted within 9 min when all failed
    where: { case: a zone }
  - metric: 'wavetank_node_outage_seconds{stage="tainted"}'
    expect: max < 170s
    claim: slow-zone
    shows: time until the last one was tainted
    where: { case: a zone }
  - metric: 'node_collector_evictions_total{zone="/c"}'
    expect: count < 3
    claim: slow-zone
    shows: nodes (of 6) tainted when 6 of 10 failed
    where: { case: 60 % of a zone }
  - metric: 'node_collector_evictions_total{zone="/c"}'
    expect: count < 9
    claim: slow-zone
    shows: nodes (of 36) tainted when 36 of 60 failed
    where: { case: 60 % of a large zone }
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="ready"}'
    expect: max < 480s
    where: { case: a zone }

  - metric: 'wavetank_pods_serving{app="web"}'
    expect: max < 102
    claim: rates
    shows: serving pods (90 desired) with 60 % of a zone partitioned
    where: { case: 60 % of a zone partitioned }
  - metric: 'wavetank_pods_serving{app="web"}'
    expect: max == 108
    claim: rates
    shows: serving pods with 60 % of a zone partitioned and no rate limits
    where: { case: '60 % of a zone partitioned, no limits' }
  - metric: 'wavetank_pods_serving{app="web"}'
    expect: max == 90
    claim: rates
    shows: serving pods with all nodes partitioned
    where: { case: all nodes partitioned }
  - metric: 'wavetank_pods_serving{app="web"}'
    expect: max == 120
    claim: rates
    shows: serving pods with a whole zone partitioned
    where: { case: a zone partitioned }

  - metric: 'wavetank_pod_outage_seconds{kind="statefulsets",stage="created"}'
    expect: max < 130s
    where: { case: 'a volume, cloud' }
  - metric: 'wavetank_pod_outage_seconds{kind="statefulsets",stage="ready"}'
    expect: min > 440s
    claim: volume
    shows: time from the crash until the pod is ready elsewhere, if the cloud deletes the Node
    where: { case: 'a volume, cloud' }
  - metric: 'wavetank_pod_outage_seconds{kind="statefulsets",stage="ready"}'
    expect: max < 540s
    claim: volume
    shows: longest time until the pod is ready elsewhere
    where: { case: 'a volume, cloud' }
  - metric: 'wavetank_pods_serving{app="db"}'
    window: 600s..
    expect: max == 2
    claim: volume
    shows: serving pods (of 3) 9 min after the crash, if the Node is not deleted
    where: { case: ['nodes, 1.31', 'nodes, 1.35'] }

quick:
  set: { horizon: 430s, kubernetes.nodeGroups.worker.count: 9 }
  sweep:
    - name: case
      points:
        'one node, 1.35': { faults: [{ name: death, at: 60s, kill: node/worker-0 }] }
  seeds: 1

verdict:
  good: >-
    A failed node is detected after the grace period, and its pods are ready elsewhere 300 s later.
    StatefulSet pods move only after their Node is deleted, and 6 min after that if they have a
    volume. Evictions stop if 55 % or more of a zone, but not all of it, fails.
  bad: A step between a node crash and pod replacement takes a different time than expected.
