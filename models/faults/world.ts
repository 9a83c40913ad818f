/** Defines the parts of a run that faults act on. Parts that a scenario does not have are null. */
import type { ModelContext } from '../../engine/resource/index.ts';
import type {
  DistributionFacts,
  FaultScenario,
  KubernetesScenario,
} from '../../spec/scenario/index.ts';
import type { ApiServers } from '../apiserver/index.ts';
import type { ClientLibrary, ComponentProcess } from '../client-go/index.ts';
import type { Cloud } from '../cloud/index.ts';
import type { EtcdCluster, StoreSnapshot } from '../etcd/index.ts';
import type { Credentials, Host } from '../machine/index.ts';
import type { Network, PartitionId } from '../network/index.ts';
import type { Nodes } from '../node/index.ts';
import type { LoadSteps } from '../workload/index.ts';
import type { OutageTracker } from './outages.ts';
import type { OverlappingFaults } from './overlapping-faults.ts';

/** A replica of the scheduler, the controller manager or the cloud controller manager. */
export interface FaultComponent {
  /** The replica's name, such as 'kube-scheduler/0'. */
  readonly name: string;
  readonly process: ComponentProcess;
  readonly isLeader: boolean;
  /** Releases the leader lease, if the replica holds it and is configured to release it. */
  release(done: () => void): void;
}

export interface KubernetesWorld {
  readonly scenario: KubernetesScenario;
  readonly distribution: DistributionFacts;
  readonly servers: ApiServers;
  /** The processes of operators, agents and components from the library. */
  readonly addOns: readonly FaultComponent[];
  readonly library: ClientLibrary;
  /** The API endpoints that nodes and users connect to. */
  readonly apiAddresses: readonly string[];
  readonly nodes: Nodes;
  readonly components: readonly FaultComponent[];
  readonly steps: LoadSteps;
  /** null on bare metal. */
  readonly cloud: Cloud | null;
}

/** The parts of a run that `src/run` passes to the fault driver. */
export interface WorldParts {
  readonly ctx: ModelContext;
  readonly etcd: EtcdCluster;
  /** The separate etcd cluster for Events; null if they are stored in `etcd`. */
  readonly eventsEtcd: EtcdCluster | null;
  readonly network: Network;
  readonly credentials: Credentials;
  readonly hosts: ReadonlyMap<string, Host>;
  /** Maps a machine name to the names of its network hosts. */
  readonly networkHostsOf: ReadonlyMap<string, readonly string[]>;
  /** Machines that clients of etcd run on. */
  readonly clientHosts: readonly string[];
  readonly outages: OutageTracker;
  /** See `surgeNames`. */
  readonly surgeNames?: ReadonlyMap<string, string>;
  readonly kubernetes: KubernetesWorld | null;
}

export interface FaultWorld extends WorldParts {
  /** Tracks overlapping faults, so that a target recovers only when the last one ends. */
  readonly holds: OverlappingFaults;
  /** Partitions that keep machines cut off while they are down, by machine. */
  readonly cuts: Map<string, readonly PartitionId[]>;
  /** Snapshots for upcoming restore faults, keyed by target and age, oldest first. */
  readonly snapshots: Map<string, StoreSnapshot[]>;
  /** The noisy neighbours created so far, used to give each a unique name. */
  readonly neighbours: string[];
  /** For a fault that starts work: whether that work has succeeded. */
  readonly ends: Map<FaultScenario, () => boolean>;
  /** For a replaced host or process: the name of the one that now stands for it. */
  readonly successors: Map<string, string>;
  /** Calls `act` once after `delayNs`. */
  after(delayNs: number, act: () => void): void;
  /** Uniform in [0, 1), from the stream of faults. */
  draw(): number;
  /** Appends a row to events.csv. */
  event(kind: string, subject: string, detail: string): void;
}
