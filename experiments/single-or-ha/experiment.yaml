apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: single-or-ha
  description: A year of random faults with one control-plane node and with three
question: Over a year, how much more available are three control-plane nodes than one?

base:
  cpuSpeed: reference
  horizon: 10m
  warmup: 10s
  seriesInterval: 5s
  etcd: { version: "3.6", members: 1, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 1, cores: 4, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 2 }]
    load:
      - { name: writes, client: { count: 1 }, requests: { verb: create, resource: configmaps, rate: 1/s } }
      - { name: reads, client: { count: 1 }, requests: { verb: list, resource: pods, rate: 1/s } }
  availability:
    period: 365d
    lead: 5s
    settle: 10s
    services:
      - { name: writes, metric: 'wavetank_load_requests{load="writes"}' }
      - { name: reads, metric: 'wavetank_load_requests{load="reads"}' }

# Each host fails independently every 90 days for 2 minutes. An API server crashes once a year for
# 10 s plus its start-up. These rates are assumptions.
sweep:
  - name: control plane
    points:
      single:
        randomFaults:
          - { name: machine-0, kill: control-plane/0, mtbf: 90d, mttr: { constant: 2m } }
          - { name: crash, kill: kube-apiserver/all, mtbf: 365d, mttr: 10s }
      three:
        kubernetes.controlPlane.replicas: 3
        etcd.members: 3
        randomFaults:
          - { name: machine-0, kill: control-plane/0, mtbf: 90d, mttr: { constant: 2m } }
          - { name: machine-1, kill: control-plane/1, mtbf: 90d, mttr: { constant: 2m } }
          - { name: machine-2, kill: control-plane/2, mtbf: 90d, mttr: { constant: 2m } }
          - { name: crash, kill: kube-apiserver/all, mtbf: 365d, mttr: 10s }
      # Adds a common-cause failure of all etcd members for 2 minutes once a year, such as a power
      # loss, a bad rollout or an expired certificate.
      'three, common cause alone':
        kubernetes.controlPlane.replicas: 3
        etcd.members: 3
        randomFaults: [{ name: common, kill: etcd/all, units: together, mtbf: 365d, mttr: { constant: 2m } }]
seeds: 5

claims:
  - name: ha
    claim: Three control-plane nodes are more available than one.
    verdict: true only if
    condition: >-
      hosts fail independently; common-cause failures hit three nodes as hard as one, and their rate
      is rarely known
  - name: seen
    claim: With three control-plane nodes nobody notices the loss of one.
    verdict: 'false'

# The number of faults per year is random. Five years are enough to measure outage length, but not
# downtime per year.
thresholds:
  - metric: 'wavetank_service_longest_outage_seconds{service="writes"}'
    expect: mean > 100s
    claim: ha
    shows: longest time without a write in a year, a single node
    where: { control plane: single }
  - metric: 'wavetank_service_longest_outage_seconds{service="writes"}'
    expect: mean < 60s
    claim: ha
    shows: longest time without a write in a year, three nodes
    where: { control plane: three }
  - metric: 'wavetank_service_longest_outage_seconds{service="writes"}'
    expect: max > 120s
    claim: ha
    shows: longest time without a write, three nodes with a common-cause failure
    where: { control plane: 'three, common cause alone' }
  - metric: 'wavetank_service_down_seconds{service="writes"}'
    expect: mean > 0s
    claim: seen
    shows: time without a write in a year, three nodes
    where: { control plane: three }
  - metric: 'wavetank_service_longest_outage_seconds{service="writes"}'
    expect: max < 60s
    claim: seen
    shows: longest outage in five years, three nodes
    where: { control plane: three }
  # Reads are served from caches, but still need an API server.
  - metric: 'wavetank_service_longest_outage_seconds{service="reads"}'
    expect: mean > 100s
    where: { control plane: single }
  - metric: 'wavetank_service_longest_outage_seconds{service="reads"}'
    expect: mean < 60s
    where: { control plane: three }

quick:
  set: { availability.period: 90d }
  sweep:
    - name: control plane
      points:
        single:
          randomFaults: [{ name: machine-0, kill: control-plane/0, mtbf: 20d, mttr: { constant: 2m } }]
  seeds: 1

verdict:
  good: >-
    With independent failures, three nodes lose seconds where one loses minutes. Common-cause
    failures determine the overall availability.
  bad: Downtime differs from the expected result.
