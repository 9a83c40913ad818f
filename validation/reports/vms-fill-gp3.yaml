# Source: public note "Harvester on AWS: measured performance" (2026), configurations 5 and 5b. Three RKE2
# 1.35 hosts; etcd shares one gp3 volume with the replicas of all VM disks. Six VMs write 1 MiB blocks, 16
# in flight each, for 3 min; they would take 2,000 MiB/s. In two runs: fsync p99 1.96 and 2.02 s (0.93 s on
# other hosts), 9.9 s from API server to etcd, and the controllers and API servers restart. 16,000 IOPS and
# 1,000 MiB/s end the failures.
# Assumed: the cluster's own load. Real p99s come from buckets that double, so they can be up to twice too
# high.
# The first run had the default of 32 writes in flight.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: vms-fill-gp3 }
horizon: 130s
warmup: 2s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, disk: { fsync: gp3, capacity: 500GiB } }
kubernetes:
  version: "1.35"
  controlPlane: { distribution: rke2, replicas: 3, cores: 16, memory: 64GiB }
  nodeGroups: [{ name: node, count: 3, cpu: 16 }]
  production: light
faults:
  - { name: vms-0, noisyNeighbour: control-plane/0, at: 10s, for: 120s, fsyncRate: 2000/s, diskBandwidth: 2000MiB/s, writesInFlight: 96 }
  - { name: vms-1, noisyNeighbour: control-plane/1, at: 10s, for: 120s, fsyncRate: 2000/s, diskBandwidth: 2000MiB/s, writesInFlight: 96 }
  - { name: vms-2, noisyNeighbour: control-plane/2, at: 10s, for: 120s, fsyncRate: 2000/s, diskBandwidth: 2000MiB/s, writesInFlight: 96 }
thresholds:
  # real: 1.96 s
  - { metric: 'etcd_disk_wal_fsync_duration_seconds', expect: p99 >= 0.98s, window: 10s..130s }
  - { metric: 'etcd_disk_wal_fsync_duration_seconds', expect: max <= 3.92s, window: 10s..130s }
  - { metric: 'wavetank_leader_election_lost_total', expect: count >= 1 }
