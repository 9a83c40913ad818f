api-server/busy:
  - cause: watchers
    misses:
      "200 watchers, 16 writers: writes": 1.6
      "200 watchers, 64 writers, watchers dropped: median latency": 1.7
  - cause: unknown
    misses:
      "200 watchers, 200 writers, watchers dropped: writes": 2.9
api-server/costs-check:
  - cause: object-content
    misses:
      "3000 running pods of 4442 B, list0, protobuf: CPU time": 1.8
      "1000 nodes of 8032 B, list0, table: CPU time": 3.7
      "4000 secrets of 3394 B, list0, table: CPU time": 1.8
      "4000 secrets of 3394 B, update, protobuf: CPU time": 2.2
      "1000 routes of 3551 B, list0, json: CPU time": 2.1
      "1000 routes of 3551 B, list0, table: CPU time": 3.8
      "1000 routes of 3551 B, stream, json: CPU time": 1.9
      "200 reports of 7541 B, get0, json, conversion: CPU time": 1.6
  - cause: watchers
    misses:
      "3000 running pods of 4443 B, update, protobuf, 4 at a time, 100 watchers: CPU time": 1.9
      "4000 secrets of 3395 B, update, protobuf, 4 at a time, 50 watchers: CPU time": 2.1
  - cause: unknown
    misses:
      "10 running pods of 4442 B, update, protobuf, mutating: CPU time": 1.7
api-server/costs-fit:
  - cause: object-content
    misses:
      "200 configmaps of 100380 B, stream, protobuf: CPU time": 2.1
      "200 reports of 2021 B, get0, json, conversion: CPU time": 1.9
  - cause: unknown
    misses:
      "10 configmaps of 877 B, get0, protobuf: CPU time": 1.8
api-server/lease-writers:
  - cause: unknown
    misses:
      "200 updates per second: etcd": 2.2
      "200 updates per second: memory of etcd": 2
api-server/lists:
  - cause: object-content
    misses:
      "300 configmaps of 1000241 B, none selected: duration": 2.3
      "300 configmaps of 1000241 B, all selected: duration": 1.7
api-server/requests:
  - cause: unknown
    misses:
      "get0, 4853 B, 1 at a time: median latency": 1.8
  - cause: watchers
    misses:
      "lease, 281.5 B, 100/s, 100 watchers: median latency": 1.8
      "status, 4854 B, 40/s, 40 watchers: median latency": 1.8
api-server/saturation:
  - cause: shared-cores
    misses:
      "slow host, 2 processors, 1 listers: cached get": 2.8
      "slow host, 2 processors, 1 listers: get": 2.1
      "slow host, 2 processors, 1 listers: create": 2.4
      "slow host, 2 processors, a quota of 1, 1 listers: cached get": 4.8
      "slow host, 2 processors, a quota of 1, 1 listers: get": 1.8
      "slow host, 2 processors, a quota of 1, 1 listers: create": 2.6
  - cause: unknown
    misses:
      "fast host, 1 processors, 0 listers: cached get": 1.8
      "fast host, 1 processors, 0 listers: get": 1.8
      "fast host, 1 processors, 0 listers: create": 2.1
api-server/uncached-watches:
  - cause: watchers
    misses:
      "50 watches, 1000 B: API server": 2.2
      "200 watches, 1000 B: API server": 2.3
      "400 watches, 4000 B: API server": 2
api-server/waits:
  - cause: unknown
    misses:
      "one object validated, alice: patch, 4 at a time: mean latency": 2.2
      "a mouse beside an elephant, bob: get, 5/s: mean latency": 9.7
  - cause: shared-cores
    misses:
      "a mouse beside an elephant, apps:bot: get, 5/s: mean latency": 1.8
      "wide lists, bob: list, 2 at a time: responses": 3.2
      "wide lists, bob: list, 2 at a time: mean latency": 3.2
      "a mouse beside an elephant at random, apps:bot: get, 5/s: mean latency": 2
      "wide lists at random, bob: list, 2 at a time: responses": 2.3
      "wide lists at random, bob: list, 2 at a time: mean latency": 2.3
  - cause: few-runs
    misses:
      "no fairness at random, bob: create, 3/s: responses": 1.8
batch/cases:
  - cause: unknown
    misses:
      "jobset-restart: writes": 1.4
      "jobset-restart: by the controllers": 1.5
benchmarks/figures:
  - cause: unknown
    misses:
      "pods-20qps: write_mean": 1.6
      "density: namespace_deletion": 1.8
      "density: etcd_cores": 1.9
      "density-high-qps: etcd_cores": 1.8
      "api-intensive: cpu_scheduler": 1.7
      "api-intensive: write_p99": 2.2
      "api-intensive: write_mean": 1.9
      "crd-scale: job_gc": 3.7
      "crd-scale: requests_PATCH": 4.1
      "crd-scale: requests_GET": 2.3
      "configmaps-cpu: apiserver_memory": 2.4
      "configmaps-cpu: write_p99": 2.6
      "configmaps-cpu: write_mean": 2.1
      "cl2-density: saturation_pod_scheduled_p50": 1.7
      "cl2-density: latency_pod_startup_p99": 1.8
  - cause: shared-cores
    misses:
      "density-high-qps: all_pods_running": 1.7
  - cause: stand-ins
    misses:
      "control-pods-cpu: all_pods_running": 1.9
      "control-pods-cpu: namespace_deletion": 2.1
      "control-pods-cpu: apiserver_cores": 2
      "control-pods-cpu: etcd_cores": 3.1
      "control-pods-cpu: cpu_scheduler": 1.8
      "control-pods-cpu: requests_PUT": 1.8
      "control-pods-cpu: requests_PATCH": 2
      "control-pods-cpu: requests_GET": 1.7
      "control-pods-cpu: requests_LIST": 6.3
cases/public:
  - cause: unknown
    misses:
      "a scheduler on 64 cores: rate of process_cpu_seconds_total": 5.5
control-plane/bursts:
  - cause: shared-cores
    misses:
      "slow host, behind unschedulable pods: mean of the time to binding": 1.7
      "slow host, behind unschedulable pods: p50 of the time to binding": 1.8
control-plane/bystanders:
  - cause: few-runs
    misses:
      "1.34, plain, 5000 nodes, 150000 existing, same namespace: CPU time": 4.4
control-plane/cpu:
  - cause: stand-ins
    misses:
      "idle: kube-controller-manager": 2.1
      "idle: kube-apiserver": 2.8
      "idle: etcd": 2.1
  - cause: unknown
    misses:
      "statefulset: kube-controller-manager": 1.7
      "delete-statefulset: kube-controller-manager": 2.2
      "delete-statefulset: kube-scheduler": 1.7
      "delete-statefulset: kube-apiserver": 2.2
      "delete-statefulset: etcd": 1.8
      "job: kube-controller-manager": 1.7
      "five-deployments: kube-controller-manager": 1.7
      "rollout: kube-controller-manager": 1.6
control-plane/durations:
  - cause: unknown
    misses:
      "delete-job, PATCH pods/status: requests": 1.8
      "daemonset, PATCH pods/status: requests": 1.7
      "daemonset, PATCH pods/status: all done": 2.5
  - cause: stand-ins
    misses:
      "update-daemonset, POST pods: half done": 2.6
      "update-daemonset, POST pods: all done": 4.9
      "update-daemonset, POST pods/binding: half done": 2.6
      "update-daemonset, POST pods/binding: all done": 4.8
      "update-daemonset, PATCH pods/status: half done": 3.3
      "update-daemonset, PATCH pods/status: all done": 3.6
      "update-daemonset, DELETE pods: half done": 3.3
      "update-daemonset, DELETE pods: all done": 3.7
control-plane/durations-1.37:
  - cause: unknown
    misses:
      "rollout, POST pods: half done": 1.7
      "rollout, POST pods/binding: half done": 1.7
      "delete-statefulset, PATCH pods/status: requests": 1.8
      "delete-job, PATCH pods/status: requests": 2
  - cause: stand-ins
    misses:
      "update-daemonset, POST pods: all done": 2
      "update-daemonset, POST pods/binding: all done": 2
      "update-daemonset, DELETE pods: half done": 1.7
      "update-daemonset, DELETE pods: all done": 1.8
control-plane/heavy:
  - cause: machine-speed
    misses:
      "1.34, unbound, 1000 nodes, 0 existing: CPU time": 1.7
      "1.34, preempting, 1000 nodes, 1000 existing: CPU time": 1.9
      "1.36, plain, 1000 nodes, 0 existing: CPU time": 1.7
      "1.36, preempting, 1000 nodes, 4000 existing: CPU time": 1.8
control-plane/outages:
  - cause: unknown
    misses:
      "server-frozen, 1.34: pod lists": 1.8
control-plane/scheduling:
  - cause: scheduler-cost
    misses:
      "preferred, 100 nodes, 20/s: algorithm": 1.8
      "affinity, 100 nodes, 20/s: algorithm": 1.9
      "antiaffinity, 100 nodes, 20/s: algorithm": 1.6
      "toobig, 100 nodes, 20/s: algorithm": 2.2
control-plane/serial-share:
  - cause: scheduler-cost
    bias: optimistic
    misses:
      4000 of 5000 full: null
control-plane/static-pods:
  - cause: retry-phase
    misses:
      "apart-150s, 1.34, kube-apiserver: range of second exit, s": null
  - cause: unknown
    misses:
      "apart-300s, 1.36, kube-apiserver: range of third exit, s": null
control-plane/syncs:
  - cause: unknown
    misses:
      "1.32, replicaset, 10 of 6030 pods: sync": 1.8
      "1.32, endpoint_slice, 1000 of 6030 pods: sync": 1.7
      "1.34, replicaset, 10 of 26030 pods: sync": 1.7
      "1.32, replicaset, 1000 of 26030 pods: sync": 1.7
control-plane/zones:
  - cause: unknown
    bias: pessimistic
    misses:
      "20 of 20 nodes failed: 2 ahead": null
disk/cluster:
  - cause: constant-fsync
    misses:
      "300 nodes, etcd 3.6.14, 600 IOPS, steady: write_p99": 11.9
      "100 nodes, etcd 3.4.23, 250 IOPS, steady: write_p99": 16.7
      "100 nodes, etcd 3.4.23, 250 IOPS, compacting: write_p99": 9.8
      "100 nodes, etcd 3.6.14, 250 IOPS, steady: write_p99": 4.2
elections/public:
  - cause: histogram-only
    misses:
      "raid-before, shared storage, the counts may be sums: elections": 9
      "mixed-nvme, separate storage, guessed period; a faulty link: elections": 13.1
      "workshop, unknown storage, 55 min of an incident; 3 elections: elections": 4.4
etcd/busy-cpu:
  - cause: busy-rig
    misses:
      "asymmetric, asym_slow_follower, members=3 fsync=0+10/0ms rtt=1ms value=256 c=16 op=put: p99 latency": 1.8
      "base, base, group=raw members=1 fsync=0ms value=256 c=1 op=gets: p99 latency": 5.1
      "base, base, group=fdelay0 members=1 fsync=0ms value=256 c=1 op=gets: p99 latency": 3.6
      "base, base, group=raw members=1 fsync=0ms value=256 c=16 op=gets: throughput": 2.3
      "base, base, group=raw members=1 fsync=0ms value=256 c=16 op=gets: mean latency": 2.3
      "base, base, group=raw members=1 fsync=0ms value=256 c=16 op=gets: p50 latency": 1.7
      "base, base, group=raw members=1 fsync=0ms value=256 c=16 op=gets: p99 latency": 6.4
      "base, base, group=fdelay0 members=1 fsync=0ms value=256 c=16 op=gets: throughput": 1.8
      "base, base, group=fdelay0 members=1 fsync=0ms value=256 c=16 op=gets: mean latency": 1.8
      "base, base, group=fdelay0 members=1 fsync=0ms value=256 c=16 op=gets: p99 latency": 5.2
      "base, base, group=raw members=1 fsync=0ms value=256 c=64 op=put: p99 latency": 1.7
      "base, base, group=fdelay0 members=1 fsync=0ms value=256 c=64 op=put: p99 latency": 1.9
      "base, base, group=raw members=1 fsync=0ms value=256 c=8 op=put: throughput": 1.7
      "base, base, group=raw members=1 fsync=0ms value=256 c=8 op=put: mean latency": 1.7
      "base, base, group=raw members=1 fsync=0ms value=256 c=8 op=put: p99 latency": 3.7
      "base, base, group=fdelay0 members=1 fsync=0ms value=256 c=8 op=put: p99 latency": 2.5
      "cluster, b, members=3 fsync=0ms rtt=0.1ms value=256 c=64 op=put: p99 latency": 2.1
      "cluster, b, members=3 fsync=0ms rtt=5ms value=256 c=64 op=put: p99 latency": 1.7
      "lease, k, members=3 fsync=2ms rtt=1ms value=256 c=1 op=lease: p99 latency": 2.3
      "reads, c, members=3 fsync=0ms rtt=0.1ms value=256 c=1 op=getl: p99 latency": 1.9
      "reads, c, members=3 fsync=0ms rtt=0.1ms value=256 c=16 op=getl: p99 latency": 2.9
      "reads, c, members=3 fsync=0ms rtt=0.1ms value=256 c=1 op=gets: p99 latency": 1.9
      "reads, c, members=3 fsync=0ms rtt=0.1ms value=256 c=16 op=gets: p99 latency": 2.8
      "reads, c, members=3 fsync=0ms rtt=5ms value=256 c=1 op=gets: p99 latency": 1.9
      "reads, c, members=3 fsync=0ms rtt=5ms value=256 c=16 op=gets: p99 latency": 3.6
      "siblings, a_dbslow, members=1 fsync=10ms value=256 c=1 op=put: p99 latency": 2.2
      "siblings, a_dbslow, members=1 fsync=20ms value=256 c=8 op=put: throughput": 1.7
      "siblings, a_dbslow, members=1 fsync=20ms value=256 c=8 op=put: mean latency": 1.7
      "siblings, a_dbslow, members=1 fsync=20ms value=256 c=8 op=put: p99 latency": 5.7
      "single, a, members=1 fsync=0ms value=256 c=64 op=put: p99 latency": 1.8
      "single, a, members=1 fsync=0ms value=256 c=8 op=put: p99 latency": 2.8
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=256 c=16 op=put: p99 latency": 2.3
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=4096 c=1 op=put: p99 latency": 1.7
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=4096 c=16 op=put: p99 latency": 1.7
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=8192 c=1 op=put: p99 latency": 1.7
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=8192 c=16 op=put: p99 latency": 1.8
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=16384 c=1 op=put: p99 latency": 1.9
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=16384 c=16 op=put: p99 latency": 2.1
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=65536 c=1 op=put: p99 latency": 2.7
      "sizes, a, etcd=3.4.23 members=1 fsync=0ms value=65536 c=16 op=put: p99 latency": 2.6
      "sizes, a, etcd=3.4.23 members=1 fsync=5ms value=65536 c=16 op=put: p99 latency": 2
      "versions, a, etcd=3.4.23 members=1 fsync=0ms value=256 c=16 op=put: throughput": 1.8
      "versions, a, etcd=3.4.23 members=1 fsync=0ms value=256 c=16 op=put: mean latency": 1.8
      "versions, a, etcd=3.4.23 members=1 fsync=0ms value=256 c=16 op=put: p99 latency": 2.9
      "versions, a, etcd=3.4.23 members=1 fsync=0ms value=256 c=64 op=put: throughput": 1.7
      "versions, a, etcd=3.4.23 members=1 fsync=0ms value=256 c=64 op=put: mean latency": 1.7
      "versions, a, etcd=3.4.23 members=1 fsync=0ms value=256 c=64 op=put: p99 latency": 2
      "versions, a, etcd=3.5.21 members=1 fsync=0ms value=256 c=16 op=put: throughput": 1.9
      "versions, a, etcd=3.5.21 members=1 fsync=0ms value=256 c=16 op=put: mean latency": 1.9
      "versions, a, etcd=3.5.21 members=1 fsync=0ms value=256 c=16 op=put: p50 latency": 1.7
      "versions, a, etcd=3.5.21 members=1 fsync=0ms value=256 c=16 op=put: p99 latency": 3.1
      "versions, a, etcd=3.5.21 members=1 fsync=0ms value=256 c=64 op=put: throughput": 1.8
      "versions, a, etcd=3.5.21 members=1 fsync=0ms value=256 c=64 op=put: mean latency": 1.8
      "versions, a, etcd=3.5.21 members=1 fsync=0ms value=256 c=64 op=put: p99 latency": 2.1
      "versions, a, etcd=3.6.4 members=1 fsync=0ms value=256 c=16 op=put: throughput": 1.9
      "versions, a, etcd=3.6.4 members=1 fsync=0ms value=256 c=16 op=put: mean latency": 1.9
      "versions, a, etcd=3.6.4 members=1 fsync=0ms value=256 c=16 op=put: p99 latency": 2.9
      "versions, a, etcd=3.6.4 members=1 fsync=0ms value=256 c=64 op=put: throughput": 1.8
      "versions, a, etcd=3.6.4 members=1 fsync=0ms value=256 c=64 op=put: mean latency": 1.8
      "versions, a, etcd=3.6.4 members=1 fsync=0ms value=256 c=64 op=put: p99 latency": 2.5
      "versions, b, etcd=3.4.23 members=3 fsync=2ms rtt=1ms value=256 c=64 op=put: p99 latency": 1.7
      "versions, c, etcd=3.4.23 members=3 fsync=0ms rtt=1ms value=256 c=16 op=getl: p99 latency": 2.4
      "versions, c, etcd=3.4.23 members=3 fsync=0ms rtt=1ms value=256 c=16 op=gets: p99 latency": 3.5
      "versions, c, etcd=3.5.21 members=3 fsync=0ms rtt=1ms value=256 c=16 op=getl: p99 latency": 1.9
      "versions, c, etcd=3.5.21 members=3 fsync=0ms rtt=1ms value=256 c=16 op=gets: mean latency": 1.7
      "versions, c, etcd=3.5.21 members=3 fsync=0ms rtt=1ms value=256 c=16 op=gets: p99 latency": 3.7
      "versions, c, etcd=3.6.4 members=3 fsync=0ms rtt=1ms value=256 c=16 op=getl: p99 latency": 2
      "versions, c, etcd=3.6.4 members=3 fsync=0ms rtt=1ms value=256 c=16 op=gets: throughput": 1.8
      "versions, c, etcd=3.6.4 members=3 fsync=0ms rtt=1ms value=256 c=16 op=gets: mean latency": 1.8
      "versions, c, etcd=3.6.4 members=3 fsync=0ms rtt=1ms value=256 c=16 op=gets: p99 latency": 3.5
etcd/events:
  - cause: few-runs
    misses:
      "slowdisk_elections, fsync 2000 ms on leader 2000 members=3 fsync=2000ms rtt=1ms 100/1000: gap_ms": 2.9
etcd/load/cluster:
  - cause: few-runs
    misses:
      "b, members=3 fsync=0ms rtt=5ms value=256 c=1 op=put: write_p99": 1.9
etcd/load/siblings:
  - cause: few-runs
    misses:
      "b_dbfast, members=3 fsync=10ms rtt=1ms value=256 c=16 op=put: write_p99": 1.9
      "heavy_disk, members=3 fsync=5ms rtt=1ms value=256 c=16 op=put: write_p99": 1.7
etcd/partitions:
  - cause: retry-phase
    misses:
      "3.4.23, follower, 4 s: recovery": 1.8
      "3.4.23, leader, 30 s: recovery": 1.7
      "3.4.23, leader, 120 s: recovery": 1.8
      "3.5.21, all, 4 s: recovery": 2
      "3.5.21, follower, 4 s: recovery": 1.6
      "3.5.21, leader, 4 s: recovery": 1.8
      "3.5.21, all, 120 s: range of recovery, s": null
      "3.5.21, follower, 60 s: range of recovery, s": null
      "3.5.21, follower, 120 s: range of recovery, s": null
      "3.6.4, all, 120 s: range of recovery, s": null
      "3.6.4, follower, 120 s: range of recovery, s": null
      "3.6.4, leader, 120 s: range of recovery, s": null
etcd/published:
  - cause: rough-reference
    misses:
      "performance.md serializable range, 1 client (GCE, 8 vCPU, 16 GB, 50 GB SSD; client 16 vCPU): mean_ms": 1.7
  - cause: unknown
    misses:
      "etcd v3 demo read after put, 64 clients (GCE n1-highcpu-2, 1.8 GB, local SSD): p90_ms": 1.7
      "dbtester 2017Q1-00, put, 1000 clients, 3.1.0 (GCE, 16 vCPU, 60 GB, 300 GB SSD; client alike): p99_ms": 3.1
etcd/published-excluded:
  - cause: unknown
    misses:
      "dbtester 2018Q1-01, get, 1000 clients, 3.3.0 (GCE, 16 vCPU, 60 GB, 300 GB SSD; client alike): p50_ms": 1.6
  - cause: assumed-setup
    misses:
      "etcd#7156 1 member (GCE n1-standard-8, SSD; client alike): throughput_ops": 1.7
      "etcd#13053 1000 clients (GCP n1-standard-16, local SSD (fio 782 IOPS), peer RTT 0.308 ms): throughput_ops": 2.1
      "etcd#13053 1000 clients (GCP n1-standard-16, local SSD (fio 782 IOPS), peer RTT 0.308 ms): mean_ms": 2.1
      "defrag of 3.84 GB with 2.12 GB in use: seconds": 2.4
  - cause: rough-reference
    misses:
      "members=3 rtt=30ms 100/1000: p99_ms": 1.6
      "members=3 stall=900ms: share": .inf
      "members=3 stall=1000ms: share": 2.4
      "members=5 stall=900ms: share": .inf
      "members=5 stall=1000ms: share": 1.8
fleet/design:
  - cause: no-import
    misses:
      "home-2: etcd_in_use": 3.9
      "home-2: apiserver_memory": 2.5
      "home-3b: etcd_database": 2.1
      "home-3b: etcd_in_use": 2.3
      "home-3d: etcd_database": 3
      "openshift-3: etcd_database": 4.8
      "home-5c: etcd_database": 2.8
      "home-5c: etcd_in_use": 2.8
      "home-6: apiserver_cores": 3.6
      "home-6: apiserver_memory": 2.3
      "home-6c: apiserver_memory": 1.8
      "hosted-6: etcd_database": 2.6
      "hub-1: etcd_database": 1.9
      "home-20: apiserver_cores": 11.5
      "home-20: apiserver_memory": 3.7
      "home-20: etcd_cores": 4.3
fleet/use:
  - cause: no-import
    misses:
      "axeii-3, API server: apiserver_memory": 1.7
      "ottawa-4, API server: apiserver_memory": 1.7
      "stanton-4, API server: apiserver_memory": 3.2
      "openshift-7, mean API server: apiserver_cores": 2.6
      "rwlove-11, API server: apiserver_memory": 2.2
      "deckhouse-12, mean API server: requested cpu": 2.6
      "deckhouse-62, mean API server: requested cpu": 5
      "deckhouse-62, API server: requested memory": 2
      "deckhouse-175, mean API server: requested cpu": 7.6
      "deckhouse-175, API server: requested memory": 2.8
      "gardener-57, mean API server: apiserver_cores": 4.3
fleet/vitals:
  - cause: no-import
    misses:
      "talos-3: etcd_in_use": 1.7
      "k8s-3: etcd_database": 6.6
      "k8s-6: etcd_in_use": 2.8
      "talos-7: apiserver_memory": 2.7
      "porkadot-8: etcd_database": 2.6
      "porkadot-8: etcd_in_use": 2.6
      "kubeadm-9: etcd_database": 1.8
      "kubeadm-9: etcd_in_use": 2.9
      "k3s-9: etcd_database": 3.7
      "talos-10a: etcd_database": 5.3
      "talos-10a: apiserver_memory": 2.5
      "rke2-100: etcd_database": 23.6
kubernetes/published:
  - cause: assumed-setup
    misses:
      "API server cores for those LISTs, in cores, KEP-2340: value": 3.7
      "API server cores with LISTs from the cache, in cores, KEP-2340: value": 2.3
  - cause: unknown
    misses:
      "nftables sync, 10,000 Services, p50, in s, kubernetes/kubernetes#126013: value": 36.1
load-test/measured:
  - cause: unknown
    misses:
      "rejections, july, source G: value": 3.3
      "terminated watchers, july, source G: value": 4755
      "p99 of updates of pods in etcd, july, source G: value": 2.2
      "terminated watchers of endpointslices, august, source I: value": .inf
load-test/published:
  - cause: assumed-setup
    misses:
      "duration of 25 Waiting for 'delete objects' to be completed, source A: value": 2.3
      "SchedulingThroughput perc50, source C: value": 2.7
      "kube-apiserver mean CPU, source E: value": 2.5
      "LIST pods cluster count, source E: value": .inf
      "DELETE events namespace count, source F: value": .inf
  - cause: unknown
    misses:
      "DELETE pods resource p99, source A: value": 6.6
      "DELETE pods resource p50, source A: value": 2.1
      "PodStartupLatency pod_startup p99, source B: value": 3.8
      "responses with code 429, source D: value": 3.3
      "terminated watchers of endpointslices, source D: value": .inf
loss/frozen:
  - cause: few-runs
    misses:
      "draw 6, follower, 40 % for 30 s: recovery": 2.2
loss/traced:
  - cause: few-runs
    misses:
      "draw 0, follower, 50 % for 90 s: recovery": 2.1
      "draw 3, follower, 30 % for 30 s: served": 3
network/bbr:
  - cause: last-window
    misses:
      "20 % loss, 20 kB: at a round trip of 30 ms": 2
      "20 % loss, 20 kB: at a round trip of 500 ms": 2.2
      "30 % loss, 10 kB: at a round trip of 30 ms": 6
      "30 % loss, 10 kB: at a round trip of 150 ms": 2.5
      "30 % loss, 10 kB: at a round trip of 500 ms": 2.8
  - cause: rare-timeouts
    misses:
      "30 % loss, 0.5 kB: at a round trip of 30 ms": 5.8
network/cubic:
  - cause: rare-timeouts
    misses:
      "20 % loss, 20 kB: at a round trip of 30 ms": 2.6
      "30 % loss, 10 kB: at a round trip of 30 ms": 1.9
      "30 % loss, 10 kB: at a round trip of 150 ms": 1.8
      "30 % loss, 10 kB: at a round trip of 500 ms": 1.7
node/pods:
  - cause: unknown
    misses:
      "1 cores, three, batch of 30, 0 existing: median deletion": 1.6
node/proxy-afterwards:
  - cause: proxy-noise
    misses:
      "iptables-legacy, 1.34, 300 Services of 5: 50 changed": 1.8
      "iptables-nft, 1.34, 2000 Services of 15: 1 changed": 1.7
      "iptables-nft, 1.34, 2000 Services of 15: 50 changed": 1.6
      "iptables-nft, 1.34, 5000 Services of 3: 50 changed": 1.7
      "iptables-nft, 1.34, 20000 Services of 1: 1 changed": 1.9
      "nftables, 1.34, 2000 Services of 15: first sync": 2.6
      "nftables, 1.34, 2000 Services of 15: 1 changed": 1.8
      "nftables, 1.34, 5000 Services of 3: first sync": 2
      "nftables, 1.37, 2000 Services of 15: 1 changed": 2.5
      "nftables, 1.37, 2000 Services of 15: 50 changed": 1.8
      "nftables, 1.37, 20000 Services of 1: 1 changed": 2
      "nftables, 1.37, 20000 Services of 1: 50 changed": 1.8
node/proxy-fitted:
  - cause: proxy-noise
    misses:
      "iptables-legacy, 1.34, 1000 Services of 1: first sync": 2
      "iptables-nft, 1.34, 3000 Services of 1: first sync": 1.7
      "iptables-nft, 1.34, 10000 Services of 1: 50 changed": 1.9
      "nftables, 1.34, 100 Services of 1: 1 changed": 1.7
      "nftables, 1.34, 3000 Services of 10: first sync": 1.6
      "nftables, 1.36, 10000 Services of 1: first sync": 2.3
      "nftables, 1.37, 100 Services of 1: first sync": 2.3
      "nftables, 1.37, 100 Services of 30: first sync": 1.9
      "nftables, 1.37, 1000 Services of 1: 1 changed": 1.9
      "nftables, 1.37, 1000 Services of 10: 1 changed": 1.8
      "nftables, 1.37, 10000 Services of 1: 1 changed": 1.6
node/proxy-published:
  - cause: assumed-setup
    misses:
      "kubernetes#130119, nftables, 1.33, 10000 Services, 20000 endpoints, full in 194 s: sync": 4.9
      "kubernetes#135639, nftables, 1.34, 5006 Services, 250011 endpoints, full in 795 s: sync": 4.8
      "kubernetes#139513, nftables, 1.36, 44125 Services, 44152 endpoints, full in 1004 s: sync": 3.5
  - cause: unknown
    misses:
      "kubernetes#126013, nftables, 1.31, 10000 Services, 20000 endpoints, one in 0.141 s: sync": 38.4
overload/known:
  - cause: unknown
    misses:
      "herd-exempt: rejections": 5.2
      "burst-1.5x-pool: rejections": 1.9
      "pause-retry-backoff-low: recovery_s": 9.5
  - cause: shared-cores
    misses:
      "pause-retry-now-low: final_goodput": 2.8
      "pause-retry-now-low: rejections": 10.3
  - cause: few-runs
    misses:
      "burst-1.5x: goodput": 3.2
      "burst-1.5x: failed_share": .inf
      "burst-1.5x: admin_s": 12.8
overload/predicted:
  - cause: unknown
    bias: pessimistic
    misses:
      "first, default-levels, really back, lease kept: outcome": .inf
      "first, memory-limit, really back, lease lost, OOM: outcome": .inf
      "first, list-timeout, really back, lease lost: outcome": .inf
own-cluster/claims:
  - cause: unknown
    misses:
      "20 at 1/s: repeated events": .inf
      "200 at 100/s: repeated events": .inf
      "1000 at 100/s: repeated events": .inf
reports/observations:
  - cause: assumed-setup
    bias: optimistic
    misses:
      "agent-restart-oom , API server OOM-killed: outcome": .inf
      "log-agent-list-storm , most reads fail (host memory fitted): outcome": .inf
      "telemetry-daemonset , operators locked out: outcome": .inf
      "vms-fill-gp3 , WAL fsync p99 (partly fixed afterwards): outcome": .inf
scheduler-perf/fast-host:
  - cause: machine-speed
    misses:
      "CSIPVs: pods_bound": 2.4
      "WithNodeInclusionPolicy: pods_bound": 2.2
      "Daemonset: pods_bound": 2.7
  - cause: scheduler-cost
    misses:
      "InTreePVs: pods_bound": 3.1
scheduler-perf/slow-host:
  - cause: machine-speed
    misses:
      "PodMatchingAntiAffinity: pods_bound": 1.6
scheduler-perf/unknown-speed:
  - cause: machine-speed
    misses:
      "PodAntiAffinity: pods_bound": 2
      "WithExtendedResource: pods_bound": 2.1
      "TopologySpreading: pods_bound": 2.3
      "WithNodeInclusionPolicy: pods_bound": 2.6
      "PodAffinity: pods_bound": 2.6
slow-disks/clusters:
  - cause: histogram-only
    bias: optimistic
    misses:
      "gp2, known: outcome": .inf
  - cause: histogram-only
    bias: pessimistic
    misses:
      "steady-hdd, known: outcome": .inf
      "nuc-quiet, light: outcome": .inf
      "virtio, light: outcome": .inf
  - cause: assumed-setup
    bias: optimistic
    misses:
      "vm-b, light: outcome": .inf
      "emmc, light: outcome": .inf
      "nuc-busy, light: outcome": .inf
      "ssd, light: outcome": .inf
      "laptop-hdd, new: outcome": .inf
      "shared-sata, new: outcome": .inf
twin/blind-storage:
  - cause: commit-race
    misses:
      "draw 3, fsync 248 ms, round trip 4 ms, compaction: p50 of patch": 1.4
      "draw 9, fsync 102 ms, round trip 4 ms, compaction: p99 of patch": 2.8
      "draw 10, fsync 249 ms, round trip 2 ms, compaction: p50 of patch": 1.4
      "draw 10, fsync 249 ms, round trip 2 ms, compaction: write_p99": 2.3
      "draw 10, fsync 249 ms, round trip 2 ms, compaction: p99 of patch": 2.2
  - cause: shared-cores
    misses:
      "draw 8, fsync 36 ms, round trip 2 ms: p50 of get": 1.4
twin/clock:
  - cause: unknown
    bias: pessimistic
    misses:
      "holder-drift: outcome": .inf
twin/restart-5000:
  - cause: unknown
    bias: optimistic
    misses:
      until the API server is ready: null
      lost nodes: null
twin/second-storage:
  - cause: commit-race
    misses:
      "draw 3, fsync 207 ms, round trip 1 ms, compaction: p99 of get": 2.5
      "draw 10, fsync 216 ms, round trip 1 ms, compaction: p50 of patch": 1.4
      "draw 10, fsync 216 ms, round trip 1 ms, compaction: p99 of get": 2.6
  - cause: busy-rig
    misses:
      "draw 7, fsync 14 ms, round trip 4 ms, compaction: write_p50": 1.4
      "draw 8, fsync 42 ms, round trip 5 ms: write_p99": 4.1
      "draw 8, fsync 42 ms, round trip 5 ms: p99 of patch": 3.4
      "draw 6, fsync 4 ms, round trip 241 ms, compaction: write_p99": 3
twin/third-disk:
  - cause: commit-race
    misses:
      "draw 6, fsync 167 ms, round trip 2 ms, compaction: p99 of get": 2.3
      "draw 8, fsync 198 ms, round trip 4 ms, compaction: p50 of get": 1.4
      "draw 8, fsync 198 ms, round trip 4 ms, compaction: p99 of get": 2.2
      "draw 10, fsync 215 ms, round trip 5 ms, compaction: p50 of get": 1.4
      "draw 10, fsync 215 ms, round trip 5 ms, compaction: p99 of get": 2.5
      "draw 10, fsync 215 ms, round trip 5 ms, compaction: p99 of patch": 2.3
twin/windows-link:
  - cause: few-runs
    misses:
      "draw 14, heartbeat, round trip 595 ms, 30 % loss: time or count": 1.8
      "draw 14, heartbeat, round trip 595 ms, 30 % loss: outcome": .inf
bench/fidelity:
  - cause: unknown
    misses:
      CPU: null
twin/thousands-large:
  - cause: unknown
    misses:
      "draw 0, 1100 nodes: until the API server is ready": 1.9
      "draw 0, 1100 nodes: CPU of kube-scheduler": 1.7
      "draw 0, 1100 nodes: TLS handshakes": 2.2
      "draw 0, 1100 nodes: memory of kube-controller-manager": 1.9
      "draw 0, 1100 nodes: memory of kube-scheduler": 1.8
      "draw 1, 1350 nodes: CPU of kube-scheduler": 1.9
      "draw 2, 1000 nodes: CPU of kube-scheduler": 1.8
      "draw 3, 1050 nodes: memory of kube-controller-manager": 1.6
      "draw 3, 1050 nodes: memory of kube-scheduler": 1.8
      "draw 4, 4800 nodes: CPU of kube-controller-manager": 1.9
      "draw 4, 4800 nodes: CPU of kube-scheduler": 2.7
      "draw 5, 1400 nodes: outcome": .inf
      "draw 5, 1400 nodes: CPU of kube-scheduler": 1.9
      "draw 5, 1400 nodes: TLS handshakes": 2.1
      "draw 5, 1400 nodes: memory of kube-controller-manager": 2
      "draw 5, 1400 nodes: memory of kube-scheduler": 1.7
      "draw 6, 3000 nodes: CPU of kube-scheduler": 1.6
      "draw 7, 1050 nodes: until 50 % of the pods are ready": 1.6
      "draw 7, 1050 nodes: etcd_cores": 1.7
      "draw 7, 1050 nodes: apiserver_cores": 1.6
      "draw 7, 1050 nodes: CPU of kube-scheduler": 1.7
      "draw 7, 1050 nodes: memory of kube-controller-manager": 1.9
      "draw 8, 1550 nodes: CPU of kube-scheduler": 2.3
      "draw 9, 1950 nodes: CPU of kube-scheduler": 2.5
      "draw 10, 1650 nodes: until 50 % of the pods are ready": 1.6
      "draw 10, 1650 nodes: CPU of kube-scheduler": 1.7
      "draw 11, 3100 nodes: CPU of kube-scheduler": 2.4
many-cores/held-out:
  - cause: assumed-setup
    misses:
      "txn-puts-64-cores, 64 cores: etcd_requests": 2.5
      "k6-pod-creates, 32 cores: api_requests": 2.4
  - cause: shared-cores
    misses:
      "tls-puts-shared-16, 16 cores: etcd_requests": 3
      "build-box-ranges, 16 cores: etcd_requests": 1.9
      "build-box-puts, 16 cores: etcd_requests": 2.7
      "kind-custom-status-patches, 16 cores: api_requests": 1.7
many-cores/known:
  - cause: assumed-setup
    misses:
      "course-serializable-ranges, 8 cores: etcd_requests": 1.9
      "cloudlab-txns, 20 cores: etcd_requests": 2
  - cause: shared-cores
    misses:
      "k0smotron-configmap-creates, 16 cores: api_requests": 3.8
      "large-txn-puts-laptop, 10 cores: etcd_requests": 2.8
      "kind-pod-creates, 16 cores: api_requests": 2
twin/leader:
  - cause: unknown
    misses:
      "defragments: outcome": .inf
      "defragments: fault defrag": 7
