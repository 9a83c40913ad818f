apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: ccm-down
  description: The impact of a cloud-controller-manager outage and of a cloud API outage
question: What stops working when the cloud-controller-manager or the cloud API is down?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 480s
  warmup: 5s
  seriesInterval: 30s
  etcd: { compactionAt: never, version: "3.6", members: 3, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 4, memory: 16GiB }
    cloudControllerManager: {}
    nodeGroups:
      - { name: worker, count: 6, cpu: 4, memory: 16GiB }
      # Five machines boot while it is down.
      - { name: late, cpu: 4, memory: 16GiB, joining: 5, joinAt: 90s, joinRate: 1/s, labels: { late: "yes" } }
    load:
      # Load that does not need the cloud.
      - { name: churn, churn: { pods: 0.2/s, replicas: 2, lifetime: 20s } }
      # Pods for the new nodes, and services that need a load balancer.
      - name: onlate
        start: 150s
        create: { kind: Deployment, name: onlate, replicas: 10, template: { cpu: 1, nodeSelector: { late: "yes" } } }
      - name: shop
        start: 150s
        create: { kind: Deployment, name: shop, copies: 3, replicas: 1, service: LoadBalancer }

# Down from 60 s to 360 s. At 150 s a machine fails permanently.
sweep:
  - name: down
    points:
      nothing:
        faults: [{ name: gone, at: 150s, kill: node/worker-0 }]
      one of three:
        faults:
          - { name: down, at: 60s, kill: cloud-controller-manager/leader, for: 300s }
          - { name: gone, at: 150s, kill: node/worker-0 }
      all of them:
        faults:
          - { name: down, at: 60s, kill: cloud-controller-manager/all, for: 300s }
          - { name: gone, at: 150s, kill: node/worker-0 }
      cloud API:
        faults:
          - { name: down, at: 60s, cloudApi: down, for: 300s }
          - { name: gone, at: 150s, kill: node/worker-0 }
seeds: 3

claims:
  - name: stops
    claim: >-
      Without the cloud-controller-manager new nodes keep their taint, and load balancers, routes
      and the removal of dead nodes wait.
    verdict: 'true'
  - name: works
    claim: Without the cloud-controller-manager the cluster stops working.
    verdict: 'false'
  - name: standby
    claim: A second cloud-controller-manager makes its failure invisible.
    verdict: true only if
    condition: the process fails, not the cloud API, and waiting for its 15 s lease is acceptable

thresholds:
  - metric: wavetank_cloud_routes_total
    expect: count == 0
    window: 61s..360s
    claim: stops
    shows: routes created for five new nodes during the outage
    where: { down: [all of them, cloud API] }
  - metric: wavetank_cloud_routes_total
    expect: count == 5
    window: 61s..360s
    claim: standby
    shows: routes created for five new nodes during the outage
    where: { down: [nothing, one of three] }
  - metric: wavetank_cloud_routes_total
    expect: count == 5
    claim: stops
    shows: routes created by the end
    where: { down: [nothing, one of three, all of them, cloud API] }
  - metric: 'wavetank_cloud_calls_total{call="createLoadBalancer"}'
    expect: count == 0
    window: 61s..360s
    claim: stops
    shows: load balancers created for three services during the outage
    where: { down: [all of them, cloud API] }
  - metric: 'wavetank_cloud_calls_total{call="createLoadBalancer"}'
    expect: count > 1
    window: 61s..360s
    claim: standby
    shows: load balancers created for three services during the outage
    where: { down: [nothing, one of three] }
  - metric: 'apiserver_request_total{verb="DELETE",resource="nodes",code="200"}'
    expect: count == 0
    window: 61s..360s
    claim: stops
    shows: failed nodes removed during the outage
    where: { down: [all of them, cloud API] }
  - metric: 'apiserver_request_total{verb="DELETE",resource="nodes",code="200"}'
    expect: count == 1
    window: 61s..360s
    claim: standby
    shows: failed nodes removed during the outage
    where: { down: [nothing, one of three] }
  - metric: 'scheduler_unschedulable_pods{plugin="TaintToleration"}'
    expect: max == 10
    window: 61s..360s
    claim: stops
    shows: pods (of 10) kept Pending by the new nodes' taint
    where: { down: [all of them, cloud API] }
  - metric: scheduler_pod_scheduling_sli_duration_seconds
    expect: max > 150s
    claim: stops
    shows: longest wait of a pod for a new node
    where: { down: [all of them, cloud API] }
  - metric: scheduler_pod_scheduling_sli_duration_seconds
    expect: max < 10s
    claim: standby
    shows: longest wait of a pod for a new node
    where: { down: [nothing, one of three] }
  # The kubelets' own metric, because pods that are bound to the failed machine never start.
  - metric: kubelet_pod_start_sli_duration_seconds
    expect: max < 10s
    window: 61s..360s
    claim: works
    shows: start-up time of pods on healthy nodes
    where: { down: [all of them, cloud API] }
  - metric: wavetank_pods_started_total
    expect: count > 30
    window: 61s..360s
    claim: works
    shows: pods started during the outage
    where: { down: [nothing, all of them, cloud API] }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="Unknown"}'
    expect: max < 61s
    claim: works
    shows: time until a failed node is NotReady
    where: { down: [nothing, all of them, cloud API] }

quick:
  set: { horizon: 200s, etcd.members: 1, kubernetes.controlPlane.replicas: 1 }
  sweep:
    - name: down
      points:
        all of them, briefly:
          faults: [{ name: down, at: 60s, kill: cloud-controller-manager/all, for: 120s }]
  seeds: 1

verdict:
  good: >-
    New nodes stay tainted, services get no load balancer, and failed nodes are not removed.
    Existing workloads keep running. A standby takes over when the lease expires, but cannot help if
    the cloud API is down.
  bad: The impact of the outage differs from the expected result.
