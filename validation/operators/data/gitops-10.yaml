# Imported from a real cluster. Check the values whose comment says "Assumed".
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: gitops-10, description: "Imported from dump.json.gz, moment-1, moment-4." }
horizon: 80s
warmup: 20s
replications: 1
# Fails on an outage, or if anything is degraded.
slos: [ healthy ]
# SLOs. The cluster is within its capacity while they pass.
thresholds:
  - { metric: 'apiserver_request_sli_duration_seconds{verb=~"POST|PUT|PATCH|APPLY|DELETE"}', expect: p99 <= 1s }
  - { metric: apiserver_request_sli_duration_seconds, expect: max <= 30s }
  - { metric: wavetank_offered_work, expect: availability >= 99% }
cpuSpeed: reference
etcd:
  compactionAt: never
  # Processes with etcd_server_has_leader.
  members: 1
  # etcd_server_version: 3.4.16.
  version: "3.4"
  # etcd_disk_wal_fsync_duration_seconds: 1,698 in all, mean 1.77 ms, p99 10.8 ms.
  walDisk: { fsync: { histogram: { bounds: [ 1ms, 2ms, 4ms, 8ms, 16ms ], counts: [ 591, 698, 265, 118, 26 ], sum: 3.012794875s } }, fsyncKind: response }
  # etcd_disk_backend_commit_duration_seconds: 623 in all, mean 2.18 ms, p99 13.2 ms. Assumed: a
  # commit is two equal syncs and 250 µs of work.
  backendDisk: { fsync: { histogram: { bounds: [ 443us, 885us, 1.771ms, 3.542ms, 7.084ms, 14.168ms, 28.335ms, 56.67ms ], counts: [ 128, 340, 93, 48, 12, 1, 0, 1 ], sum: 602.115702ms } }, fsyncKind: response }
  extraArgs: { quota-backend-bytes: "2147483648" }
  # Stands for Events and old revisions, up to the observed database size.
  preload: { keys: 13649, keySize: "64", valueSize: "1900" }
kubernetes:
  # kubernetes_build_info: v1.34.3.
  version: "1.34"
  controlPlane:
    replicas: 1
    # go_sched_gomaxprocs_threads.
    cores: 1
    # Assumed: 4GiB per host. Set yours: the answer of `capacity` depends on it.
    memory: 4GiB
  # cpu and memory are observed. cpuFactor and extraMemory fit the model to them.
  calibration:
    nodes: 10
    kubeAPIServer: { cpuFactor: 2.35, idleFactor: 1, extraMemory: -439MB, cpu: 0.178, memory: 1382MB }
    etcd: { cpuFactor: 1.37, extraMemory: 64MB, cpu: 0.0358, memory: 178MB }
    kubeControllerManager: { cpuFactor: 0.544, extraMemory: 20MB, cpu: 0.0201, memory: 138MB }
    kubeScheduler: { cpuFactor: 1.36, extraMemory: 7MB, cpu: 0.00267, memory: 66MB }
  kubeControllerManager:
    # Assumed: default flags, such as kube-api-qps 20.
    extraArgs: {}
  # Requests and watches: those of the metrics, less those of the simulated components.
  # A load with `fixed` keeps its rate when the cluster grows.
  # 0.41 % of the requests are not simulated: PUT replicasets (refused) 0.15 %, PUT deployments
  # (refused) 0.11 %, POST serviceaccounts/token 0.075 %, PATCH nodes 0.038 %, PATCH deployments
  # 0.038 %.
  # Assumed: Prometheus scrapes each API server every 30 s.
  load:
    - { name: rollouts, rollouts: { pods: 0.0333/s } }
    - { name: list-kustomizations, requests: { verb: list, resource: customresources, only: kustomizations, rate: 0.2/s, scope: cluster, consistency: any }, fixed: true }
    - { name: list-pods, requests: { verb: list, resource: pods, rate: 0.0667/s, scope: cluster, consistency: any }, fixed: true }
    - { name: list-configmaps, requests: { verb: list, resource: configmaps, rate: 0.025/s, scope: resource, consistency: any }, user: system:node:any }
    - { name: list-secrets, requests: { verb: list, resource: secrets, rate: 0.025/s, scope: resource, consistency: any }, user: system:node:any }
    - { name: list-limitranges, requests: { verb: list, resource: limitranges, rate: 0.00833/s, scope: resource, consistency: any } }
    - { name: list-services, requests: { verb: list, resource: services, rate: 0.00833/s, scope: cluster, consistency: consistent }, fixed: true }
    - { name: update-leases, requests: { verb: update, resource: leases, rate: 9.98/s }, fixed: true }
    - { name: get-kustomizations, requests: { verb: get, resource: customresources, only: kustomizations, rate: 1.64/s } }
    - { name: get-httproutes, requests: { verb: get, resource: customresources, only: httproutes, rate: 1.48/s } }
    - { name: apply-httproutes, requests: { verb: apply, resource: customresources, only: httproutes, rate: 1.14/s, changes: 12.4%, size: 718B } }
    - { name: apply-kustomizations, requests: { verb: apply, resource: customresources, only: kustomizations, rate: 1.07/s, changes: 11.7%, size: 2143B } }
    - { name: patch-kustomizations-status, requests: { verb: patch, resource: customresources, only: kustomizations, rate: 0.983/s, subresource: status } }
    - { name: access-review, requests: { verb: access-review, rate: 0.5/s } }
    - { name: token-review, requests: { verb: token-review, rate: 0.5/s } }
    - { name: apply-httproutes-dry-run, requests: { verb: apply, resource: customresources, only: httproutes, rate: 0.333/s, dryRun: true, size: 718B } }
    - { name: discovery, requests: { verb: discovery, rate: 0.333/s, size: 62755B }, fixed: true }
    - { name: create-events, requests: { verb: create, resource: events, rate: 0.3/s }, user: system:serviceaccount:kube-system:controller }
    - { name: apply-kustomizations-dry-run, requests: { verb: apply, resource: customresources, only: kustomizations, rate: 0.233/s, dryRun: true, size: 2143B } }
    - { name: openapi-v3, requests: { verb: openapi-v3, rate: 0.2/s, size: 665580B }, fixed: true }
    - { name: update-replicasets-status, requests: { verb: update, resource: replicasets, rate: 0.167/s, subresource: status }, user: system:serviceaccount:kube-system:controller }
    - { name: update-deployments-status, requests: { verb: update, resource: deployments, rate: 0.15/s, subresource: status }, user: system:serviceaccount:kube-system:controller }
    - { name: get-pods, requests: { verb: get, resource: pods, rate: 0.1/s }, user: system:node:any }
    - { name: patch-pods-status, requests: { verb: patch, resource: pods, rate: 0.1/s, subresource: status }, user: system:node:any }
    - { name: update-endpointslices, requests: { verb: update, resource: endpointslices, rate: 0.0917/s }, user: system:serviceaccount:kube-system:controller }
    - { name: update-endpoints, requests: { verb: update, resource: endpoints, rate: 0.0667/s }, user: system:serviceaccount:kube-system:controller }
    - { name: update-replicasets, requests: { verb: update, resource: replicasets, rate: 0.0583/s }, user: system:serviceaccount:kube-system:controller }
    - { name: get-replicasets, requests: { verb: get, resource: replicasets, rate: 0.0333/s }, user: system:serviceaccount:kube-system:controller }
    - { name: scrape, requests: { verb: scrape, rate: 0.0333/s }, fixed: true }
    - { name: watch-customresources, watches: { resource: customresources, count: 1, perNode: 0 } }
    - { name: watch-pods, watches: { resource: pods, encoding: json, count: 5, perNode: 0 } }
    - { name: idle-watches, watches: { resource: configmaps, idle: true, count: 106, perNode: 0 } }
  kubeAPIServer:
    metricsLines: 37037
    extraArgs: { feature-gates: SizeBasedListCostEstimate=false }
  nodeGroups:
    - name: nodes-0
      count: 4
      zones: [ zone-0 ]
      cpu: "16"
      memory: 64GiB
      reservedCpu: 0m
      reservedMemory: 0B
      names: [ node-0, node-3, node-6, node-9 ]
      objectSize: 5149B
    - name: nodes-1
      count: 3
      zones: [ zone-1 ]
      cpu: "16"
      memory: 64GiB
      reservedCpu: 0m
      reservedMemory: 0B
      names: [ node-1, node-4, node-7 ]
      objectSize: 5008B
    - name: nodes-2
      count: 3
      zones: [ zone-2 ]
      cpu: "16"
      memory: 64GiB
      reservedCpu: 0m
      reservedMemory: 0B
      names: [ node-2, node-5, node-8 ]
      objectSize: 5008B
  crds:
    - name: acme.cert-manager.io
      count: 2
      versions: 1
      schemaSize: 65575B
      schemaFields: 280
    - name: argoproj.io
      count: 16
      versions: 1
      schemaSize: 70620B
      schemaFields: 1394
    - name: barmancloud.cnpg.io
      count: 1
      versions: 1
      schemaSize: 21223B
      schemaFields: 113
    - name: cert-manager.io
      count: 4
      versions: 1
      schemaSize: 82536B
      schemaFields: 350
    - name: eventing.keda.sh
      count: 2
      versions: 1
      schemaSize: 4268B
      schemaFields: 26
    - name: gateway.networking.k8s.io
      count: 2
      versions: 1
      schemaSize: 47973B
      schemaFields: 102
    - name: gateway.networking.k8s.io
      count: 7
      versions: 2
      schemaSize: 38030B
      schemaFields: 70
    - name: gateway.networking.k8s.io
      count: 1
      versions: 3
      schemaSize: 26636B
      schemaFields: 45
    - name: helm.toolkit.fluxcd.io
      count: 1
      versions: 1
      schemaSize: 45143B
      schemaFields: 228
    - name: image.toolkit.fluxcd.io
      count: 3
      versions: 2
      schemaSize: 9172B
      schemaFields: 51
    - name: keda.sh
      count: 4
      versions: 1
      schemaSize: 89823B
      schemaFields: 438
    - name: kustomize.toolkit.fluxcd.io
      count: 1
      versions: 1
      schemaSize: 22081B
      schemaFields: 114
    - name: kyverno.io
      count: 6
      versions: 2
      schemaSize: 127163B
      schemaFields: 706
    - name: kyverno.io
      count: 1
      versions: 3
      schemaSize: 7358B
      schemaFields: 41
    - name: monitoring.coreos.com
      count: 10
      versions: 1
      schemaSize: 245352B
      schemaFields: 1151
    - name: notification.toolkit.fluxcd.io
      count: 3
      versions: 2
      schemaSize: 5626B
      schemaFields: 29
    - name: policies.kyverno.io
      count: 5
      versions: 2
      schemaSize: 55070B
      schemaFields: 201
    - name: policies.kyverno.io
      count: 6
      versions: 3
      schemaSize: 46656B
      schemaFields: 172
    - name: postgresql.cnpg.io
      count: 11
      versions: 1
      schemaSize: 61484B
      schemaFields: 271
    - name: reports.kyverno.io
      count: 2
      versions: 1
      schemaSize: 8658B
      schemaFields: 51
    - name: source.extensions.fluxcd.io
      count: 1
      versions: 1
      schemaSize: 8236B
      schemaFields: 40
    - name: source.toolkit.fluxcd.io
      count: 6
      versions: 1
      schemaSize: 10075B
      schemaFields: 51
    - name: wgpolicyk8s.io
      count: 2
      versions: 1
      schemaSize: 10408B
      schemaFields: 60
  objects:
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-0
      template:
        labels: { app: app-0 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-0 } }
            - { name: secret, secret: { secretName: app-0 } }
        size: 3998B
      size: 3345B
      nodes: [ node-3, node-4, node-8, node-1 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-10
      template:
        labels: { app: app-10 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-10 } }
            - { name: secret, secret: { secretName: app-10 } }
        size: 3942B
      size: 3295B
      nodes: [ node-5, node-9, node-2, node-7 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-12
      template:
        labels: { app: app-12 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-12 } }
            - { name: secret, secret: { secretName: app-12 } }
        size: 3946B
      size: 3296B
      nodes: [ node-3, node-8, node-7, node-4 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-14
      template:
        labels: { app: app-14 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-14 } }
            - { name: secret, secret: { secretName: app-14 } }
        size: 3942B
      size: 3295B
      nodes: [ node-8, node-6, node-1, node-4 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-16
      template:
        labels: { app: app-16 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-16 } }
            - { name: secret, secret: { secretName: app-16 } }
        size: 3946B
      size: 3296B
      nodes: [ node-5, node-6, node-2, node-7 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-18
      template:
        labels: { app: app-18 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-18 } }
            - { name: secret, secret: { secretName: app-18 } }
        size: 3946B
      size: 3296B
      nodes: [ node-0, node-7, node-8, node-9 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-2
      template:
        labels: { app: app-2 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-2 } }
            - { name: secret, secret: { secretName: app-2 } }
        size: 3940B
      size: 3290B
      nodes: [ node-6, node-3, node-2, node-1 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-4
      template:
        labels: { app: app-4 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-4 } }
            - { name: secret, secret: { secretName: app-4 } }
        size: 3936B
      size: 3289B
      nodes: [ node-5, node-3, node-4, node-9 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-6
      template:
        labels: { app: app-6 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-6 } }
            - { name: secret, secret: { secretName: app-6 } }
        size: 3940B
      size: 3290B
      nodes: [ node-4, node-0, node-2, node-9 ]
    - kind: Deployment
      namespace: team-0
      replicas: 4
      name: app-8
      template:
        labels: { app: app-8 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-8 } }
            - { name: secret, secret: { secretName: app-8 } }
        size: 3940B
      size: 3290B
      nodes: [ node-3, node-0, node-5, node-1 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-1
      template:
        labels: { app: app-1 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-1 } }
            - { name: secret, secret: { secretName: app-1 } }
        size: 3936B
      size: 3289B
      nodes: [ node-9, node-1, node-3, node-5 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-11
      template:
        labels: { app: app-11 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-11 } }
            - { name: secret, secret: { secretName: app-11 } }
        size: 3946B
      size: 3296B
      nodes: [ node-7, node-8, node-5, node-6 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-13
      template:
        labels: { app: app-13 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-13 } }
            - { name: secret, secret: { secretName: app-13 } }
        size: 3946B
      size: 3296B
      nodes: [ node-5, node-0, node-6, node-7 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-15
      template:
        labels: { app: app-15 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-15 } }
            - { name: secret, secret: { secretName: app-15 } }
        size: 3942B
      size: 3295B
      nodes: [ node-8, node-2, node-4, node-9 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-17
      template:
        labels: { app: app-17 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-17 } }
            - { name: secret, secret: { secretName: app-17 } }
        size: 3946B
      size: 3296B
      nodes: [ node-3, node-1, node-2, node-8 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-19
      template:
        labels: { app: app-19 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-19 } }
            - { name: secret, secret: { secretName: app-19 } }
        size: 3943B
      size: 3295B
      nodes: [ node-0, node-9, node-4, node-8 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-3
      template:
        labels: { app: app-3 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-3 } }
            - { name: secret, secret: { secretName: app-3 } }
        size: 3940B
      size: 3290B
      nodes: [ node-7, node-4, node-2, node-6 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-5
      template:
        labels: { app: app-5 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-5 } }
            - { name: secret, secret: { secretName: app-5 } }
        size: 3937B
      size: 3289B
      nodes: [ node-5, node-1, node-7, node-3 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-7
      template:
        labels: { app: app-7 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-7 } }
            - { name: secret, secret: { secretName: app-7 } }
        size: 3942B
      size: 3290B
      nodes: [ node-0, node-5, node-2, node-4 ]
    - kind: Deployment
      namespace: team-1
      replicas: 4
      name: app-9
      template:
        labels: { app: app-9 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
          volumes:
            - { name: config, configMap: { name: app-9 } }
            - { name: secret, secret: { secretName: app-9 } }
        size: 3943B
      size: 3290B
      nodes: [ node-6, node-2, node-8, node-7 ]
    - kind: DaemonSet
      namespace: kube-system
      maxUnavailable: "1"
      name: agent-0
      template:
        labels: { app: agent-0 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
        size: 4141B
      size: 2406B
    - kind: DaemonSet
      namespace: kube-system
      maxUnavailable: "1"
      name: agent-1
      template:
        labels: { app: agent-1 }
        spec:
          containers:
            - name: container-0
              image: example.com/image-0:1
              imagePullPolicy: IfNotPresent
              resources: { requests: { cpu: 100m, memory: 128Mi } }
        size: 4141B
      size: 2406B
    - { kind: Namespace, name: default, size: 334B }
    - { kind: Namespace, name: kube-node-lease, size: 350B }
    - { kind: Namespace, name: kube-public, size: 341B }
    - { kind: Namespace, name: kube-system, size: 341B }
    - { kind: Namespace, name: team-0, size: 326B }
    - { kind: Namespace, name: team-1, size: 326B }
    - kind: Service
      name: kubernetes
      namespace: default
      service: ClusterIP
      selector: { wavetank/none: none }
      size: 690B
    - kind: Service
      name: app-0
      namespace: team-0
      service: ClusterIP
      selector: { app: app-0 }
      size: 536B
    - kind: Service
      name: app-10
      namespace: team-0
      service: ClusterIP
      selector: { app: app-10 }
      size: 538B
    - kind: Service
      name: app-12
      namespace: team-0
      service: ClusterIP
      selector: { app: app-12 }
      size: 536B
    - kind: Service
      name: app-14
      namespace: team-0
      service: ClusterIP
      selector: { app: app-14 }
      size: 532B
    - kind: Service
      name: app-16
      namespace: team-0
      service: ClusterIP
      selector: { app: app-16 }
      size: 538B
    - kind: Service
      name: app-18
      namespace: team-0
      service: ClusterIP
      selector: { app: app-18 }
      size: 536B
    - kind: Service
      name: app-2
      namespace: team-0
      service: ClusterIP
      selector: { app: app-2 }
      size: 536B
    - kind: Service
      name: app-4
      namespace: team-0
      service: ClusterIP
      selector: { app: app-4 }
      size: 532B
    - kind: Service
      name: app-6
      namespace: team-0
      service: ClusterIP
      selector: { app: app-6 }
      size: 532B
    - kind: Service
      name: app-8
      namespace: team-0
      service: ClusterIP
      selector: { app: app-8 }
      size: 534B
    - kind: Service
      name: app-1
      namespace: team-1
      service: ClusterIP
      selector: { app: app-1 }
      size: 532B
    - kind: Service
      name: app-11
      namespace: team-1
      service: ClusterIP
      selector: { app: app-11 }
      size: 538B
    - kind: Service
      name: app-13
      namespace: team-1
      service: ClusterIP
      selector: { app: app-13 }
      size: 536B
    - kind: Service
      name: app-15
      namespace: team-1
      service: ClusterIP
      selector: { app: app-15 }
      size: 536B
    - kind: Service
      name: app-17
      namespace: team-1
      service: ClusterIP
      selector: { app: app-17 }
      size: 534B
    - kind: Service
      name: app-19
      namespace: team-1
      service: ClusterIP
      selector: { app: app-19 }
      size: 536B
    - kind: Service
      name: app-3
      namespace: team-1
      service: ClusterIP
      selector: { app: app-3 }
      size: 534B
    - kind: Service
      name: app-5
      namespace: team-1
      service: ClusterIP
      selector: { app: app-5 }
      size: 536B
    - kind: Service
      name: app-7
      namespace: team-1
      service: ClusterIP
      selector: { app: app-7 }
      size: 534B
    - kind: Service
      name: app-9
      namespace: team-1
      service: ClusterIP
      selector: { app: app-9 }
      size: 534B
    - { kind: ConfigMap, name: configmaps, namespace: kube-system, size: 300B }
    - { kind: ConfigMap, name: app-0, namespace: team-0, size: 3234B }
    - { kind: ConfigMap, name: app-10, namespace: team-0, size: 3235B }
    - { kind: ConfigMap, name: app-12, namespace: team-0, size: 3235B }
    - { kind: ConfigMap, name: app-14, namespace: team-0, size: 3235B }
    - { kind: ConfigMap, name: app-16, namespace: team-0, size: 3235B }
    - { kind: ConfigMap, name: app-18, namespace: team-0, size: 3235B }
    - { kind: ConfigMap, name: app-2, namespace: team-0, size: 3234B }
    - { kind: ConfigMap, name: app-4, namespace: team-0, size: 3234B }
    - { kind: ConfigMap, name: app-6, namespace: team-0, size: 3234B }
    - { kind: ConfigMap, name: app-8, namespace: team-0, size: 3234B }
    - { kind: ConfigMap, name: app-1, namespace: team-1, size: 3234B }
    - { kind: ConfigMap, name: app-11, namespace: team-1, size: 3235B }
    - { kind: ConfigMap, name: app-13, namespace: team-1, size: 3235B }
    - { kind: ConfigMap, name: app-15, namespace: team-1, size: 3235B }
    - { kind: ConfigMap, name: app-17, namespace: team-1, size: 3235B }
    - { kind: ConfigMap, name: app-19, namespace: team-1, size: 3235B }
    - { kind: ConfigMap, name: app-3, namespace: team-1, size: 3234B }
    - { kind: ConfigMap, name: app-5, namespace: team-1, size: 3234B }
    - { kind: ConfigMap, name: app-7, namespace: team-1, size: 3234B }
    - { kind: ConfigMap, name: app-9, namespace: team-1, size: 3234B }
    - { kind: Secret, name: app-0, namespace: team-0, size: 6657B }
    - { kind: Secret, name: app-10, namespace: team-0, size: 6658B }
    - { kind: Secret, name: app-12, namespace: team-0, size: 6658B }
    - { kind: Secret, name: app-14, namespace: team-0, size: 6658B }
    - { kind: Secret, name: app-16, namespace: team-0, size: 6658B }
    - { kind: Secret, name: app-18, namespace: team-0, size: 6658B }
    - { kind: Secret, name: app-2, namespace: team-0, size: 6657B }
    - { kind: Secret, name: app-4, namespace: team-0, size: 6657B }
    - { kind: Secret, name: app-6, namespace: team-0, size: 6657B }
    - { kind: Secret, name: app-8, namespace: team-0, size: 6657B }
    - { kind: Secret, name: app-1, namespace: team-1, size: 6657B }
    - { kind: Secret, name: app-11, namespace: team-1, size: 6658B }
    - { kind: Secret, name: app-13, namespace: team-1, size: 6658B }
    - { kind: Secret, name: app-15, namespace: team-1, size: 6658B }
    - { kind: Secret, name: app-17, namespace: team-1, size: 6658B }
    - { kind: Secret, name: app-19, namespace: team-1, size: 6658B }
    - { kind: Secret, name: app-3, namespace: team-1, size: 6657B }
    - { kind: Secret, name: app-5, namespace: team-1, size: 6657B }
    - { kind: Secret, name: app-7, namespace: team-1, size: 6657B }
    - { kind: Secret, name: app-9, namespace: team-1, size: 6657B }
    - kind: CustomResource
      name: kustomizations
      namespace: default
      copies: 120
      size: 2143B
    - kind: CustomResource
      name: httproutes
      namespace: default
      copies: 80
      size: 1405B
    - kind: ReplicaSet
      name: rollout-history
      namespace: rollout-history
      copies: 1
      replicas: 0
      size: 3048B
