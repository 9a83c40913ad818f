/**
 * Holds a job while it moves between cores, the run queue and fluid sharing. Records are reused.
 */
export interface JobRecord {
  process: number;
  /** Work left; 0 = it is done now. */
  leftNs: number;
  /** Time that it has stood in the run queue so far. */
  waitedNs: number;
  /** What it has had of its present turn, shorter than a turn. */
  turnNs: number;
  /** Order of arrival. */
  order: number;
  doneType: number;
  a: number;
  b: number;
}

export function emptyRecord(): JobRecord {
  return { process: 0, leftNs: 0, waitedNs: 0, turnNs: 0, order: 0, doneType: 0, a: 0, b: 0 };
}
