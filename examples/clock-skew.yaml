# One of three control-plane hosts has a wrong clock while a node joins, an agent is installed and a
# Deployment rolls out. Vary `faults.skew.by` to find how much skew the cluster tolerates.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: clock-skew, description: A control-plane host with a wrong clock }
horizon: 60s
warmup: 5s
replications: 1
slos: [healthy]
etcd: { members: 3 }
kubernetes:
  controlPlane: { replicas: 3 }
  nodeGroups: [{ name: worker, count: 3, joining: 1, joinAt: 10s }]
  objects: [{ kind: Deployment, name: web, replicas: 2, minReadySeconds: 5 }]
  load: [{ name: update, start: 10s, rollout: { target: web } }]
  agents:
    - { name: task, kind: deployment, count: 9, start: 10s, lists: [services], watches: false, relist: 2s }
faults: [{ name: skew, at: 6s, clockStep: control-plane/0, by: 10s }]
thresholds:
  - { metric: 'apiserver_request_total{code="401"}', expect: count <= 0 }
  - { metric: 'wavetank_step_duration_seconds{load="update"}', expect: max <= 30s }
