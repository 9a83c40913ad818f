apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: list-daemons
  description: Daemons on every node list all pods every 10 s, for 50 s
question: >-
  At how many nodes and pods do daemons that list everything crash the API server, and does it
  recover?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 140s
  warmup: 5s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.5", members: 1 }
  kubernetes:
    version: "1.30"
    # The scheduler and the controller manager share this memory with the API server.
    controlPlane: { replicas: 1, cores: 16, memory: 5104MiB, topology: external }
    nodeGroups: [{ name: worker, count: 40 }]
    objects:
      - { kind: Deployment, name: many, copies: 40, replicas: 100, template: { cpu: 1m, memory: 1MB } }
    load:
      # N daemons that each list every 10 s give N / 10 lists per second, at random times.
      - name: daemons
        start: 10s
        stop: 60s
        user: "system:serviceaccount:monitoring:agent"
        requests: { verb: list, resource: pods, rate: 5/s }
      - name: probe
        user: "system:serviceaccount:default:probe"
        requests: { verb: get, resource: pods, rate: 2/s }

sweep:
  - name: daemons
    path: kubernetes.load.daemons.requests.rate
    values: [5/s, 20/s, 80/s]
    labels: ["50", "200", "800"]
  - { name: pods, path: kubernetes.objects.many.copies, values: [10, 40], labels: ["1000", "4000"] }
  - name: server
    points:
      # Lists without a resourceVersion are read from etcd and encoded as a whole.
      "1.30": {}
      1.30 without flow control:
        kubernetes.kubeAPIServer.extraArgs: { enable-priority-and-fairness: "false" }
      # From the watch cache (1.31), still encoded as a whole.
      "1.32": { kubernetes.version: "1.32" }
      # From the watch cache, encoded item by item (1.33).
      "1.35": { kubernetes.version: "1.35" }
seeds: 5

claims:
  - name: killed
    claim: A daemon on every node that lists everything kills the API server for lack of memory.
    verdict: true only if
    condition: >-
      objects times concurrent lists exceed its memory. Lists need most if they are read from etcd
      (before 1.31), and least if they are streamed (from 1.33). The node count matters only through
      concurrency.
  - name: back
    claim: An API server that was OOM-killed by lists recovers by itself.
    verdict: true only if
    condition: >-
      the lists stop; until then it is killed seconds after each start, and afterwards the kubelet's
      backoff can double the outage.

thresholds:
  - metric: 'wavetank_memory_oom_kills_total{memory="control-plane/0/memory"}'
    expect: count > 0
    claim: killed
    shows: API servers killed, 1.30, 4000 pods, 200 and 800 daemons
    where: { server: "1.30", pods: "4000", daemons: ["200", "800"] }
  - metric: 'wavetank_memory_oom_kills_total{memory="control-plane/0/memory"}'
    expect: count > 0
    where: { server: 1.30 without flow control, pods: "4000", daemons: "800" }
  - metric: 'wavetank_memory_oom_kills_total{memory="control-plane/0/memory"}'
    expect: count == 0
    claim: killed
    shows: API servers killed, 1000 pods, up to 800 daemons
    where: { pods: "1000" }
  - metric: 'wavetank_memory_oom_kills_total{memory="control-plane/0/memory"}'
    expect: count == 0
    claim: killed
    shows: API servers killed, 1.32 and 1.35
    where: { server: ["1.32", "1.35"] }
  - metric: 'wavetank_memory_resident_bytes{process="kube-apiserver/0"}'
    expect: max < 663MB
    claim: killed
    shows: API server memory in 1.35, which encodes lists item by item, 1000 pods
    where: { server: "1.35", pods: "1000" }
  - metric: 'wavetank_memory_resident_bytes{process="kube-apiserver/0"}'
    expect: max > 1GB
    claim: killed
    shows: the same with 4000 pods and 800 daemons, whose lists each copy the pods
    where: { server: "1.35", pods: "4000", daemons: "800" }
  # For reference, the host has 5.35 GB for all its processes.
  - metric: 'wavetank_memory_resident_bytes{process="kube-apiserver/0"}'
    expect: max < 6GB
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability < 70%
    window: 20s..60s
    claim: back
    shows: successful calls of another client while the daemons run
    where: { server: "1.30", pods: "4000", daemons: ["200", "800"] }
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability > 99%
    window: 110s..140s
    claim: back
    shows: successful calls of another client, 50 s after the last list
  - metric: 'wavetank_memory_oom_kills_total{memory="control-plane/0/memory"}'
    expect: count == 0
    # The last list can wait in its queue for 15 s, and then takes seconds to fill the memory.
    window: 80s..140s
    claim: back
    shows: API servers killed later than 20 s after the last list

quick:
  set: { horizon: 140s, kubernetes.nodeGroups.worker.count: 40, kubernetes.load.daemons.stop: 30s }
  sweep:
    - name: daemons
      path: kubernetes.load.daemons.requests.rate
      values: [20/s]
      labels: ["200, briefly"]
    - { name: pods, path: kubernetes.objects.many.copies, values: [40], labels: ["4000"] }
    - name: server
      points:
        "1.30": {}
  seeds: 1

verdict:
  good: >-
    Memory use is objects times concurrent lists. Lists read from etcd can repeatedly OOM-kill a
    1.30 server. In 1.35, lists take less memory. When the lists stop, the server recovers after
    the kubelet's backoff.
  bad: List memory differs from the expected result, or a server does not recover.
