apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: api-latency
  description: API latency by verb and scope as LIST-heavy clients are added
question: How do clients that list everything affect single-object calls and heartbeats?

base:
  cpuSpeed: reference
  horizon: 40s
  warmup: 10s
  seriesInterval: 2s
  etcd: { compactionAt: never, version: "3.6", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 32GiB }
    kubeAPIServer: { eventsEtcd: true }
    nodeGroups: [{ name: worker, count: 500 }]
    objects: [{ kind: Deployment, name: base, copies: 500, namespaces: 10, replicas: 30 }]
    load:
      - { name: gets, requests: { verb: get, resource: pods, rate: 100/s }, user: "system:serviceaccount:a:gets" }
      - { name: patches, requests: { verb: patch, resource: pods, rate: 20/s }, user: "system:serviceaccount:b:patches" }
      - { name: lists, requests: { verb: list, resource: pods, clients: 1 }, user: "system:serviceaccount:c:lists" }

sweep:
  - name: lists
    path: kubernetes.load.lists.requests.clients
    values: [1, 10, 50]
  - name: reads
    points:
      from cache: {}
      # Before 1.31 a consistent list goes to etcd.
      from etcd: { kubernetes.version: "1.30" }
seeds: 3

thresholds:
  - metric: 'apiserver_request_duration_seconds{resource="leases",verb="PUT"}'
    expect: p99 < 1s
    where: { lists: [1, 10] }
  - metric: 'apiserver_request_duration_seconds{resource="pods",scope="resource",verb="GET"}'
    expect: p99 < 1s
    where: { lists: 1 }
  - metric: 'apiserver_request_duration_seconds{resource="pods",scope="cluster",verb="LIST"}'
    expect: max < 30s

quick:
  set: { horizon: 6s, warmup: 2s, kubernetes.nodeGroups.worker.count: 20, kubernetes.objects.base.copies: 20 }
  sweep:
    - { name: lists, path: kubernetes.load.lists.requests.clients, values: [10] }
  seeds: 1

verdict:
  good: >-
    Clients that list all pods in a loop use up the CPU. Heartbeats then wait for a core, and some
    GETs queue behind the lists.
  bad: Lists affect heartbeats or single-object calls more than expected.
