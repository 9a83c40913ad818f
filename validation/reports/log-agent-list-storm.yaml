# vectordotdev/vector#16753 and #16798: the etcd leader of a cluster with 1,100 nodes failed. Log
# agents listed their pods from etcd and retried at once, also after 429. The control plane stayed
# down until they were stopped.
# Assumed: the version, the pods and the hosts. The first run had 64 GiB per host, and with that
# much the simulated cluster still recovers, after 47 s.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: log-agent-list-storm }
horizon: 150s
warmup: 80s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, version: "3.5", members: 3 }
kubernetes:
  version: "1.28"
  controlPlane: { replicas: 3, cores: 16, memory: 32GiB }
  nodeGroups: [{ name: worker, count: 1100 }]
  objects:
    - { kind: Deployment, name: app, copies: 1100, replicas: 20, namespaces: 50, template: { size: 10KB } }
    - { kind: ConfigMap, name: settings, copies: 10 }
  agents:
    - { name: logs, lists: [pods], ownNodeOnly: true, consistency: consistent, encoding: json,
        client: { backoff: 0s, retryAfter: false }, user: "system:serviceaccount:logging:agent" }
  load: [{ name: reads, requests: { verb: get, resource: configmaps, rate: 5/s } }]
faults: [{ name: crash, at: 20s, kill: control-plane/0 }]
