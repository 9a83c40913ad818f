/**
 * Models the connection on which a server calls itself. It is an ordinary TLS connection to its own
 * port (kubernetes/apiserver pkg/server/config_selfclient.go). So after a start, its handshake
 * waits behind those of all clients that have dialed already, and can time out. Both ends wait in
 * the same run queue.
 *
 * Source: validation/twin/large/README.md.
 */
import { NS_PER_S, type Simulation } from '../../../engine/core/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import { raiseOmission } from '../../../spec/limits/index.ts';
import type { Handshakes } from '../request/handshakes.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';

/** client-go transport/cache.go: tlsHandshakeTimeout. */
const TLS_TIMEOUT_NS = 10 * NS_PER_S;
/** Each real caller dials. Here those that come within this time share a dial. */
const SHARED_NS = NS_PER_S;
/** A longer handshake shows a storm, whose length is uncertain. */
const STORM_NS = NS_PER_S;

type Caller = (isConnected: boolean) => void;

export class LoopbackConnection {
  isOpen = false;
  readonly #sim: Simulation;
  readonly #metrics: ModelContext['metrics'];
  readonly #tasks: CpuTasks;
  readonly #handshakes: Handshakes;
  readonly #trips: number;
  readonly #clientNs: number;
  readonly #callNs: number;
  /** The callers of each dial that has not timed out, oldest first. */
  #dials: Caller[][] = [];
  #dialedNs = 0;

  /** `tasks` must be cancelled when the process exits. */
  constructor({ sim, metrics, constants }: ModelContext, tasks: CpuTasks, handshakes: Handshakes) {
    this.#sim = sim;
    this.#metrics = metrics;
    this.#tasks = tasks;
    this.#handshakes = handshakes;
    this.#trips = constants.get('apiserver.requestTrips');
    this.#clientNs = constants.get('clientGo.resultNs');
    this.#callNs =
      this.#clientNs + constants.get('apiserver.httpNs') + constants.get('apiserver.responseNs');
  }

  /** Call it when a process starts. */
  reset(isOpen: boolean): void {
    this.isOpen = isOpen;
    this.#dials = [];
  }

  connect(caller: Caller): void {
    const latest = this.#dials.at(-1);
    if (this.isOpen) caller(true);
    else if (latest !== undefined && this.#sim.nowNs - this.#dialedNs < SHARED_NS)
      latest.push(caller);
    else this.#dial([caller]);
  }

  /** Calls `then` after the HTTP part of one call on the open connection. */
  call(then: () => void): void {
    this.#tasks.chain(this.#callNs, this.#trips, then);
  }

  #dial(callers: Caller[]): void {
    this.#dials.push(callers);
    this.#dialedNs = this.#sim.nowNs;
    this.#handshakes.start(1, (isAccepted) => {
      if (!isAccepted) return;
      this.#tasks.chain(this.#clientNs, this.#trips, () => {
        if (this.#dials.includes(callers)) this.#open();
      });
    });
    this.#tasks.after(STORM_NS, () => {
      if (!this.isOpen) raiseOmission(this.#metrics, 'restart-herd');
    });
    this.#tasks.after(TLS_TIMEOUT_NS, () => {
      if (this.#dials[0] !== callers) return;
      this.#dials.shift();
      for (const caller of callers) caller(false);
    });
  }

  /** The first handshake that ends serves all who wait. */
  #open(): void {
    const callers = this.#dials.flat();
    this.reset(true);
    for (const caller of callers) caller(true);
  }
}
