/**
 * Holds a job while it moves between cores, the run queue and fluid sharing. Records are reused.
 */
export interface JobRecord {
  process: number;
  /** Work left; 0 = it is done now. */
  leftNs: number;
  /** Time spent in the run queue so far. */
  waitedNs: number;
  /** The used part of the current time slice; less than a full slice. */
  turnNs: number;
  /** Trips through the run queue before it runs, if it has to wait there at all. */
  trips: number;
  /** Trips that it makes even if all jobs are short; a whole number. */
  shortTrips: number;
  /** Order of arrival. */
  order: number;
  doneType: number;
  a: number;
  b: number;
}

export function emptyRecord(): JobRecord {
  return {
    process: 0,
    leftNs: 0,
    waitedNs: 0,
    turnNs: 0,
    trips: 1,
    shortTrips: 1,
    order: 0,
    doneType: 0,
    a: 0,
    b: 0,
  };
}
