apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: apiserver-restart
  description: An API server crash, and a rolling restart of all API servers
question: >-
  How quickly does a cluster recover from an API server crash, and what are the lasting effects?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 80s
  warmup: 10s
  seriesInterval: 5s
  etcd: { compactionAt: never, version: "3.5", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 8, memory: 16GiB, topology: external }
    kubeScheduler: { replicas: 1 }
    kubeControllerManager: { replicas: 1 }
    nodeGroups: [{ name: worker, count: 100 }]
    objects:
      - { kind: Deployment, name: base, copies: 100, namespaces: 10, replicas: 20, template: { cpu: 5m, memory: 20MB } }
    load:
      - { name: probe, user: "system:serviceaccount:default:probe", requests: { verb: get, resource: pods, rate: 10/s } }
  faults: [{ name: death, at: 20s, kill: kube-apiserver/0 }]

sweep:
  - name: case
    points:
      'one server, 1.30': { kubernetes.version: "1.30" }
      one server: {}
      'one server, 1000 nodes': { kubernetes.nodeGroups.worker.count: 1000 }
      'one server, 5000 nodes':
        kubernetes.nodeGroups.worker.count: 5000
        kubernetes.controlPlane: { cores: 32, memory: 64GiB }
      three servers: { kubernetes.controlPlane.replicas: 3 }
      rolling restart:
        kubernetes.controlPlane.replicas: 3
        horizon: 400s
        faults: [{ name: roll, at: 20s, restart: kube-apiserver/all, rolling: true }]
      rolling restart with GOAWAY:
        kubernetes.controlPlane.replicas: 3
        kubernetes.kubeAPIServer.extraArgs: { goaway-chance: "0.02" }
        horizon: 400s
        faults: [{ name: roll, at: 20s, restart: kube-apiserver/all, rolling: true }]
      rolling restart, watches ended:
        kubernetes.controlPlane.replicas: 3
        kubernetes.kubeAPIServer.extraArgs: { shutdown-watch-termination-grace-period: 2s }
        horizon: 400s
        faults: [{ name: roll, at: 20s, restart: kube-apiserver/all, rolling: true }]
seeds: 8

claims:
  - name: stateless
    claim: The API server is stateless and recovers from a crash within seconds.
    verdict: true only if
    condition: >-
      it has enough memory and cores for all clients reconnecting at once; with one server, all
      calls fail until it is back, and every watch has to relist
  - name: even
    claim: After a rolling restart the load is spread over all API servers again.
    verdict: 'false'

thresholds:
  # A new process listens after about 2 s, and in some runs a little sooner.
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability < 5%
    window: 20s..21s
    claim: stateless
    shows: successful calls while the only server restarts
    where: { case: ['one server, 1.30', one server, 'one server, 1000 nodes', 'one server, 5000 nodes'] }
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability > 99.9%
    window: 30s..80s
    claim: stateless
    shows: successful calls from 10 s after the crash
    where:
      case:
        ['one server, 1.30', one server, 'one server, 1000 nodes', 'one server, 5000 nodes', three servers]
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability > 99%
    window: 20s..400s
    where: { case: [rolling restart, rolling restart with GOAWAY, 'rolling restart, watches ended'] }
  - metric: 'wavetank_load_requests{load="probe"}'
    expect: availability > 80%
    window: 20s..22s
    claim: stateless
    shows: successful calls in the first 2 s, with three servers
    where: { case: three servers }
  - metric: node_collector_unhealthy_nodes_in_zone
    expect: max == 0
    claim: stateless
    shows: nodes that become NotReady
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    claim: stateless
    shows: leaders lost
    where:
      case:
        - one server, 1.30
        - one server
        - one server, 1000 nodes
        - one server, 5000 nodes
        - three servers
  # A stopping server accepts no requests, but does not exit while it has watches.
  - metric: wavetank_leader_election_lost_total
    expect: count == 2
    where: { case: [rolling restart, rolling restart with GOAWAY] }
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    where: { case: 'rolling restart, watches ended' }
  # Every watch gets 410 Gone, because the new process has an empty watch cache history.
  - metric: 'apiserver_request_total{code="410"}'
    expect: count > 700
    claim: stateless
    shows: watches that restart, with 100 nodes and one server
    where: { case: ['one server, 1.30', one server] }
  - metric: 'apiserver_request_total{code="410"}'
    expect: count > 5000
    where: { case: ['one server, 1000 nodes', 'one server, 5000 nodes'] }
  - metric: 'apiserver_request_total{code="410"}'
    expect: count < 400
    claim: stateless
    shows: restarted watches when one of three servers crashes
    where: { case: three servers }
  - metric: 'apiserver_request_total{code="200",verb="LIST"}'
    expect: count > 700
    window: 20s..80s
    where: { case: 'one server, 1.30' }
  # When the last server restarts, all clients move to the others. An even share would be a third
  # of the watches. The count includes 57 that each server has without any client.
  - metric: 'apiserver_longrunning_requests{instance="kube-apiserver/2"}'
    expect: mean < 82
    window: 300s..400s
    claim: even
    shows: watches on the last restarted server, 3 to 5 min after the rolling restart
    where: { case: rolling restart }
  - metric: 'apiserver_longrunning_requests{instance="kube-apiserver/2"}'
    expect: mean < 125
    window: 300s..400s
    claim: even
    shows: watches on the last restarted server, with the largest --goaway-chance (0.02)
    where: { case: rolling restart with GOAWAY }

quick:
  set: { horizon: 45s, warmup: 5s, kubernetes.nodeGroups.worker.count: 15, kubernetes.objects.base.copies: 5 }
  sweep:
    - name: case
      points:
        'small, 1.30': { kubernetes.version: "1.30" }
  seeds: 1

verdict:
  good: >-
    A killed server listens again within seconds. No node or leader is lost, but the watches must
    reload. A graceful stop waits for open watches, and the leaders on that host are lost. After a
    rolling restart the last server is nearly idle, and GOAWAY does not change that within minutes.
  bad: The impact of an API server crash differs from the expected result.
