/**
 * Limits metric cardinality. The first groups or apps, and those that a threshold selects, get
 * their own series. The others share one. Without this, an imported cluster with 3,000 apps writes
 * 700 MB of `timeseries.csv`.
 */
import { parseSelector, type Selector } from './selector.ts';

const FIRST_MAX = 30;
/** Label value of the shared series for everything beyond the cardinality limit. */
export const OTHERS = '(others)';

/** A threshold's metric selector, and the labels whose values it checks separately. */
export interface JudgedMetric {
  readonly metric: string;
  readonly each?: readonly string[];
}

export class CardinalityLimit {
  readonly #label: string;
  readonly #selectors: readonly Selector[];
  #asked = 0;

  /** Limits the number of values of `label` in the metrics whose names begin with `prefix`. */
  constructor(prefix: string, label: string, thresholds: readonly JudgedMetric[]) {
    this.#label = label;
    this.#selectors = thresholds.flatMap(({ metric, each = [] }) => {
      if (!metric.includes(prefix)) return [];
      const selector = parseSelector(metric);
      return selector.matchers.length > 0 || each.includes(label) ? [selector] : [];
    });
  }

  /** Whether the next group or app, which has these label values, gets its own series. */
  admits(values: readonly string[]): boolean {
    if (this.#asked++ < FIRST_MAX) return true;
    return this.#selectors.some(({ name, matches }) =>
      values.some((value) => matches({ name, labels: { [this.#label]: value } })),
    );
  }
}
