apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: webhook-down
  description: An admission webhook that is down or slow, by what it matches and its failure policy
question: >-
  What does an admission webhook outage block, depending on its failure policy and match rules?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 91s
  warmup: 10s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 1, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 32GiB }
    kubeAPIServer:
      webhooks:
        - { name: policy, resources: [pods], verbs: [create, update], latency: 5ms, timeout: 10s }
    nodeGroups: [{ name: worker, count: 10 }]
    objects: [{ kind: Deployment, name: base, copies: 2, replicas: 10 }]
    load:
      - { name: churn, churn: { pods: 1/s, replicas: 5, lifetime: 30s } }
      - name: writes
        user: system:serviceaccount:ci:deployer
        requests: { verb: create, resource: configmaps, rate: 10/s }
      # Reads do not call webhooks. These reads share a priority level with the writes.
      - name: reads
        user: system:serviceaccount:monitoring:reader
        requests: { verb: get, resource: configmaps, rate: 10/s }
  faults: [{ name: away, at: 20s, webhook: policy, outage: refused, for: 60s }]

sweep:
  # The failure mode, and the failure policy if it matters.
  - name: webhook
    points:
      'refused, Fail': {}
      'refused, Ignore': { kubernetes.kubeAPIServer.webhooks.policy.failurePolicy: Ignore }
      'timeout, Fail': { faults.away.outage: timeout }
      'timeout, Ignore':
        faults.away.outage: timeout
        kubernetes.kubeAPIServer.webhooks.policy.failurePolicy: Ignore
      slow 5 s:
        faults: [{ name: away, at: 20s, webhook: policy, latency: { constant: 5s }, for: 60s }]
      slow 1 s:
        faults: [{ name: away, at: 20s, webhook: policy, latency: { constant: 1s }, for: 60s }]
  - name: matches
    points:
      pods: {}
      # Among the resources written here.
      all but leases:
        kubernetes.kubeAPIServer.webhooks.policy.resources: &most
          [pods, nodes, events, serviceaccounts, configmaps, services, endpoints, endpointslices, deployments, replicasets]
      'all but leases, 100 writes/s':
        kubernetes.kubeAPIServer.webhooks.policy.resources: *most
        kubernetes.load.writes.requests.rate: 100/s
      leases too: { kubernetes.kubeAPIServer.webhooks.policy.resources: ["*"] }
seeds: 3

claims:
  - name: fail
    claim: A webhook that is down with failurePolicy Fail blocks every request that it matches.
    verdict: 'true'
  - name: ignore
    claim: With failurePolicy Ignore a webhook that is down costs latency, and nothing else.
    verdict: true only if
    condition: >-
      its calls are refused immediately, or it does not match leases and request rate times timeout
      stays below the priority level's seats
  - name: seats
    claim: A slow webhook starves requests that it does not match.
    verdict: true only if
    condition: >-
      the matching request rate times its latency reaches the priority level's seats (100/s times 5
      s does; 10/s times 5 s and 100/s times 1 s do not)
  - name: leases
    claim: A slow or failed webhook makes control-plane components lose leadership.
    verdict: true only if
    condition: >-
      it matches leases, and its calls fail or take as long as the leader election timeout (5 s)

thresholds:
  - metric: 'apiserver_request_total{resource="configmaps",verb="POST",code="201"}'
    expect: count == 0
    window: during(away)+1s
    claim: fail
    shows: matching writes that succeed while it is down
    where: { webhook: ['refused, Fail', 'timeout, Fail'], matches: [all but leases, leases too] }
  - metric: 'apiserver_request_total{resource="pods",verb="POST",code="201"}'
    expect: count == 0
    window: during(away)+1s
    claim: fail
    shows: pods created while it is down
    where: { webhook: ['refused, Fail', 'timeout, Fail'] }
  - metric: 'wavetank_load_requests{load="writes"}'
    expect: availability > 99.9%
    window: during(away)+1s
    claim: fail
    shows: availability of writes that it does not match
    where: { webhook: ['refused, Fail', 'timeout, Fail'], matches: pods }
  - metric: 'wavetank_load_request_duration_seconds{load="writes"}'
    expect: mean < 50ms
    window: during(away)+1s
    claim: ignore
    shows: mean latency of matching writes if calls are refused immediately
    where: { webhook: 'refused, Ignore' }
  - metric: 'wavetank_load_request_duration_seconds{load="writes"}'
    expect: mean > 9s
    window: during(away)+11s
    claim: ignore
    shows: mean latency of matching writes if calls time out, 10/s
    where: { webhook: 'timeout, Ignore', matches: all but leases }
  # Over the whole run, which lasts until the last of these writes has passed the 10 s timeout.
  - metric: 'wavetank_load_requests{load="writes"}'
    expect: availability > 99.9%
    claim: ignore
    shows: availability of those writes
    where: { webhook: 'timeout, Ignore', matches: all but leases }
  - metric: 'apiserver_request_total{code="429"}'
    expect: count > 0
    claim: ignore
    shows: requests rejected for lack of seats, 100/s
    where: { webhook: 'timeout, Ignore', matches: 'all but leases, 100 writes/s' }
  - metric: wavetank_leader_election_lost_total
    expect: count > 0
    claim: ignore
    shows: leaders lost if it also times out on leases
    where: { webhook: 'timeout, Ignore', matches: leases too }
  - metric: 'wavetank_load_request_duration_seconds{load="reads"}'
    expect: p50 > 0.5s
    window: during(away)+11s
    claim: seats
    shows: median read latency, 100/s of writes times 5 or 10 s
    where: { webhook: ['timeout, Ignore', slow 5 s], matches: 'all but leases, 100 writes/s' }
  - metric: 'wavetank_load_request_duration_seconds{load="reads"}'
    expect: p50 < 10ms
    window: during(away)+11s
    claim: seats
    shows: median read latency, 10/s times 5 s
    where: { webhook: slow 5 s, matches: all but leases }
  - metric: 'wavetank_load_request_duration_seconds{load="reads"}'
    expect: p50 < 10ms
    window: during(away)+11s
    claim: seats
    shows: median read latency, 100/s times 1 s
    where: { webhook: slow 1 s, matches: 'all but leases, 100 writes/s' }
  - metric: wavetank_leader_election_lost_total
    expect: count > 0
    claim: leases
    shows: leaders lost if it matches leases and times out or takes 5 s
    where: { webhook: ['timeout, Fail', 'timeout, Ignore', slow 5 s], matches: leases too }
  - metric: wavetank_leader_election_lost_total
    expect: count > 0
    claim: leases
    shows: leaders lost if it matches leases, refuses connections and has policy Fail
    where: { webhook: 'refused, Fail', matches: leases too }
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    claim: leases
    shows: leaders lost if it takes 1 s
    where: { webhook: slow 1 s, matches: leases too }
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    claim: leases
    shows: leaders lost if it does not match leases
    where: { matches: [pods, all but leases, 'all but leases, 100 writes/s'] }
  - metric: wavetank_kubelet_lease_failures_total
    expect: count > 0
    where: { webhook: ['timeout, Fail', 'timeout, Ignore'], matches: leases too }
  # The controller that marks nodes NotReady has already lost its own lease.
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0

quick:
  set: { horizon: 40s, kubernetes.nodeGroups.worker.count: 3, kubernetes.objects.base.copies: 1, faults.away.for: 15s }
  sweep:
    - name: webhook
      points:
        'timeout, Ignore':
          faults.away.outage: timeout
          kubernetes.kubeAPIServer.webhooks.policy.failurePolicy: Ignore
    - name: matches
      points:
        leases too: { kubernetes.kubeAPIServer.webhooks.policy.resources: ["*"] }
  seeds: 1

verdict:
  good: >-
    Fail blocks all matching requests, immediately or after the timeout. Ignore delays them by the
    timeout, and also delays other requests if the seats fill up. A failing webhook that matches
    leases takes down the scheduler and the controller manager.
  bad: The impact of a slow or failed webhook differs from the expected result.
