/**
 * Models node IPAM, which assigns a pod CIDR to each new node.
 *
 * Follows kubernetes/pkg/controller/nodeipam/ipam/range_allocator.go: 30 workers, one PATCH per
 * node, three tries.
 *
 * Not modelled: multiple ranges, cloud-assigned ranges, range exhaustion.
 */

import { isBeingDeleted, type Node } from '../../../spec/objects/index.ts';
import type { ApiClient, EventRecorder, Informer, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  errorOf,
  patchCall,
  send,
} from '../environment.ts';

/** Workers and attempts for pod CIDR updates (`cidrUpdateWorkers`, `cidrUpdateRetries`). */
const WORKERS = 30;
const TRIES = 3;
const PATCH_BYTES = 120;

export class NodeIpamController implements Controller {
  readonly name = 'node-ipam';
  readonly #client: ApiClient;
  readonly #recorder: EventRecorder;
  readonly #nodes: Informer<'nodes'>;
  readonly #queue: WorkQueue;
  /** Ranges in use, by number. */
  readonly #taken = new Set<number>();
  #next = 0;

  constructor(env: ControllerEnvironment) {
    this.#client = env.client('node');
    this.#recorder = env.recorder(this.#client);
    this.#nodes = env.informer('nodes');
    this.#queue = env.queue({
      name: 'cidrallocator_node',
      workers: WORKERS,
      syncNs: cost(env, 'controllers.syncNs'),
      sync: (key) => this.#sync(key),
    });
    const look = (node: Node) => {
      if (node.spec.podCIDR === '') this.#queue.add(node.meta.name);
      else this.#taken.add(rangeNumber(node.spec.podCIDR));
    };
    this.#nodes.addHandlers({
      onAdd: look,
      onUpdate: look,
      onDelete: (node) => this.#taken.delete(rangeNumber(node.spec.podCIDR)),
    });
  }

  *#sync(name: string): ControllerSync {
    const node = this.#nodes.get(name);
    if (node === undefined || isBeingDeleted(node) || node.spec.podCIDR !== '') return '';
    const number = this.#allocate();
    const podCIDR = rangeName(number);
    let error = '';
    for (let i = 0; i < TRIES; i++) {
      const call = patchCall(node, PATCH_BYTES, (current) =>
        current.spec.podCIDR === '' ? withRange(current, podCIDR) : null,
      );
      const result = yield* send(this.#client, { ...call, uid: node.meta.uid });
      error = errorOf(result);
      if (error === '') {
        // Free the range if the node already had a CIDR that the cache did not show.
        const stored = result.object as Node;
        if (stored.spec.podCIDR !== podCIDR) this.#taken.delete(number);
        return '';
      }
    }
    this.#recorder.record(node, 'CIDRAssignmentFailed');
    // A patch that timed out may have succeeded, so its range stays allocated.
    if (error !== 'Timeout' && error !== 'ClientTimeout') this.#taken.delete(number);
    return error === 'NotFound' ? '' : error;
  }

  #allocate(): number {
    while (this.#taken.has(this.#next)) this.#next++;
    this.#taken.add(this.#next);
    return this.#next++;
  }
}

function withRange(node: Node, podCIDR: string): Node {
  return { ...node, resourceVersion: 0, spec: { ...node.spec, podCIDR } };
}

/** The n-th /24 of 10.0.0.0/8. */
export function rangeName(number: number): string {
  return `10.${(number >> 8) & 255}.${number & 255}.0/24`;
}

/** The inverse of `rangeName`; -1 for any other CIDR. */
export function rangeNumber(podCIDR: string): number {
  const match = /^10\.(\d+)\.(\d+)\.0\/24$/.exec(podCIDR);
  return match === null ? -1 : Number(match[1]) * 256 + Number(match[2]);
}
