/**
 * Models the bandwidth of one direction of a network interface or a link between two hosts. Delays
 * are computed, without a queue.
 *
 * Streams interleave, so a message waits for all that are no larger, and for at most its own size
 * of larger ones, plus what is already in the interface's queue. So a heartbeat does not wait for a
 * whole multi-gigabyte snapshot. The delay that later small messages add to a large one is not
 * modelled.
 */
import { grown } from '../../engine/core/index.ts';
import type { ResourceProbe } from '../../engine/metrics/index.ts';
import { Backlog } from '../machine/index.ts';

export class NetworkLink {
  /** Its place in the wait profiles. */
  readonly place: number;
  private readonly nsPerByte: number;
  private readonly queueNs: number;
  private readonly probe: ResourceProbe | null;
  /** When the link finishes transmitting all accepted messages. */
  private freeNs = 0;
  private busy = false;
  private readonly backlog = new Backlog();
  /** Binary heap of the times at which waiting messages start; the first `waiting` are in use. */
  private starts = new Float64Array(16);
  private waiting = 0;

  constructor(
    bytesPerSecond: number,
    queueBytes: number,
    probe: ResourceProbe | null,
    place: number,
  ) {
    this.place = place;
    this.nsPerByte = 1e9 / bytesPerSecond;
    this.queueNs = queueBytes * this.nsPerByte;
    this.probe = probe;
  }

  /** Accepts a message and returns its queueing delay in fractional ns. */
  accept(bytes: number, nowNs: number): number {
    const ownNs = bytes * this.nsPerByte;
    const backlogNs = Math.max(0, this.freeNs - nowNs);
    const waitNs = this.waitNs(bytes, ownNs, backlogNs);
    if (this.probe !== null) this.measure(this.probe, nowNs, waitNs, ownNs);
    this.freeNs = nowNs + backlogNs + ownNs;
    return waitNs;
  }

  private waitNs(bytes: number, ownNs: number, backlogNs: number): number {
    const { backlog } = this;
    backlog.settle(backlogNs);
    const turnNs = ownNs + this.queueNs;
    const passes = backlogNs > turnNs;
    const waitNs = passes ? Math.min(backlogNs, backlog.ofUpTo(bytes) + turnNs) : backlogNs;
    backlog.add(bytes, ownNs);
    return waitNs;
  }

  /** Time that a message of this size takes on an idle link. */
  serialNs(bytes: number): number {
    return bytes * this.nsPerByte;
  }

  /** Updates the queue and utilization gauges to `nowNs`. */
  settle(nowNs: number): void {
    const { probe } = this;
    if (probe === null) return;
    while (this.waiting > 0 && this.starts[0] <= nowNs) {
      const atNs = this.popStart();
      probe.queue(atNs, this.waiting);
    }
    if (this.busy && this.freeNs <= nowNs) {
      probe.busy(Math.ceil(this.freeNs), 0);
      this.busy = false;
    }
  }

  private measure(probe: ResourceProbe, nowNs: number, waitNs: number, ownNs: number): void {
    this.settle(nowNs);
    probe.arrive();
    probe.service(Math.round(ownNs));
    probe.wait(Math.round(waitNs));
    if (waitNs >= 1) {
      this.pushStart(nowNs + Math.floor(waitNs));
      probe.queue(nowNs, this.waiting);
    }
    if (!this.busy && ownNs > 0) {
      probe.busy(nowNs, 1);
      this.busy = true;
    }
  }

  private pushStart(atNs: number): void {
    if (this.waiting === this.starts.length) {
      this.starts = grown(this.starts, this.waiting * 2);
    }
    let i = this.waiting++;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      if (this.starts[parent] <= atNs) break;
      this.starts[i] = this.starts[parent];
      i = parent;
    }
    this.starts[i] = atNs;
  }

  private popStart(): number {
    const top = this.starts[0];
    const n = --this.waiting;
    const last = this.starts[n];
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= n) break;
      if (child + 1 < n && this.starts[child + 1] < this.starts[child]) child++;
      if (this.starts[child] >= last) break;
      this.starts[i] = this.starts[child];
      i = child;
    }
    this.starts[i] = last;
    return top;
  }
}
