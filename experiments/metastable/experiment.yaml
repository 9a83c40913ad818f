apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: metastable
  description: An API server under a sustainable list load is killed once
question: Can one API server restart keep a cluster down under a load that it handled before?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 200s
  warmup: 5s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.5", members: 1 }
  kubernetes:
    version: "1.30"
    controlPlane: { replicas: 1, cores: 16, memory: 6350MiB, topology: external }
    nodeGroups: [{ name: worker, count: 40 }]
    objects:
      - { kind: Deployment, name: many, copies: 40, replicas: 100, template: { cpu: 1m, memory: 1MB } }
    load:
      # 200 agents list all pods every 10 s, at staggered times.
      - { name: first, start: 10s, user: "system:serviceaccount:a:agent", requests: { verb: list, resource: pods, rate: 5/s } }
      - { name: second, start: 25s, user: "system:serviceaccount:b:agent", requests: { verb: list, resource: pods, rate: 5/s } }
      - { name: third, start: 40s, user: "system:serviceaccount:c:agent", requests: { verb: list, resource: pods, rate: 10/s } }
      - { name: probe, user: "system:serviceaccount:default:probe", requests: { verb: get, resource: pods, rate: 2/s } }
  faults: [{ name: death, at: 80s, kill: kube-apiserver/0 }]

sweep:
  - name: case
    points:
      no crash: { faults: [] }
      one crash: {}
      'one crash, 120 agents': { kubernetes.load.third.requests.rate: 2/s }
      # A longer trigger: a 40 s storm that then ends.
      storm:
        faults: []
        kubernetes.load:
          - { name: first, start: 10s, user: "system:serviceaccount:a:agent", requests: { verb: list, resource: pods, rate: 5/s } }
          - { name: second, start: 25s, user: "system:serviceaccount:b:agent", requests: { verb: list, resource: pods, rate: 5/s } }
          - { name: third, start: 40s, user: "system:serviceaccount:c:agent", requests: { verb: list, resource: pods, rate: 10/s } }
          - { name: probe, user: "system:serviceaccount:default:probe", requests: { verb: get, resource: pods, rate: 2/s } }
          - { name: storm, start: 80s, stop: 120s, user: "system:serviceaccount:d:agent", requests: { verb: list, resource: pods, rate: 60/s } }
      # Settings that may prevent it.
      10 GiB: { kubernetes.controlPlane.memory: 10GiB }
      three servers: { kubernetes.controlPlane.replicas: 3 }
      without flow control:
        kubernetes.kubeAPIServer.extraArgs: { enable-priority-and-fairness: "false" }
      100 seats:
        kubernetes.kubeAPIServer.extraArgs: { max-requests-inflight: "67", max-mutating-requests-inflight: "33" }
      from the cache:
        kubernetes.load.first.requests.consistency: any
        kubernetes.load.second.requests.consistency: any
        kubernetes.load.third.requests.consistency: any
      pages of 500:
        kubernetes.load.first.requests.limit: 500
        kubernetes.load.second.requests.limit: 500
        kubernetes.load.third.requests.limit: 500
      "1.35": { kubernetes.version: "1.35" }
      # Probe timing against cache warm-up: 2.5 GB of custom resources and no lists. Since 1.36
      # /livez waits for the caches. The variants are kubeadm's probes, those of kube-up and many
      # installers, and the latter with mitigations.
      probes of kubeadm: &big
        horizon: 220s
        kubernetes.version: "1.36"
        kubernetes.controlPlane.memory: 32GiB
        kubernetes.objects: [{ kind: CustomResource, name: big, copies: 12500, size: 200kB }]
        kubernetes.load:
          - { name: probe, user: "system:serviceaccount:default:probe", requests: { verb: get, resource: pods, rate: 2/s } }
        etcd.extraArgs: { quota-backend-bytes: "8589934592" }
      3 failures: &short
        <<: *big
        kubernetes.kubeAPIServer.startupProbe: false
        kubernetes.kubeAPIServer.livenessProbe: { initialDelaySeconds: 15, failureThreshold: 3 }
      '3 failures, 1.35': { <<: *short, kubernetes.version: "1.35" }
      '3 failures, 60 s of grace':
        <<: *short
        kubernetes.kubeAPIServer.extraArgs: { livez-grace-period: 60s }
seeds: 6

claims:
  - name: metastable
    claim: An overload of the API server can outlive its cause.
    verdict: true only if
    condition: >-
      memory is enough for the steady list rate but not for the backlog, which flow control admits
      at once 10 s after each start. More memory, fewer seats for lists, a second server, or cheaper
      lists prevent it.
  - name: probes
    claim: A kubelet can repeatedly kill an API server before its caches are filled.
    verdict: true only if
    condition: >-
      the server is 1.36 or later, where /livez waits for the caches for up to a minute, and its
      probes allow less time than that wait. kubeadm's four-minute startup probe prevents it, and so
      does --livez-grace-period.

thresholds:
  # It can also happen later without a crash, when lists coincide by chance.
  - metric: 'wavetank_memory_oom_kills_total{memory="control-plane/0/memory"}'
    expect: count == 0
    window: 5s..80s
    claim: metastable
    shows: API servers killed by the lists alone, before any fault
  - metric: 'wavetank_memory_oom_kills_total{memory="control-plane/0/memory"}'
    expect: count > 1
    window: 81s..200s
    claim: metastable
    shows: API servers OOM-killed after one unrelated crash
    where: { case: one crash }
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability < 50%
    window: 121s..180s
    claim: metastable
    shows: successful calls of another client, 40 to 100 s after that crash
    where: { case: one crash }
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability < 50%
    window: 121s..180s
    claim: metastable
    shows: successful calls in the minute after a storm of 40 s
    where: { case: storm }
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability > 99%
    window: 121s..180s
    claim: metastable
    shows: >-
      successful calls after the crash, with fewer agents or seats, more memory or servers, or
      cheaper lists
    where:
      case:
        - 'one crash, 120 agents'
        - 10 GiB
        - three servers
        - 100 seats
        - from the cache
        - pages of 500
        - "1.35"
  # Later, lists can coincide by chance, as they can without a crash.
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability > 99%
    window: 121s..150s
    claim: metastable
    shows: successful calls without flow control, 40 to 70 s after the crash
    where: { case: without flow control }
  - metric: 'wavetank_probe_kills_total{container="kube-apiserver/0"}'
    expect: count > 1
    window: 81s..220s
    claim: probes
    shows: API servers killed by their kubelet after one crash, 3 probe failures from 15 s on, 1.36
    where: { case: 3 failures }
  - metric: 'wavetank_probe_kills_total{container="kube-apiserver/0"}'
    expect: count == 0
    window: 81s..220s
    claim: probes
    shows: >-
      API servers killed by their kubelet with kubeadm's probes, with 1.35, or with 60 s of grace
    where: { case: [probes of kubeadm, '3 failures, 1.35', '3 failures, 60 s of grace'] }
  # For reference, the smaller host is full above 6.66 GB.
  - metric: 'wavetank_memory_resident_bytes{process="kube-apiserver/0"}'
    expect: max < 25GB

quick:
  set: { horizon: 130s, kubernetes.nodeGroups.worker.count: 20 }
  sweep:
    - name: case
      points:
        one crash, briefly: {}
  seeds: 1

verdict:
  good: >-
    A server that handled its list load is OOM-killed repeatedly after one crash, and sometimes
    after a storm, because it admits the whole backlog 10 s after each start. Fewer seats, more
    memory, more servers or cheaper lists prevent this.
  bad: The overload ends unexpectedly, or a mitigation no longer works.
