/**
 * Generates watch load: the requested number of informers, each of which reopens its watch after 5
 * to 10 min. Those with a selector see one object.
 *
 * They are already synced when the run starts, unless the load begins later. Then they all list at
 * that time, in the way that their version does, and the load's latency is the time until they
 * sync.
 */

import type { Simulation } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import { reportedAs, shiftedLoad } from '../../spec/objects/index.ts';
import type { LoadScenario } from '../../spec/scenario/index.ts';
import {
  type ClientOptions,
  type InformerOptions,
  isHerd,
  NO_SINK,
  type Reflector,
  type ReflectorSink,
  type ResponseBody,
} from '../client-go/index.ts';
import { accountForWatches } from './accounts/watches.ts';
import type { LoadMeter, LoadWorld } from './loads.ts';
import { scopeAround } from './request-load.ts';
import type { Requests } from './request-targets.ts';

/** Mean time of an informer's watch (client-go tools/cache/reflector.go `minWatchTimeout`). */
const WATCH_S = 450;
const SYNCED = { code: 200, reason: '' } as const;

export const NO_OBJECT = {
  fieldSelector: { field: 'metadata.name', value: 'unchanging' },
} as const;

type Watches = Extract<LoadScenario, { readonly kind: 'requests' | 'watches' }>;

export function informersOf(
  load: Watches | Requests,
  world: LoadWorld,
  sim: Simulation,
): InformerOptions & { count: number } {
  if ('perNode' in load) {
    const count = Math.round(load.count + load.perNode * world.pathsOf('nodes').length);
    return {
      count,
      ...(load.idle && NO_OBJECT),
      ...(load.encoding && { encoding: load.encoding }),
    };
  }
  const { name, resource, ratePerSecond, clients, selects, scope, encoding } = load;
  const paths = [resource, ...(load.alsoOn ?? [])].flatMap((one) => world.pathsOf(one));
  const targets = sim.stream(`load/${name}/target`);
  const path = paths.length === 0 ? '' : paths[targets.below(paths.length)];
  const count = Math.max(1, clients, Math.round(ratePerSecond * WATCH_S));
  return { count, ...scopeAround(path, selects < 1 ? 'resource' : scope), encoding };
}

function startsSynced({ startNs, after }: Watches): boolean {
  return startNs === 0 && after === undefined;
}

export class WatchLoad {
  readonly #sim: Simulation;
  #load: Watches;
  /** One reflector per API server and kind. */
  readonly #reflectors: readonly Reflector[];

  constructor(
    ctx: ModelContext,
    load: Watches,
    options: ClientOptions,
    world: LoadWorld,
    meter: LoadMeter,
  ) {
    const { sim } = ctx;
    this.#sim = sim;
    this.#load = load;
    const { name, resource, alsoOn = [] } = load;
    const { count, ...what } = informersOf(load, world, sim);
    const synced = (members: number): void =>
      meter.record({ verb: 'watch', resource, members }, SYNCED, sim.nowNs - this.#load.startNs);
    const parts = count === 0 ? [] : world.library.cohort(options, count, !startsSynced(load));
    this.#reflectors = parts.flatMap(({ client, members }) => {
      const informer = { ...what, members, onOthersSynced: synced };
      const decoded = (): void => synced(isHerd(informer) ? 1 : members);
      const sink = startsSynced(load) ? NO_SINK : new DecodingSink(ctx, client.name, decoded);
      return [
        world.library.reflector(client, resource, informer, sink),
        ...alsoOn.map((one) => world.library.reflector(client, one, { ...what, members }, NO_SINK)),
      ];
    });
    accountForWatches(ctx.metrics, load.measuredAs ?? name, reportedAs(resource), this.#reflectors);
  }

  start(originNs: number): void {
    this.#load = shiftedLoad(this.#load, originNs);
    const sim = this.#sim;
    const { name, startNs, stopNs } = this.#load;
    if (startNs >= Math.min(stopNs, sim.horizonNs)) return;
    const at = (atNs: number, what: string, act: (reflector: Reflector) => void) => {
      const type = sim.eventType(`load/${name}/${what}`, () => this.#reflectors.forEach(act));
      sim.scheduleAt(atNs, type);
    };
    if (!startsSynced(this.#load)) at(startNs, 'list', (reflector) => reflector.start(false));
    else for (const reflector of this.#reflectors) reflector.start(true);
    if (stopNs < sim.horizonNs) at(stopNs, 'stop', (reflector) => reflector.end());
  }
}

/**
 * An informer on a host that is not simulated. It decodes responses on a dedicated core and
 * discards them.
 */
class DecodingSink implements ReflectorSink {
  readonly #sim: Simulation;
  readonly #byteNs: number;
  readonly #decodedType: number;
  readonly #waiting: (() => void)[] = [];
  #idleAtNs = 0;
  /** Callback for the initial sync; null once it has been called. */
  #onSynced: (() => void) | null;

  constructor({ sim, constants }: ModelContext, name: string, onSynced: () => void) {
    this.#sim = sim;
    this.#byteNs = constants.get('clientGo.decodeByteNs');
    this.#decodedType = sim.eventType(`${name}/decoded`, () => this.#waiting.shift()?.());
    this.#onSynced = onSynced;
  }

  read(bytes: number, body: ResponseBody): void {
    this.#decode(bytes, () => body.read(bytes));
  }

  replace(): void {
    if (this.#onSynced !== null) this.#decode(0, this.#onSynced);
    this.#onSynced = null;
  }

  events(): void {}

  #decode(bytes: number, then: () => void): void {
    this.#idleAtNs = Math.max(this.#idleAtNs, this.#sim.nowNs) + Math.round(bytes * this.#byteNs);
    this.#waiting.push(then);
    this.#sim.scheduleAt(this.#idleAtNs, this.#decodedType);
  }
}
