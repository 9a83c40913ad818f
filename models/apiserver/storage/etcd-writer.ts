/**
 * Models the goroutine that writes a server's calls to etcd. It yields before it flushes (grpc-go
 * internal/transport/controlbuf.go `loopyWriter.run`), so a server with a run queue sends several
 * calls at once. etcd then wakes once for all of them, and commits more proposals per fsync.
 *
 * Not modelled: the separate connection of each resource.
 *
 * Source: validation/api-server/load-curve.md.
 */
import type { Simulation } from '../../../engine/core/index.ts';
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
  #flushAtNs = -1;

  constructor({ sim, constants }: ModelContext, name: string, cpu: ReplicaCpu, send: Send) {
    this.#sim = sim;
    this.#cpu = cpu;
    this.#send = send;
    this.#flushType = sim.eventType(name, send);
    this.#jobNs = constants.get('apiserver.httpNs');
    this.#waitNsMax = constants.get('apiserver.etcdFlushWaitNs');
  }

  /** Sends a call now or with the next flush. Calls keep their order. */
  write(slot: number, generation: number): void {
    const { nowNs } = this.#sim;
    if (nowNs > this.#flushAtNs) {
      const backlog = this.#cpu.backlog ?? 0;
      if (backlog < BACKLOG_MIN) {
        this.#send(slot, generation);
        return;
      }
      this.#flushAtNs = nowNs + Math.round(Math.min(backlog * this.#jobNs, this.#waitNsMax));
    }
    this.#sim.scheduleAt(this.#flushAtNs, this.#flushType, slot, generation);
  }
}
