/** Tells a call's trail where the server keeps it waiting, and records who holds the seats. */
import type { Simulation } from '../../../engine/core/index.ts';
import {
  NO_PLACE,
  ProcessTime,
  type WaitProfile,
  type Waits,
} from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { CallTrail } from '../../../spec/objects/index.ts';
import type { Request } from './request.ts';

export class RequestWaits {
  readonly process: number;
  readonly etcd: number;
  readonly audit: number;
  /** A service outside the simulated hosts whose latency is a constant of the model. */
  readonly external: number;
  readonly #cache: number;
  readonly #inCache: ProcessTime;
  readonly #sim: Simulation;

  constructor({ sim, metrics: { waits } }: ModelContext, instance: string) {
    this.#sim = sim;
    this.process = waits.place('process', instance);
    this.etcd = waits.place('etcd');
    this.#inCache = new ProcessTime(waits, instance, 'watch cache', instance);
    this.#cache = waits.place('watch cache', instance);
    this.audit = waits.place('audit-log', instance);
    this.external = waits.place('external');
  }

  enter(request: Request, place: number): void {
    trailOf(request)?.enter(place, this.#sim.nowNs);
  }

  /** Corrects the current place, once it is known that the cache served a read. */
  wasInCache(request: Request): void {
    const trail = trailOf(request);
    if (trail !== null) trail.place = this.#cache;
    this.#inCache.record(request.stepNs, this.#sim.nowNs);
  }
}

/** Notes the place that makes a request fail. */
export function refuse(request: Request, place: number): void {
  const trail = trailOf(request);
  if (trail !== null) trail.refusedBy = place;
}

/** A collection's deletion waits wherever the deletions of its objects do. */
function trailOf(request: Request): CallTrail | null {
  return (request.parent ?? request).source?.trail ?? null;
}

/** A priority level, or one of the two max-in-flight limits. */
export class SeatWaits {
  readonly place: number;
  readonly #holders: WaitProfile;

  constructor(waits: Waits, kind: 'priority-level' | 'max-in-flight', name: string) {
    this.place = waits.place(kind, name);
    this.#holders = waits.profile('seats', { name });
  }

  held({ source }: Request, seats: number, forNs: number): void {
    const client = source?.caller ?? NO_PLACE;
    if (client !== NO_PLACE) this.#holders.recordAt(client, forNs, seats);
  }
}
