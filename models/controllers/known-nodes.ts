/**
 * Holds the node lifecycle controller's record of each node. Informer events keep the records
 * current, so that a pass over very many nodes needs no lookups.
 */

import {
  LEASE_NAMESPACE,
  type Lease,
  type LeaseCohort,
  type Node,
} from '../../spec/objects/index.ts';
import type { Informer } from '../client-go/index.ts';
import { type Health, newHealth } from './node-health.ts';

export interface KnownNode {
  readonly name: string;
  readonly health: Health;
  /** Its newest version. */
  node: Node;
  zone: string;
  /** renewTime of its lease, or of one that renews it as well; -Infinity: it has none. */
  renewNs: number;
  /** The version that was healthy and without taints at the last look; null: it was not. */
  quiet: Node | null;
  /** Whom its lease renewed last besides itself. */
  led: Led | null;
}

interface Led {
  readonly cohort: LeaseCohort;
  readonly nodes: readonly KnownNode[];
}

export interface KnownNodesLinks {
  readonly nodes: Informer<'nodes'>;
  readonly leases: Informer<'leases'>;
  /** The zone of a node, which may be new; always the same string for one zone. */
  readonly zoneOf: (node: Node) => string;
  readonly came: (node: Node) => void;
  readonly gone: (known: KnownNode) => void;
}

export class KnownNodes {
  readonly #links: KnownNodesLinks;
  readonly #byName = new Map<string, KnownNode>();
  #inOrder: readonly KnownNode[] = [];
  /** Nodes came, went or changed their labels since `classify`. */
  #isDirty = true;

  constructor(links: KnownNodesLinks) {
    this.#links = links;
    const dirty = () => {
      this.#isDirty = true;
    };
    links.nodes.addHandlers({
      count: () => 0,
      onAdd: dirty,
      onUpdate: (node, old) => {
        if (node.meta.labels !== old.meta.labels) this.#isDirty = true;
        const known = this.#byName.get(node.meta.name);
        if (known !== undefined) known.node = node;
      },
      onDelete: dirty,
    });
    const renewed = (lease: Lease) => this.#renewed(lease);
    links.leases.addHandlers({ count: () => 0, onAdd: renewed, onUpdate: renewed });
  }

  get(name: string): KnownNode | undefined {
    return this.#byName.get(name);
  }

  /** As of the last `classify`, in the order of the cache. */
  values(): readonly KnownNode[] {
    return this.#inOrder;
  }

  /** resourceVersion that the cache of leases has reached. */
  get leasesVersion(): number {
    return this.#links.leases.resourceVersion;
  }

  /** The lease that renews a node: its own, or that of the first of its cohort. */
  leasePathOf(name: string): string {
    const { leases } = this.#links;
    const own = `${LEASE_NAMESPACE}/${name}`;
    const leader = leases.get(leases.get(own)?.cohort?.leader ?? '');
    return leader?.cohort?.renews.has(name) === true ? leader.meta.path : own;
  }

  /** classifyNodes: new ones get a zone, gone ones are forgotten. */
  classify(): void {
    if (!this.#isDirty) return;
    this.#isDirty = false;
    const { nodes, zoneOf, gone } = this.#links;
    for (const known of [...this.#byName.values()]) {
      if (nodes.get(known.name) !== undefined) continue;
      gone(known);
      this.#byName.delete(known.name);
    }
    this.#inOrder = Array.from(nodes.values(), (node) => {
      const known = this.#byName.get(node.meta.name) ?? this.#add(node);
      known.node = node;
      known.zone = zoneOf(node);
      known.led = null;
      return known;
    });
  }

  #add(node: Node): KnownNode {
    const { name } = node.meta;
    const renewNs = this.#renewNsOf(name);
    const health = newHealth();
    const known = { name, health, node, zone: '', renewNs, quiet: null, led: null };
    this.#byName.set(name, known);
    this.#links.came(node);
    return known;
  }

  #renewNsOf(name: string): number {
    const { leases } = this.#links;
    const lease = leases.get(`${LEASE_NAMESPACE}/${name}`);
    if (lease === undefined) return Number.NEGATIVE_INFINITY;
    return Math.max(lease.renewNs, (leases.get(this.leasePathOf(name)) ?? lease).renewNs);
  }

  #renewed({ meta, renewNs, cohort }: Lease): void {
    if (meta.namespace !== LEASE_NAMESPACE) return;
    const known = this.#byName.get(meta.name);
    if (known !== undefined) known.renewNs = renewNs;
    if (cohort === undefined) return;
    const led = known?.led?.cohort === cohort ? known.led : this.#ledBy(cohort);
    if (known !== undefined) known.led = led;
    for (const other of led.nodes) other.renewNs = renewNs;
  }

  #ledBy(cohort: LeaseCohort): Led {
    const nodes = Array.from(cohort.renews, (name) => this.#byName.get(name));
    return { cohort, nodes: nodes.filter((known) => known !== undefined) };
  }
}
