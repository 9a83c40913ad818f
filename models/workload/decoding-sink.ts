/**
 * An informer on a machine that is not simulated: it has a core to itself, on which it decodes
 * what it is sent, and does nothing with what it learns.
 */
import type { Simulation } from '../../src/core/index.ts';
import type { ModelContext } from '../../src/resource/index.ts';
import type { ReflectorSink, ResponseBody } from '../client-go/index.ts';

export class DecodingSink implements ReflectorSink {
  readonly #sim: Simulation;
  readonly #byteNs: number;
  readonly #decodedType: number;
  readonly #waiting: (() => void)[] = [];
  #idleAtNs = 0;
  /** Null once it has been called. */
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
