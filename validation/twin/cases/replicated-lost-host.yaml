# A host without leaders loses power. HAProxy keeps its sessions.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: replicated-lost-host }
horizon: 75s
warmup: 0s
etcd: { version: 3.6.14, members: 3 }
kubernetes:
  version: "1.34"
  controlPlane: { replicas: 3, cores: 2, cpuSpeed: 0.38 }
  kubeAPIServer:
    podPath: loadBalancer
    healthInterval: 2s
    healthThreshold: 3
    healthyThreshold: 2
  kubeControllerManager: { replicas: 2 }
  kubeScheduler: { replicas: 2 }
  nodeGroups: [{ name: worker, count: 9 }]
  objects: [{ kind: Secret, name: token }]
  load:
    - name: writes
      client: { count: 12 }
      requests: { verb: create, resource: configmaps, rate: 4/s }
    - name: reads
      client: { count: 12 }
      requests: { verb: get, resource: secrets, rate: 4/s }
  agents:
    - { name: operator-0, kind: deployment, leaderElection: { leaseDuration: 15s } }
    - { name: operator-1, kind: deployment, leaderElection: { leaseDuration: 15s } }
    - { name: operator-2, kind: deployment, leaderElection: { leaseDuration: 15s } }
    - { name: operator-3, kind: deployment, leaderElection: { leaseDuration: 15s } }
    - { name: operator-4, kind: deployment, leaderElection: { leaseDuration: 15s } }
    - { name: operator-5, kind: deployment, leaderElection: { leaseDuration: 15s } }
faults:
  - { at: 6.1s, kill: control-plane/1 }
