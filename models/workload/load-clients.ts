/** Sends the calls of one load through its processes in turn. Each retry is measured as a call. */
import type { Simulation } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import type { ApiCall, ApiResult } from '../../spec/objects/index.ts';
import type { ApiClientScenario, LoadScenario } from '../../spec/scenario/index.ts';
import type { ApiClient, ClientOptions } from '../client-go/index.ts';
import type { LoadMeter, LoadWorld } from './loads.ts';
import type { RequestSender } from './request-load.ts';
import { RetryLoop } from './retry-loop.ts';

/** The client of a load with `retries`. */
const PERSISTENT: ApiClientScenario = {
  timeoutNs: Infinity,
  retries: Infinity,
  backoff: { firstNs: 5e9, maxNs: 5e9, jitter: 0 },
  connections: Infinity,
};

/** Calls at a rate come from independent clients. A step or a closed loop shares a connection. */
function isSpread(load: LoadScenario): boolean {
  return load.kind === 'requests' && load.ratePerSecond > 0;
}

export class LoadClients implements RequestSender {
  readonly #sim: Simulation;
  readonly #meter: LoadMeter;
  readonly #library: LoadWorld['library'];
  readonly #pool: readonly ApiClient[];
  readonly #count: number;
  readonly #retries: RetryLoop | null;
  #sent = 0;

  constructor(
    ctx: ModelContext,
    load: LoadScenario,
    options: ClientOptions,
    { library }: LoadWorld,
    meter: LoadMeter,
  ) {
    const { kind, retries, client = retries ? PERSISTENT : undefined } = load;
    const { count, timeoutNs = Infinity, connections = Infinity, ignoresRetryAfter } = client ?? {};
    // A benchmark tool is one process, so each request beyond its streams dials.
    const isPool = kind !== 'benchmark' && count === undefined && connections === Infinity;
    this.#sim = ctx.sim;
    this.#meter = meter;
    this.#library = library;
    const own = { ...options, timeoutNs, connectionsMax: connections, isPool, ignoresRetryAfter };
    this.#pool = isPool && isSpread(load) ? library.pool(own) : [library.client(own)];
    this.#count = count ?? this.#pool.length;
    this.#retries = client?.retries ? new RetryLoop(ctx, options.name, client) : null;
  }

  isUp(): boolean {
    return true;
  }

  send(call: ApiCall, done: (result: ApiResult) => void): void {
    const turn = this.#sent++ % this.#count;
    const client = this.#pool.at(turn) ?? this.#library.replica(this.#pool[0], turn);
    if (this.#retries === null) this.#meter.send(client, call, this.#sim.nowNs, done);
    else this.#retries.run((then) => this.#meter.send(client, call, this.#sim.nowNs, then), done);
  }
}
