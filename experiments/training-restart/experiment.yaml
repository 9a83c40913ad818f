apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: training-restart
  description: The restart of a JobSet on 4,000 nodes after one node fails
question: >-
  A node of a training job on 4,000 nodes fails. How long until all pods run again, what limits
  that, and what does the rest of the cluster feel?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 130s
  warmup: 0s
  seriesInterval: 5s
  etcd: { compactionAt: never, version: "3.6", members: 3 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 32, memory: 128GiB }
    kubeControllerManager: { extraArgs: { kube-api-qps: "200", kube-api-burst: "400" } }
    kubeScheduler: { config: { clientConnection: { qps: 200, burst: 400 } } }
    nodeGroups:
      - { name: gpu, count: 4008, cpu: 96, memory: 1TiB, extended: { nvidia.com/gpu: 8 } }
    operators: [jobset]
    objects:
      - kind: JobSet
        name: train
        jobs: 16
        replicas: 250
        completionMode: Indexed
        backoffLimit: 0
        maxRestarts: 3
        template: { runsFor: forever, extended: { nvidia.com/gpu: 8 } }
    load:
      - { name: repair, start: 60s, kubectl: delete pods --field-selector spec.nodeName=gpu-7 --force }
      - name: others
        start: 62s
        rate: 1/s
        create: { kind: Job, name: other, copies: 40, template: { runsFor: 5s } }
  faults: [{ name: failure, at: 1s, kill: node/gpu-7 }]

sweep:
  - name: case
    points:
      default rate limits:
        horizon: 10m
        kubernetes.kubeControllerManager.extraArgs: {}
        kubernetes.kubeScheduler.config.clientConnection: { qps: 50, burst: 100 }
        kubernetes.load.others.create.copies: 500
      200 calls/s: {}
      1,000 calls/s: &fast
        kubernetes.kubeControllerManager.extraArgs: { kube-api-qps: "1000", kube-api-burst: "2000" }
        kubernetes.kubeScheduler.config.clientConnection: { qps: 1000, burst: 2000 }
      1,000/s, Node deleted:
        <<: *fast
        horizon: 3m
        kubernetes.load.repair.kubectl: delete node gpu-7
seeds: 1

thresholds:
  - { metric: wavetank_jobset_restart_duration_seconds, expect: max < 10m }
  - metric: wavetank_jobset_restart_duration_seconds
    expect: max > 5m
    where: { case: default rate limits }
  - metric: wavetank_jobset_restart_duration_seconds
    expect: max < 2m
    where: { case: [200 calls/s, "1,000 calls/s"] }
  - { metric: 'apiserver_request_sli_duration_seconds{verb!="LIST"}', expect: mean < 100ms }

quick:
  set: { kubernetes.nodeGroups.gpu.count: 168, kubernetes.objects.train.replicas: 10, horizon: 102s }
  sweep:
    - { name: case, points: { 200 calls/s: {} } }
  seeds: 1

verdict:
  good: >-
    The restart waits for the pod of the dead node, and then for the controller manager's rate
    limit. API requests stay fast, but other Jobs wait for the same controller.
  bad: The restart takes a different time than expected.
