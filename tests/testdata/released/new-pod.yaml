apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: new-pod }
horizon: 8s
warmup: 2s
replications: 1
etcd: { members: 1 }
thresholds: [{ metric: 'apiserver_request_duration_seconds{verb="PUT"}', expect: mean < 1s }]
kubernetes:
  version: "1.34"
  controlPlane: { replicas: 1, cores: 2, memory: 8GiB }
  nodeGroups: [{ name: worker, count: 3 }]
  objects: [{ kind: StatefulSet, name: db, replicas: 0 }]
  load: [{ name: up, start: 3s, kubectl: scale sts db --replicas=1 }]
