/**
 * Models the TTL controller, which annotates each node with how long its kubelet may cache Secrets,
 * based on cluster size. Each new node costs a PATCH; crossing a size threshold costs one per node.
 *
 * Follows kubernetes/pkg/controller/ttl/ttl_controller.go.
 */

import type { Node } from '../../../spec/objects/index.ts';
import type { ApiClient, Informer, WorkQueue } from '../../client-go/index.ts';
import { cost } from '../constants.ts';
import {
  type Controller,
  type ControllerEnvironment,
  type ControllerSync,
  patchCall,
  perform,
} from '../environment.ts';

/** TTL by node count. The ranges overlap for hysteresis (`ttlBoundaries`). */
const STEPS = [
  { min: 0, max: 100, ttlS: 0 },
  { min: 90, max: 500, ttlS: 15 },
  { min: 450, max: 1000, ttlS: 30 },
  { min: 900, max: 2000, ttlS: 60 },
  { min: 1800, max: Number.POSITIVE_INFINITY, ttlS: 300 },
] as const;
const PATCH_BYTES = 120;
const WORKERS = 5;

export class NodeTtlController implements Controller {
  readonly name = 'ttl';
  readonly #client: ApiClient;
  readonly #nodes: Informer<'nodes'>;
  readonly #queue: WorkQueue;
  #count = 0;
  #step = 0;

  constructor(env: ControllerEnvironment) {
    this.#client = env.client('ttl-controller');
    this.#nodes = env.informer('nodes');
    this.#queue = env.queue({
      name: 'ttlcontroller',
      workers: WORKERS,
      syncNs: cost(env, 'controllers.syncNs'),
      sync: (key) => this.#sync(key),
    });
    this.#nodes.addHandlers({
      onAdd: (node) => {
        this.#count++;
        if (this.#count > STEPS[this.#step].max) this.#step++;
        this.#look(node);
      },
      onUpdate: (node) => this.#look(node),
      onDelete: () => {
        this.#count--;
        if (this.#count < STEPS[this.#step].min) this.#step--;
      },
    });
  }

  #look(node: Node): void {
    if (!this.#isRight(node)) this.#queue.add(node.meta.name);
  }

  /** Whether the TTL annotation is current. Nodes that predate the run count as annotated. */
  #isRight(node: Node): boolean {
    if (node.ttlS === undefined) return node.meta.createdNs === 0;
    return node.ttlS === STEPS[this.#step].ttlS;
  }

  *#sync(name: string): ControllerSync {
    const node = this.#nodes.get(name);
    if (node === undefined || this.#isRight(node)) return '';
    const { ttlS } = STEPS[this.#step];
    const call = patchCall(node, PATCH_BYTES, (current) =>
      current.ttlS === ttlS ? null : { ...current, resourceVersion: 0, ttlS },
    );
    const error = yield* perform(this.#client, call);
    return error === 'NotFound' ? '' : error;
  }
}
