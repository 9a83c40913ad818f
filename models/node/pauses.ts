/**
 * Models paused kubelets. A paused kubelet keeps its state. Its reports, and pod updates from the
 * API and its runtime, wait until it resumes.
 *
 * Not modelled: pausing its timers. A start that the runtime has begun continues, and its watches
 * are reopened when they end.
 */

import type { ApiCall } from '../../spec/objects/index.ts';
import type { ClientPopulation } from '../client-go/index.ts';

interface Pause {
  /** Faults that hold it: one of its machine, one of its process. */
  holds: number;
  waiting: (() => void)[];
}

export class Pauses {
  readonly #of = new Map<number, Pause>();
  readonly #part: Pauses | null;

  /** `part`: of a part of the kubelets, which stands still with them and also by itself. */
  constructor(part: Pauses | null = null) {
    this.#part = part;
  }

  begin(member: number): void {
    this.#part?.begin(member);
    const pause = this.#of.get(member);
    if (pause === undefined) this.#of.set(member, { holds: 1, waiting: [] });
    else pause.holds++;
  }

  end(member: number): void {
    const pause = this.#of.get(member);
    if (pause === undefined) return;
    if (--pause.holds === 0) {
      this.#of.delete(member);
      for (const step of pause.waiting) step();
    }
    this.#part?.end(member);
  }

  /** The kubelet ended, and with it what waited. */
  clear(member: number): void {
    this.#part?.clear(member);
    const pause = this.#of.get(member);
    if (pause !== undefined) pause.waiting = [];
  }

  has(member: number): boolean {
    return this.#of.size > 0 && this.#of.has(member);
  }

  /** Of a member that stands still; arguments apart, so that callers make no closure. */
  defer<A extends unknown[]>(member: number, step: (...args: A) => void, ...args: A): void {
    this.#of.get(member)?.waiting.push(() => step(...args));
  }

  /** How members make calls with these clients. */
  sender(clients: ClientPopulation): (member: number, call: ApiCall, tag: number) => void {
    const send = (member: number, call: ApiCall, tag: number): void => {
      if (this.has(member)) this.defer(member, send, member, call, tag);
      else clients.call(member, call, tag);
    };
    return send;
  }
}
