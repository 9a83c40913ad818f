# https://github.com/splunk/qbec/issues/256: an unpaginated list of 24,241 Secrets failed, because
# etcd's response of 2,172,669,916 bytes exceeded the gRPC limit of 2 GiB.
# Assumed: Secrets of equal size, and Kubernetes 1.28 in place of 1.19.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: list-over-2gib }
horizon: 30s
warmup: 2s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, version: "3.4", members: 1, extraArgs: { quota-backend-bytes: "8589934592" } }
kubernetes:
  version: "1.28"
  controlPlane: { memory: 64GiB }
  nodeGroups: [{ name: worker, count: 1 }]
  objects: [{ kind: Secret, name: big, copies: 24241, size: 89.6KB }]
  load:
    - { name: list, start: 5s, requests: { verb: list, resource: secrets, clients: 1, selects: 1% } }
