/**
 * Models kube-proxy syncs that compete with the container runtime for a node's cores. A sync is one
 * CPU-bound thread (iptables-restore, nft), so it takes one core. That slows the runtime on a node
 * with no other core.
 */

export class Neighbours {
  readonly nodes: number;
  readonly #syncing: Uint8Array;
  #changed: (first: number, end: number) => void = () => {};

  constructor(nodes: number) {
    this.nodes = nodes;
    this.#syncing = new Uint8Array(nodes);
  }

  /** Told of the nodes from `first` to before `end` whose cores are taken, or free again. */
  onChange(changed: (first: number, end: number) => void): void {
    this.#changed = changed;
  }

  sync(first: number, end: number, isSyncing: boolean): void {
    this.#syncing.fill(isSyncing ? 1 : 0, first, end);
    this.#changed(first, end);
  }

  /** Cores of the node that they use now. */
  coresOn(node: number): number {
    return this.#syncing[node];
  }
}
