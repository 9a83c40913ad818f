# A rolling restart of the API servers, with a shutdown delay and a grace period for watches.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: replicated-roll-remedy }
horizon: 130s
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
    extraArgs:
      shutdown-delay-duration: 8s
      shutdown-watch-termination-grace-period: 5s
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
  - { at: 6.1s, restart: kube-apiserver/all, rolling: true }
