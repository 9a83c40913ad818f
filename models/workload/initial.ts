/** Builds the initial state of a running cluster: nodes, steady-state workloads and their pods. */

import {
  type KubeObject,
  kindsWith,
  metaOf,
  type Node,
  type Pod,
  type PodSpec,
  pathOf,
  SYSTEM_NAMESPACES,
  type Uids,
} from '../../spec/objects/index.ts';
import type { KubernetesScenario, ObjectSetScenario } from '../../spec/scenario/index.ts';
import { activeNamespace, copyNamespace, copyPath, objectsOf } from './objects.ts';
import { Placement, type VolumeCounts } from './placement.ts';
import type { PodMeta } from './self-constraints.ts';

/** Computes the steady state that controllers would reach from the given objects. */
export type Settle = (
  given: readonly KubeObject[],
  nodes: {
    /** Returns a node with capacity, or ''. `spec` is shared by all pods of an object set. */
    place(spec: PodSpec, pod: PodMeta): string;
    /** Names of nodes on which a DaemonSet's pod runs. */
    placeOnEach(spec: PodSpec): readonly string[];
  },
  /** `unbound`: paths of claims that must stay unbound. */
  known: { readonly namespaces: readonly string[]; readonly unbound: ReadonlySet<string> },
) => readonly KubeObject[];

const NAMESPACE_BYTES = 600;

export class InitialState {
  /** Namespaces that the scenario uses but does not declare. */
  readonly namespaces: KubeObject[] = [];
  readonly settled: readonly KubeObject[];
  /** Number of pods that their object sets leave Pending for the scheduler. */
  readonly leftPending: number;

  constructor(
    kubernetes: KubernetesScenario,
    uids: Uids,
    ofNodes: readonly KubeObject[],
    settle: Settle,
    seed = 0,
  ) {
    const declared = pathsOf(copiesOf(kubernetes, 'Namespace'));
    const namespaces = [...new Set([...namespacesOf(kubernetes), ...declared])];
    for (const name of namespaces.filter((name) => !declared.has(name))) {
      this.namespaces.push(activeNamespace(metaOf(uids, 0, { name }), NAMESPACE_BYTES));
    }
    // The filter guarantees the type.
    const nodes = ofNodes.filter((object) => object.resource === 'nodes') as Node[];
    const isChurned = kubernetes.initialPlacement === 'afterChurn';
    const placement = new Placement(nodes, isChurned ? seed : null, volumesOf(kubernetes));
    const given: KubeObject[] = [];
    for (const set of kubernetes.objects) {
      // The objects of a namespace share one string.
      const names: string[] = [];
      for (const copy of placementOrder(set)) {
        const at = copy % set.namespaces;
        names[at] ??= copyNamespace(set, copy);
        given.push(...objectsOf(set, copy, uids, 0, names[at]));
      }
    }
    const claims = copiesOf(kubernetes, 'PersistentVolumeClaim');
    const unbound = claims.filter(({ set, copy }) => copy >= set.copies - set.pending);
    const usable = claims.filter(({ set }) => set.pending === 0 && !set.volume?.nodeAffinity);
    const places = new KnownPlaces(kubernetes.objects, nodes, placement, pathsOf(usable));
    this.settled = settle(given, places, { namespaces, unbound: pathsOf(unbound) });
    this.leftPending = places.left;
  }

  /** Pods that begin without a node. */
  get unplaced(): readonly Pod[] {
    // The filter guarantees the type.
    const pods = this.settled.filter((object) => object.resource === 'pods') as Pod[];
    return pods.filter(({ nodeName }) => nodeName === '');
  }
}

/**
 * Orders the copies by namespace, so that the pods of a namespace spread over the nodes. Copies go
 * round robin over both. In index order, a namespace would return to the same few nodes whenever
 * the two counts have a common factor, and the kubelets would need too few watches.
 */
function placementOrder({ copies, namespaces, nodes, pending }: ObjectSetScenario): number[] {
  // `nodes` and `pending` refer to pods in index order.
  const step = nodes.length > 0 || pending > 0 ? 1 : namespaces;
  const order: number[] = [];
  for (let first = 0; first < Math.min(step, copies); first++) {
    for (let copy = first; copy < copies; copy += step) order.push(copy);
  }
  return order;
}

interface Copy {
  readonly set: ObjectSetScenario;
  readonly copy: number;
}

function copiesOf({ objects }: KubernetesScenario, kind: ObjectSetScenario['kind']): Copy[] {
  const sets = objects.filter((set) => set.kind === kind);
  return sets.flatMap((set) => Array.from({ length: set.copies }, (_, copy) => ({ set, copy })));
}

function pathsOf(copies: readonly Copy[]): Set<string> {
  return new Set(copies.map(({ set, copy }) => copyPath(set, copy)));
}

/** Volume counts per pod from volumeClaimTemplates, keyed by the object set's pod spec. */
function volumesOf({ objects }: KubernetesScenario): Map<PodSpec, VolumeCounts> {
  const classes = objects.filter(({ kind }) => kind === 'StorageClass');
  const volumes = new Map<PodSpec, VolumeCounts>();
  for (const { template, claims } of objects) {
    if (template === null || claims.length === 0) continue;
    const counts = new Map<string, number>();
    for (const { storageClass } of claims) {
      const driver = classes.find(({ name }) => name === storageClass)?.storage.provisioner;
      if (driver !== undefined) counts.set(driver, (counts.get(driver) ?? 0) + 1);
    }
    volumes.set(template.spec, counts);
  }
  return volumes;
}

/** Kinds whose pods exist at time 0 and are placed individually. */
const PLACED_KINDS = [...kindsWith('replicated'), 'Pod'];

interface SetPlaces {
  /** Node of each initial pod; '' if the scheduler places it, null if it is missing or full. */
  readonly names: readonly (string | null)[];
  /** Number of pods to place. The rest are left to the scheduler. */
  readonly running: number;
  next: number;
}

/**
 * Places imported pods on their original nodes, and reserves that capacity first. Other pods go to
 * any node with capacity.
 */
class KnownPlaces {
  readonly #placement: Placement;
  /** Paths of the claims that are bound and have no node affinity. */
  readonly #claims: ReadonlySet<string>;
  /** Keyed by the spec that all pods of an object set share. */
  readonly #known = new Map<PodSpec, SetPlaces>();
  /** Pods that were left to the scheduler. */
  left = 0;

  constructor(
    sets: readonly ObjectSetScenario[],
    nodes: readonly Node[],
    placement: Placement,
    claims: ReadonlySet<string>,
  ) {
    this.#placement = placement;
    this.#claims = claims;
    const index = new Map(nodes.map((node, i) => [node.meta.name, i]));
    for (const set of sets) {
      const { template, kind } = set;
      if (template === null || !PLACED_KINDS.includes(kind)) continue;
      const { spec, labels } = template;
      const replicas = kind === 'Pod' ? 1 : set.replicas;
      const running = Math.max(0, replicas * set.copies - set.pending);
      const names = set.nodes.slice(0, running).map((name, i) => {
        const at = index.get(name);
        if (at === undefined) return name === '' ? '' : null;
        const namespace = copyNamespace(set, Math.floor(i / replicas));
        return placement.take(at, spec, { namespace, labels }) ? name : null;
      });
      this.#known.set(spec, { names, running, next: 0 });
    }
  }

  place(spec: PodSpec, pod: PodMeta): string {
    const known = this.#known.get(spec);
    const isBeyond = known !== undefined && known.next >= known.running;
    const name = isBeyond ? '' : (known?.names[known.next++] ?? null);
    if (name === '') this.left++;
    if (name !== null) return name;
    return this.#waits(spec, pod) ? '' : this.#placement.place(spec, pod);
  }

  placeOnEach(spec: PodSpec): readonly string[] {
    return this.#placement.placeOnEach(spec);
  }

  /** Whether the pod stays Pending: it is gated, or has an unbound or node-restricted claim. */
  #waits({ schedulingGates, volumes }: PodSpec, { namespace }: PodMeta): boolean {
    if (schedulingGates.length > 0) return true;
    return volumes.some(
      (volume) =>
        volume.kind === 'persistentVolumeClaim' &&
        !this.#claims.has(pathOf(namespace, volume.claimName)),
    );
  }
}

/** The system namespaces, and those of the scenario's objects and loads. */
export function namespacesOf(kubernetes: KubernetesScenario): Set<string> {
  const names = new Set(SYSTEM_NAMESPACES);
  const addSet = (set: ObjectSetScenario) => {
    if (set.kind === 'Namespace') return;
    for (let copy = 0; copy < Math.min(set.copies, set.namespaces); copy++) {
      names.add(copyNamespace(set, copy));
    }
  };
  for (const set of kubernetes.objects) addSet(set);
  for (const load of kubernetes.load) {
    if (load.kind === 'create') addSet(load.set);
    else if (load.kind === 'churn') {
      for (let i = 0; i < load.namespaces; i++) names.add(`${load.name}-${i}`);
    } else if (load.kind === 'replay') for (const pod of load.pods) names.add(pod.namespace);
  }
  return names;
}
