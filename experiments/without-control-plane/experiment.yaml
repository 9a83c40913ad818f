apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: without-control-plane
  description: Two hours without a control plane, and what stops pods during or after the outage
question: How long do pods keep running without a control plane, and what stops them?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 7960s
  warmup: 5s
  seriesInterval: 60s
  etcd: { compactionAt: never, version: "3.6", members: 1, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 10 }]
    objects:
      - kind: Deployment
        name: web
        replicas: 20
        service: ClusterIP
        template: { image: app:1, pullPolicy: Always }
        nodes: &twice
          [worker-0, worker-1, worker-2, worker-3, worker-4, worker-5, worker-6, worker-7, worker-8, worker-9,
           worker-0, worker-1, worker-2, worker-3, worker-4, worker-5, worker-6, worker-7, worker-8, worker-9]

sweep:
  - name: meanwhile
    points:
      nothing: { faults: [{ name: lost, at: 60s, kill: control-plane/0, for: 2h }] }
      all containers end:
        faults:
          - { name: lost, at: 60s, kill: control-plane/0, for: 2h }
          - { name: event, at: 1860s, crashLoop: web, runs: 100ms, for: 110ms }
      'all containers end, no registry':
        faults:
          - { name: lost, at: 60s, kill: control-plane/0, for: 2h }
          - { name: registry, at: 60s, registry: down, for: 2h }
          - { name: event, at: 1860s, crashLoop: web, runs: 100ms, for: 110ms }
      a node reboots:
        faults:
          - { name: lost, at: 60s, kill: control-plane/0, for: 2h }
          - { name: event, at: 1860s, restart: node/worker-0 }
      a node fails:
        faults:
          - { name: lost, at: 60s, kill: control-plane/0, for: 2h }
          - { name: event, at: 1860s, kill: node/worker-0 }
      certificates of nodes expire:
        faults:
          - { name: lost, at: 60s, kill: control-plane/0, for: 2h }
          - { name: event, at: 1860s, expireCertificate: nodes/worker }
seeds: 2

claims:
  - name: for-a-while
    claim: Without a control plane running pods keep running only for a while.
    verdict: true only if
    condition: >-
      machines reboot or crash, or images cannot be pulled; no Kubernetes timer stops pods, and
      exited containers restart in place
  - name: stale-services
    claim: Services keep working without a control plane.
    verdict: true only if
    condition: >-
      no pod moves or fails; a failed pod keeps getting its share of connections until the control
      plane is back
  - name: the-return
    claim: Once the control plane is back, the cluster is healthy again.
    verdict: true only if
    condition: >-
      the kubelet certificates are still valid; otherwise every node becomes NotReady and services
      lose all endpoints, although every pod runs

thresholds:
  - metric: 'wavetank_pods_serving{app="web"}'
    window: 60s..7260s
    expect: min == 20
    claim: for-a-while
    shows: minimum serving pods (of 20) in two hours without a control plane
    where: { meanwhile: [nothing, certificates of nodes expire] }
  - metric: 'wavetank_pods_serving{app="web"}'
    window: 1920s..7260s
    expect: min == 20
    claim: for-a-while
    shows: minimum serving pods from 1 min after all their containers exited
    where: { meanwhile: all containers end }
  - metric: 'wavetank_pods_serving{app="web"}'
    window: 1920s..7260s
    expect: max == 0
    claim: for-a-while
    shows: serving pods after all containers exited, with the registry down too
    where: { meanwhile: 'all containers end, no registry' }
  - metric: 'wavetank_pods_serving{app="web"}'
    window: 2100s..7260s
    expect: max == 18
    claim: for-a-while
    shows: serving pods after one of ten nodes rebooted or crashed
    where: { meanwhile: [a node reboots, a node fails] }
  - metric: 'wavetank_service_endpoints{state="gone"}'
    window: 60s..7260s
    expect: max == 0
    claim: stale-services
    shows: stale programmed endpoints (of 20 on 10 nodes), if no pod fails
    where: { meanwhile: nothing }
  - metric: 'wavetank_service_endpoints{state="gone"}'
    window: 2100s..7260s
    expect: min == 20
    claim: stale-services
    shows: stale programmed endpoints until the end of the outage, if a node crashed or rebooted
    where: { meanwhile: [a node fails, a node reboots] }
  - metric: 'wavetank_service_endpoints{state="gone"}'
    window: 7900s..
    expect: max == 0
    claim: stale-services
    shows: stale programmed endpoints ten minutes after recovery
  - metric: 'wavetank_service_endpoints{state="serving"}'
    window: 7900s..
    expect: min == 200
    claim: the-return
    shows: working programmed endpoints, ten minutes after recovery
    where: { meanwhile: [nothing, all containers end, 'all containers end, no registry', a node reboots] }
  - metric: 'wavetank_service_endpoints{state="serving"}'
    window: 7900s..
    expect: max == 0
    claim: the-return
    shows: working programmed endpoints after recovery, if the certificates have expired
    where: { meanwhile: certificates of nodes expire }
  - metric: 'wavetank_pods_serving{app="web"}'
    window: 7900s..
    expect: min == 20
    claim: the-return
    shows: serving pods ten minutes after recovery
    where: { meanwhile: [nothing, a node fails, certificates of nodes expire] }

quick:
  sweep:
    - name: meanwhile
      points:
        a node reboots:
          faults:
            - { name: lost, at: 60s, kill: control-plane/0, for: 2h }
            - { name: event, at: 1860s, restart: node/worker-0 }
  seeds: 1

verdict:
  good: >-
    Pods run as long as their machines do, and containers restart in place. Reboots, crashes and
    failed image pulls stop them, and services keep the stale addresses. If kubelet certificates
    expire during the outage, all services go down when the control plane returns.
  bad: Pod survival or recovery differs from the expected result.
