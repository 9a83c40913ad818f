apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: kwok-or-kubelets
  description: One kube-burner benchmark, on KWOK nodes and on kubelets
question: What does a benchmark on KWOK nodes hide?

base:
  cpuSpeed: reference
  warmup: 0s
  etcd: { version: "3.6", members: 1 }
  kubernetes:
    version: "1.35"
    controlPlane: { cores: 4, memory: 16GiB }
    nodeGroups: [{ name: worker, count: 50 }]
    load:
      - name: benchmark
        benchmark: { config: config.yml, variables: { NAMESPACES: 40 } }
sweep:
  - name: nodes
    points:
      kwok: { kubernetes.nodeGroups.worker.emulator: kwok }
      kubelets: {}
seeds: 3

thresholds:
  - metric: 'wavetank_pod_startup_duration_seconds{kind="stateless"}'
    expect: p50 < 5s
  # Budgets that a test on KWOK nodes could lead to.
  - metric: 'process_cpu_seconds_total{component="kube-apiserver"}'
    expect: count < 20
  - metric: apiserver_request_total
    expect: count < 12000
  - metric: apiserver_longrunning_requests
    expect: max < 200

quick:
  seeds: 1
  set: { kubernetes.load.benchmark.benchmark.variables.NAMESPACES: 4 }

verdict:
  good: The API server stays within its budgets on both kinds of node.
  bad: Kubelets add requests, watches and CPU time that a test on KWOK nodes does not show.
