/**
 * Builds the objects that exist when a run starts, and keeps them for later runs of the same
 * cluster (docs/dev/performance.md).
 */

import type { Simulation } from '../../../engine/core/index.ts';
import { Defaulting } from '../../../models/apiserver/index.ts';
import { settledObjects } from '../../../models/controllers/index.ts';
import { withChildren } from '../../../models/operators/index.ts';
import { InitialState, namespacesOf, type Settle } from '../../../models/workload/index.ts';
import {
  type KubeObject,
  ObjectTable,
  type Pod,
  type ResourceName,
  type Uids,
} from '../../../spec/objects/index.ts';
import type { KubernetesScenario, Scenario } from '../../../spec/scenario/index.ts';
import { canonicalContents } from '../../scenario/derived/canonical.ts';

export interface SnapshotSource {
  readonly sim: Simulation;
  readonly etcd: Scenario['etcd'];
  readonly kubernetes: KubernetesScenario;
  readonly uids: Uids;
  /** The Nodes and their Leases. Each run makes its own, because its kubelets hold them. */
  readonly ofNodes: readonly KubeObject[];
  readonly placementSeed: number;
}

export class Snapshot {
  readonly #namespaces: readonly KubeObject[];
  /** The scenario's objects and what controllers derive from them, after admission. */
  readonly #settled: readonly KubeObject[];
  readonly unplaced: readonly Pod[];
  readonly leftPending: number;
  readonly lastUid: number;
  readonly #tables = new Map<ResourceName, ObjectTable>();

  constructor({ sim, kubernetes, uids, ofNodes, placementSeed }: SnapshotSource) {
    const { maxEndpointsPerSlice, disabledControllers } = kubernetes.controllerManager;
    const settle: Settle = (given, where, known) =>
      settledObjects(withChildren(given, kubernetes.operators ?? [], uids), {
        sim,
        uids,
        maxEndpointsPerSlice,
        ...known,
        endpoints: !disabledControllers.some((name) => /^endpoints(-controller)?$/.test(name)),
        place: (spec, pod) => where.place(spec, pod),
        placeOnEach: (spec) => where.placeOnEach(spec),
      });
    const initial = new InitialState(kubernetes, uids, ofNodes, settle, placementSeed);
    const { admissionPlugins, tolerations } = kubernetes.apiServer;
    const defaulting = new Defaulting(admissionPlugins, tolerations);
    this.#namespaces = initial.namespaces;
    this.#settled = initial.settled.map((object) => defaulting.created(object));
    this.unplaced = initial.unplaced;
    this.leftPending = initial.leftPending;
    this.lastUid = uids.last;
  }

  /** Returns a run's objects in storage order. The first Lease of each name sets the leader. */
  objectsWith(ofNodes: readonly KubeObject[], leases: readonly KubeObject[]): KubeObject[] {
    const objects = this.#namespaces.concat(ofNodes, this.#settled);
    const taken = new Set(objects.filter((o) => o.resource === 'leases').map((o) => o.meta.path));
    for (const lease of leases) {
      if (!taken.has(lease.meta.path)) objects.push(lease);
      taken.add(lease.meta.path);
    }
    return objects;
  }

  /** Indexes a run's objects by resource. A table is reused if it has the very same objects. */
  tablesOf(objects: readonly KubeObject[]): Map<ResourceName, ObjectTable> {
    const lists = new Map<ResourceName, KubeObject[]>();
    for (const object of objects) {
      const { resource } = object;
      if (lists.get(resource)?.push(object) === undefined) lists.set(resource, [object]);
    }
    const tables = new Map<ResourceName, ObjectTable>();
    for (const [resource, list] of lists) {
      const known = this.#tables.get(resource);
      const table = known?.equals(list) ? known : new ObjectTable(list);
      tables.set(resource, table);
      this.#tables.set(resource, table);
    }
    return tables;
  }
}

/** Holds the latest snapshot only, so it needs no more memory than the latest run did. */
export class SnapshotCache {
  /** Number of snapshots built so far. */
  builds = 0;
  #key = '';
  #snapshot: Snapshot | null = null;

  /** Returns the cluster's snapshot, and advances `source.uids` past its objects. */
  get(source: SnapshotSource): Snapshot {
    const key = keyOf(source);
    // The old snapshot is released first, so that two never occupy the heap together.
    if (key !== this.#key) this.#snapshot = null;
    if (this.#snapshot === null) {
      this.#snapshot = new Snapshot(source);
      this.#key = key;
      this.builds++;
    }
    source.uids.skipTo(this.#snapshot.lastUid);
    return this.#snapshot;
  }
}

/** Everything that a snapshot's objects depend on, their UIDs and resourceVersions included. */
function keyOf({ etcd, kubernetes, uids, ofNodes, placementSeed }: SnapshotSource): string {
  const { apiServer, controllerManager } = kubernetes;
  return JSON.stringify([
    canonicalContents(kubernetes),
    kubernetes.operators?.map(({ program }) => program),
    [...namespacesOf(kubernetes)],
    kubernetes.initialPlacement === 'afterChurn' ? placementSeed : null,
    [controllerManager.maxEndpointsPerSlice, controllerManager.disabledControllers],
    [apiServer.admissionPlugins, apiServer.tolerations, apiServer.eventsEtcd],
    [etcd.preloadKeys, uids.last, ofNodes.length],
  ]);
}
