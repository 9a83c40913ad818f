/** Queues one process's jobs that wait for a core, in arrival order. */
import { emptyRecord, type JobRecord } from './job-record.ts';

export class RunQueue {
  length = 0;
  /** The process that owns the queued jobs. Valid only while the queue is not empty. */
  process = -1;
  /** Total work of the queued jobs. */
  leftNs = 0;
  /** Ring buffer of reusable records. */
  private records: JobRecord[] = Array.from({ length: 16 }, emptyRecord);
  private head = 0;

  push(job: JobRecord, nowNs: number): void {
    if (this.length === this.records.length) this.grow();
    const record = this.records[(this.head + this.length) & (this.records.length - 1)];
    this.length++;
    this.process = job.process;
    this.leftNs += job.leftNs;
    record.process = job.process;
    record.leftNs = job.leftNs;
    // `take` adds the dequeue time, which turns this into the total wait.
    record.waitedNs = job.waitedNs - nowNs;
    record.shortTrips = job.shortTrips;
    record.order = job.order;
    record.doneType = job.doneType;
    record.a = job.a;
    record.b = job.b;
  }

  /** Moves the jobs at the front that have another trip to make to the back. */
  rotate(): void {
    const { records } = this;
    const mask = records.length - 1;
    while (records[this.head].shortTrips > 1) {
      const record = records[this.head];
      const tail = (this.head + this.length) & mask;
      record.shortTrips--;
      records[this.head] = records[tail];
      records[tail] = record;
      this.head = (this.head + 1) & mask;
    }
  }

  /** Dequeues the oldest job, with a new time slice. The record is valid until the next `push`. */
  take(nowNs: number): JobRecord {
    const record = this.records[this.head];
    this.head = (this.head + 1) & (this.records.length - 1);
    this.length--;
    this.leftNs -= record.leftNs;
    record.waitedNs += nowNs;
    return record;
  }

  private grow(): void {
    const { records, head } = this;
    this.records = [...records.slice(head), ...records.slice(0, head)];
    for (let i = this.length; i > 0; i--) this.records.push(emptyRecord());
    this.head = 0;
  }
}
