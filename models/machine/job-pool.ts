/** Stores the jobs of a host's processes in typed arrays, with binary heaps that order them. */
import { grown } from '../../engine/core/index.ts';

export class JobPool {
  /** The process's virtual time at which the job finishes or is preempted. */
  virtualEnd = new Float64Array(64);
  /** Virtual time at which the job's time slice ends; Infinity = never. */
  turnEnd = new Float64Array(64);
  /** Work left after the current time slice. For a queued job, all its remaining work. */
  rest = new Float64Array(64);
  /** Order of arrival. */
  order = new Float64Array(64);
  /** When the job was added, minus the time that it had already waited. */
  enteredNs = new Float64Array(64);
  /** The process's total paused time when the job was added. */
  heldAtEntryNs = new Float64Array(64);
  /** Remaining work when the job was added. */
  work = new Float64Array(64);
  /** Further trips through the run queue before the job runs. */
  tripsLeft = new Int32Array(64);
  /** Those that it makes even if all jobs are short. */
  shortTripsLeft = new Int32Array(64);
  doneType = new Int32Array(64);
  a = new Int32Array(64);
  b = new Int32Array(64);
  private readonly free: number[] = [];
  private slots = 0;

  take(): number {
    if (this.free.length > 0) return this.free.pop()!;
    if (this.slots === this.work.length) this.grow();
    return this.slots++;
  }

  give(slot: number): void {
    this.free.push(slot);
  }

  /** Adds a slot to a heap by (virtual end, order). */
  push(heap: number[], slot: number): void {
    let i = heap.length;
    heap.push(slot);
    while (i > 0) {
      const parent = (i - 1) >> 1;
      if (!this.before(slot, heap[parent])) break;
      heap[i] = heap[parent];
      i = parent;
    }
    heap[i] = slot;
  }

  /** Takes the first slot out of a heap that is not empty. */
  pop(heap: number[]): number {
    const top = heap[0];
    const slot = heap.pop()!;
    const n = heap.length;
    if (n === 0) return top;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= n) break;
      if (child + 1 < n && this.before(heap[child + 1], heap[child])) child++;
      if (!this.before(heap[child], slot)) break;
      heap[i] = heap[child];
      i = child;
    }
    heap[i] = slot;
    return top;
  }

  private before(s: number, t: number): boolean {
    const byEnd = this.virtualEnd[s] - this.virtualEnd[t];
    return byEnd !== 0 ? byEnd < 0 : this.order[s] < this.order[t];
  }

  private grow(): void {
    this.virtualEnd = grown(this.virtualEnd);
    this.turnEnd = grown(this.turnEnd);
    this.rest = grown(this.rest);
    this.order = grown(this.order);
    this.enteredNs = grown(this.enteredNs);
    this.heldAtEntryNs = grown(this.heldAtEntryNs);
    this.work = grown(this.work);
    this.tripsLeft = grown(this.tripsLeft);
    this.shortTripsLeft = grown(this.shortTripsLeft);
    this.doneType = grown(this.doneType);
    this.a = grown(this.a);
    this.b = grown(this.b);
  }
}
