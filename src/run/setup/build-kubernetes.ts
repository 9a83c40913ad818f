/** Builds a Kubernetes cluster: etcd, API servers, components, nodes, load and faults. */

import { LOST_SHARE_MAX } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { AdmissionObstacle } from '../../../models/apiserver/index.ts';
import {
  ApiServers,
  apiServerOnEtcd,
  etcdStorage,
  featuresOf,
  ObjectStore,
  WebhookServices,
} from '../../../models/apiserver/index.ts';
import { ClientLibrary, mergingLibrary } from '../../../models/client-go/index.ts';
import {
  Cloud,
  CloudControllerManager,
  ClusterAutoscaler,
  initialVolumes,
  VolumeDriver,
} from '../../../models/cloud/index.ts';
import { ControllerManager } from '../../../models/controllers/index.ts';
import { type DiskLoad, EtcdCluster, StaticPod } from '../../../models/etcd/index.ts';
import {
  cutsPeerPort,
  type FaultComponent,
  FaultDriver,
  faultsOfRun,
  type KubernetesWorld,
  OutageTracker,
  type WorldParts,
} from '../../../models/faults/index.ts';
import { CREDENTIAL_LIFE_NS, Credentials, Host } from '../../../models/machine/index.ts';
import { Network } from '../../../models/network/index.ts';
import { Nodes } from '../../../models/node/index.ts';
import type { Agent, OperatorModel } from '../../../models/operators/index.ts';
import { Scheduler, type SchedulerPlugin } from '../../../models/scheduler/index.ts';
import {
  ClusterHealth,
  LifecycleLog,
  LoadSteps,
  type LoadWorld,
  loadHost,
  ObjectWork,
  PodWatcher,
  podFinalizers,
  RunningLoad,
  resourceOf,
  startReadyzPoller,
  Timeline,
  type WorkloadProgress,
} from '../../../models/workload/index.ts';
import type { FoundNote } from '../../../spec/limits/index.ts';
import {
  type ApiCall,
  type ApiResult,
  type CustomResourceDefinition,
  drainSteps,
  type KubeObject,
  type Lease,
  minorVersion,
  NO_OBJECTS,
  type Node,
  type ObjectTable,
  type ResourceName,
  resourceInfo,
  setsByTarget,
  Uids,
} from '../../../spec/objects/index.ts';
import type { BenchmarkScenario } from '../../../spec/scenario/index.ts';
import {
  type ComponentScenario,
  distributionFacts,
  type FaultScenario,
  type KubernetesScenario,
  ownedSets,
  type Scenario,
  surgeNames,
} from '../../../spec/scenario/index.ts';
import { podCount, totalNodes } from '../../scenario/derived/counts.ts';
import { correctionsOf } from '../../scenario/kubernetes/calibration.ts';
import { callGroupSize, isAggregated } from '../../scenario/kubernetes/heartbeat-cohort.ts';
import { IDEAL_CLOCK } from '../../scenario/resolve/build.ts';
import { asObject, Invariants } from '../checks/invariants.ts';
import type { ObjectResults, OwnComponentRecord } from '../result.ts';
import {
  kindsApartWarning,
  leaseWarnings,
  nodeWarnings,
  startingJobsWarning,
  unplacedWarning,
} from '../warnings/cluster-warnings.ts';
import { etcdWarnings, memoryShortageOf } from '../warnings/etcd-warnings.ts';
import { ineffectiveSettings } from '../warnings/ineffective-settings.ts';
import { podsNotCreated, unfinishedWarnings } from '../warnings/unfinished.ts';
import {
  createAgents,
  createOperators,
  kubectlOverKinds,
  startDefragController,
  undeclaredKinds,
  withSurgeMachines,
} from './add-ons.ts';
import { Canaries } from './canaries.ts';
import { type ClientPaths, createClientPaths, loadBalancerOf } from './client-paths.ts';
import type { Cluster, ClusterEnd } from './cluster.ts';
import { watchControlPlane } from './control-plane-health.ts';
import {
  clusterAccess,
  created,
  type OwnComponent,
  type StartedComponent,
} from './custom-components.ts';
import { firstCompactionNs } from './interval-compaction.ts';
import { addSlowPeriods, hasDatedCredentials } from './machine-faults.ts';
import { machineInterfaces, networkHosts } from './network-hosts.ts';
import { NodeInterfaces } from './node-interfaces.ts';
import { joinProcesses, type K3sCandidate, k3sCandidates } from './single-process.ts';
import { Snapshot, type SnapshotCache } from './snapshot.ts';
import { addCompactions, addUptime } from './uptime.ts';

/** kubeadm sets --watch-progress-notify-interval=5s (kubernetes cmd/kubeadm/app/phases/etcd). */
const PROGRESS_NOTIFY_NS = 5e9;
/** The controller manager backdates certificates by 5 min. */
const BACKDATED_NS = 300e9;

export interface KubernetesCluster extends Cluster {
  readonly etcd: EtcdCluster;
  readonly servers: ApiServers;
  readonly nodes: Nodes;
  readonly timeline: Timeline;
}

/** Renders the objects of a benchmark. The simulator reads no templates or manifests itself. */
export type BenchmarkRenderer = (
  benchmark: BenchmarkScenario,
  kubernetes: KubernetesScenario,
) => ReturnType<LoadWorld['manifestsOf']>;

interface KubernetesOptions {
  readonly components?: readonly OwnComponent[];
  readonly schedulerPlugins?: readonly SchedulerPlugin[];
  readonly snapshots?: SnapshotCache;
  readonly renderer?: BenchmarkRenderer;
}

export function buildKubernetes(
  ctx: ModelContext,
  declared: Scenario,
  cluster: KubernetesScenario,
  options: KubernetesOptions = {},
): KubernetesCluster {
  const { components: own = [], schedulerPlugins: plugins = [], snapshots, renderer } = options;
  const base = new Base(ctx, { ...declared, kubernetes: cluster });
  const { scenario, kubernetes } = base;
  if (own.length > 0) base.mergeKinds();
  const { servers, etcd, timeline } = base;
  const nodes = base.createNodes((node) => base.sign(node, components));
  const cloud = createCloud(ctx, base, nodes);
  const components: Component[] = [...createComponents(ctx, base, plugins), ...cloud.managers];
  const { initial, ofNodes } = initialState(ctx, scenario, base, nodes, snapshots);
  const leases = initialLeases(components, cloud);
  const agents = createAgents(base, nodes);
  base.operators = createOperators(base);
  const addOns = [...agents, ...base.operators];
  leases.push(...addOns.flatMap((one) => one.initialLease() ?? []));
  const { isOneProcess, defragments } = distributionFacts(kubernetes.distribution);
  if (defragments) startDefragController(ctx, etcd, kubernetes.version);
  const k3s = isOneProcess ? createK3s(ctx, base, components, leases) : [];
  const canaries = kubernetes.canaries && new Canaries(base);
  const objects = initial.objectsWith(ofNodes, leases.concat(canaries?.initialLeases() ?? []));
  base.preload(initial, cloud.drivers.length === 0 ? objects : initialVolumes(objects));
  for (const pod of initial.unplaced) timeline.pendingAtStart(pod);
  const steps = new LoadSteps(ctx, kubernetes.load, drainSteps(scenario));
  const loads = base.createLoads(agents, steps, renderer);
  const watcher = new PodWatcher(base.library, timeline, base.paths.users);
  const finalizers = podFinalizers(kubernetes, base.library, base.paths.users);
  const replicas: FaultComponent[] = addOns.flatMap((one) => one.replicas);
  const added = createOwn(ctx, scenario, base, own, replicas);
  const targets = { nodes, components, addOns: replicas, cloud: cloud.cloud, steps };
  const faults = new FaultDriver(base.faultParts(scenario, targets), base.faults);
  watchControlPlane(ctx.metrics, [etcd, base.eventsEtcd ?? []].flat(), servers, components);
  return {
    etcd,
    servers,
    nodes,
    timeline,
    start: () => {
      base.start(scenario);
      startRunning(components, k3s);
      nodes.start(true);
      startCloudClients(cloud);
      watcher.start();
      for (const { started } of added) started.start(true);
      for (const load of loads) steps.start(load);
      for (const client of [...addOns, ...finalizers]) client.start();
      canaries?.start();
      faults.start();
    },
    finish: () => ({
      ...base.results(initial),
      benchmark: loads.map((load) => load.report()).find(Boolean),
      canaries: canaries?.results(),
      ...(added.length > 0 && { ownComponents: added.map(({ record }) => record) }),
      warnings: [
        ...etcdWarnings(etcd, base.eventsEtcd),
        ...base.uptimeWarnings,
        ...startWarnings(initial, kubernetes, base.library),
        ...nodeWarnings(nodes).concat(leaseWarnings(base.library)),
        ...unfinishedWarnings(etcd, loads, ctx.sim.nowNs),
        ...ineffectiveSettings(kubernetes, scenario.horizonNs, nodes.missingOnKwok),
        ...base.invariants.finish(base.library.transport.openRequests),
      ],
    }),
  };
}

function storageOn(store: ObjectStore, scenario: Scenario): ReturnType<typeof etcdStorage> {
  return etcdStorage({
    store,
    networkHostOf: (_, host) => host,
    firstCompactionNs: firstCompactionNs(scenario),
  });
}

/** Starts the components whose process runs from the beginning. */
function startRunning(components: readonly Component[], k3s: readonly K3sCandidate[]): void {
  for (const one of components) if (one.process.isRunning) one.start(true);
  for (const one of k3s) if (one.process.isRunning) one.elector.start(true);
}

/** The objects that exist at the start, from the cache if an earlier run had the same ones. */
function initialState(
  { sim }: ModelContext,
  { etcd }: Scenario,
  { kubernetes, uids }: Base,
  nodes: Nodes,
  snapshots?: SnapshotCache,
): { initial: Snapshot; ofNodes: ReturnType<Nodes['initialObjects']> } {
  const placementSeed = sim.stream('placement').u32();
  const ofNodes = nodes.initialObjects();
  const source = { sim, etcd, kubernetes, uids, ofNodes, placementSeed };
  return { initial: snapshots?.get(source) ?? new Snapshot(source), ofNodes };
}

function startWarnings(
  initial: Snapshot,
  { objects, customKinds }: KubernetesScenario,
  { mergedKinds }: ClientLibrary,
): FoundNote[] {
  return [
    ...(mergedKinds?.isUsed ? kindsApartWarning(customKinds) : []),
    ...unplacedWarning(initial.unplaced.length - initial.leftPending),
    ...startingJobsWarning(objects),
  ];
}

interface Component extends FaultComponent {
  initialLease(): Lease;
  start(preloaded: boolean): void;
}

/** Replicas of the scheduler and the controller manager. */
function createComponents(
  ctx: ModelContext,
  base: Base,
  plugins: readonly SchedulerPlugin[],
): Component[] {
  const { scheduler, controllerManager, nodeGroups } = base.kubernetes;
  const hasVolumeLimits = nodeGroups.some((group) => group.volumeLimits !== undefined);
  return [
    ...scheduler.replicas.map(
      (component) =>
        new Scheduler(ctx, scheduler, component, {
          ...base.optionsOf(component),
          plugins,
          hasVolumeLimits,
        }),
    ),
    ...controllerManager.replicas.map((component) => {
      const manager = new ControllerManager(ctx, controllerManager, component, {
        ...base.optionsOf(component),
        crds: base.kubernetes.apiServer.crds?.count,
        clusterCrds: base.kubernetes.apiServer.clusterCrds,
      });
      base.awaitingCrds.push(manager);
      return manager;
    }),
  ];
}

function createK3s(
  ctx: ModelContext,
  { library, etcd, servers, kubernetes }: Base,
  components: readonly Component[],
  leases: Lease[],
): K3sCandidate[] {
  const candidates = k3sCandidates(library, servers);
  leases.push(candidates[0].elector.initialLease());
  joinProcesses(ctx, etcd, servers, [...components, ...candidates], kubernetes);
  return candidates;
}

/** Creates custom components last, so that they do not change the others' random draws. */
function createOwn(
  ctx: ModelContext,
  scenario: Scenario,
  base: Base,
  own: readonly OwnComponent[],
  replicas: FaultComponent[],
): readonly { started: StartedComponent; record: OwnComponentRecord }[] {
  if (own.length === 0) return [];
  let clients: OwnComponentRecord['clients'][number][] = [];
  const access = clusterAccess({
    ...ctx,
    scenario,
    library: mergingLibrary(base.library),
    uids: base.uids,
    observer: base.timeline,
    servers: base.paths.users,
    onProcess: (process, qps) => {
      clients.push({ name: process.name, qps });
      const name = `component/${process.name}/0`;
      replicas.push({ name, process, isLeader: true, release: (done) => done() });
    },
    defaultHost: base.kubernetes.apiServer.replicas[0].host,
  });
  return own.map((component) => {
    clients = [];
    const before = ctx.metrics.names();
    const started = created(component, access);
    const metrics = [...ctx.metrics.names()].filter((name) => !before.has(name));
    return { started, record: { name: component.name, clients, metrics } };
  });
}

/** Creates the cloud API and its clients: controller managers, CSI drivers and the autoscaler. */
function createCloud(ctx: ModelContext, base: Base, nodes: Nodes) {
  const { cloud: scenario, autoscaler, nodeGroups } = base.kubernetes;
  if (scenario === null) {
    return { cloud: null, managers: [], autoscaler: null, drivers: createDrivers(ctx, base, null) };
  }
  const cloud = new Cloud(ctx, scenario);
  const managers = scenario.replicas.map(
    (component) =>
      new CloudControllerManager(ctx, scenario, component, {
        ...base.optionsOf(component),
        cloud,
        exists: (node) => nodes.exists(node),
      }),
  );
  const drivers = createDrivers(ctx, base, cloud);
  if (autoscaler === null) return { cloud, managers, autoscaler: null, drivers };
  return {
    cloud,
    managers,
    drivers,
    autoscaler: new ClusterAutoscaler(ctx, autoscaler, {
      library: base.library,
      host: base.optionsOf(scenario.replicas[0]).host,
      servers: base.paths.pods,
      cloud,
      groups: nodeGroups,
      machines: nodes,
      version: base.kubernetes.version,
    }),
  };
}

type CloudParts = ReturnType<typeof createCloud>;

function initialLeases(
  components: readonly Component[],
  { drivers, autoscaler }: CloudParts,
): Lease[] {
  return [...components, ...drivers, autoscaler].flatMap((one) => one?.initialLease() ?? []);
}

function startCloudClients({ autoscaler, drivers }: CloudParts): void {
  autoscaler?.start(true);
  for (const driver of drivers) if (driver.process.isRunning) driver.start(true);
}

function hasOrCreates(kubernetes: KubernetesScenario, resource: ResourceName): boolean {
  const { objects, load, operators } = kubernetes;
  const created = load.flatMap((one) => (one.kind === 'create' ? [one.set] : []));
  const sets = [...objects, ...created, ...ownedSets(operators)];
  return (
    sets.some((set) => resourceOf(set).name === resource) ||
    load.some((one) => one.kind === 'benchmark' && one.benchmark.resources.includes(resource))
  );
}

/** Creates up to two CSI driver replicas if the scenario has or creates a StorageClass. */
function createDrivers(ctx: ModelContext, base: Base, given: Cloud | null): VolumeDriver[] {
  const { controllerManager, storageArray } = base.kubernetes;
  if (!hasOrCreates(base.kubernetes, 'storageclasses')) return [];
  const cloud = given ?? new Cloud(ctx, storageArray);
  const names = controllerManager.replicas
    .slice(0, 2)
    .flatMap(({ name }) => [name, base.surgeNames.get(name)]);
  return controllerManager.replicas
    .filter(({ name }) => names.includes(name))
    .map((beside, replica) => new VolumeDriver(ctx, { ...base.optionsOf(beside), cloud, replica }));
}

/** Machines, network, etcd, API servers, and the client library over them. */
class Base {
  /** The scenario's timed faults and the sampled random faults. */
  readonly faults: readonly FaultScenario[];
  readonly interfaces: NodeInterfaces;
  readonly network: Network;
  readonly credentials: Credentials;
  readonly etcd: EtcdCluster;
  readonly eventsEtcd: EtcdCluster | null;
  readonly #etcdPods: readonly StaticPod[];
  readonly servers: ApiServers;
  readonly library: ClientLibrary;
  readonly uids = new Uids();
  readonly timeline: Timeline;
  readonly outages: OutageTracker;
  readonly invariants: Invariants;
  readonly health: ClusterHealth;
  /** Tracks node and pod outages. */
  readonly lifecycleLog: LifecycleLog;
  readonly paths: ClientPaths;
  /** Components whose CRD controllers start with the first CRD object, so other runs skip them. */
  readonly awaitingCrds: { followCrds(initial: readonly CustomResourceDefinition[]): void }[] = [];
  operators: readonly OperatorModel[] = [];
  diskLoad?: () => DiskLoad;
  uptimeWarnings: readonly FoundNote[] = [];
  readonly #ctx: ModelContext;
  readonly #thresholds: Scenario['thresholds'];
  readonly surgeNames: ReadonlyMap<string, string>;
  /** With the machines that a roll adds. */
  readonly scenario: Scenario;
  readonly kubernetes: KubernetesScenario;
  readonly hosts: ReadonlyMap<string, Host>;
  readonly #work: ObjectWork;
  readonly #webhookServices: WebhookServices;
  readonly #store: ObjectStore;
  #preloaded = new Map<ResourceName, ObjectTable>();

  constructor(ctx: ModelContext, declared: Scenario) {
    this.surgeNames = surgeNames(declared);
    const scenario = withSurgeMachines(declared, this.surgeNames);
    const kubernetes = scenario.kubernetes!;
    this.scenario = scenario;
    const { version } = kubernetes;
    const apiServer = apiServerOnEtcd(kubernetes.apiServer, scenario.etcd.version);
    this.#ctx = ctx;
    this.kubernetes = kubernetes;
    this.hosts = this.#createHosts();
    this.faults = faultsOfRun(declared, ctx.sim);
    const isDated = hasDatedCredentials({ ...scenario, faults: this.faults });
    this.credentials = new Credentials(ctx, this.hosts, isDated);
    this.interfaces = new NodeInterfaces(scenario, this.faults);
    this.network = this.#createNetwork(scenario);
    const { credentials } = this;
    const shared = { progressNotifyNs: PROGRESS_NOTIFY_NS, credentials };
    this.etcd = new EtcdCluster(ctx, scenario, this.hosts, this.network, shared);
    addSlowPeriods(scenario, this.etcd);
    this.eventsEtcd = apiServer.eventsEtcd
      ? new EtcdCluster(ctx, eventsScenario(scenario, declared), this.hosts, this.network, {
          name: 'etcd-events',
          ...shared,
        })
      : null;
    this.#etcdPods = createEtcdPods(ctx, this.etcd, kubernetes);
    this.timeline = new Timeline(ctx);
    this.#work = new ObjectWork(ctx, this.timeline, kubernetes);
    this.health = new ClusterHealth(ctx, this.#work);
    this.lifecycleLog = new LifecycleLog(ctx, scenario.thresholds, this.health);
    this.#thresholds = scenario.thresholds;
    this.outages = this.#trackOutages();
    this.#store = new ObjectStore(this.etcd, this.eventsEtcd);
    for (const { resource } of kubernetes.customKinds ?? []) this.#store.resource(resource);
    this.#webhookServices = new WebhookServices(apiServer.webhooks, this.lifecycleLog);
    this.servers = new ApiServers(ctx, apiServer, {
      webhookServices: this.#webhookServices,
      initialServices: () => this.#store.resource('services').initial.items,
      nodes: totalNodes(kubernetes.nodeGroups),
      hosts: this.hosts,
      uids: this.uids,
      observer: this.timeline,
      credentials,
      version,
      createStorage: storageOn(this.#store, scenario),
    });
    this.#work.outlook.isRefused = (workload) => this.#obstacleTo(workload) !== null;
    this.library = new ClientLibrary(ctx, {
      network: this.network,
      hosts: this.hosts,
      endpoints: this.servers.replicas,
      loadBalancer: loadBalancerOf(ctx, this),
      version,
      tls: apiServer.tls,
      servesWatchLists: featuresOf(version, apiServer.featureGates).wideWatchLists,
      credentials,
      callGroupSize: callGroupSize(scenario),
      onResult: this.#onResult.bind(this),
      observer: this.timeline,
      uids: this.uids,
      resources: () => this.#store.names,
      preloaded: (resource) => ({
        items: this.#preloaded.get(resource) ?? NO_OBJECTS,
        bundles: this.#store.resource(resource).past.bundles,
        resourceVersion: this.#store.resource(resource).cluster.shared.keys.revision,
      }),
    });
    this.paths = createClientPaths(this, this.library);
    this.invariants = this.#watchInvariants();
  }

  #trackOutages(): OutageTracker {
    const outages = new OutageTracker(this.#ctx.sim, () => this.library.transport.waitingSinceNs());
    this.etcd.onCampaign(() => outages.onCampaign());
    this.etcd.onLeader(() => outages.onElected());
    return outages;
  }

  #createHosts(): Map<string, Host> {
    const added = new Set(this.surgeNames.values());
    return new Map(
      this.scenario.hosts.map((one) => {
        const host = new Host(this.#ctx, one.name, one, correctionsOf(this.kubernetes));
        if (added.has(one.name)) host.presence = 'absent';
        return [one.name, host];
      }),
    );
  }

  #createNetwork(scenario: Scenario): Network {
    const hosts = networkHosts(scenario, this.interfaces.all);
    const network = new Network(this.#ctx, scenario.network, hosts);
    network.separatesPeerPort = this.faults.some(({ action }) => cutsPeerPort(action));
    return network;
  }

  #onResult(call: ApiCall, result: ApiResult, sentNs: number, startNs?: number): void {
    this.outages.onApiResult(call, result, sentNs, startNs);
    this.health.api.ended(call, result, sentNs);
  }

  /** Checks invariants on each write when the first etcd member applies it. */
  #watchInvariants(): Invariants {
    const { scheduler } = this.kubernetes;
    const invariants = new Invariants({
      schedulers: scheduler.profiles.map((profile) => profile.schedulerName),
      ledger: this.library.transport.ledger,
      hasBudgets: hasOrCreates(this.kubernetes, 'poddisruptionbudgets'),
    });
    const { lifecycleLog } = this;
    this.etcd.shared.contents.listener = (previous, value) => {
      invariants.listener(previous, value);
      lifecycleLog.changed(asObject(previous), asObject(value));
      this.#changed(asObject(previous), asObject(value));
      if (asObject(value)?.resource === 'customresourcedefinitions') this.#followCrds([]);
    };
    this.etcd.recovery.onRestored(({ changes, keysLost }) => {
      invariants.restored(changes);
      for (const { before, after } of changes) this.#changed(asObject(before), asObject(after));
      this.outages.onObjectsLost(keysLost);
    });
    return invariants;
  }

  #changed(before: KubeObject | null, after: KubeObject | null): void {
    this.#work.changed(before, after);
    this.#webhookServices.changed(before, after);
    for (const operator of this.operators) operator.changed(before, after);
  }

  results(initial: Snapshot): Omit<ClusterEnd, 'warnings'> {
    return {
      demand: [...this.hosts.values()].flatMap((host) => host.demand()),
      objects: this.#objectResults(initial),
      diskLoad: this.diskLoad?.(),
      memoryShortage: memoryShortageOf(this.etcd),
      outages: this.outages.results(this.#ctx.metrics.eventRows),
      timeline: this.timeline.report(podsNotCreated(this.etcd)),
    };
  }

  #obstacleTo({ namespace, template }: WorkloadProgress): AdmissionObstacle | null {
    return this.servers.replicas[0].obstacleTo(namespace, template);
  }

  #objectResults({ leftPending }: Snapshot): ObjectResults {
    const workloads = this.#work.touchedWorkloads.map((workload) => ({
      ...workload.outcome(this.#ctx.sim.nowNs),
      obstacle: this.#obstacleTo(workload),
    }));
    // The initial placement does not pack the nodes as tightly as a real cluster can.
    const mayWait = leftPending + Math.floor(LOST_SHARE_MAX * podCount(this.kubernetes));
    const stuck = this.#work.stuckPods(mayWait);
    return { workloads, decisions: this.servers.decisions(), ...(stuck && { stuck }) };
  }

  #followCrds(initial: readonly CustomResourceDefinition[]): void {
    for (const component of this.awaitingCrds.splice(0)) component.followCrds(initial);
  }

  /** A component talks to the API server of its own host, unless Talos balances it. */
  optionsOf(component: ComponentScenario) {
    const host = this.hosts.get(component.host);
    if (host === undefined) throw new Error(`no host ${component.host}`);
    const own = this.kubernetes.apiServer.replicas.find((r) => r.host === component.host);
    return {
      library: this.library,
      host,
      uids: this.uids,
      observer: this.timeline,
      version: this.kubernetes.version,
      servers: this.paths.components ?? (own === undefined ? this.paths.nodes : [own.name]),
    };
  }

  /** KWOK shares a single host, as with kwokctl. Beside several, it must outlive any of them. */
  #kwokPlace() {
    const { replicas } = this.kubernetes.apiServer;
    const { host } = this.optionsOf(replicas[0]);
    if (replicas.length === 1) return { host, networkHost: host.name };
    const machine = {
      name: 'kwok',
      cores: host.cpu.cores,
      memoryBytes: Infinity,
      zone: '',
      disks: [],
      clock: IDEAL_CLOCK,
    };
    return { host: new Host(this.#ctx, machine.name, machine), networkHost: loadHost };
  }

  createNodes(sign: (node: string) => void): Nodes {
    const { nodeGroups, version, cloud, heartbeatCohort = 1 } = this.kubernetes;
    return new Nodes(this.#ctx, nodeGroups, {
      library: this.library,
      uids: this.uids,
      observer: this.timeline,
      witness: this.lifecycleLog,
      version,
      servers: this.paths.nodes,
      cloud: cloud !== null,
      networkHostOf: (zone, node) => this.interfaces.hostOf(zone, node),
      sign,
      kwokPlace: () => this.#kwokPlace(),
      heartbeatCohort,
      thresholds: this.#thresholds,
    });
  }

  /**
   * Signs a node's first certificate, backdated 5 min by the leading controller manager's clock
   * (pkg/controller/certificates/signer). This matters only with clock skew.
   */
  sign(node: string, components: readonly FaultComponent[]): void {
    // A custom component can skew a clock that the scenario does not declare.
    if (!this.credentials.isDated && !this.credentials.isSkewed) return;
    const isSigner = ({ name, isLeader }: FaultComponent) =>
      isLeader && name.startsWith('kube-controller-manager/');
    const signer = components.find(isSigner);
    if (signer === undefined) return;
    const notBeforeNs = signer.process.host.clock.wallNs() - BACKDATED_NS;
    const notAfterNs = notBeforeNs + CREDENTIAL_LIFE_NS;
    this.credentials.limit(`kubelet/${node}/client`, { notBeforeNs, notAfterNs });
  }

  preload(snapshot: Snapshot, objects: readonly KubeObject[]): void {
    this.#preloaded = snapshot.tablesOf(objects);
    for (const [resource, table] of this.#preloaded) this.#store.share(resource, table);
    for (const object of objects) {
      this.#store.preload(object);
      this.#webhookServices.changed(null, object);
    }
  }

  /** Call it before the controllers are created. */
  mergeKinds(): void {
    if (this.kubernetes.customKinds === undefined) return;
    this.library.mergedKinds = undeclaredKinds(this.kubernetes, this.#store);
  }

  createLoads(
    agents: readonly Agent[],
    steps: LoadSteps,
    renderer?: BenchmarkRenderer,
  ): RunningLoad[] {
    const { hosts } = this.scenario;
    const { load, objects, apiServer, customKinds = [] } = this.kubernetes;
    const creates = load.flatMap((entry) => (entry.kind === 'create' ? [entry.set] : []));
    // A benchmark tool runs on a machine of its own that is like a control-plane host.
    const { cores, cpuSpeed = 1 } = hosts.find(({ name }) => name === apiServer.replicas[0].host)!;
    const world: LoadWorld = {
      uids: this.uids,
      timeline: this.timeline,
      work: this.#work,
      steps,
      sets: setsByTarget([...objects, ...creates]),
      initialSets: this.kubernetes.objects,
      created: new Map(),
      isNamespaced: (resource) =>
        (customKinds.find((one) => one.resource === resource) ?? resourceInfo(resource)).namespaced,
      pathsOf: (resource: ResourceName) => [...(this.#preloaded.get(resource)?.keys ?? [])],
      objectsOf: (resource: ResourceName) => this.#preloaded.get(resource)?.items ?? [],
      library: this.library,
      kubectlClient: (o) => kubectlOverKinds(this.library.client(o), this.kubernetes, this.#store),
      manifestsOf: (benchmark) => {
        if (renderer === undefined) throw new Error('the run of a benchmark needs its renderer');
        return renderer(benchmark, this.kubernetes);
      },
      driverCpuCapacity: cores * cpuSpeed,
    };
    for (const agent of agents) agent.useObjects(world);
    return load.map((entry) => {
      const client = {
        name: `load/${entry.name}`,
        user: entry.user,
        networkHost: loadHost,
        qps: entry.qps,
        burst: entry.burst,
        timeoutNs: Infinity,
        servers: this.paths.users,
      };
      return new RunningLoad(this.#ctx, entry, client, world);
    });
  }

  faultParts(
    scenario: Scenario,
    parts: Pick<KubernetesWorld, 'nodes' | 'components' | 'addOns' | 'cloud' | 'steps'>,
  ): WorldParts {
    const { etcd, eventsEtcd, network, credentials, outages } = this;
    const { kubernetes, servers, library } = this;
    const apiAddresses = this.paths.users;
    const distribution = distributionFacts(kubernetes.distribution);
    return {
      ctx: this.#ctx,
      etcd,
      eventsEtcd,
      network,
      credentials,
      hosts: this.hosts,
      networkHostsOf: machineInterfaces(scenario),
      clientHosts: [...new Set(scenario.workload.map((w) => w.host))],
      outages,
      surgeNames: this.surgeNames,
      kubernetes: { scenario: kubernetes, distribution, servers, library, apiAddresses, ...parts },
    };
  }

  start(scenario: Scenario): void {
    const groupsCalls = isAggregated(scenario);
    if (groupsCalls) for (const host of this.hosts.values()) host.cpu.useSpareCores();
    if (groupsCalls || this.kubernetes.heartbeatCohort !== undefined)
      for (const { process } of this.servers.replicas) process.parallelLimit?.spreadGroupedWork();
    if (this.credentials.isDated) this.library.tokens.watchClocks();
    this.invariants.start();
    const lists = [...this.#preloaded.values()].map(({ items }) => items);
    this.#work.start(([] as KubeObject[]).concat(...lists));
    for (const node of this.#preloaded.get('nodes')?.items ?? [])
      this.health.nodes.changed(node.meta.name, node as Node);
    this.etcd.start();
    this.eventsEtcd?.start();
    for (const pod of this.#etcdPods) pod.start();
    this.servers.start();
    for (const host of this.hosts.values()) if (host.presence === 'absent') host.crash();
    this.awaitingCrds.push(...this.servers.replicas);
    const crds = this.#preloaded.get('customresourcedefinitions')?.items ?? [];
    if (crds.length > 0) this.#followCrds(crds as CustomResourceDefinition[]);
    this.uptimeWarnings = addUptime(this.kubernetes, scenario, this.#store, this.servers);
    this.diskLoad = addCompactions(this.kubernetes, scenario, this.#store);
    startReadyzPoller(
      this.library,
      this.paths.users,
      this.#thresholds,
      this.kubernetes.readyzPoller,
    );
  }
}

/** Members that run as static pods: on hosts of the control plane, under a kubelet. */
function createEtcdPods(
  ctx: ModelContext,
  etcd: EtcdCluster,
  { apiServer, etcdProbes: probes, version }: KubernetesScenario,
): StaticPod[] {
  const hosts = apiServer.replicas
    .filter(({ supervisor }) => supervisor === 'kubelet')
    .map(({ host }) => host);
  const minor = minorVersion(version);
  return etcd.members
    .filter(({ host }) => hosts.includes(host.name))
    .map((member) => new StaticPod(ctx, etcd, member, { probes, minor }));
}

/** Configures the separate etcd for Events with the same member count, hosts and disks. */
function eventsScenario(scenario: Scenario, declared: Scenario): Scenario {
  const { etcd } = scenario;
  const surge = etcd.joining.slice(declared.etcd.joining.length);
  const [members, joining] = [etcd.members, surge].map((all) =>
    all.map((m) => ({ ...m, name: m.name.replace('etcd/', 'etcd-events/') })),
  );
  return { ...scenario, etcd: { ...etcd, members, joining } };
}
