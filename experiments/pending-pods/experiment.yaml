apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: pending-pods
  description: Why pods stay Pending, and how to distinguish the reasons
question: Why can a pod stay Pending, and how do the reasons differ?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 150s
  warmup: 5s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 1, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 4, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 3, cpu: 4, memory: 16GiB }]
    objects:
      - { kind: Deployment, name: filler, replicas: 3, template: { cpu: 3 } }
    load:
      - name: new
        start: 20s
        create: { kind: Deployment, name: web, replicas: 2 }
      # At 90 s, other pods are deleted and free capacity.
      - { name: room, start: 90s, scale: { target: filler, replicas: 0 } }

sweep:
  - name: reason
    points:
      none: {}
      full: { kubernetes.load.new.create.template.cpu: 2 }
      too many pods: { kubernetes.nodeGroups.worker.kubelet.maxPods: 1 }
      more CPU than a node has: { kubernetes.load.new.create.template.cpu: 6 }
      more memory than a node has: { kubernetes.load.new.create.template.memory: 20GiB }
      extended resource: { kubernetes.load.new.create.template.extended: { nvidia.com/gpu: 1 } }
      taint:
        kubernetes.nodeGroups.worker.taints: [{ key: dedicated, value: batch }]
        kubernetes.objects.filler.template.tolerations: [{ key: dedicated, value: batch }]
      nodes NotReady: { faults: [{ at: 6s, cniDown: nodes/worker }] }
      cordoned: { faults: [{ at: 10s, cordon: nodes/worker }] }
      node selector: { kubernetes.load.new.create.template.nodeSelector: { disk: ssd } }
      anti-affinity:
        kubernetes.load.new.create.template.antiAffinity: hostname
        kubernetes.load.new.create.replicas: 4
      unbound claim:
        kubernetes.load.new.create:
          { kind: StatefulSet, name: web, replicas: 1, claims: [{ name: data }] }
      scheduler down: { faults: [{ at: 10s, kill: kube-scheduler/0, for: 60s }] }
      another scheduler's: { kubernetes.load.new.create.template.schedulerName: mine }
      image cannot be pulled:
        kubernetes.load.new.create.template.image: mine:1
        kubernetes.load.new.create.template.imagePresent: false
        faults: [{ at: 10s, registry: down }]
seeds: 2

claims:
  - name: room
    claim: Pending means that the cluster is full.
    verdict: 'false'
  - name: reason
    claim: The scheduler reports why a pod is Pending.
    verdict: true only if
    condition: it has attempted the pod; a pod whose scheduler is not running has no reason

symptoms:
  - { name: pending, symptom: A pod stays Pending. }

thresholds:
  - metric: 'scheduler_unschedulable_pods{plugin="NodeResourcesFit"}'
    expect: max > 0
    claim: room
    symptom: pending
    cause: 'the cluster is full (Insufficient cpu, Too many pods)'
    shows: pods that NodeResourcesFit rejected
    where: { reason: [full, too many pods] }
  - metric: wavetank_pods_started_total
    expect: count == 2
    claim: room
    symptom: pending
    cause: 'the cluster is full (Insufficient cpu, Too many pods)'
    shows: pods that ran after capacity was freed in a full cluster
    where: { reason: [none, full, too many pods] }
  - metric: 'scheduler_unschedulable_pods{plugin="NodeResourcesFit"}'
    expect: max > 0
    symptom: pending
    cause: it requests more than any node has (Insufficient cpu, Insufficient memory)
    shows: pods that NodeResourcesFit rejected
    where:
      reason: [more CPU than a node has, more memory than a node has, extended resource]
  - metric: wavetank_pods_started_total
    expect: count == 0
    claim: room
    symptom: pending
    cause: it requests more than any node has (Insufficient cpu, Insufficient memory)
    shows: oversized pods that ran after capacity was freed
    where:
      reason: [more CPU than a node has, more memory than a node has, extended resource]
  - metric: 'scheduler_unschedulable_pods{plugin="TaintToleration"}'
    expect: max > 0
    claim: reason
    symptom: pending
    cause: nodes have a taint that it does not tolerate, set by an operator or for NotReady
    shows: pods that TaintToleration rejected
    where: { reason: [taint, nodes NotReady] }
  - metric: 'scheduler_unschedulable_pods{plugin="NodeUnschedulable"}'
    expect: max > 0
    claim: reason
    symptom: pending
    cause: nodes are cordoned
    shows: pods that NodeUnschedulable rejected
    where: { reason: cordoned }
  - metric: 'scheduler_unschedulable_pods{plugin="NodeAffinity"}'
    expect: max > 0
    claim: reason
    symptom: pending
    cause: no node has the labels that it requires
    shows: pods that NodeAffinity rejected
    where: { reason: node selector }
  - metric: 'scheduler_unschedulable_pods{plugin="InterPodAffinity"}'
    expect: max > 0
    claim: reason
    symptom: pending
    cause: every node has a pod that its anti-affinity excludes
    shows: pods that InterPodAffinity rejected
    where: { reason: anti-affinity }
  - metric: 'scheduler_unschedulable_pods{plugin="VolumeBinding"}'
    expect: max > 0
    claim: reason
    symptom: pending
    cause: its claim is unbound because a volume or storage class is missing
    shows: pods that VolumeBinding rejected
    where: { reason: unbound claim }
  - metric: scheduler_schedule_attempts_total
    expect: count == 0
    claim: reason
    symptom: pending
    cause: it names a scheduler that does not run
    shows: attempts for a pod that names another scheduler
    where: { reason: another scheduler's }
  - metric: scheduler_schedule_attempts_total
    expect: count == 0
    window: 10s..70s
    claim: reason
    symptom: pending
    cause: the scheduler is down
    shows: attempts while the scheduler is down
    where: { reason: scheduler down }
  - metric: wavetank_pods_started_total
    expect: count == 2
    symptom: pending
    cause: the scheduler is down
    shows: pods that ran after the scheduler recovered
    where: { reason: scheduler down }
  - metric: 'scheduler_schedule_attempts_total{result="unschedulable"}'
    expect: count == 0
    symptom: pending
    cause: it has a node, and its image cannot be pulled (ImagePullBackOff)
    shows: attempts that found no node
    where: { reason: image cannot be pulled }
  - metric: wavetank_pods_started_total
    expect: count == 0
    claim: room
    symptom: pending
    cause: it has a node, and its image cannot be pulled (ImagePullBackOff)
    shows: pods that ran although their image cannot be pulled
    where: { reason: image cannot be pulled }

quick:
  set: { horizon: 110s }
  sweep:
    - name: reason
      points:
        full: { kubernetes.load.new.create.template.cpu: 2 }
        unbound claim:
          kubernetes.load.new.create:
            { kind: StatefulSet, name: web, replicas: 1, claims: [{ name: data }] }
  seeds: 1

verdict:
  good: >-
    The rejecting plugin identifies the reason: resources, taint, cordon, label, anti-affinity or
    claim. Deleting other pods helps only if resources are short. A pod that no scheduler has
    attempted has no reason.
  bad: A reported reason differs from the expected one.
