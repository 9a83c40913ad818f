/**
 * Places the pods that exist before the run. Pods go round robin over zones, and within a zone to
 * the next node that has capacity and meets their hard constraints. This is not a scheduler:
 * preferences are ignored, and pods with constraints on other workloads are left to the run's
 * scheduler.
 *
 * After churn, each node is skipped with probability 1/2. This equals placing twice as many pods
 * round robin and deleting a random half. Nodes then differ in free capacity, and the scheduler
 * puts several consecutive pods on the emptiest node (perf-tests#1311).
 */
import { assert, mixUniform } from '../../engine/core/index.ts';
import {
  LABEL_ZONE,
  type Node,
  nodeRulesOf,
  type PodSpec,
  selectsNode,
} from '../../spec/objects/index.ts';
import { toleratesNode } from './node-rules.ts';
import {
  Domains,
  dependsOnOtherWorkloads,
  hasSelfConstraints,
  type PodMeta,
  SelfConstraints,
} from './self-constraints.ts';

/** Passes over a zone before giving up. A node is skipped in all with probability 1e-6. */
const PASSED_OVER_MAX = 20;

interface Zone {
  readonly nodes: readonly number[];
  /** Round-robin position in `nodes`. */
  next: number;
}

/** Placement state shared by pods with identical constraints. */
interface Alike {
  readonly may: Uint8Array;
  /** By zone: 0 if no node can take another such pod. Placed pods are never removed. */
  readonly isOpen: Uint8Array;
  /** For each host port of these pods, the nodes on which it is in use. */
  readonly ports: readonly Uint8Array[];
  readonly rules: SelfConstraints | null;
}

/** Number of volumes by CSI driver. */
export type VolumeCounts = ReadonlyMap<string, number>;

export class Placement {
  readonly #nodes: readonly Node[];
  readonly #zones: readonly Zone[];
  readonly #cpuMilli: Float64Array;
  readonly #memoryBytes: Float64Array;
  readonly #pods: Int32Array;
  readonly #extended: Map<string, number>[];
  /** Volumes that each node can still attach, by driver; no entry: any number. */
  readonly #attachable: Map<string, number>[];
  readonly #volumes: ReadonlyMap<PodSpec, VolumeCounts>;
  /** Nodes on which a host port is in use, keyed by protocol and port. */
  readonly #ports = new Map<string, Uint8Array>();
  readonly #alike = new Map<PodSpec, Alike>();
  /** Keyed by spec and namespace, because affinity and spread apply within a namespace. */
  readonly #ruled = new Map<PodSpec, Map<string, Alike>>();
  /** The nodes that pods may use, by `nodeRulesOf`. */
  readonly #allowed = new Map<string, Uint8Array>();
  readonly #domains: Domains;
  readonly #churn: number | null;
  #draws = 0;
  #nextZone = 0;

  /**
   * `churn`: seed for skipping nodes at random; null skips none. `volumes`: volume counts per pod,
   * by pod spec.
   */
  constructor(
    nodes: readonly Node[],
    churn: number | null,
    volumes: ReadonlyMap<PodSpec, VolumeCounts> = new Map(),
  ) {
    this.#volumes = volumes;
    this.#attachable = nodes.map(
      ({ status }) => new Map(Object.entries(status.volumeLimits ?? {})),
    );
    this.#nodes = nodes;
    this.#domains = new Domains(nodes);
    this.#churn = churn;
    const zones = new Map<string, number[]>();
    for (const [at, { meta }] of nodes.entries()) {
      const zone = meta.labels[LABEL_ZONE] ?? '';
      const known = zones.get(zone);
      if (known === undefined) zones.set(zone, [at]);
      else known.push(at);
    }
    this.#zones = [...zones.values()].map((members) => ({ nodes: members, next: 0 }));
    const allocatable = nodes.map((node) => node.status.allocatable);
    this.#cpuMilli = Float64Array.from(allocatable, (a) => a.cpuMilli);
    this.#memoryBytes = Float64Array.from(allocatable, (a) => a.memoryBytes);
    this.#pods = Int32Array.from(nodes, (node) => node.status.maxPods);
    this.#extended = allocatable.map((a) => new Map(Object.entries(a.extended)));
  }

  /** Picks a node for the pod and reserves capacity. Returns its name, or '' if none fits. */
  place(spec: PodSpec, pod: PodMeta): string {
    const alike = this.#alikeOf(spec, pod);
    const count = this.#zones.length;
    for (let i = 0; i < count; i++) {
      const zone = (this.#nextZone + i) % count;
      if (alike.isOpen[zone] === 0) continue;
      const at = this.#findIn(this.#zones[zone], spec, alike);
      if (at >= 0) {
        this.#nextZone = (zone + 1) % count;
        this.#take(at, spec, alike);
        return this.#nodes[at].meta.name;
      }
      if (alike.rules === null || alike.rules.isLasting) alike.isOpen[zone] = 0;
    }
    alike.isOpen.fill(0);
    return '';
  }

  /** Places the pod on node `at`, unless it lacks the capacity. Other constraints are ignored. */
  take(at: number, spec: PodSpec, pod: PodMeta): boolean {
    assert(at >= 0 && at < this.#nodes.length, "the pod's node does not exist");
    if (!this.#fits(at, spec)) return false;
    this.#take(at, spec, this.#alikeOf(spec, pod));
    return true;
  }

  /** Places a DaemonSet's pod on every eligible node and returns the node names. */
  placeOnEach(spec: PodSpec): string[] {
    const alike = this.#newAlike(spec, null);
    const names: string[] = [];
    for (const [at, node] of this.#nodes.entries()) {
      if (alike.may[at] === 0) continue;
      this.#take(at, spec, alike);
      names.push(node.meta.name);
    }
    return names;
  }

  /** Returns the index of a suitable node in the zone, or -1. */
  #findIn(zone: Zone, spec: PodSpec, { may, ports, rules }: Alike): number {
    const count = zone.nodes.length;
    // Make several passes, because a skipped node may be the only one with capacity.
    const turns = this.#churn === null ? 1 : PASSED_OVER_MAX;
    for (let i = 0; i < count * turns; i++) {
      const index = (zone.next + i) % count;
      const at = zone.nodes[index];
      if (may[at] === 0 || !this.#fits(at, spec)) continue;
      if (ports.some((taken) => taken[at] === 1)) continue;
      if (rules !== null && !rules.allows(this.#nodes[at])) continue;
      if (this.#passedOver()) continue;
      zone.next = (index + 1) % count;
      return at;
    }
    return -1;
  }

  #take(at: number, spec: PodSpec, { ports, rules }: Alike): void {
    const { requests } = spec;
    this.#cpuMilli[at] -= requests.cpuMilli;
    this.#memoryBytes[at] -= requests.memoryBytes;
    this.#pods[at]--;
    for (const [name, amount] of Object.entries(requests.extended)) {
      this.#extended[at].set(name, (this.#extended[at].get(name) ?? 0) - amount);
    }
    for (const [driver, count] of this.#volumes.get(spec) ?? []) {
      this.#attachable[at].set(driver, (this.#attachable[at].get(driver) ?? Infinity) - count);
    }
    for (const taken of ports) taken[at] = 1;
    rules?.add(this.#nodes[at]);
  }

  #passedOver(): boolean {
    if (this.#churn === null) return false;
    this.#draws = (this.#draws + 1) % 2 ** 31;
    return mixUniform(this.#churn, this.#draws, 0) < 0.5;
  }

  #fits(at: number, spec: PodSpec): boolean {
    const { requests } = spec;
    if (this.#pods[at] < 1) return false;
    if (this.#cpuMilli[at] < requests.cpuMilli) return false;
    if (this.#memoryBytes[at] < requests.memoryBytes) return false;
    for (const [name, amount] of Object.entries(requests.extended)) {
      if ((this.#extended[at].get(name) ?? 0) < amount) return false;
    }
    for (const [driver, count] of this.#volumes.get(spec) ?? []) {
      if ((this.#attachable[at].get(driver) ?? Infinity) < count) return false;
    }
    return true;
  }

  #alikeOf(spec: PodSpec, pod: PodMeta): Alike {
    const known = this.#alike.get(spec) ?? this.#ruled.get(spec)?.get(pod.namespace);
    if (known !== undefined) return known;
    if (!hasSelfConstraints(spec)) {
      const alike = this.#newAlike(spec, null);
      this.#alike.set(spec, alike);
      return alike;
    }
    const alike = this.#newAlike(spec, new SelfConstraints(spec, this.#domains));
    if (dependsOnOtherWorkloads(spec, pod)) alike.isOpen.fill(0);
    const ruled = this.#ruled.get(spec) ?? new Map<string, Alike>();
    this.#ruled.set(spec, ruled.set(pod.namespace, alike));
    return alike;
  }

  #newAlike(spec: PodSpec, rules: SelfConstraints | null): Alike {
    const key = nodeRulesOf(spec);
    const may =
      this.#allowed.get(key) ??
      Uint8Array.from(this.#nodes, (node) =>
        selectsNode(spec, node.meta) && toleratesNode(spec, node) ? 1 : 0,
      );
    this.#allowed.set(key, may);
    const isOpen = Uint8Array.from(this.#zones, ({ nodes }) =>
      nodes.some((at) => may[at] === 1) ? 1 : 0,
    );
    const ports = spec.containers.flatMap(({ hostPorts }) =>
      hostPorts.map(({ protocol, port }) => this.#nodesWith(`${protocol}/${port}`)),
    );
    return { may, isOpen, ports, rules };
  }

  #nodesWith(port: string): Uint8Array {
    const known = this.#ports.get(port);
    if (known !== undefined) return known;
    const taken = new Uint8Array(this.#nodes.length);
    this.#ports.set(port, taken);
    return taken;
  }
}
