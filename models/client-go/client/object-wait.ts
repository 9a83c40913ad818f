/** Lists and watches one object until a condition holds, as kubectl does while it waits. */
import type { Simulation, Waitable } from '../../../engine/core/index.ts';
import type { KubeObject, WaitCondition, WatchEvent } from '../../../spec/objects/index.ts';
import type { ReflectorSink } from '../types.ts';

export class ObjectWait implements ReflectorSink, Waitable {
  isMet = false;
  readonly #sim: Simulation;
  readonly #condition: WaitCondition;
  readonly #untilNs: number;
  /** Resumes the waiting process before its timeout; null if none waits. */
  #wake: (() => void) | null = null;

  constructor(sim: Simulation, condition: WaitCondition, untilNs: number) {
    this.#sim = sim;
    this.#condition = condition;
    this.#untilNs = untilNs;
  }

  wait(sim: Simulation, wakeType: number, a: number, b: number): void {
    const isLimited = this.#untilNs <= sim.horizonNs;
    const timeout = isLimited
      ? sim.scheduleAt(Math.max(sim.nowNs, this.#untilNs), wakeType, a, b)
      : null;
    this.#wake = () => {
      if (timeout !== null) sim.cancel(timeout);
      sim.schedule(0, wakeType, a, b);
    };
  }

  replace(items: readonly KubeObject[]): void {
    this.#see(items[0] ?? null);
  }

  events(events: readonly WatchEvent[]): void {
    for (const { type, object } of events) this.#see(type === 'DELETED' ? null : object);
  }

  #see(object: KubeObject | null): void {
    if (this.isMet || this.#sim.nowNs >= this.#untilNs || !this.#condition(object)) return;
    this.isMet = true;
    this.#wake?.();
  }
}
