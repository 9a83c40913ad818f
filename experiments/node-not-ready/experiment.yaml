apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: node-not-ready
  description: What makes a node NotReady, which condition it shows, and after how long
question: Which node condition does each cause of NotReady produce, and after how long?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 290s
  warmup: 10s
  seriesInterval: 20s
  etcd: { compactionAt: never, version: "3.6", members: 1, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 4, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 12 }]
    objects: [{ kind: Deployment, name: web, replicas: 36 }]
    load: [{ name: churn, churn: { pods: 0.3/s, replicas: 4, lifetime: 20s } }]

# Faults start between two controller passes, which run every 5 s.
sweep:
  - name: cause
    points:
      none: {}
      kubelet stopped: { faults: [{ at: 63s, kill: kubelet/worker-0, for: 205s }] }
      'kubelet stopped, 1.31':
        kubernetes.version: "1.31"
        etcd.version: "3.5"
        faults: [{ at: 63s, kill: kubelet/worker-0, for: 205s }]
      kubelet restarts: { faults: [{ at: 63s, restart: kubelet/worker-0 }] }
      machine lost: { faults: [{ at: 63s, kill: node/worker-0, for: 205s }] }
      network partition: { faults: [{ at: 63s, partition: [[node/worker-0], [everything]], for: 205s }] }
      network loses 10 %:
        faults: [{ at: 63s, loss: [node/worker-0, control-plane/0], probability: 10%, for: 205s }]
      network loses 30 %:
        faults: [{ at: 63s, loss: [node/worker-0, control-plane/0], probability: 30%, for: 205s }]
      runtime gone: { faults: [{ at: 63s, hangRuntime: nodes/worker, part: 34%, for: 205s }] }
      runtime's lists hang:
        faults: [{ at: 63s, hangRuntime: nodes/worker, part: 34%, hangs: lists, for: 205s }]
      CNI gone: { faults: [{ at: 63s, cniDown: nodes/worker, part: 34%, for: 205s }] }
      memory: { faults: [{ at: 63s, pressure: nodes/worker, part: 34%, of: memory, takes: 99%, for: 60s }] }
      disk: { faults: [{ at: 63s, pressure: nodes/worker, part: 34%, of: disk, takes: 95%, for: 60s }] }
      process ids: { faults: [{ at: 63s, pressure: nodes/worker, part: 34%, of: pid, takes: 95%, for: 60s }] }
      API server down: { faults: [{ at: 63s, kill: kube-apiserver/0, for: 90s }] }
      certificate expired: { faults: [{ at: 63s, expireCertificate: kubelet/worker-0, for: 205s }] }
      clock an hour behind: { faults: [{ at: 63s, clockStep: node/worker-0, by: -1h }] }
      clock an hour ahead: { faults: [{ at: 63s, clockStep: node/worker-0, by: 1h }] }
      controller manager down too:
        faults:
          - { at: 62s, kill: kube-controller-manager/0, for: 120s }
          - { at: 63s, kill: kubelet/worker-0, for: 205s }
seeds: 4

claims:
  - name: says
    claim: A NotReady node reports the reason.
    verdict: true only if
    condition: its kubelet runs and reaches the API; Unknown means only that no heartbeat arrived
  - name: pressure
    claim: A node under memory, disk or process id pressure becomes NotReady.
    verdict: 'false'
  - name: minute
    claim: A crashed node is NotReady within a minute.
    verdict: true only if
    condition: a kube-controller-manager is the leader and the API server is up

symptoms:
  - { name: unknown, symptom: A node is NotReady with Ready=Unknown. }
  - { name: 'false', symptom: A node is NotReady with Ready=False. }
  - { name: pressure, symptom: 'A node is Ready, and its pods are evicted.' }
  - { name: silent, symptom: 'A node does not work, but is Ready.' }

thresholds:
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="Unknown"}'
    expect: max < 61s
    claim: minute
    symptom: unknown
    cause: its kubelet, machine or network is down, or its certificate has expired
    shows: time until Ready and all other conditions are Unknown
    where: { cause: [kubelet stopped, machine lost, network partition, certificate expired] }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="Unknown"}'
    expect: min > 35s
    claim: says
    symptom: unknown
    cause: its kubelet, machine or network is down, or its certificate has expired
    shows: shortest time until Ready=Unknown
    where: { cause: [kubelet stopped, machine lost, network partition, certificate expired] }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="Unknown"}'
    expect: max < 51s
    symptom: unknown
    cause: its kubelet is down, before Kubernetes 1.32
    shows: time until Ready=Unknown
    where: { cause: 'kubelet stopped, 1.31' }
  - metric: wavetank_kubelet_lease_failures_total
    expect: count > 0
    symptom: unknown
    cause: its network is down or its certificate has expired, and the kubelet runs
    shows: failed lease renewals in the kubelet's log
    where: { cause: [network partition, certificate expired] }
  - metric: 'apiserver_request_total{code="401"}'
    expect: count > 0
    symptom: unknown
    cause: its certificate has expired
    shows: requests rejected with 401
    where: { cause: certificate expired }
  - metric: wavetank_kubelet_lease_failures_total
    expect: count == 0
    symptom: unknown
    cause: its kubelet or machine is down
    shows: failed lease renewals (none are attempted)
    where: { cause: [kubelet stopped, machine lost] }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="False"}'
    expect: max < 15s
    claim: says
    symptom: 'false'
    cause: its network plugin is down (NetworkPluginNotReady)
    shows: time until Ready=False for a missing network plugin
    where: { cause: CNI gone }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="False"}'
    expect: max < 45s
    claim: says
    symptom: 'false'
    cause: its runtime is down (container runtime is down)
    shows: time until Ready=False for a failed runtime
    where: { cause: runtime gone }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="False"}'
    expect: min > 20s
    symptom: 'false'
    cause: its runtime is down (container runtime is down)
    shows: shortest time until Ready=False
    where: { cause: runtime gone }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="False"}'
    expect: min > 179s
    symptom: 'false'
    cause: its runtime's list calls hang (PLEG is not healthy)
    shows: time until Ready=False
    where: { cause: runtime's lists hang }
  - metric: wavetank_kubelet_lease_failures_total
    expect: count == 0
    symptom: 'false'
    cause: its network plugin or runtime has failed
    shows: lease renewals that failed
    where: { cause: [CNI gone, runtime gone, runtime's lists hang] }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="MemoryPressure",status="True"}'
    expect: max < 25s
    claim: pressure
    symptom: pressure
    cause: it is short of memory
    shows: time until MemoryPressure=True
    where: { cause: memory }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="DiskPressure",status="True"}'
    expect: max < 25s
    claim: pressure
    symptom: pressure
    cause: it is short of disk
    shows: time until DiskPressure=True
    where: { cause: disk }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="PIDPressure",status="True"}'
    expect: max < 25s
    claim: pressure
    symptom: pressure
    cause: it is short of process ids
    shows: time until PIDPressure=True
    where: { cause: process ids }
  - metric: kubelet_evictions
    expect: count > 0
    symptom: pressure
    cause: it is under any kind of pressure
    shows: pods evicted in a minute, the first before the condition is reported
    where: { cause: [memory, disk, process ids] }
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    claim: pressure
    symptom: pressure
    cause: it is under any kind of pressure
    shows: nodes that are NotReady
    where: { cause: [memory, disk, process ids] }
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    symptom: silent
    cause: the API server is down for 90 s, so the status cannot change
    shows: nodes that are NotReady
    where: { cause: API server down }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="Unknown"}'
    expect: min > 150s
    claim: minute
    symptom: silent
    cause: no kube-controller-manager is the leader, and the kubelet is down
    shows: time until Ready=Unknown, with the controller manager down for 120 s
    where: { cause: controller manager down too }
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    symptom: silent
    cause: its network loses 10 % of the segments
    shows: nodes that are NotReady
    where: { cause: network loses 10 % }
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    symptom: silent
    cause: its clock is an hour ahead
    shows: nodes that are NotReady
    where: { cause: clock an hour ahead }
  - metric: 'wavetank_node_condition_after_fault_seconds{condition="Ready",status="Unknown"}'
    expect: max < 61s
    symptom: unknown
    cause: its clock has stepped back, so its lease renewals look old
    shows: time until Ready=Unknown, which ends with the kubelet's next status
    where: { cause: clock an hour behind }
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    symptom: silent
    cause: its kubelet restarts
    shows: nodes that are NotReady
    where: { cause: kubelet restarts }

quick:
  set: { horizon: 140s }
  sweep:
    - name: cause
      points:
        kubelet stopped: { faults: [{ at: 63s, kill: kubelet/worker-0, for: 70s }] }
        CNI gone: { faults: [{ at: 63s, cniDown: nodes/worker, part: 34%, for: 70s }] }
  seeds: 1

verdict:
  good: >-
    Unknown means no heartbeat for 50 s: the kubelet, machine or network is down. False is reported
    by the kubelet, soonest for the network plugin and latest for hanging runtime lists. Pressure
    evicts pods but does not make a node NotReady.
  bad: A cause produces a different condition or timing than expected.
