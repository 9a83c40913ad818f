apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: kubectl-apply
  description: One Deployment on its way from kubectl apply to Running
question: Where does the time go between `kubectl apply` and Running?

base:
  horizon: 20s
  warmup: 5s
  seriesInterval: 5s
  etcd: { version: "3.6", members: 3 }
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
  # What the SLO of stateless pods allows, held here by the slowest one.
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: max < 5s
    where: { image: present }
  - metric: wavetank_pods_started_total
    expect: count == 3

quick: { seeds: 1 }

verdict:
  good: >-
    Ready after about a second and a half, of which the control plane takes a few per cent: the
    rest is the node, its sandbox, its volumes and the second between two looks at the containers.
    A pull of 50 MB about doubles the wait.
  bad: The start of a pod takes longer than it did, or does not come to its end.
