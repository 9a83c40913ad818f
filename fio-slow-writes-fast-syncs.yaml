# Disk profile: 10,000 fsyncs on an idle disk, mean 20.5 ms
# Service times: the latency of one sync on an otherwise idle disk.
# Stalls were not measured as a time series; election results are marked "stalls assumed".
# Measured: 10,000 fsyncs, p50 20.1 ms, p90 26.1 ms, p99 40.2 ms.
# WAL fsync p99 is between 28.1 ms and 44.2 ms; etcd recommends less than 10 ms: too slow.
# Note: job 'wal', sync.lat_ns has 17 percentiles but no bins: the distribution is interpolated
# linearly, so the tail is coarse.
# Note: the writes waited for the disk (mean 20.4 ms, max 60 ms). etcd waits for write and sync,
# so their times are added.
apiVersion: wavetank/v1alpha1
kind: DiskProfile
metadata:
  name: fio-slow-writes-fast-syncs
  description: 10,000 fsyncs on an idle disk, mean 20.5 ms
source: fio-3.36, fdatasync (fio-slow-writes-fast-syncs.TXT)
fsyncKind: service
stallsAssumed: true
fsync:
  histogram:
    bounds: [
        12.04ms, 12.06ms, 13.065ms, 14.07ms, 16.08ms, 18.09ms, 19.095ms, 20.1ms, 21.105ms,
        22.11ms, 24.12ms, 26.13ms, 28.14ms, 40.2ms, 44.22ms, 50.25ms, 55.275ms, 60.3ms, 60.32ms
      ]
    counts: [ 0, 100, 400, 500, 1000, 1000, 1000, 1000, 1000, 1000, 1000, 1000, 500, 400, 50, 40, 5, 4, 1 ]
    sum: 205.02s
