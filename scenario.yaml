# Imported from a real cluster. Check the values whose comment says "Assumed".
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: x, description: Imported from kw.yaml. }
# Long enough for the percentiles.
horizon: 480s
replications: 1
# Fails on an outage, or if anything is degraded.
slos: [ healthy ]
# SLOs. The cluster is within its capacity while they pass.
thresholds:
  - { metric: 'apiserver_request_sli_duration_seconds{verb=~"POST|PUT|PATCH|APPLY|DELETE"}', expect: p99 <= 1s }
  - { metric: apiserver_request_sli_duration_seconds, expect: max <= 30s }
  - { metric: wavetank_offered_work, expect: availability >= 99% }
etcd:
  members: 1
  # Assumed: a fast SSD. Measure yours with `wavetank calibrate`.
  disk: {}
kubernetes:
  # What the import skipped, assumed or saw in part. Every answer repeats it.
  gaps:
    - kind: missing-metrics
      text: There are no metrics of the API server, so load, CPU and memory are assumed.
    - kind: assumed-crds
      text: 1 custom kind has no CRD in the input, so each gets one with a schema of 20 KB; the cluster can have more and larger ones.
      affects: [ kube-apiserver, etcd ]
    - kind: not-modelled
      text: "The scenario leaves out: KWOK's stages and settings."
      affects: []
    - kind: assumed-hosts
      text: No input shows the control-plane hosts, so they are assumed.
      affects: []
  # Assumed: 1.35, because no input gives a version.
  version: "1.35"
  controlPlane:
    # Assumed: one host.
    replicas: 1
    # Assumed: 8 cores per host. Set yours.
    cores: 8
    # Assumed: 32GiB per host. Set yours: the answer of `capacity` depends on it.
    memory: 32GiB
  kubeControllerManager:
    # Assumed: default flags, such as kube-api-qps 20.
    extraArgs: {}
  # Assumed: no rollouts, and no operators or agents. Real use is often several times higher: also
  # import the API server's metrics.
  load: []
  nodeGroups:
    - name: nodes
      count: 1
      zones: [ "" ]
      emulator: kwok
      cpu: "4"
      memory: 8GiB
      reservedCpu: 0m
      reservedMemory: 0B
      names: [ a ]
      objectSize: 500B
  # Assumed: 1 custom kind has no CRD in the input, so each gets one with a schema of 20 KB. Import
  # `kubectl get crds -o json`.
  crds: [ { name: assumed, count: 1 } ]
  objects: [ { kind: CustomResource, name: stages, size: 316B } ]
