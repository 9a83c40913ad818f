apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: recovery
  description: A short stall and a restart of agents, with clients that time out and retry
question: Does the control plane come back by itself after a stall or a herd, and what helps?

base:
  expectsFailure: true
  horizon: 120s
  warmup: 2s
  etcd: { compactionAt: never, members: 1 }
  kubernetes:
    version: "1.34"
    # A slow core scales the case down. The rates are a fifth of those for a usual core.
    controlPlane: { cores: 1, memory: 8GiB, cpuSpeed: 0.2 }
    nodeGroups: [{ name: worker, count: 5 }]
    objects:
      - { kind: ConfigMap, name: state, copies: 1000, size: 1KB }
      - { kind: Pod, name: app, copies: 500, template: { cpu: 1m, memory: 1MB } }
    load:
      - name: write
        user: system:serviceaccount:apps:writer
        client: { count: 20, timeout: 1s, retries: 20, backoff: 0s }
        requests: { verb: update, resource: configmaps, size: 1KB, rate: 20/s }
  faults: [{ name: stall, pause: etcd/0, at: 15s, for: 8s }]

sweep:
  - name: case
    points:
      no trigger: { faults: [] }
      stall: {}
      'stall, back-off': { kubernetes.load.write.client.backoff: 1s }
      'stall, one retry': { kubernetes.load.write.client.retries: 1 }
      'stall, a tenth of the load': { kubernetes.load.write.requests.rate: 2/s }
      herd: &herd
        faults: []
        kubernetes.load.write.requests.rate: 2/s
        kubernetes.load.write.client: { timeout: 1s }
        kubernetes.agents:
          - { name: logs, kind: deployment, count: 200, lists: [pods], restartAt: 15s, client: { timeout: 3s, backoff: 0s } }
      'herd, in waves':
        <<: *herd
        kubernetes.agents:
          - { name: logs, kind: deployment, count: 200, lists: [pods], restartAt: 15s, startOver: 75s, client: { timeout: 3s, backoff: 0s } }
      'herd, no timeout':
        <<: *herd
        kubernetes.agents:
          - { name: logs, kind: deployment, count: 200, lists: [pods], restartAt: 15s }
seeds: 2

thresholds:
  - metric: 'wavetank_load_requests{load="write"}'
    expect: availability < 50%
    window: 100s..120s
    where: { case: [stall, herd] }
  - metric: 'wavetank_load_requests{load="write"}'
    expect: availability > 90%
    window: 100s..120s
    where:
      case:
        - no trigger
        - 'stall, back-off'
        - 'stall, one retry'
        - 'stall, a tenth of the load'
        - 'herd, in waves'
        - 'herd, no timeout'

quick:
  sweep:
    - name: case
      points:
        'stall, back-off': { kubernetes.load.write.client.backoff: 1s }
  seeds: 1

verdict:
  good: >-
    Clients that time out and retry at once keep the API server down after the trigger has ended.
    Back-off or fewer retries end a retry storm. A restart in waves, or lists without a timeout, let
    a herd finish.
  bad: A loop ends unexpectedly, or a remedy no longer breaks it.
