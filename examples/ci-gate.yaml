# A small cluster for a CI gate (docs/guide/ci.md). A comparison with a baseline needs 30 samples
# above each percentile in every run: 60 samples for a p50, 3,000 for a p99.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: ci-gate }
horizon: 20s
warmup: 3s
replications: 5
etcd:
  members: 3
  disk: { fsync: { lognormal: { p50: 1ms, p99: 4ms } } }
kubernetes:
  version: "1.35"
  controlPlane: { replicas: 3, cores: 4, memory: 16Gi }
  nodeGroups: [{ name: worker, count: 10, cpu: 8, memory: 32Gi }]
  objects:
    - { kind: Deployment, name: web, replicas: 10 }
  # The gate sees only what the load exercises: here, pods are created, updated and deleted.
  load:
    - { name: churn, churn: { pods: 5/s, replicas: 5, lifetime: 60s } }
    - { name: updates, requests: { verb: patch, resource: pods, rate: 4/s } }
    - { name: deletes, requests: { verb: delete, resource: pods, rate: 4/s } }
slos: [healthy]
thresholds:
  - { metric: 'apiserver_request_sli_duration_seconds{verb="POST"}', expect: p50 < 100ms }
  # Unlike the SLI, this includes webhooks. A mean also shows a slow call that is rare.
  - metric: 'apiserver_request_duration_seconds{verb=~"POST|PUT|PATCH|DELETE"}'
    expect: mean < 100ms
  - { metric: wavetank_pod_startup_duration_seconds, expect: mean < 5s }
  - { metric: wavetank_offered_work, expect: availability >= 99% }
