# Binds 100 pods per second to 1,000 KWOK nodes, on a host with 64 cores.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: scheduler-cpu-on-64-cores }
replications: 1
horizon: 10s
warmup: 2s
etcd: { compactionAt: never, disk: { fsync: nvme-plp } }
kubernetes:
  version: "1.34"
  controlPlane: { replicas: 3, cores: 64, memory: 377GiB, cpuSpeed: epyc-genoa }
  kubeScheduler: { config: { clientConnection: { qps: 200, burst: 200 } } }
  nodeGroups: [{ name: fake, count: 1000, emulator: kwok, extended: { example.com/slot: 10 } }]
  load:
    - { name: pods, rate: 100/s, create: { kind: Pod, copies: 2000, template: { extended: { example.com/slot: 1 } } } }
