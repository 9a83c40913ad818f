apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: node-registration
  description: Nodes that join all at once
question: How long does it take until thousands of nodes that boot together are ready?

base:
  cpuSpeed: reference
  horizon: 90s
  warmup: 0s
  seriesInterval: 5s
  etcd: { compactionAt: never, version: "3.6", members: 3 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 16, memory: 64GiB }
    nodeGroups: [{ name: worker, count: 3, joining: 1000, joinAt: 10s, joinRate: 100/s, zones: [a, b, c] }]
    objects:
      - { kind: DaemonSet, name: agent, namespace: kube-system, template: { cpu: 50m, memory: 64MiB } }

sweep:
  - name: nodes
    path: kubernetes.nodeGroups.worker.joining
    values: [100, 1000]
  - name: controllers
    points:
      20 qps: {}
      100 qps:
        kubernetes.kubeControllerManager.extraArgs: { kube-api-qps: "100", kube-api-burst: "100" }
  - name: agent
    points:
      waits: {}
      # Like CNI pods.
      tolerates all:
        kubernetes.objects.agent.template.tolerations: [{ operator: Exists }]
seeds: 1

thresholds:
  - metric: 'apiserver_request_total{resource="nodes",verb="POST",code="201"}'
    expect: count == 1000
    where: { nodes: 1000 }
  - metric: 'apiserver_request_total{resource="nodes",verb="POST",code="201"}'
    expect: count == 100
    where: { nodes: 100 }
  - metric: wavetank_pods_started_total
    expect: count == 100
    where: { nodes: 100 }
  - metric: wavetank_pods_started_total
    expect: count == 1000
    where: { nodes: 1000, controllers: 100 qps }

quick:
  sweep:
    - { name: nodes, path: kubernetes.nodeGroups.worker.joining, values: [100] }
    - name: agent
      points:
        waits: {}
  set: { horizon: 36s, etcd.members: 1, kubernetes.controlPlane.replicas: 1 }
  seeds: 1

verdict:
  good: >-
    The controllers' rate limits decide. Removing a node's taint takes two calls, so a DaemonSet
    that tolerates the taint starts sooner.
  bad: Nodes take longer to join than expected.
