apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: autoscaler
  description: A burst of unschedulable pods, on a cloud and on bare metal
question: How long does a burst of Pending pods wait for new nodes?

base:
  cpuSpeed: reference
  horizon: 900s
  warmup: 5s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 3 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 8, memory: 32GiB }
    nodeGroups: [{ name: worker, count: 10, cpu: "8", memory: 32GiB, zones: [a, b, c] }]
    cloudControllerManager: {}
    clusterAutoscaler: { groups: [{ group: worker, min: 10, max: 200 }] }
    load:
      - name: burst
        start: 30s
        create: { kind: Deployment, copies: 10, replicas: 100, template: { cpu: 1, memory: 1GiB } }
      - { name: quiet, start: 900s, scale: { target: burst, replicas: 20 } }

sweep:
  - name: machines
    points:
      cloud: {}
      throttled cloud: { kubernetes.cloudControllerManager.apiQps: 1, kubernetes.cloudControllerManager.apiBurst: 5 }
      bare metal:
        kubernetes.cloudControllerManager.boot: { lognormal: { p50: 6m, p99: 10m } }
        kubernetes.cloudControllerManager.routes: false
      shrinks:
        horizon: 2400s
        etcd.members: 1
        kubernetes.controlPlane.replicas: 1
        kubernetes.load.quiet.start: 300s
      "shrinks, 10 drains":
        horizon: 1800s
        etcd.members: 1
        kubernetes.controlPlane.replicas: 1
        kubernetes.load.quiet.start: 300s
        kubernetes.clusterAutoscaler.maxDrainParallelism: 10
seeds: 5

thresholds:
  - metric: wavetank_pods_started_total
    expect: count == 1000
    where: { machines: [cloud, throttled cloud, bare metal] }
  - metric: wavetank_pods_started_total
    expect: count == 43
    where: { machines: "cloud, 43 pods" }
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p50 < 2m
    where: { machines: [cloud, "cloud, 43 pods"] }
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: max < 5m
    where: { machines: [cloud, throttled cloud] }
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p50 > 5m
    where: { machines: bare metal }
  # Seven pods fit on a node, so the remaining 200 pods need 29 of the 143 nodes.
  - metric: cluster_autoscaler_scaled_down_nodes_total
    expect: count == 114
    where: { machines: [shrinks, "shrinks, 10 drains"] }
  - metric: cluster_autoscaler_scaled_down_nodes_total
    expect: count >= 5
    where: { machines: "43 pods, shrinks" }

quick:
  set:
    horizon: 50s
    etcd.members: 1
    kubernetes.controlPlane.replicas: 1
    kubernetes.cloudControllerManager.boot: { lognormal: { p50: 5s, p99: 10s } }
    kubernetes.load.burst.start: 5s
    kubernetes.load.burst.create.copies: 1
    # Three pods fit on a node. Five nodes are added and five removed, one of them after a drain.
    kubernetes.load.burst.create.replicas: 43
    kubernetes.load.burst.create.template.cpu: 2
  sweep:
    - name: machines
      points:
        "cloud, 43 pods": {}
        "43 pods, shrinks":
          horizon: 85s
          kubernetes.load.quiet.start: 48s
          kubernetes.load.quiet.scale.replicas: 14
          kubernetes.clusterAutoscaler.scaleDownUnneeded: 10s
          kubernetes.clusterAutoscaler.scaleDownDelayAfterAdd: 10s
  seeds: 1

verdict:
  good: Boot time decides how long pods wait for new nodes. A throttled cloud API adds to the wait.
  bad: Pods wait longer for new nodes than expected.
