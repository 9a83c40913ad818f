apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: rack-drain
  description: A rack of ten nodes is drained, node by node or at once, with and without disruption budgets
question: What are the costs and benefits of disruption budgets when a rack is drained?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 900s
  warmup: 5s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 1, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 16GiB, zones: [control] }
    # Zone a is the rack: worker-0, worker-3, worker-6, ...
    nodeGroups: [{ name: worker, count: 30, zones: [a, b, c] }]
    objects: &bare
      # Pods pass their probe after 20 to 25 s. The rack holds a third of web and all other
      # workloads.
      - { kind: Deployment, name: web, replicas: 60, service: ClusterIP, template: &template { readyAfter: 20s, readinessProbe: 5s, stopsAfter: 5s } }
      - { kind: StatefulSet, name: db, replicas: 3, podManagementPolicy: Parallel, template: *template, nodes: [worker-0, worker-3, worker-6] }
      - { kind: Deployment, name: single, replicas: 1, template: *template, nodes: [worker-9] }

sweep:
  - name: case
    points:
      no budgets, node by node: { faults: &serial [{ name: drain, at: 30s, drain: zone/a }] }
      no budgets, all at once: { faults: &parallel [{ name: drain, at: 30s, drain: zone/a, parallel: 10 }] }
      budgets, node by node:
        faults: *serial
        kubernetes.objects: &budgets
          - { kind: Deployment, name: web, replicas: 60, service: ClusterIP, template: *template }
          - { kind: StatefulSet, name: db, replicas: 3, podManagementPolicy: Parallel, template: *template, nodes: [worker-0, worker-3, worker-6] }
          - { kind: Deployment, name: single, replicas: 1, template: *template, nodes: [worker-9] }
          - { kind: PodDisruptionBudget, name: web-budget, selector: { app: web }, maxUnavailable: "10%" }
          - { kind: PodDisruptionBudget, name: db-budget, selector: { app: db }, maxUnavailable: "1" }
      budgets, all at once: { faults: *parallel, kubernetes.objects: *budgets }
      budgets, cordoned before:
        faults:
          - { name: cordon, at: 20s, cordon: zone/a }
          - { name: drain, at: 30s, drain: zone/a }
        kubernetes.objects: *budgets
      a budget of none, all at once:
        faults: *parallel
        # This drain must never finish. The threshold replaces the default, that every step does.
        thresholds: [{ metric: 'wavetank_offered_work{kind="steps"}', expect: availability == 0% }]
        kubernetes.objects:
          - { kind: Deployment, name: web, replicas: 60, service: ClusterIP, template: *template }
          - { kind: StatefulSet, name: db, replicas: 3, podManagementPolicy: Parallel, template: *template, nodes: [worker-0, worker-3, worker-6] }
          - { kind: Deployment, name: single, replicas: 1, template: *template, nodes: [worker-9] }
          - { kind: PodDisruptionBudget, name: web-budget, selector: { app: web }, maxUnavailable: "10%" }
          - { kind: PodDisruptionBudget, name: db-budget, selector: { app: db }, maxUnavailable: "1" }
          - { kind: PodDisruptionBudget, name: single-budget, selector: { app: single }, minAvailable: "1" }
      budgets, power off: { faults: [{ name: drain, at: 30s, kill: zone/a }], kubernetes.objects: *budgets }
seeds: 2

claims:
  - name: budgets
    claim: Disruption budgets keep a service up while a rack is drained.
    verdict: true only if
    condition: >-
      the service has a budget and more than one pod; a budget protects against drains, not against
      a power failure
  - name: block
    claim: A budget that allows no disruption blocks a drain forever.
    verdict: 'true'

thresholds:
  - metric: 'wavetank_pods_serving{app="web"}'
    window: 30s..
    expect: min >= 53
    claim: budgets
    shows: minimum serving pods (of 60), with a budget of 10 %
    where: { case: ['budgets, node by node', 'budgets, all at once', 'budgets, cordoned before'] }
  - metric: 'wavetank_pods_serving{app="db"}'
    window: 30s..
    expect: min == 2
    claim: budgets
    shows: minimum members of a StatefulSet of 3, with maxUnavailable 1
    where: { case: ['budgets, node by node', 'budgets, all at once', 'budgets, cordoned before'] }
  - metric: 'wavetank_pods_serving{app="web"}'
    window: 30s..
    expect: min <= 45
    claim: budgets
    shows: minimum pods (of 60) without budgets and all nodes at once, or in a power failure
    where: { case: ['no budgets, all at once', 'budgets, power off'] }
  - metric: 'wavetank_pods_serving{app="db"}'
    window: 30s..
    expect: min == 0
    claim: budgets
    shows: minimum StatefulSet members (of 3) in those two cases
    where: { case: ['no budgets, all at once', 'budgets, power off'] }
  - metric: 'wavetank_pods_serving{app="single"}'
    window: 30s..
    expect: min == 0
    claim: budgets
    shows: minimum serving pods of a one-pod Deployment without a budget
    where: { case: ['no budgets, node by node', 'budgets, node by node', 'budgets, all at once'] }
  - metric: 'rest_client_requests_total{component="kubectl",code="201",method="POST"}'
    expect: count <= 30
    where: { case: ['no budgets, all at once', 'budgets, all at once', 'budgets, cordoned before'] }
  - metric: 'rest_client_requests_total{component="kubectl",code="201",method="POST"}'
    expect: count > 40
    where: { case: ['no budgets, node by node', 'budgets, node by node'] }
  - metric: 'rest_client_requests_total{component="kubectl",code="429",method="POST"}'
    window: 840s..
    expect: count > 5
    claim: block
    shows: evictions rejected in the last of 15 minutes
    where: { case: 'a budget of none, all at once' }
  - metric: 'wavetank_pods_serving{app="single"}'
    window: 30s..
    expect: min == 1
    claim: block
    shows: minimum serving pods of the one-pod Deployment with that budget
    where: { case: 'a budget of none, all at once' }
  - metric: 'rest_client_requests_total{component="kubectl",code="429",method="POST"}'
    window: 840s..
    expect: count == 0
    claim: block
    shows: evictions rejected in that minute by budgets that allow one disruption
    where: { case: ['budgets, node by node', 'budgets, all at once', 'budgets, cordoned before'] }

quick:
  set: { horizon: 300s }
  sweep:
    - name: case
      points:
        no budgets, all at once: { faults: [{ name: drain, at: 30s, drain: zone/a, parallel: 10 }] }
  seeds: 1

verdict:
  good: >-
    Budgets are respected in any drain, node by node or all at once. They only add time, because
    some evictions retry every 5 s. A budget of zero blocks the drain forever, and a power failure
    ignores budgets.
  bad: A drain violates a budget, or waits unnecessarily.
