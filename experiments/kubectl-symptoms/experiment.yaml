apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: kubectl-symptoms
  description: kubectl symptoms and their timing, by cause
question: >-
  When `kubectl get pods` hangs, is refused or fails, what is the cause, and how long does it take?

base:
  expectsFailure: true
  cpuSpeed: reference
  horizon: 100s
  warmup: 5s
  seriesInterval: 20s
  etcd: { compactionAt: never, version: "3.6", members: 3, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 4, memory: 16GiB }
    kubeAPIServer: { connectRetries: 0 }
    nodeGroups: [{ name: worker, count: 3 }]
    objects:
      - { kind: Deployment, name: web, replicas: 20 }
      - { kind: ConfigMap, name: settings, copies: 5000 }
    load:
      - { name: user-0, kubectl: get pods, every: 1s }
      - { name: user-1, kubectl: get pods, start: 0.3s, every: 1s }
      - { name: user-2, kubectl: get pods, start: 0.6s, every: 1s }

# Faults last from 20 s to 80 s.
sweep:
  - name: cause
    points:
      none: {}
      network partition: { faults: [{ at: 20s, partition: [[clients], [everything]], for: 60s }] }
      network reset:
        faults: [{ at: 20s, partition: [[clients], [everything]], mode: reset, for: 60s }]
      network slow: { faults: [{ at: 20s, delay: [clients, control-plane/0], add: 400ms, for: 60s }] }
      dead backend: { faults: [{ at: 20s, deadBackend: kube-apiserver/0, for: 60s }] }
      one API server killed: { faults: [{ at: 20s, kill: kube-apiserver/0, for: 60s }] }
      API servers killed: { faults: [{ at: 20s, kill: kube-apiserver/all, for: 60s }] }
      one API server paused: { faults: [{ at: 20s, pause: kube-apiserver/0, for: 60s }] }
      one machine lost: { faults: [{ at: 20s, kill: control-plane/0, for: 60s }] }
      etcd without quorum:
        faults: [{ at: 20s, kill: etcd/1, for: 60s }, { at: 20s, kill: etcd/2, for: 60s }]
      etcd gone: { faults: [{ at: 20s, kill: etcd/all, for: 60s }] }
      etcd's disks stall: { faults: [{ at: 20s, stallDisk: etcd/all, for: 60s }] }
      certificates of the API servers expired:
        faults:
          - { at: 20s, expireCertificate: kube-apiserver/all, certificate: server, for: 60s }
      certificates to etcd expired:
        faults:
          - { at: 20s, expireCertificate: kube-apiserver/all, certificate: client, for: 60s }
      certificates to etcd expired, API servers restart:
        faults:
          - { at: 19s, expireCertificate: kube-apiserver/all, certificate: client, for: 61s }
          - { at: 20s, restart: kube-apiserver/all }
      overload:
        kubernetes.load:
          - { name: user-0, kubectl: get pods, every: 1s }
          - { name: user-1, kubectl: get pods, start: 0.3s, every: 1s }
          - { name: user-2, kubectl: get pods, start: 0.6s, every: 1s }
          - name: batch
            requests: { verb: list, resource: configmaps, clients: 1000 }
            start: 20s
            stop: 80s
      DNS is silent: { faults: [{ at: 20s, dns: silent, for: 60s }] }
      DNS knows no such name: { faults: [{ at: 20s, dns: unknown, for: 60s }] }
seeds: 7

claims:
  - name: down
    claim: When kubectl hangs, the API server is down.
    verdict: 'false'
  - name: third
    claim: With three API servers behind a load balancer, users do not notice the loss of one.
    verdict: true only if
    condition: >-
      the load balancer has detected it; until then a third of the commands are refused, or hang for
      10 s (paused process) or 30 s (failed host)
  - name: expired
    claim: When the certificates between API servers and etcd expire, the cluster stops.
    verdict: true only if
    condition: connections are reopened, for example by a restart; open connections keep working

symptoms:
  - { name: refused, symptom: kubectl is refused immediately. }
  - { name: hangs, symptom: kubectl hangs. }
  - { name: errs, symptom: kubectl fails with a server error. }
  - { name: slow, symptom: 'kubectl is slow, but succeeds.' }
  - { name: well, symptom: 'Something is broken, but kubectl works.' }

thresholds:
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: max < 0.1s
    claim: down
    symptom: refused
    cause: the API servers are down
    shows: longest time until a refusal
    where: { cause: API servers killed }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count > 60
    claim: down
    symptom: refused
    cause: the API servers are down
    shows: commands refused while all API servers are down
    where: { cause: API servers killed }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count > 60
    symptom: refused
    cause: a firewall that rejects
    shows: commands that were refused
    where: { cause: network reset }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count > 30
    symptom: refused
    cause: one of three API servers has crashed, and a load balancer that does not retry (connectRetries 0) has not detected it
    shows: refused commands (one third)
    where: { cause: dead backend }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count < 25
    claim: third
    symptom: refused
    cause: one of three API servers has crashed, and the load balancer removes it
    shows: commands that were refused
    where: { cause: one API server killed }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count > 1
    claim: third
    shows: commands refused until the load balancer removed it
    where: { cause: one API server killed }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: min > 29s
    claim: down
    symptom: hangs
    cause: packets are dropped by a firewall or a wrong address
    shows: time until the i/o timeout
    where: { cause: network partition }
  - metric: 'wavetank_kubectl_result_seconds{result="Unresolved"}'
    expect: min > 9s
    symptom: hangs
    cause: 'DNS does not respond (lookup: i/o timeout)'
    shows: time until the timeout
    where: { cause: DNS is silent }
  - metric: 'wavetank_kubectl_result_seconds{result="Unresolved"}'
    expect: max < 0.1s
    symptom: refused
    cause: DNS cannot resolve the load balancer (no such host)
    shows: longest time until the error
    where: { cause: DNS knows no such name }
  - metric: 'wavetank_kubectl_result_seconds{result="Unresolved"}'
    expect: count > 60
    symptom: refused
    cause: DNS cannot resolve the load balancer (no such host)
    shows: commands that failed this way
    where: { cause: DNS knows no such name }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: max > 29s
    claim: third
    symptom: hangs
    cause: a control-plane host has failed, until the load balancer removes it
    shows: time until the i/o timeout
    where: { cause: one machine lost }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: max < 11s
    claim: third
    symptom: hangs
    cause: an API server is paused, until the load balancer removes it
    shows: time until the TLS handshake timeout
    where: { cause: one API server paused }
  - metric: 'wavetank_kubectl_result_seconds{result="ok"}'
    expect: max > 30s
    claim: down
    symptom: hangs
    cause: the disks of etcd stall
    shows: slowest successful command while the disks stall
    where: { cause: etcd's disks stall }
  - metric: 'wavetank_kubectl_result_seconds{result="504"}'
    expect: min > 59s
    symptom: hangs
    cause: etcd is down or has no quorum
    shows: time until the API server returns 504
    where: { cause: [etcd without quorum, etcd gone] }
  # Each user's first command hangs for a minute. The later ones are refused.
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count > 45
    symptom: refused
    cause: etcd is down, so no API server is ready and the load balancer has no backend
    shows: commands that were refused
    where: { cause: etcd gone }
  - metric: 'wavetank_kubectl_result_seconds{result="Untrusted"}'
    expect: max < 0.1s
    symptom: errs
    cause: 'certificates of the API servers have expired (x509: certificate has expired)'
    shows: longest time until the error
    where: { cause: certificates of the API servers expired }
  - metric: 'wavetank_kubectl_result_seconds{result="Untrusted"}'
    expect: count > 60
    symptom: errs
    cause: 'certificates of the API servers have expired (x509: certificate has expired)'
    shows: commands that failed this way
    where: { cause: certificates of the API servers expired }
  - metric: 'wavetank_kubectl_result_seconds{result="ok"}'
    expect: max > 1s
    symptom: slow
    cause: 1000 clients list everything
    shows: slowest successful command
    where: { cause: overload }
  - metric: 'wavetank_kubectl_result_seconds{result="ok"}'
    expect: max > 1s
    symptom: slow
    cause: 400 ms more round-trip time to one of three API servers
    shows: slowest successful command
    where: { cause: network slow }
  - metric: 'wavetank_kubectl_result_seconds{result="ok"}'
    expect: max < 0.5s
    claim: expired
    symptom: well
    cause: the API servers' etcd client certificates have expired, without a restart
    shows: slowest command with expired etcd client certificates and no restart
    where: { cause: certificates to etcd expired }
  - metric: wavetank_kubectl_failures
    expect: count == 0
    claim: expired
    symptom: well
    cause: the API servers' etcd client certificates have expired, without a restart
    shows: commands that failed without a restart
    where: { cause: [none, certificates to etcd expired] }
  - metric: wavetank_kubectl_failures
    expect: count > 60
    claim: expired
    symptom: refused
    cause: the API servers' etcd client certificates have expired, and the servers restarted
    shows: commands that failed after a restart
    where: { cause: 'certificates to etcd expired, API servers restart' }

quick:
  sweep:
    - name: cause
      points:
        network partition: { faults: [{ at: 20s, partition: [[clients], [everything]], for: 35s }] }
        etcd gone: { faults: [{ at: 20s, kill: etcd/all, for: 60s }] }
  seeds: 1

verdict:
  good: >-
    Refused immediately: no server is listening. Timeout after 10 s: a process is paused. After 30
    s: packets are dropped. A 504 after a minute: etcd is down. Slow for up to a minute: etcd's
    disks stall. A hang points to the network or etcd, not to a crashed API server.
  bad: A cause has a different symptom than expected.
