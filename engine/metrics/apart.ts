/**
 * Limits metric cardinality. The first groups or apps, and those that a threshold selects, get
 * their own series. The others share one. Without this, an imported cluster with 3,000 apps writes
 * 700 MB of `timeseries.csv`.
 */
import { parseSelector, type Selector } from './selector.ts';

const FIRST_MAX = 30;
/** Stands for the names of those that are measured together. */
export const OTHERS = '(others)';

/** What a threshold judges: a selector as text, and labels of which each value is judged. */
export interface Judged {
  readonly metric: string;
  readonly each?: readonly string[];
}

export class Apart {
  readonly #label: string;
  readonly #selectors: readonly Selector[];
  #asked = 0;

  /** Of the metrics whose names begin with `prefix`; `label` tells the things from each other. */
  constructor(prefix: string, label: string, thresholds: readonly Judged[]) {
    this.#label = label;
    this.#selectors = thresholds.flatMap(({ metric, each = [] }) => {
      if (!metric.includes(prefix)) return [];
      const selector = parseSelector(metric);
      return selector.matchers.length > 0 || each.includes(label) ? [selector] : [];
    });
  }

  /** Whether the next thing, whose metrics have these values of the label, is measured apart. */
  admits(values: readonly string[]): boolean {
    if (this.#asked++ < FIRST_MAX) return true;
    return this.#selectors.some(({ name, matches }) =>
      values.some((value) => matches({ name, labels: { [this.#label]: value } })),
    );
  }
}
