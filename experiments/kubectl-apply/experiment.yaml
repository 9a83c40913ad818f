apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: kubectl-apply
  description: One Deployment, from kubectl apply to Running
question: Where does the time go between `kubectl apply` and Running?

base:
  horizon: 20s
  warmup: 5s
  seriesInterval: 5s
  cpuSpeed: reference
  etcd: { compactionAt: never, version: "3.6", members: 3 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 4, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 10, zones: [a, b, c] }]
    load:
      - name: web
        start: 10s
        create: { kind: Deployment, replicas: 3, service: ClusterIP }
sweep:
  - name: image
    points:
      present: {}
      pulled: { kubernetes.load.web.create.template.imagePresent: false }
seeds: 20

thresholds:
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p50 < 3s
    where: { image: present }
  # The SLO for stateless pods, applied here to the slowest pod.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: max < 5s
    where: { image: present }
  - metric: wavetank_pods_started_total
    expect: count == 3

quick: { seeds: 1 }

verdict:
  good: >-
    The control plane takes only a few percent of the time. The rest is on the node: sandbox,
    volumes, the image pull and the 1 s relist period.
  bad: Pod start-up takes longer than expected, or does not finish.
