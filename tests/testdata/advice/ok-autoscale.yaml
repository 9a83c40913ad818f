# Planted: nothing; an HPA and the cluster autoscaler add pods and nodes.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: ok-autoscale }
horizon: 200s
warmup: 5s
replications: 1
slos: [healthy]
kubernetes:
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 3 }]
  cloudControllerManager: {}
  clusterAutoscaler: { groups: [{ group: worker, min: 3, max: 10 }] }
  objects:
    - { kind: Deployment, name: web, replicas: 20, service: ClusterIP }
    - { kind: Deployment, name: api, replicas: 6, template: { cpu: 2 } }
    - { kind: HorizontalPodAutoscaler, name: api, target: api, replicas: 6, maxReplicas: 20, cpuDemand: "24" }
