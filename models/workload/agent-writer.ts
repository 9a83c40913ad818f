/**
 * Models an agent's own writes: at a rate, and for each pod that is created or deleted. A member
 * rewrites one object per kind of write, which it creates first. A failed write is not retried.
 */
import { NS_PER_S } from '../../engine/core/index.ts';
import {
  type ApiCall,
  type KubeObject,
  type Labels,
  metaOf,
  type OpaqueObject,
  pathOf,
  type WatchEvent,
} from '../../spec/objects/index.ts';
import type { AgentWriteScenario } from '../../spec/scenario/index.ts';
import type { ClientLibrary } from '../client-go/index.ts';

const NAMESPACE = 'kube-system';

export interface AgentWriterOptions {
  readonly name: string;
  readonly members: number;
  readonly labels: Labels | undefined;
  readonly send: (member: number, call: ApiCall, done: (code: number) => void) => void;
}

export class AgentWriter {
  readonly #library: ClientLibrary;
  readonly #writes: readonly AgentWriteScenario[];
  readonly #options: AgentWriterOptions;
  readonly #dueType: number;
  /** Objects that the agent has tried to create. A 404 removes the name. */
  readonly #created = new Set<string>();

  constructor(
    library: ClientLibrary,
    writes: readonly AgentWriteScenario[],
    options: AgentWriterOptions,
  ) {
    this.#library = library;
    this.#writes = writes;
    this.#options = options;
    this.#dueType = library.ctx.sim.eventType(`agent/${options.name}/write`, (kind, member) => {
      this.#write(kind, member);
      this.#plan(kind, (member + 1) % options.members);
    });
  }

  start(): void {
    for (const kind of this.#writes.keys()) this.#plan(kind, 0);
  }

  onPods(member: number, events: readonly WatchEvent[]): void {
    for (const { type } of events) {
      if (type !== 'ADDED' && type !== 'DELETED') continue;
      for (const [kind, { perPod }] of this.#writes.entries()) {
        for (let i = 0; i < perPod; i++) this.#write(kind, member);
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

  #write(kind: number, member: number): void {
    const { resource, bytes } = this.#writes[kind];
    const name = `${this.#options.name}-${kind}-${member}`;
    const done = (code: number): void => {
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
    const { labels } = this.#options;
    const meta = metaOf(uids, ctx.sim.nowNs, { name, namespace: NAMESPACE, labels });
    // The resources that an agent may write have no content that a controller reads.
    const object = { resource, meta, bytes, resourceVersion: 0, data: {} } as OpaqueObject;
    this.#options.send(member, { verb: 'create', resource, namespace: NAMESPACE, object }, done);
  }
}
