apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: kubectl-symptoms
  description: What the user of kubectl sees of each cause, and when
question: "`kubectl get pods` hangs, is refused, or errs; which cause shows which of these, and after how long?"

base:
  horizon: 100s
  warmup: 5s
  seriesInterval: 20s
  etcd: { version: "3.6", members: 3, disk: { fsync: { lognormal: { p50: 0.5ms, p99: 2ms } } } }
  kubernetes:
    version: "1.35"
    controlPlane: { replicas: 3, cores: 4, memory: 16GiB }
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
      network cut: { faults: [{ at: 20s, partition: [[clients], [everything]], for: 60s }] }
      network reset:
        faults: [{ at: 20s, partition: [[clients], [everything]], mode: reset, for: 60s }]
      network slow: { faults: [{ at: 20s, delay: [clients, control-plane/0], add: 400ms, for: 60s }] }
      dead backend: { faults: [{ at: 20s, deadBackend: kube-apiserver/0, for: 60s }] }
      one API server killed: { faults: [{ at: 20s, kill: kube-apiserver/0, for: 60s }] }
      API servers killed: { faults: [{ at: 20s, kill: kube-apiserver/all, for: 60s }] }
      one API server stands still: { faults: [{ at: 20s, pause: kube-apiserver/0, for: 60s }] }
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
seeds: 3

claims:
  - name: down
    claim: When kubectl hangs, the API server is down.
    verdict: 'false'
  - name: third
    claim: With three API servers behind a load balancer, the loss of one is not seen.
    verdict: true only if
    condition: >-
      the load balancer has noticed; until then a third of the commands is refused at once, or hangs
      for 10 s (process stands still) or 30 s (machine lost)
  - name: expired
    claim: When the certificates between API servers and etcd expire, the cluster stops.
    verdict: true only if
    condition: connections are made anew, as by a restart; open ones live on

symptoms:
  - { name: refused, symptom: kubectl is refused at once. }
  - { name: hangs, symptom: kubectl hangs. }
  - { name: errs, symptom: kubectl errs with a message of the server. }
  - { name: slow, symptom: 'kubectl is slow, and ends well.' }
  - { name: well, symptom: 'Something is broken, and kubectl works.' }

thresholds:
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: max < 0.1s
    claim: down
    symptom: refused
    cause: the API servers are down
    shows: refused after at most
    where: { cause: API servers killed }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count > 60
    claim: down
    symptom: refused
    cause: the API servers are down
    shows: commands of 225 in 75 s that were refused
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
    cause: one of three API servers is dead, and the load balancer does not know
    shows: commands that were refused, a third of them
    where: { cause: dead backend }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count < 25
    claim: third
    symptom: refused
    cause: one of three API servers is dead, and the load balancer takes it out
    shows: commands that were refused
    where: { cause: one API server killed }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count > 1
    claim: third
    shows: commands that were refused until then
    where: { cause: one API server killed }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: min > 29s
    claim: down
    symptom: hangs
    cause: 'packets vanish: a firewall that drops, a wrong address'
    shows: given up (i/o timeout) after
    where: { cause: network cut }
  - metric: 'wavetank_kubectl_result_seconds{result="Unresolved"}'
    expect: min > 9s
    symptom: hangs
    cause: 'DNS does not answer (lookup: i/o timeout)'
    shows: given up after
    where: { cause: DNS is silent }
  - metric: 'wavetank_kubectl_result_seconds{result="Unresolved"}'
    expect: max < 0.1s
    symptom: refused
    cause: DNS does not know the name of the load balancer (no such host)
    shows: told after at most
    where: { cause: DNS knows no such name }
  - metric: 'wavetank_kubectl_result_seconds{result="Unresolved"}'
    expect: count > 60
    symptom: refused
    cause: DNS does not know the name of the load balancer (no such host)
    shows: commands that ended so
    where: { cause: DNS knows no such name }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: max > 29s
    claim: third
    symptom: hangs
    cause: a machine of the control plane is lost, until the load balancer takes it out
    shows: given up (i/o timeout) after
    where: { cause: one machine lost }
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: max < 11s
    claim: third
    symptom: hangs
    cause: an API server stands still, until the load balancer takes it out
    shows: given up (TLS handshake timeout) after
    where: { cause: one API server stands still }
  - metric: 'wavetank_kubectl_result_seconds{result="ok"}'
    expect: max > 30s
    claim: down
    symptom: hangs
    cause: the disks of etcd stall
    shows: ended well after up to
    where: { cause: etcd's disks stall }
  - metric: 'wavetank_kubectl_result_seconds{result="504"}'
    expect: min > 59s
    symptom: hangs
    cause: etcd is gone, or has no quorum
    shows: given up by the API server (504) after
    where: { cause: [etcd without quorum, etcd gone] }
  # Those who begin after the first minute: until then their first command hangs.
  - metric: 'wavetank_kubectl_result_seconds{result="Refused"}'
    expect: count > 45
    symptom: refused
    cause: etcd is gone, so that no API server is ready, and the load balancer has none to choose
    shows: commands that were refused
    where: { cause: etcd gone }
  - metric: 'wavetank_kubectl_result_seconds{result="Untrusted"}'
    expect: max < 0.1s
    symptom: errs
    cause: 'certificates of the API servers have expired (x509: certificate has expired)'
    shows: told after at most
    where: { cause: certificates of the API servers expired }
  - metric: 'wavetank_kubectl_result_seconds{result="Untrusted"}'
    expect: count > 60
    symptom: errs
    cause: 'certificates of the API servers have expired (x509: certificate has expired)'
    shows: commands that ended so
    where: { cause: certificates of the API servers expired }
  - metric: 'wavetank_kubectl_result_seconds{result="ok"}'
    expect: max > 1s
    symptom: slow
    cause: 1000 clients list everything
    shows: took up to
    where: { cause: overload }
  - metric: 'wavetank_kubectl_result_seconds{result="ok"}'
    expect: max > 1s
    symptom: slow
    cause: 400 ms more round-trip time to one of three API servers
    shows: took up to
    where: { cause: network slow }
  - metric: 'wavetank_kubectl_result_seconds{result="ok"}'
    expect: max < 0.5s
    claim: expired
    symptom: well
    cause: certificates of API servers to etcd have expired, and nobody has restarted
    shows: took at most
    where: { cause: certificates to etcd expired }
  - metric: wavetank_kubectl_failures
    expect: count == 0
    claim: expired
    symptom: well
    cause: certificates of API servers to etcd have expired, and nobody has restarted
    shows: commands that failed
    where: { cause: [none, certificates to etcd expired] }
  - metric: wavetank_kubectl_failures
    expect: count > 60
    claim: expired
    symptom: refused
    cause: certificates of API servers to etcd have expired, and they were restarted
    shows: commands that failed
    where: { cause: 'certificates to etcd expired, API servers restart' }

quick:
  sweep:
    - name: cause
      points:
        network cut: { faults: [{ at: 20s, partition: [[clients], [everything]], for: 35s }] }
        etcd gone: { faults: [{ at: 20s, kill: etcd/all, for: 60s }] }
  seeds: 1

verdict:
  good: >-
    Refused at once: nobody listens. 10 s: a process stands still. 30 s: packets vanish. A minute
    and a 504: etcd is gone. Up to a minute: etcd's disks stall. A hang is the network or etcd, not
    a dead API server.
  bad: A cause shows another symptom than it did.
