# etcd pauses for 8 s. Clients that retry at once then keep the API server down.
# The slow core scales the case down, so that it runs in seconds.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: retry-storm }
horizon: 70s
warmup: 2s
replications: 1
etcd: { members: 1 }
kubernetes:
  controlPlane: { cores: 1, memory: 8GiB, cpuSpeed: 0.2 }
  nodeGroups: [{ name: worker, count: 3 }]
  objects:
    - { kind: ConfigMap, name: state, copies: 1000, size: 1KB }
  load:
    - name: write
      user: system:serviceaccount:apps:writer
      client: { count: 20, timeout: 1s, retries: 20, backoff: 0s }
      requests: { verb: update, resource: configmaps, size: 1KB, rate: 20/s }
faults:
  - { name: stall, pause: etcd/0, at: 15s, for: 8s }
