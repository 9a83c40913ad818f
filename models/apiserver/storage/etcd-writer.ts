/**
 * Models the goroutine that writes a server's calls to etcd. It yields before it flushes (grpc-go
 * internal/transport/controlbuf.go `loopyWriter.run`), so a server with a run queue sends several
 * calls at once. etcd then wakes once for all of them, and commits more proposals per fsync.
 *
 * Not modelled: the separate connection of each resource.
 *
 * Source: validation/api-server/load-curve.md.
 */
import { NO_EVENT, type Simulation } from '../../../engine/core/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { ReplicaCpu } from './types.ts';

/** A shorter run queue is gone before another call is ready. */
const BACKLOG_MIN = 4;

type Send = (slot: number, generation: number) => void;

export class EtcdWriter {
  readonly #sim: Simulation;
  readonly #cpu: ReplicaCpu;
  readonly #send: Send;
  readonly #flushType: number;
  /** The CPU time of a typical job in the run queue. */
  readonly #jobNs: number;
  readonly #waitNsMax: number;
  readonly #callsMax: number;
  /** The slot and generation of each call that waits for the flush. */
  readonly #calls: number[] = [];
  #flushId = NO_EVENT;

  constructor({ sim, constants }: ModelContext, name: string, cpu: ReplicaCpu, send: Send) {
    this.#sim = sim;
    this.#cpu = cpu;
    this.#send = send;
    this.#flushType = sim.eventType(name, () => this.#flush());
    this.#jobNs = constants.get('apiserver.httpNs');
    this.#waitNsMax = constants.get('machine.goPreemptNs');
    this.#callsMax = constants.get('apiserver.etcdFlushCalls');
  }

  /** Sends a call now or with the next flush. Calls keep their order. */
  write(slot: number, generation: number): void {
    const calls = this.#calls;
    if (calls.length === 0) {
      const backlog = this.#cpu.backlog ?? 0;
      if (backlog < BACKLOG_MIN) {
        this.#send(slot, generation);
        return;
      }
      const waitNs = Math.round(Math.min(backlog * this.#jobNs, this.#waitNsMax));
      this.#flushId = this.#sim.schedule(waitNs, this.#flushType);
    }
    if (calls.push(slot, generation) < 2 * this.#callsMax) return;
    this.#sim.cancel(this.#flushId);
    this.#flush();
  }

  #flush(): void {
    const calls = this.#calls;
    for (let at = 0; at < calls.length; at += 2) this.#send(calls[at], calls[at + 1]);
    calls.length = 0;
  }
}
