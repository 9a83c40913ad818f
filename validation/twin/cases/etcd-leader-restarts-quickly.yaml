apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: etcd-leader-restarts-quickly
cpuSpeed: reference
horizon: 12s
warmup: 1s
etcd:
  version: "3.4"
  members: 3
  firstLeader: etcd/0
  disk:
    fsync: 5ms
  extraArgs:
    heartbeat-interval: "300"
    election-timeout: "3000"
network:
  peerRtt: 5ms
  bandwidth: 1Gbit/s
workload:
  - name: put
    op: put
    target: etcd/1
    rate: 50/s
    arrivals: constant
    valueSize: 2000
faults:
  - name: restart
    at: 1s
    restart: etcd/0
    graceful: false
