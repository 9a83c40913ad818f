apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: image-pull
  description: Scale-out of a workload whose image is on no node
question: What does pulling an image add when a workload is scaled out over many nodes at once?

base:
  cpuSpeed: reference
  horizon: 300s
  warmup: 5s
  seriesInterval: 5s
  etcd: { compactionAt: never, version: "3.6", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 16, memory: 64GiB }
    kubeControllerManager: { extraArgs: { kube-api-qps: "100", kube-api-burst: "100" } }
    nodeGroups: [{ name: worker, count: 100 }]
    load:
      - name: scale-out
        start: 10s
        create:
          kind: Deployment
          replicas: 200
          template: { imagePresent: false, image: { name: "app:2", size: 500MB, layers: 8 } }

sweep:
  - name: size
    path: kubernetes.load.scale-out.create.template.image.size
    values: [50MB, 500MB, 2GB]
  - name: registry
    points:
      unlimited: {}
      10 Gbit/s: { kubernetes.nodeGroups.worker.runtime.registryBandwidth: 10Gbit/s }
  - name: pulls
    points:
      serial: {}
      parallel: { kubernetes.nodeGroups.worker.kubelet.serializeImagePulls: false }
seeds: 1

thresholds:
  - metric: wavetank_pods_started_total
    expect: count == 200
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p50 < 15s
    where: { size: [50MB, 500MB], registry: unlimited }
  # A hundred nodes fetch 50 GB at 1.25 GB/s, so no pull finishes much before 40 s.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p50 > 30s
    where: { size: [500MB, 2GB], registry: 10 Gbit/s }

quick:
  set: { horizon: 60s }
  sweep:
    - { name: size, path: kubernetes.load.scale-out.create.template.image.size, values: [500MB] }
    - name: registry
      points:
        10 Gbit/s: { kubernetes.nodeGroups.worker.runtime.registryBandwidth: 10Gbit/s }
  seeds: 1

verdict:
  good: >-
    With an unlimited registry, the speed per layer decides. Otherwise a pull takes the total bytes
    divided by the shared bandwidth. Serialized pulls make no difference for pods with the same
    image.
  bad: Pods that pull images start later than expected, or not at all.
