# The start of the load test's creation phase, as the job ran in July 2026.
# Sources: D of README.md, and kubernetes/test-infra#37454.
# Assumed: the real figures, which are peaks or cover minutes, hold after 22 s; pods of 9 KB; no add-ons.
# Bands are 0.5 to 2, and 0.66 to 1.5 for CPU.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: pod-ramp }
horizon: 32s
warmup: 22s
replications: 1
cpuSpeed: reference
etcd:
  compactionAt: never
  version: "3.6"
  members: 1
  extraArgs: { quota-backend-bytes: "21474836480" }
  disk: { fsync: { lognormal: { p50: 1ms, p99: 3ms } }, iops: 10000, bandwidth: 1000MiB/s }
kubernetes:
  version: "1.37"
  controlPlane: { replicas: 1, cores: 96, memory: 360GiB }
  kubeAPIServer:
    eventsEtcd: true
    extraArgs: { max-requests-inflight: "640", contention-profiling: "true", v: "3" }
  kubeControllerManager:
    extraArgs: { kube-api-qps: "500", kube-api-burst: "500", endpointslice-updates-batch-period: 500ms }
  kubeScheduler: { config: { clientConnection: { qps: 500, burst: 500 } } }
  nodeGroups:
    - { name: node, count: 5000, zones: [b, c, d], cpu: 2, memory: 4GiB, kubelet: { maxPods: 96, kubeAPIQPS: 100 }, kubeProxy: { mode: nftables } }
  objects:
    - name: small
      copies: 1500
      namespaces: 50
      replicas: 0
      service: ClusterIP
      template: &pod
        size: 9KB
        spec:
          initContainers:
            - { name: first, image: tool, command: [sleep, "1"] }
            - { name: second, image: tool, command: [sleep, "1"] }
          containers:
            - { name: main, image: pause, resources: { requests: { cpu: 5m, memory: 20M } } }
            - { name: side, image: pause, resources: { requests: { cpu: 5m, memory: 20M } } }
          volumes:
            - { name: settings, configMap: { name: settings } }
            - { name: password, secret: { secretName: password } }
    - { name: small-plain, copies: 1500, namespaces: 50, replicas: 0, template: *pod }
    - { name: medium, copies: 125, namespaces: 50, replicas: 0, service: ClusterIP, template: *pod }
    - { name: medium-plain, copies: 125, namespaces: 50, replicas: 0, template: *pod }
    - { name: big, copies: 15, namespaces: 15, replicas: 0, service: ClusterIP, template: *pod }
    - { name: big-plain, copies: 15, namespaces: 15, replicas: 0, template: *pod }
  load:
    - { name: small, user: kubernetes-super-admin, over: 33s, scale: { target: small, replicas: 5 } }
    - { name: small-plain, user: kubernetes-super-admin, over: 33s, scale: { target: small-plain, replicas: 5 } }
    - { name: medium, user: kubernetes-super-admin, over: 33s, scale: { target: medium, replicas: 30 } }
    - { name: medium-plain, user: kubernetes-super-admin, over: 33s, scale: { target: medium-plain, replicas: 30 } }
    - { name: big, user: kubernetes-super-admin, over: 33s, scale: { target: big, replicas: 250 } }
    - { name: big-plain, user: kubernetes-super-admin, over: 33s, scale: { target: big-plain, replicas: 250 } }
thresholds:
  # About 1,300 rejections/s, nearly all of kubelets (D)
  - { metric: 'apiserver_flowcontrol_rejected_requests_total{priority_level="system"}', expect: rate >= 650/s }
  - { metric: 'apiserver_flowcontrol_rejected_requests_total{priority_level="system"}', expect: rate <= 2600/s }
  # 3,707 queued at the peak (test-infra#37454)
  - { metric: 'apiserver_flowcontrol_current_inqueue_requests{priority_level="system"}', expect: max >= 1850 }
  # Calls to etcd have a p99 of 0.2 to 0.7 s at the API server (test-infra#37454)
  - { metric: 'etcd_request_duration_seconds', expect: p99 >= 100ms }
  - { metric: 'etcd_request_duration_seconds', expect: p99 <= 1.4s }
  # The whole host uses 24 to 31 cores (D)
  - { metric: 'wavetank_cpu_used_nanoseconds_total{process="kube-apiserver/0"}', expect: rate <= 46000000000/s }
