# OpenAI, 2024-12-11: a new agent on each of thousands of nodes overloaded the API servers, and
# operators could not reach them to remove it.
# Assumed: every size, and that each agent lists all pods and nodes once. This is a miss.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: telemetry-daemonset }
horizon: 140s
warmup: 80s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, version: "3.5", members: 5, extraArgs: { quota-backend-bytes: "8589934592" } }
kubernetes:
  version: "1.30"
  controlPlane: { replicas: 5, cores: 32, memory: 128GiB, topology: external }
  nodeGroups: [{ name: worker, count: 2000 }]
  objects: [{ kind: Deployment, name: app, copies: 1000, replicas: 30, namespaces: 50, template: { size: 10KB } }]
  agents:
    - { name: telemetry, kind: daemon, lists: [pods, nodes], restartAt: 20s, user: "system:serviceaccount:telemetry:agent" }
  load:
    - { name: operator, kubectl: get pods -n default-0, every: 2s }
