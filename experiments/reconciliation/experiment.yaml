apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: reconciliation
  description: Killed containers, node repair in place or by replacement, and a stuck namespace
question: What does reconciliation repair, how fast, and where does it get stuck?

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
    nodeGroups: [{ name: worker, count: 6 }]
    objects:
      - { kind: Namespace, name: team }
      - kind: Deployment
        name: web
        namespace: team
        replicas: 12
        service: ClusterIP
        template: { readyAfter: 5s, readinessProbe: 2s, stopsAfter: 5s }
        nodes: &twice
          [worker-0, worker-1, worker-2, worker-3, worker-4, worker-5, worker-0, worker-1, worker-2, worker-3, worker-4, worker-5]
      - { kind: PodDisruptionBudget, name: web-budget, namespace: team, selector: { app: web }, maxUnavailable: "1" }

sweep:
  - name: case
    points:
      # Every container process is killed manually, on every node.
      containers killed: { faults: [{ name: hand, at: 60s, crashLoop: web, runs: 100ms, for: 110ms }] }
      # A node needs a one-minute reboot or an eight-minute repair.
      reboot in place: { faults: [{ name: hand, at: 60s, restart: node/worker-0 }] }
      drain and reboot:
        faults:
          - { name: hand, at: 60s, drain: node/worker-0, for: 4m }
          - { name: reboot, at: 120s, restart: node/worker-0 }
      eight minutes in place: { faults: [{ name: hand, at: 60s, kill: node/worker-0, for: 8m }] }
      drain and eight minutes:
        faults:
          - { name: hand, at: 60s, drain: node/worker-0, for: 9m }
          - { name: bench, at: 100s, kill: node/worker-0, for: 8m }
      # The namespace is deleted in a healthy cluster, and with a failed node that does or does not
      # recover.
      namespace deleted:
        kubernetes.load: &end [{ name: end, start: 60s, kubectl: delete namespace team }]
        faults: [{ name: hand, at: 60s, uncordon: node/worker-0 }]
      namespace deleted, a node is away:
        kubernetes.load: *end
        faults: [{ name: hand, at: 50s, kill: node/worker-0, for: 6m }]
      namespace deleted, a node has failed:
        kubernetes.load: *end
        faults: [{ name: hand, at: 50s, kill: node/worker-0 }]
seeds: 3

claims:
  - name: by-hand
    claim: A container that is killed manually on its node is restarted.
    verdict: 'true'
  - name: repair
    claim: A node that needs repair is better drained and replaced than repaired in place.
    verdict: 'true'
  - name: terminating
    claim: A namespace may be stuck in Terminating.
    verdict: true only if
    condition: >-
      something in it cannot terminate: here, pods on a failed node whose Node is not deleted

thresholds:
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="resumed"}'
    expect: max < 14s
    claim: by-hand
    shows: time until a killed container is ready again (including 5 s of its own start-up)
    where: { case: containers killed }
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="resumed"}'
    expect: count == 12
    claim: by-hand
    shows: containers (of 12) that were restarted
    where: { case: containers killed }
  - metric: scheduler_schedule_attempts_total
    expect: count == 0
    where: { case: containers killed }
  - metric: 'wavetank_pods_serving{app="web"}'
    expect: min == 10
    claim: repair
    shows: minimum serving pods (of 12), repaired in place
    where: { case: [reboot in place, eight minutes in place] }
  - metric: 'wavetank_pods_serving{app="web"}'
    expect: min >= 11
    claim: repair
    shows: minimum serving pods (of 12), drained first
    where: { case: [drain and reboot, drain and eight minutes] }
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="resumed"}'
    expect: mean > 60s
    claim: repair
    shows: pod downtime, rebooted in place
    where: { case: reboot in place }
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="ready"}'
    expect: mean > 340s
    claim: repair
    shows: pod downtime, repaired in place for eight minutes (the pod is replaced)
    where: { case: eight minutes in place }
  - metric: 'wavetank_kubectl_duration_seconds{load="end"}'
    expect: max < 40s
    claim: terminating
    shows: time to delete a namespace of 12 pods
    where: { case: namespace deleted }
  - metric: 'wavetank_kubectl_duration_seconds{load="end"}'
    expect: min > 340s
    claim: terminating
    shows: time to delete the namespace, with one of its nodes down for 6 min
    where: { case: 'namespace deleted, a node is away' }
  - metric: 'wavetank_kubectl_duration_seconds{load="end"}'
    expect: count == 0
    claim: terminating
    shows: namespaces deleted within 9 min, if the node stays down
    where: { case: 'namespace deleted, a node has failed' }

quick:
  set: { horizon: 200s }
  sweep:
    - name: case
      points:
        drain and reboot:
          faults:
            - { name: hand, at: 60s, drain: node/worker-0, for: 4m }
            - { name: reboot, at: 120s, restart: node/worker-0 }
  seeds: 1

verdict:
  good: >-
    Kubelets restart killed containers within seconds. With repair in place, pods are down as long
    as the node, up to six minutes. With a drain, one pod at a time is down for its start-up. A
    namespace is deleted only after all its pods, and pods on a failed node block this.
  bad: Reconciliation repairs less than expected, or gets stuck elsewhere.
