apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: control-plane-roll
  description: Three hosts are upgraded in place, with and without the shutdown flags
question: Which settings keep the leaders' leases during an upgrade?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 180s
  warmup: 5s
  seriesInterval: 10s
  etcd: { compactionAt: never, version: "3.6", members: 3 }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 4, memory: 8GiB }
    kubeAPIServer: { healthInterval: 2s, healthThreshold: 3, connectRetries: 1 }
    nodeGroups: [{ name: worker, count: 10 }]
    load:
      - name: writes
        client: { count: 6 }
        requests: { verb: create, resource: configmaps, rate: 4/s }
  faults:
    - { name: upgrade, at: 5s, restart: control-plane/all, strategy: inPlace }

sweep:
  - name: case
    points:
      no flags: {}
      delay: { kubernetes.kubeAPIServer.extraArgs: { shutdown-delay-duration: 10s } }
      delay and grace period:
        kubernetes.kubeAPIServer.extraArgs:
          { shutdown-delay-duration: 10s, shutdown-watch-termination-grace-period: 5s }
      both and all members:
        kubernetes.controlPlane.etcdEndpoints: all
        kubernetes.kubeAPIServer.extraArgs:
          { shutdown-delay-duration: 10s, shutdown-watch-termination-grace-period: 5s }
seeds: 5

thresholds:
  - { metric: wavetank_step_duration_seconds, expect: count == 1 }
  # Open watches keep a server from exiting, and its host's controllers have no other server.
  - metric: wavetank_leader_election_lost_total
    expect: count >= 1
    where: { case: [no flags, delay] }
  - metric: wavetank_leader_election_lost_total
    expect: count == 0
    where: { case: both and all members }
  # A stopping member waits 7 s for its API server's watches, and takes no calls meanwhile.
  - metric: wavetank_load_request_duration_seconds
    expect: p99 > 5s
    where: { case: [no flags, delay, delay and grace period] }
  - metric: wavetank_load_request_duration_seconds
    expect: p99 < 1s
    where: { case: both and all members }
  - metric: wavetank_leader_election_lost_total
    expect: count < 3
    where: { case: delay and grace period }

quick:
  sweep:
    - name: case
      points:
        no flags: {}
  seeds: 1

verdict:
  good: >-
    A shutdown delay alone saves no lease. A grace period for watches saves most, but writes still
    hang while a server's only etcd member restarts. With all members as endpoints, none is lost.
  bad: The shutdown flags do not have the effect that they have on real API servers.
