apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: tekton }
kubernetes:
  provider: gke
  nodeGroups: [{ name: worker, count: 10 }]
  objects:
    - { kind: CustomResource, name: taskruns, copies: 1500, size: 100KB }
    - { kind: CustomResource, name: pipelineruns, copies: 1500, size: 100KB }
    - { kind: CustomResource, name: reports, copies: 1500, size: 100KB }
