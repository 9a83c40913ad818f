# Planted: the signing host is 10 min ahead (hosts[].clock.offset), so other API servers refuse the certificates of joining nodes, and pods for them wait.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: clock-join }
horizon: 40s
warmup: 5s
replications: 1
slos: [healthy]
hosts: [{ name: control-plane/0, clock: { offset: 10m } }]
kubernetes:
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 2 }, { name: new, joining: 6, joinAt: 6s }]
  objects:
    - { kind: Deployment, name: web, replicas: 20, service: ClusterIP }
  load:
    - { name: app, start: 25s, create: { kind: Deployment, replicas: 6, template: { cpu: 7 } } }
