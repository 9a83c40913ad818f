/**
 * Stores the time series during a run. About nine in ten columns of a cluster do not change from
 * one row to the next, so a column stores only its changes.
 */

/** The run's progress when a metric is registered, so that it can backfill earlier segments. */
export interface TickContext {
  readonly nowNs: number;
  /** Segments already closed. */
  readonly segmentsClosed: number;
}

export class Column {
  /** Flat pairs of a row index and the value that applies from that row on. */
  readonly #changes: number[];
  #value = Number.NaN;

  /** `past` is the value of all rows before the first call to `set`. */
  constructor(past: number) {
    this.#changes = [0, past];
    this.#value = past;
  }

  /** Sets the value from this row on. Rows must be set in ascending order. */
  set(row: number, value: number): void {
    if (Object.is(value, this.#value)) return;
    this.#value = value;
    this.#changes.push(row, value);
  }

  /** Expands the column to one value per row, for the first `rows` rows. */
  values(rows: number): Float64Array {
    const changes = this.#changes;
    const values = new Float64Array(rows);
    for (let i = 0; i < changes.length; i += 2) {
      values.fill(changes[i + 1], changes[i], i + 2 < changes.length ? changes[i + 2] : rows);
    }
    return values;
  }
}
