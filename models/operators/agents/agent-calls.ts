/**
 * Sends an agent's `calls`. One `RequestLoad` per kind of call stands for all replicas, and uses
 * their connections in turn. The calls stop while the agent is down.
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { ApiCall, ApiResult } from '../../../spec/objects/index.ts';
import type { AgentScenario } from '../../../spec/scenario/index.ts';
import {
  type CohortPart,
  type InformerOptions,
  NO_SINK,
  type Reflector,
} from '../../client-go/index.ts';
import type { LoadWorld, Requests } from '../../workload/index.ts';
import { informersOf, RequestLoad, type RequestSender } from '../../workload/index.ts';

export interface AgentReplicas {
  readonly parts: readonly CohortPart[];
  /** Number of active replicas. */
  readonly count: number;
  isUp(): boolean;
  send(replica: number, call: ApiCall, done: (result: ApiResult) => void): void;
}

/** How an agent's informers give up and retry. */
export function retriesOf({ retryNs, client }: AgentScenario): InformerOptions {
  return { retryNs, backoff: client?.backoff, timeoutNs: client?.timeoutNs };
}

export class AgentCalls {
  readonly #ctx: ModelContext;
  readonly #open: RequestLoad[] = [];
  readonly #closed: RequestLoad[] = [];
  readonly #watches: (() => Reflector[])[] = [];

  constructor(
    ctx: ModelContext,
    agent: AgentScenario,
    { parts, count, isUp, send }: AgentReplicas,
    world: LoadWorld,
  ) {
    this.#ctx = ctx;
    const { name, calls = [], start } = agent;
    let sent = 0;
    const sender: RequestSender = {
      isUp,
      send: (call, done) => send(sent++ % count, call, done),
    };
    for (const [i, call] of calls.entries()) {
      const requests: Requests = {
        ...call,
        name: `agent-${name}-call-${i}`,
        startNs: start?.atNs ?? 0,
        stopNs: Infinity,
        ratePerSecond: count * call.ratePerSecond,
        clients: count * call.clients,
      };
      if (call.verb !== 'watch') {
        const loads = call.ratePerSecond > 0 ? this.#open : this.#closed;
        loads.push(new RequestLoad(ctx, requests, sender, world));
        continue;
      }
      const { count: watches, ...what } = informersOf(requests, world, ctx.sim);
      this.#watches.push(() =>
        parts.flatMap(({ client, members }) => {
          const informer = {
            ...what,
            ...retriesOf(agent),
            processes: members,
            members: Math.ceil((watches * members) / count),
          };
          return [call.resource, ...(call.alsoOn ?? [])].map((resource) =>
            world.library.reflector(client, resource, informer, NO_SINK),
          );
        }),
      );
    }
  }

  start(): void {
    for (const load of this.#open) load.start();
  }

  /** Starts the closed loops, which end with the process. Returns the informers to start. */
  onActive(): Reflector[] {
    for (const load of this.#closed) load.startClients(this.#ctx.sim.nowNs);
    return this.#watches.flatMap((create) => create());
  }
}
