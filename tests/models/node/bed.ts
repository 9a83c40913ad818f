/** Test bed for nodes, with builders for kubelet, runtime and node group settings. */

import { Nodes, nodeConstants } from '../../../models/node/index.ts';
import {
  type ClusterObserver,
  type ClusterWitness,
  type Container,
  type ContainerImage,
  IDLE_BEHAVIOUR,
  type KubeObject,
  metaOf,
  NO_RESOURCES,
  PENDING,
  PLAIN_POD_SPEC,
  type Pod,
  type PodSpec,
  type PodStage,
  type PodStatus,
  silentObserver,
} from '../../../spec/objects/index.ts';
import type {
  KubeletScenario,
  KubeProxyScenario,
  NodeGroupScenario,
  RuntimeScenario,
} from '../../../spec/scenario/index.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import {
  type FakeCluster,
  type FakeClusterOptions,
  fakeCluster,
} from '../../support/fake-cluster.ts';
import { status } from '../../support/fake-store.ts';

const S = 1e9;
const GB = 1e9;

export function kubelet(o: Partial<KubeletScenario> = {}): KubeletScenario {
  return {
    qps: 50,
    burst: 100,
    eventQps: 50,
    eventBurst: 100,
    maxPods: 110,
    leaseDurationNs: 40 * S,
    nodeStatusUpdateNs: 10 * S,
    nodeStatusReportNs: 300 * S,
    syncFrequencyNs: 60 * S,
    serializeImagePulls: true,
    maxParallelImagePulls: 0,
    registryQps: 5,
    registryBurst: 10,
    eventedPleg: false,
    runtimeTimeoutNs: 120 * S,
    evictionHardMemoryBytes: 100 * 2 ** 20,
    configMapStrategy: 'Watch',
    observedGeneration: true,
    shiftsReadiness: true,
    onDemandRelist: false,
    reportsSandbox: false,
    ...o,
  };
}

const DEFAULT_RUNTIME = parseScenario(
  `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: defaults }
horizon: 10s
kubernetes: { nodeGroups: [{ count: 1 }] }
`,
  { file: 'defaults.yaml' },
).scenario!.kubernetes!.nodeGroups[0].runtime;

export function runtime(o: Partial<RuntimeScenario> = {}): RuntimeScenario {
  return { ...DEFAULT_RUNTIME, kind: 'containerd', parallelism: 0, ...o };
}

export function kubeProxy(o: Partial<KubeProxyScenario> = {}): KubeProxyScenario {
  return {
    mode: 'none',
    iptablesBackend: 'nft',
    minSyncPeriodNs: S,
    syncPeriodNs: 30 * S,
    qps: 5,
    burst: 10,
    coolsDown: true,
    hourlyFullSync: 'never',
    hasEndpointChains: true,
    usesNetlink: false,
    ...o,
  };
}

export function nodeGroup(o: Partial<NodeGroupScenario> = {}): NodeGroupScenario {
  const capacity = { cpuMilli: 4000, memoryBytes: 16 * GB, ephemeralBytes: 100 * GB, extended: {} };
  return {
    name: 'workers',
    count: 1,
    joining: 0,
    joinAtNs: 0,
    joinRatePerSecond: 1,
    zones: ['a'],
    capacity,
    allocatable: capacity,
    labels: {},
    taints: [],
    names: [],
    objectBytes: 15_000,
    images: [],
    kubelet: kubelet(),
    runtime: runtime(),
    kubeProxy: kubeProxy(),
    ...o,
  };
}

export interface NodeBed {
  readonly cluster: FakeCluster;
  readonly nodes: Nodes;
  /** The time at which each pod reached each startup stage, by UID. */
  readonly stages: ReadonlyMap<number, ReadonlyMap<PodStage, number>>;
  /** Creates an already bound pod at the given time. */
  bind(atNs: number, pod: Pod): void;
  /** Counts of API calls by verb, resource and subresource. */
  calls(): Record<string, number>;
}

export interface NodeBedOptions extends FakeClusterOptions {
  readonly groups?: readonly NodeGroupScenario[];
  /** False: nodes register themselves. */
  readonly preloaded?: boolean;
  readonly cloud?: boolean;
  readonly witness?: ClusterWitness;
  /** Pods that run at the start. */
  readonly running?: (bed: FakeCluster) => readonly KubeObject[];
}

/** Creates kubelets connected to an in-memory API server. */
export function nodeBed(o: NodeBedOptions = {}): NodeBed {
  const stages = new Map<number, Map<PodStage, number>>();
  const groups = o.groups ?? [nodeGroup()];
  const zones = new Set(groups.flatMap((group) => group.zones));
  const cluster = fakeCluster({
    networkHosts: [...zones].map((zone) => `nodes@${zone}`),
    constants: nodeConstants,
    ...o,
  });
  const observer: ClusterObserver = {
    ...silentObserver,
    podStage: (uid, stage, atNs) => {
      let known = stages.get(uid);
      if (known === undefined) {
        known = new Map();
        stages.set(uid, known);
      }
      if (!known.has(stage)) known.set(stage, atNs);
    },
  };
  // The in-memory store does not implement TokenRequest, so stub it.
  for (const endpoint of cluster.endpoints) {
    endpoint.intercept = ({ call }) => (call.subresource === 'token' ? status(201, '') : null);
  }
  const { library, uids, ctx, store } = cluster;
  const nodes = new Nodes(ctx, groups, {
    library,
    uids,
    observer,
    witness: o.witness,
    version: o.version ?? '1.35',
    servers: cluster.endpoints.map(({ name }) => name),
    cloud: o.cloud ?? false,
  });
  const preloaded = o.preloaded ?? true;
  if (preloaded) store.preload(nodes.initialObjects());
  store.preload(o.running?.(cluster) ?? []);
  nodes.start(preloaded);
  return {
    cluster,
    nodes,
    stages,
    bind: (atNs, pod) => {
      cluster.at(atNs, () =>
        cluster.endpoint.now({ verb: 'create', resource: 'pods', object: pod }),
      );
    },
    calls: () => {
      const found: Record<string, number> = {};
      for (const { verb, resource, subresource = '' } of cluster.endpoint.calls) {
        const key = `${verb} ${resource}${subresource === '' ? '' : `/${subresource}`}`;
        found[key] = (found[key] ?? 0) + 1;
      }
      return found;
    },
  };
}

export const APP: ContainerImage = { name: 'app:1', layers: [{ id: 'app', bytes: 50e6 }] };

export function container(o: Partial<Container> = {}): Container {
  return {
    name: 'app',
    image: APP,
    imagePullPolicy: 'IfNotPresent',
    requests: NO_RESOURCES,
    limits: null,
    readinessProbe: null,
    livenessProbe: null,
    startupProbe: null,
    hostPorts: [],
    ...o,
    behaviour: {
      ...IDLE_BEHAVIOUR,
      ...o.behaviour,
    },
  };
}

export function podSpec(o: Partial<PodSpec> = {}): PodSpec {
  return {
    ...PLAIN_POD_SPEC,
    containers: [container()],
    serviceAccount: '',
    ...o,
  };
}

/** A pod that the scheduler has put on a node. */
export function boundPod(
  { uids, sim }: FakeCluster,
  name: string,
  nodeName: string,
  o: { readonly spec?: Partial<PodSpec>; readonly status?: Partial<PodStatus> } = {},
): Pod {
  return {
    resource: 'pods',
    meta: metaOf(uids, sim.nowNs, { name, namespace: 'default' }),
    bytes: 5000,
    resourceVersion: 0,
    spec: podSpec(o.spec),
    nodeName,
    status: { ...PENDING, scheduled: 'True', ...o.status },
  };
}

/** Builds a container runtime with constant operation latencies (default 100 ms). */
export function steadyRuntime(
  ms: Partial<Record<'sandbox' | 'cni' | 'create' | 'start' | 'stop', number>> = {},
): RuntimeScenario {
  const constant = (value = 100) => ({ kind: 'constant', value: value * 1e6 }) as const;
  return runtime({
    sandbox: constant(ms.sandbox),
    cni: constant(ms.cni),
    create: constant(ms.create),
    start: constant(ms.start),
    stop: constant(ms.stop),
    registryLatency: constant(),
  });
}
