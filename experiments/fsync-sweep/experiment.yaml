# `npm start` runs this experiment. README.md explains how to read the result.
apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: fsync-sweep
  description: Put latency on seven disks, from NVMe to a hard disk, at three rates
question: How does fsync latency affect put latency?

base:
  cpuSpeed: reference
  warmup: 2s
  etcd:
    version: "3.6"
    members: 3
  network: { peerRtt: 0.5ms, clientRtt: 0.5ms }
  workload:
    - name: writers
      op: put
      rate: 1000/s
      target: leader
      keySize: 64
      valueSize: 1KiB
      keySpace: 10000
  thresholds:
    - { metric: 'wavetank_client_requests{op="put"}', expect: availability > 99.9% }

sweep:
  # Measured: vm-disk (fio, see vm-disk.yaml), ibm-ssd (fio) and production-vm-b (etcd metrics). The
  # others are the profiles nvme-plp, gp3, azure-premium and hdd without their assumed stalls; the
  # disk-stalls experiment covers stalls. A hard disk serializes its syncs.
  - name: disk
    points:
      nvme-plp: { etcd.disk.fsync: { lognormal: { mean: 0.05ms, p99: 0.15ms } } }
      vm-disk: { etcd.disk.fsync.profile: ./vm-disk.yaml }
      gp3: { etcd.disk.fsync: { lognormal: { mean: 0.7ms, p99: 2ms } } }
      ibm-ssd: { etcd.disk.fsync.profile: ibm-ssd }
      azure-premium: { etcd.disk.fsync: { lognormal: { mean: 3ms, p99: 8ms } } }
      production-vm-b: { etcd.disk.fsync.profile: production-vm-b }
      hdd:
        etcd.disk.fsync: { lognormal: { mean: 25ms, p99: 70ms } }
        etcd.disk.queueDepth: 1
  # Lower rates need longer runs to get 30 samples above the p99.
  - name: puts
    points:
      100/s: { workload.writers.rate: 100/s, horizon: 37s }
      1000/s: { workload.writers.rate: 1000/s, horizon: 9s }
      5000/s: { workload.writers.rate: 5000/s, horizon: 4s }
seeds: 4

thresholds:
  - metric: 'wavetank_client_request_duration_seconds{op="put"}'
    expect: p99 < 10ms
    where: { disk: [nvme-plp, vm-disk, gp3] }
  # Slower, but still within etcd's guideline of an fsync p99 below 10 ms.
  - metric: 'wavetank_client_request_duration_seconds{op="put"}'
    expect: p99 < 50ms
    where: { disk: [ibm-ssd, azure-premium] }
  # A hard disk is not good enough.
  - metric: 'wavetank_client_request_duration_seconds{op="put"}'
    expect: p99 < 50ms
    fails: true
    where: { disk: hdd }

quick:
  set: { warmup: 1s }
  sweep:
    - name: disk
      points:
        vm-disk: { etcd.disk.fsync.profile: ./vm-disk.yaml }
        hdd:
          etcd.disk.fsync: { lognormal: { mean: 25ms, p99: 70ms } }
          etcd.disk.queueDepth: 1
    - name: puts
      points:
        100/s: { workload.writers.rate: 100/s, horizon: 6s }
        1000/s: { workload.writers.rate: 1000/s, horizon: 3s }
  seeds: 1

verdict:
  good: The tail latency of the disk sets that of puts, at any of these rates.
  bad: A disk's latency differs from the expected result; see the thresholds.
