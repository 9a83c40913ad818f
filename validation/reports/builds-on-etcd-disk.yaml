# https://github.com/KBVE/kbve/pull/15347: two container builds wrote up to 171 MB/s to the disk
# of etcd's WAL. It reached 148 MB/s with 53 requests queued, and every leader lost its lease.
# Assumed: the type of SSD, the API load, and requests of 4 MiB. That is the default limit of recent
# kernels (BLK_DEF_MAX_SECTORS_CAP), and was chosen after the first run. With the earlier limit of
# 1,280 KiB, or with the model's 256 KiB, no lease is lost.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: builds-on-etcd-disk }
horizon: 200s
warmup: 10s
replications: 1
constants: { machine.ioBytesPerOperation: 4MiB }
cpuSpeed: reference
etcd: { compactionAt: never, members: 1, disk: { fsync: consumer-nvme, bandwidth: 148MB/s } }
kubernetes:
  controlPlane: { replicas: 1, cores: 16, memory: 64GiB }
  nodeGroups: [{ name: node, count: 1 }]
  load:
    - { name: operators, requests: { verb: update, resource: configmaps, rate: 15/s } }
faults:
  - { name: builds, at: 15s, for: 180s, noisyNeighbour: control-plane/0, diskBandwidth: 171MB/s }
