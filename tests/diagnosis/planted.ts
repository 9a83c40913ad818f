/**
 * One planted cause for each limit that the models declare. A row's settings make the limit bind in
 * a cluster of clusters.ts. `name` is the instance that the diagnosis must name.
 */
import { etcdCluster as etcd, kubernetesCluster as kubernetes, type Pick } from './clusters.ts';

export interface Planted {
  readonly kind: string;
  readonly title?: string;
  readonly name?: string;
  cluster(pick: Pick): object;
  set(pick: Pick): string[];
}

const API = 'kubernetes.kubeAPIServer';
const MANAGER = 'kubernetes.kubeControllerManager.extraArgs';
const NODES = 'kubernetes.nodeGroups.worker';
const CLOUD = 'kubernetes.cloudControllerManager';
const CHURN = 'kubernetes.load.churn.churn';
const LOAD = 'kubernetes.load.2';
const OBJECTS = 'kubernetes.objects.1';
/** One process, so that all calls meet the limits of one API server. */
const WRITES = [
  `${LOAD}={name: writes, user: tenant, client: {count: 1}, requests: {verb: create, resource: configmaps, rate: 12/s}}`,
  // Within a week, these objects would fill etcd.
  'kubernetes.uptime=10m',
];
const LISTS = [
  `${OBJECTS}={kind: ConfigMap, name: big, copies: 1500, size: 20KB}`,
  `${LOAD}={name: lister, requests: {verb: list, resource: configmaps, scope: cluster, encoding: json, rate: 4/s}}`,
];
const webhook = (resource: string, latency: string) =>
  `${API}.webhooks=[{name: policy, resources: [${resource}], latency: ${latency}}]`;
/** Pods that all start at once, with a different image for each workload. */
const pulling = (workloads: number, size: string) =>
  Array.from(
    { length: workloads },
    (_, i) =>
      `kubernetes.load.${i + 2}={name: app${i}, start: 3s, create: {kind: Deployment, name: app${i}, replicas: 6, template: {imagePresent: false, image: {name: app${i}, size: ${size}, layers: 1}}}}`,
  );
const CLAIMS = [
  `${OBJECTS}={kind: StorageClass, name: fast}`,
  `${LOAD}={name: db, start: 3s, create: {kind: StatefulSet, name: db, replicas: 12, podManagementPolicy: Parallel, claims: [{name: data, storageClass: fast}]}}`,
  `thresholds.1={metric: 'wavetank_pod_startup_duration_seconds{kind="other"}', expect: max < 12s}`,
  `${CLOUD}={provision: 200ms, attach: 500ms, routes: false}`,
];
const ENDPOINTS = [
  'horizon=45s',
  'kubernetes.objects.web.service=ClusterIP',
  `${LOAD}={name: deploy, rollouts: {pods: 1/s}}`,
  'slos=[healthy]',
];

const operator = (fields: string): string[] => [
  'kubernetes.crds=[{name: runs.example.com, kind: Run}]',
  `kubernetes.operators=[{name: runner, for: Run, ${fields}}]`,
  `${LOAD}={name: runs, start: 2s, rate: 10/s, create: {kind: Run, name: run, copies: 150}}`,
];

export const PLANTED: readonly Planted[] = [
  { kind: 'fsync', cluster: etcd, set: (pick) => [`etcd.disk.fsync=${pick(30, 60)}ms`] },
  {
    kind: 'fsync',
    title: 'the disks of two members',
    cluster: etcd,
    set: () => [
      'etcd.members=3',
      'etcd.firstLeader=etcd/0',
      ...[1, 2].map((i) => `etcd.overrides.etcd/${i}.disk.fsync=40ms`),
    ],
  },
  {
    kind: 'fsync',
    title: 'under Kubernetes',
    cluster: kubernetes,
    set: (pick) => [`etcd.disk.fsync=${pick(250, 400)}ms`],
  },
  { kind: 'disk-iops', cluster: etcd, set: (pick) => [`etcd.disk.iops=${pick(25, 40)}/s`] },
  {
    kind: 'disk-bandwidth',
    cluster: etcd,
    set: () => [
      'workload.writers={name: writers, op: put, rate: 200/s, valueSize: 20KB}',
      'etcd.disk.bandwidth=4MB/s',
    ],
  },
  { kind: 'peer-latency', cluster: etcd, set: (pick) => [`network.peerRtt=${pick(40, 80)}ms`] },
  {
    kind: 'peer-latency',
    title: 'members in distant zones',
    cluster: kubernetes,
    set: () => [
      'etcd.members=3',
      'kubernetes.controlPlane={replicas: 3, zones: [a, b, c]}',
      'network.pairs=[{between: [a, b], rtt: 70ms}, {between: [a, c], rtt: 90ms}, {between: [b, c], rtt: 90ms}]',
      `thresholds.0={metric: 'apiserver_request_sli_duration_seconds{verb="POST"}', expect: p50 < 50ms}`,
    ],
  },
  { kind: 'client-latency', cluster: etcd, set: (pick) => [`network.clientRtt=${pick(40, 80)}ms`] },
  {
    kind: 'network-bandwidth',
    cluster: etcd,
    set: () => [
      'workload.writers={name: writers, op: put, rate: 200/s, valueSize: 20KB}',
      'network.bandwidth=6MB/s',
    ],
  },
  { kind: 'packet-loss', cluster: etcd, set: () => ['network.loss=20%'] },
  {
    kind: 'lossy-window',
    cluster: etcd,
    set: () => [
      'workload.writers={name: writers, op: put, rate: 100/s, valueSize: 20KB}',
      'network={peerRtt: 10ms, loss: 2%}',
      'thresholds.0.expect=p90 < 300ms',
    ],
  },
  {
    kind: 'congestion-window',
    cluster: etcd,
    set: () => [
      'workload.writers={name: writers, op: put, rate: 0.4/s, arrivals: constant, valueSize: 1MB}',
      'network.peerRtt=20ms',
      'horizon=30s',
      'thresholds.0.expect=p50 < 80ms',
    ],
  },
  {
    kind: 'send-buffer',
    cluster: etcd,
    set: () => [
      'workload.writers={name: writers, op: put, rate: 150/s, valueSize: 1MB, keySpace: 9}',
      'network.peerRtt=30ms',
      'thresholds.0.expect=p50 < 200ms',
    ],
  },
  {
    kind: 'stream-window',
    cluster: kubernetes,
    set: () => [
      `${OBJECTS}={kind: ConfigMap, name: big, copies: 60, size: 1MB}`,
      `${LOAD}={name: lister, requests: {verb: list, resource: configmaps, consistency: any, clients: 1}}`,
      `${API}.extraArgs.feature-gates=APIResponseCompression=false`,
      'network.clientRtt=100ms',
      `thresholds.0={metric: 'wavetank_load_request_duration_seconds{load="lister"}', expect: mean < 1.5s}`,
    ],
  },
  {
    kind: 'cpu',
    cluster: kubernetes,
    set: () => [
      'etcd.members=1',
      'kubernetes.controlPlane={replicas: 1, cores: 1}',
      ...LISTS,
      'kubernetes.load.lister.requests.rate=7/s',
    ],
  },
  {
    kind: 'cpu',
    title: 'a host of etcd alone',
    cluster: etcd,
    set: () => [
      'horizon=3s',
      'etcd.members=1',
      'hosts=[{name: etcd/0, cores: 1, cpuSpeed: 0.1}]',
      'workload.writers.rate=900/s',
    ],
  },
  { kind: 'cpu-quota', cluster: etcd, set: (pick) => [`etcd.cpuQuota=${pick(0.03, 0.04)}`] },
  {
    kind: 'cpu-quota',
    title: 'of the API server',
    cluster: kubernetes,
    set: () => [`${API}.cpuQuota=0.4`, ...LISTS],
  },
  {
    kind: 'cpu-speed',
    cluster: kubernetes,
    set: () => [
      'kubernetes.controlPlane.cpuSpeed=0.2',
      ...LISTS,
      'kubernetes.load.lister.requests.rate=0.5/s',
      `thresholds.0={metric: 'apiserver_request_duration_seconds{verb="LIST"}', expect: max < 600ms}`,
    ],
  },
  {
    kind: 'host-memory',
    cluster: kubernetes,
    set: () => ['kubernetes.controlPlane.memory=2Gi', 'kubernetes.crds=[{name: many, count: 400}]'],
  },
  { kind: 'memory-limit', cluster: kubernetes, set: () => [`${API}.memoryLimit=400Mi`, ...LISTS] },
  {
    kind: 'probe',
    cluster: kubernetes,
    set: () => [
      'horizon=45s',
      'kubernetes.controlPlane.cpuSpeed=0.5',
      `${API}.startupProbe={initialDelaySeconds: 0, periodSeconds: 1, failureThreshold: 1}`,
      'faults=[{name: upgrade, at: 3s, restart: kube-apiserver/all, graceful: false}]',
      'thresholds=[{metric: wavetank_readyz_polls_total, expect: availability > 99%, window: 30s..45s}]',
    ],
  },
  {
    kind: 'disk-space',
    cluster: etcd,
    set: () => ['workload.writers.valueSize=20KB', 'etcd.disk.capacity=136MB'],
  },
  {
    kind: 'etcd-quota',
    cluster: etcd,
    set: () => ['workload.writers.valueSize=20KB', 'etcd.extraArgs.quota-backend-bytes=8000000'],
  },
  {
    kind: 'etcd-quota',
    title: 'free pages',
    cluster: etcd,
    set: () => ['etcd.preload.free=2GiB'],
  },
  {
    kind: 'defragmentation',
    cluster: etcd,
    set: () => [
      'etcd.disk.fsync=gp3',
      'etcd.preload={keys: 20000, valueSize: 10KB}',
      'faults=[{name: defrag, at: 2s, defrag: etcd/leader}]',
      'thresholds=[{metric: wavetank_client_request_duration_seconds, expect: max < 1.5s}]',
    ],
  },
  {
    kind: 'etcd-request-size',
    cluster: etcd,
    set: () => ['workload.2={name: large, op: put, rate: 2/s, valueSize: 1.7MB}'],
  },
  {
    kind: 'election-timeout',
    cluster: etcd,
    set: () => [
      'etcd.extraArgs={heartbeat-interval: 1, election-timeout: 5, pre-vote: false}',
      'etcd.disk.fsync={p50: 1ms, p99: 5ms}',
      'thresholds.0={metric: etcd_server_leader_changes_seen_total, expect: count < 1}',
    ],
  },
  {
    kind: 'priority-level',
    name: 'tenants',
    cluster: kubernetes,
    set: () => [
      `${API}.priorityLevels=[{name: tenants, shares: 1, borrowingLimitPercent: 0, queues: 1, handSize: 1}]`,
      `${API}.flowSchemas=[{name: tenants, priorityLevel: tenants, precedence: 500, users: [tenant], verbs: ['*'], resources: ['*']}]`,
      webhook('configmaps', '300ms'),
      ...WRITES,
      'kubernetes.load.writes.requests.rate=15/s',
      'thresholds.0.expect=mean < 600ms',
    ],
  },
  {
    kind: 'priority-level',
    title: 'a built-in level',
    cluster: kubernetes,
    set: () => [
      `${API}.extraArgs={max-requests-inflight: 2, max-mutating-requests-inflight: 1}`,
      webhook('configmaps', '250ms'),
      ...WRITES,
    ],
  },
  {
    kind: 'max-in-flight',
    name: 'mutating',
    cluster: kubernetes,
    set: () => [
      `${API}.extraArgs={enable-priority-and-fairness: false, max-mutating-requests-inflight: 2}`,
      webhook('configmaps', '200ms'),
      ...WRITES,
    ],
  },
  {
    kind: 'webhook',
    name: 'policy',
    cluster: kubernetes,
    set: (pick) => [webhook('configmaps', `${pick(1, 2)}s`), ...WRITES],
  },
  {
    kind: 'webhook',
    title: 'that times out',
    name: 'policy',
    cluster: kubernetes,
    set: () => [webhook('pods', '12s')],
  },
  {
    kind: 'resource-quota',
    name: 'shop/team',
    cluster: kubernetes,
    set: () => [
      `${OBJECTS}={kind: ResourceQuota, name: team, namespace: shop, hard: {pods: 8}}`,
      `${LOAD}={name: shop, start: 3s, create: {kind: Deployment, name: shop, namespace: shop, replicas: 20}}`,
    ],
  },
  {
    kind: 'quota-values',
    name: 'shop/team',
    cluster: kubernetes,
    set: () => [
      `${OBJECTS}={kind: ResourceQuota, name: team, namespace: shop, hard: {cpuLimits: 100}}`,
      `${LOAD}={name: shop, start: 3s, create: {kind: Deployment, name: shop, namespace: shop, replicas: 5}}`,
    ],
  },
  {
    kind: 'pod-security',
    name: 'shop/hostPath',
    cluster: kubernetes,
    set: () => [
      `${OBJECTS}={kind: Namespace, name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}`,
      `${LOAD}={name: shop, start: 3s, create: {kind: Deployment, name: shop, namespace: shop, replicas: 5, template: {violates: hostPath}}}`,
    ],
  },
  {
    kind: 'node-ports',
    cluster: kubernetes,
    set: () => [
      `${API}.extraArgs.service-node-port-range=30000-30004`,
      `${LOAD}={name: shop, start: 3s, create: {kind: Service, name: shop, copies: 20, service: NodePort}}`,
    ],
  },
  {
    kind: 'go-runtime',
    cluster: kubernetes,
    set: () => [
      'etcd.members=1',
      'kubernetes.controlPlane={replicas: 1, cores: 16}',
      `${API}.extraArgs.contention-profiling=true`,
      'constants={apiserver.profilingSerialNs: 3000000}',
      `${NODES}.count=60`,
      `${LOAD}={name: services, requests: {verb: create, resource: services, rate: 3/s}}`,
      // Within a week, these Services would fill etcd.
      'kubernetes.uptime=10m',
    ],
  },
  {
    kind: 'audit-log',
    cluster: kubernetes,
    set: () => [
      `${API}.audit=log-blocking`,
      'constants={apiserver.auditWriteNs: 60000000}',
      ...WRITES,
    ],
  },
  {
    kind: 'kms',
    cluster: kubernetes,
    set: () => [
      `${API}.encryption=kmsv1`,
      'constants={apiserver.kmsWaitNs: 40000000}',
      `thresholds.0={metric: 'apiserver_request_sli_duration_seconds{verb="POST"}', expect: p50 < 20ms}`,
    ],
  },
  {
    kind: 'rate-limit',
    title: 'of the controllers',
    name: 'kube-controller-manager/replicaset',
    cluster: kubernetes,
    set: () => [
      `${MANAGER}={kube-api-qps: 3, kube-api-burst: 3}`,
      `${CHURN}={pods: 6/s, replicas: 6, lifetime: 60s}`,
    ],
  },
  {
    kind: 'rate-limit',
    title: 'of the scheduler',
    name: 'kube-scheduler',
    cluster: kubernetes,
    set: () => [
      'kubernetes.kubeScheduler.config.clientConnection={qps: 1, burst: 1}',
      `${CHURN}.pods=3/s`,
    ],
  },
  {
    kind: 'rate-limit',
    title: 'of the kubelet',
    name: 'kubelet',
    cluster: kubernetes,
    set: () => [`${NODES}.kubelet={kubeAPIQPS: 1, kubeAPIBurst: 1}`],
  },
  {
    kind: 'rate-limit',
    title: 'of a load',
    name: 'load/writes',
    cluster: kubernetes,
    set: () => [...WRITES, 'kubernetes.load.writes.qps=5', 'kubernetes.load.writes.burst=5'],
  },
  {
    kind: 'leader-lease',
    cluster: kubernetes,
    set: () => [
      `${MANAGER}={leader-elect-lease-duration: 1s, leader-elect-renew-deadline: 300ms, leader-elect-retry-period: 200ms}`,
      webhook('leases', '{p50: 120ms, p99: 700ms}'),
      'slos=[healthy]',
    ],
  },
  {
    kind: 'silent-connection',
    cluster: kubernetes,
    set: () => [
      'kubernetes.controlPlane.replicas=3',
      `${API}={loadBalancer: virtualIP, podPath: loadBalancer}`,
      'kubernetes.agents=[{name: leader, kind: deployment, leaderElection: {}}]',
      `${MANAGER}={leader-elect-lease-duration: 90s, leader-elect-renew-deadline: 60s}`,
      'kubernetes.kubeScheduler.extraArgs={leader-elect-lease-duration: 90s, leader-elect-renew-deadline: 60s}',
      'kubernetes.load=[]',
      'faults=[{at: 6s, for: 14s, pause: kube-apiserver/0}]',
      'thresholds=[{metric: wavetank_leader_election_lost_total, expect: count == 0}]',
    ],
  },
  {
    kind: 'workers',
    name: 'job',
    cluster: kubernetes,
    set: () => [
      `${MANAGER}={concurrent-job-syncs: 1, kube-api-qps: 200, kube-api-burst: 200}`,
      webhook('pods', '300ms'),
      `${CHURN}={kind: Job, pods: 4/s, replicas: 1, lifetime: 60s, template: {runsFor: 5s}}`,
    ],
  },
  {
    kind: 'disabled-controller',
    name: 'replicaset-controller',
    cluster: kubernetes,
    set: () => [`${MANAGER}.controllers="*,-replicaset,-ttl"`],
  },
  {
    kind: 'endpoint-batching',
    cluster: kubernetes,
    set: () => [...ENDPOINTS, `${MANAGER}.endpointslice-updates-batch-period=2m`],
  },
  {
    kind: 'proxy-sync',
    cluster: kubernetes,
    set: () => [
      ...ENDPOINTS,
      `${NODES}.kubeProxy.minSyncPeriod=2m`,
      `${NODES}.kubeProxy.syncPeriod=5m`,
    ],
  },
  {
    kind: 'scheduling-cycle',
    cluster: kubernetes,
    set: () => [
      `${NODES}.count=300`,
      'horizon=14s',
      'kubernetes.kubeScheduler.config.percentageOfNodesToScore=100',
      // A cycle takes 350 ms with 300 scored nodes, and 120 ms with 100. Pods are 170 ms apart.
      'constants={scheduler.scoreNodeNs: 550000}',
      `${CHURN}.pods=6/s`,
      'thresholds.1.expect=p50 < 2s',
    ],
  },
  {
    kind: 'node-capacity',
    cluster: kubernetes,
    set: () => [
      `${NODES}={name: worker, count: 3, kubelet: {maxPods: 8}}`,
      `${CHURN}.pods=2/s`,
      'thresholds.1.expect=p75 < 4s',
    ],
  },
  {
    kind: 'workers',
    title: 'of an operator',
    name: 'runner',
    cluster: kubernetes,
    set: () => operator('reconcile: {time: 200ms}'),
  },
  {
    kind: 'rate-limit',
    title: 'of an operator',
    name: 'operator/runner',
    cluster: kubernetes,
    set: () => operator('qps: 3, workers: 4'),
  },
  {
    kind: 'reconcile-time',
    name: 'runner',
    cluster: kubernetes,
    set: () => operator('workers: 300, reconcile: {time: 12s}'),
  },
  {
    kind: 'reconcile-loop',
    name: 'operator/runner',
    cluster: kubernetes,
    set: () => [...operator('reconcile: {time: 20ms, status: always}'), `${LOAD}.create.copies=1`],
  },
  {
    kind: 'failed-node',
    name: 'worker-1',
    cluster: kubernetes,
    set: () => [
      'horizon=80s',
      'kubernetes.load=[]',
      'kubernetes.operators=[jobset]',
      `${OBJECTS}={kind: JobSet, name: train, jobs: 2, replicas: 6, backoffLimit: 0, maxRestarts: 1, template: {runsFor: forever}}`,
      'faults=[{at: 5s, kill: node/worker-1}]',
      'thresholds=[{metric: wavetank_jobset_restart_duration_seconds, expect: max < 70s}]',
    ],
  },
  {
    kind: 'runtime-slots',
    name: 'worker',
    cluster: kubernetes,
    set: () => [`${NODES}.count=3`, `${NODES}.runtime.parallelism=1`, `${CHURN}.pods=8/s`],
  },
  {
    kind: 'runtime-latency',
    name: 'worker',
    cluster: kubernetes,
    set: () => [`${NODES}.runtime.sandbox=4s`, `${NODES}.cpu=32`],
  },
  {
    kind: 'image-pulls',
    name: 'worker',
    cluster: kubernetes,
    set: () => pulling(8, '20MB').concat(`${CHURN}.pods=0.1/s`),
  },
  {
    kind: 'image-download',
    cluster: kubernetes,
    set: () => [...pulling(1, '200MB'), `${NODES}.count=8`, `${CHURN}.pods=0.1/s`],
  },
  {
    kind: 'pull-rate-limit',
    cluster: kubernetes,
    set: () => [
      ...pulling(6, '1MB'),
      `${NODES}.kubelet={serializeImagePulls: false, registryPullQPS: 1, registryBurst: 1}`,
    ],
  },
  {
    kind: 'registry',
    cluster: kubernetes,
    set: () => [
      ...pulling(1, '20MB'),
      `${NODES}.runtime.registryBandwidth=8MB/s`,
      `${CHURN}.pods=0.1/s`,
    ],
  },
  {
    kind: 'cni-rate-limit',
    name: 'worker',
    cluster: kubernetes,
    set: () => [`${NODES}.networkPlugin={rateLimit: 0.1/s, rateBurst: 1}`],
  },
  {
    kind: 'cni-addresses',
    name: 'worker',
    cluster: kubernetes,
    set: () => [`${NODES}.networkPlugin.addresses={warm: 0, refill: 6s}`],
  },
  {
    kind: 'cni-memory',
    cluster: kubernetes,
    set: () => [
      `${OBJECTS}={kind: DaemonSet, name: cni, template: {spec: {hostNetwork: true, containers: [{name: cni, image: cni, resources: {limits: {memory: 50Mi}}}]}}}`,
      `${NODES}.networkPlugin={preset: multus, daemonSet: cni}`,
      `${LOAD}={name: burst, start: 3s, create: {kind: Pod, name: p, copies: 60}}`,
      `${NODES}.count=4`,
      'thresholds.1.expect=p50 < 6s',
    ],
  },
  {
    kind: 'pleg-relist',
    cluster: kubernetes,
    set: () => [
      `${NODES}.runtime={sandbox: 10ms, cni: 10ms, create: 10ms, start: 10ms}`,
      'thresholds.1.expect=mean < 600ms',
    ],
  },
  {
    kind: 'cloud-rate-limit',
    name: 'attachVolume',
    cluster: kubernetes,
    set: () => [...CLAIMS, `${CLOUD}.attachQps=0.3`],
  },
  {
    kind: 'cloud-latency',
    name: 'attachVolume',
    cluster: kubernetes,
    set: () => [...CLAIMS, `${CLOUD}.attach=20s`, 'thresholds.1.expect=max < 19s'],
  },
];
