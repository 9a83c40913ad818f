apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: control-plane-down
  description: A ten-minute outage of each cluster component, one at a time
question: What keeps working while the control plane, or one component, is down?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 1380s
  warmup: 5s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 1, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 10 }]
    objects:
      # These pods are not touched.
      - kind: Deployment
        name: steady
        replicas: 10
        service: ClusterIP
        nodes: [worker-0, worker-1, worker-2, worker-3, worker-4, worker-5, worker-6, worker-7, worker-0, worker-1]
      - { kind: Deployment, name: scaled, replicas: 5, nodes: [worker-0, worker-1, worker-2, worker-3, worker-4] }
      - { kind: Deployment, name: crashing, replicas: 5, nodes: [worker-0, worker-1, worker-2, worker-3, worker-4] }
      - { kind: Deployment, name: victim, replicas: 4, service: ClusterIP, nodes: [worker-9, worker-9, worker-9, worker-8] }
    load:
      - { name: new, start: 90s, create: { kind: Deployment, name: new, replicas: 5 } }
      - { name: scale, start: 95s, scale: { target: scaled, replicas: 10 } }
  # During the outage, a container exits on each of five nodes and a machine crashes.
  faults:
    - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
    - { name: death, at: 110s, kill: node/worker-9 }

sweep:
  - name: lost
    points:
      nothing: {}
      etcd:
        faults: &etcd
          - { name: lost, at: 60s, kill: etcd/all, for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
      kube-apiserver:
        faults:
          - { name: lost, at: 60s, kill: kube-apiserver/all, for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
      kube-scheduler:
        faults:
          - { name: lost, at: 60s, kill: kube-scheduler/all, for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
      kube-controller-manager:
        faults:
          - { name: lost, at: 60s, kill: kube-controller-manager/all, for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
      whole control plane:
        faults:
          - { name: lost, at: 60s, kill: control-plane/0, for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
      network to it:
        faults:
          - { name: lost, at: 60s, partition: [[nodes], [control-plane/0]], for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
      a kubelet:
        faults:
          - { name: lost, at: 60s, kill: kubelet/worker-0, for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
      a kube-proxy:
        faults:
          - { name: lost, at: 60s, kill: kube-proxy/worker-0, for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
      a container runtime:
        faults:
          - { name: lost, at: 60s, hangRuntime: node/worker-0, for: 10m }
          - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
          - { name: death, at: 110s, kill: node/worker-9 }
seeds: 2

claims:
  - name: keep-running
    claim: When the control plane is down, running pods keep running and serving.
    verdict: 'true'
  - name: no-healing
    claim: While it is down nothing is scheduled, scaled or healed.
    verdict: true only if
    condition: >-
      healing means replacing pods of failed nodes and updating endpoints; the kubelet restarts
      exited containers without the control plane
  - name: return
    claim: When it comes back, all pods are evicted or restarted.
    verdict: 'false'

thresholds:
  # What keeps working.
  - metric: 'wavetank_pods_serving{app="steady"}'
    expect: min == 10
    claim: keep-running
    shows: minimum serving pods, of 10
    where: { lost: [nothing, etcd, kube-apiserver, kube-scheduler, kube-controller-manager, whole control plane, network to it, a kubelet, a kube-proxy] }
  # A node whose runtime hangs is NotReady. Its two pods serve until they are evicted, and their
  # replacements serve immediately.
  - metric: 'wavetank_pods_serving{app="steady"}'
    expect: mean > 9.9
    where: { lost: a container runtime }
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="resumed"}'
    window: 60s..660s
    expect: max < 8s
    claim: no-healing
    shows: time until an exited container serves again
  - metric: 'wavetank_pods_serving{app="crashing"}'
    window: 600s..660s
    expect: min >= 5
    where: { lost: [nothing, etcd, kube-apiserver, kube-scheduler, kube-controller-manager, whole control plane, network to it] }
  # What stops.
  - metric: 'wavetank_pods_serving{app="new"}'
    window: 600s..660s
    expect: min == 5
    claim: no-healing
    shows: new pods after 8 min, without an outage
    where: { lost: nothing }
  - metric: scheduler_schedule_attempts_total
    window: 60s..660s
    expect: count == 0
    claim: no-healing
    shows: pods scheduled during the ten minutes
    where: { lost: [etcd, kube-apiserver, kube-scheduler, kube-controller-manager, whole control plane] }
  - metric: 'wavetank_pods_serving{app="scaled"}'
    window: 600s..660s
    expect: min == 10
    where: { lost: nothing }
  - metric: 'wavetank_pods_serving{app="scaled"}'
    window: 100s..660s
    expect: max <= 5
    claim: no-healing
    shows: pods of a Deployment scaled from 5 to 10
    where: { lost: [etcd, kube-apiserver, kube-scheduler, kube-controller-manager, whole control plane, network to it] }
  - metric: 'wavetank_pods_serving{app="victim"}'
    window: 600s..660s
    expect: min == 4
    claim: no-healing
    shows: serving pods (of 4) 8 min after a node crash, without an outage
    where: { lost: [nothing, a kubelet, a kube-proxy] }
  - metric: 'wavetank_pods_serving{app="victim"}'
    window: 600s..660s
    expect: max == 1
    claim: no-healing
    shows: serving pods (of 4) 8 min after a node crash, during an outage
    where: { lost: [etcd, kube-apiserver, kube-scheduler, kube-controller-manager, whole control plane, network to it] }
  - metric: 'wavetank_service_endpoints{state="gone"}'
    window: 600s..660s
    expect: min == 30
    claim: no-healing
    shows: programmed endpoints that still point to the failed node's pods (3 on 10 nodes)
    where: { lost: [etcd, kube-apiserver, kube-controller-manager, whole control plane, network to it] }
  - metric: 'wavetank_service_endpoints{state="gone"}'
    window: 600s..660s
    expect: max == 0
    where: { lost: [nothing, kube-scheduler] }
  - metric: 'wavetank_service_endpoints{state="gone"}'
    window: 600s..660s
    expect: min == 3
    where: { lost: a kube-proxy }
  # Recovery.
  - metric: 'wavetank_pods_serving{app="steady"}'
    window: 660s..
    expect: max == 10
    claim: return
    shows: maximum pods (of 10) after recovery
    where: { lost: [nothing, etcd, kube-apiserver, kube-scheduler, kube-controller-manager, whole control plane, network to it] }
  - metric: node_collector_evictions_total
    expect: count == 1
    claim: return
    shows: tainted nodes (one has failed)
    where: { lost: [nothing, etcd, kube-apiserver, kube-scheduler, kube-controller-manager, whole control plane] }
  - metric: 'wavetank_service_endpoints{state="serving"}'
    window: 1370s..
    expect: min >= 110
    claim: return
    shows: endpoints of live pods at the end (110 without the failed node's)
  - metric: 'wavetank_pod_outage_seconds{kind="replicasets",stage="ready"}'
    expect: mean > 900s
    where: { lost: [etcd, kube-apiserver, kube-controller-manager, whole control plane] }
  # Pods on a node whose kubelet is down are replaced, so they run twice for a while.
  - metric: 'wavetank_pods_serving{app="steady"}'
    expect: max == 12
    where: { lost: a kubelet }

quick:
  sweep:
    - name: lost
      points:
        whole control plane:
          faults:
            - { name: lost, at: 60s, kill: control-plane/0, for: 10m }
            - { name: crash, at: 100s, crashLoop: crashing, runs: 100ms, for: 110ms }
            - { name: death, at: 110s, kill: node/worker-9 }
  seeds: 1

verdict:
  good: >-
    Pods keep serving, and kubelets restart exited containers. Nothing is scheduled, scaled or
    moved, and services keep the addresses of failed pods. The control plane resumes where it
    stopped and evicts no pods from healthy nodes.
  bad: The impact of a component outage differs from the expected result.
