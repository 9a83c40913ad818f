/**
 * Models an agent's own writes: at a rate, and for each pod that is created or deleted. A member
 * creates its objects and rewrites them in turn. Like a controller with a work queue, it does not
 * write one object twice at a time. A failed write is not retried.
 */
import { NS_PER_S } from '../../../engine/core/index.ts';
import {
  type ApiCall,
  type KubeObject,
  metaOf,
  type OpaqueObject,
  pathOf,
  type WatchEvent,
} from '../../../spec/objects/index.ts';
import type { AgentWriteScenario } from '../../../spec/scenario/index.ts';
import type { ClientLibrary } from '../../client-go/index.ts';
import { REWRITE_S } from '../../workload/index.ts';

const NAMESPACE = 'kube-system';
/** Busy objects that a write skips, such as during an outage. After that, writes conflict. */
const SKIPPED_MAX = 100;

export interface AgentWriterOptions {
  readonly name: string;
  readonly members: number;
  readonly isUp: (member: number) => boolean;
  readonly send: (member: number, call: ApiCall, done: (code: number) => void) => void;
}

export class AgentWriter {
  readonly #library: ClientLibrary;
  readonly #writes: readonly AgentWriteScenario[];
  readonly #options: AgentWriterOptions;
  readonly #dueType: number;
  /** Objects that the agent has tried to create. A 404 removes the name. */
  readonly #created = new Set<string>();
  /** Objects with a write in flight. */
  readonly #busy = new Set<string>();
  /** Writes at a rate so far, by kind. */
  readonly #turns: number[];

  constructor(
    library: ClientLibrary,
    writes: readonly AgentWriteScenario[],
    options: AgentWriterOptions,
  ) {
    this.#library = library;
    this.#writes = writes;
    this.#options = options;
    this.#turns = writes.map(() => 0);
    this.#dueType = library.ctx.sim.eventType(`agent/${options.name}/write`, (kind, member) => {
      const objects = Math.ceil(writes[kind].ratePerSecond * REWRITE_S);
      this.#write(kind, member, Math.floor(this.#turns[kind]++ / options.members) % objects);
      this.#plan(kind, (member + 1) % options.members);
    });
  }

  start(): void {
    for (const kind of this.#writes.keys()) this.#plan(kind, 0);
  }

  /** The process has exited, and its calls with it. */
  onInactive(): void {
    this.#busy.clear();
  }

  onPods(member: number, events: readonly WatchEvent[]): void {
    for (const { type } of events) {
      if (type !== 'ADDED' && type !== 'DELETED') continue;
      for (const [kind, { perPod }] of this.#writes.entries()) {
        for (let i = 0; i < perPod; i++) this.#write(kind, member, 0);
      }
    }
  }

  /** The members write in turn, evenly spaced. */
  #plan(kind: number, member: number): void {
    const perSecond = this.#writes[kind].ratePerSecond * this.#options.members;
    if (perSecond === 0) return;
    const gapNs = Math.max(1, Math.round(NS_PER_S / perSecond));
    this.#library.ctx.sim.schedule(gapNs, this.#dueType, kind, member);
  }

  /** Returns the name of the first object from `index` on that has no write in flight. */
  #freeName(kind: number, member: number, index: number): string {
    const first = `${this.#options.name}-${kind}-${member}`;
    for (let i = index; ; i++) {
      const name = i === 0 ? first : `${first}-${i}`;
      if (!this.#busy.has(name) || i === index + SKIPPED_MAX) return name;
    }
  }

  #write(kind: number, member: number, index: number): void {
    if (!this.#options.isUp(member)) return;
    const { resource, bytes } = this.#writes[kind];
    const name = this.#freeName(kind, member, index);
    this.#busy.add(name);
    const done = (code: number): void => {
      this.#busy.delete(name);
      if (code === 404) this.#created.delete(name);
    };
    if (this.#created.has(name)) {
      const path = pathOf(NAMESPACE, name);
      const mutate = (current: KubeObject): KubeObject => ({ ...current, resourceVersion: 0 });
      this.#options.send(member, { verb: 'patch', resource, path, mutate, bodyBytes: bytes }, done);
      return;
    }
    this.#created.add(name);
    const { uids, ctx } = this.#library;
    const meta = metaOf(uids, ctx.sim.nowNs, { name, namespace: NAMESPACE });
    // The resources that an agent may write have no content that a controller reads.
    const object = { resource, meta, bytes, resourceVersion: 0, data: {} } as OpaqueObject;
    this.#options.send(member, { verb: 'create', resource, namespace: NAMESPACE, object }, done);
  }
}
