/**
 * Stores the time series during a run. About nine in ten columns of a cluster do not change from
 * one row to the next, so a column stores only its changes.
 */

/** Where the registry stands when a metric is registered: one that comes late fills in its past. */
export interface TickContext {
  readonly nowNs: number;
  /** Segments already closed. */
  readonly segmentsClosed: number;
}

export class Column {
  /** A row, and the value that holds from there on; and so forth. */
  readonly #changes: number[];
  #value = Number.NaN;

  /** `past`: of the rows before the first that is set. */
  constructor(past: number) {
    this.#changes = [0, past];
    this.#value = past;
  }

  /** Of this row and those after it; rows come in their order. */
  set(row: number, value: number): void {
    if (Object.is(value, this.#value)) return;
    this.#value = value;
    this.#changes.push(row, value);
  }

  /** A value for each of the first `rows`. */
  values(rows: number): Float64Array {
    const changes = this.#changes;
    const values = new Float64Array(rows);
    for (let i = 0; i < changes.length; i += 2) {
      values.fill(changes[i + 1], changes[i], i + 2 < changes.length ? changes[i + 2] : rows);
    }
    return values;
  }
}
