/** Holds the flow control state of one request. Each request slot reuses one ticket. */
export type TicketState = 'idle' | 'waiting' | 'executing';

export class Ticket {
  /** Slot of the request that owns the ticket. */
  readonly owner: number;
  state: TicketState = 'idle';
  /** Number of concurrent requests that the ticket represents in metrics. */
  requests = 1;
  /** Indexes of the request's priority level and flow schema. */
  level = -1;
  schema = -1;
  /** Seats during execution, seats after it, and how long the latter are held (ns). */
  initialSeats = 1;
  finalSeats = 0;
  additionalNs = 0;
  /** Seats held throughout: the larger of `initialSeats` and `finalSeats`. */
  seats = 1;
  /** Work in seat-nanoseconds, as expected at its arrival. */
  work = 0;
  finalWork = 0;
  arrivalNs = 0;
  arrivalR = 0;
  startNs = 0;
  /** The wait for the level's lock after `startNs`, which the execution time leaves out. */
  lockNs = 0;
  /** Queue index; -1 if the level has no queues. */
  queue = -1;
  /** ID of the current queue wait, used to ignore stale timeouts. */
  wait = 0;

  constructor(owner: number) {
    this.owner = owner;
  }
}
