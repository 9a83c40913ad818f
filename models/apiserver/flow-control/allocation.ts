/**
 * Divides the server's seats among priority levels (kubernetes/apiserver pkg/util/flowcontrol
 * conc_alloc.go, `computeConcurrencyAllocation`).
 *
 * Every level gets the same proportion of its target, unless its lower or upper bound applies. The
 * sum of the allocations is an increasing, piecewise linear function of that proportion. So a scan
 * of the bounds in ascending order finds the proportion that uses all seats.
 */
export interface AllocationClass {
  /** Seats, >= 0. */
  readonly lowerBound: number;
  /** Maximum seats; at least `lowerBound`. */
  readonly upperBound: number;
  /** Seats that the priority level wants; at least `lowerBound`. */
  readonly target: number;
}

/** Replaces a target of 0, so that the allocation can still grow proportionally. */
const TARGET_MIN = 0.001;
const EPSILON = 1e-7;

/**
 * Seats of each class, not rounded; null where the bounds cannot add up to `sum`.
 */
export function allocateSeats(sum: number, classes: readonly AllocationClass[]): number[] | null {
  let low = 0;
  let high = 0;
  for (const c of classes) {
    if (c.lowerBound < 0 || c.target < c.lowerBound || c.upperBound < c.lowerBound) return null;
    low += c.lowerBound;
    high += c.upperBound;
  }
  if (low - sum > EPSILON || sum - high > EPSILON) return null;
  if (low - sum > -EPSILON) return classes.map((c) => c.lowerBound);
  if (sum - high > -EPSILON) return classes.map((c) => c.upperBound);
  const proportion = fairProportion(sum, low, classes);
  return classes.map((c) => {
    const fair = proportion * Math.max(c.target, TARGET_MIN);
    return Math.max(c.lowerBound, Math.min(c.upperBound, fair));
  });
}

/** Returns the factor on all targets that allocates `sum` seats. `low` sums the lower bounds. */
function fairProportion(sum: number, low: number, classes: readonly AllocationClass[]): number {
  const bounds: { readonly at: number; readonly slope: number }[] = [];
  for (const c of classes) {
    const target = Math.max(c.target, TARGET_MIN);
    bounds.push({ at: c.lowerBound / target, slope: target });
    if (c.upperBound < Infinity) bounds.push({ at: c.upperBound / target, slope: -target });
  }
  bounds.sort((a, b) => a.at - b.at);
  let proportion = bounds[0].at;
  let reached = low;
  let slope = 0;
  for (const bound of bounds) {
    const gain = slope * (bound.at - proportion);
    if (reached + gain >= sum) break;
    reached += gain;
    proportion = bound.at;
    slope += bound.slope;
  }
  return slope > 0 ? proportion + (sum - reached) / slope : proportion;
}

/** A priority level's input to seat reallocation. All numbers are seats. */
export interface LevelNeeds {
  readonly exempt: boolean;
  readonly nominal: number;
  readonly min: number;
  readonly max: number;
  /** Largest demand of the last period. */
  readonly highWatermark: number;
  readonly smoothed: number;
}

/**
 * Returns each level's seat limit, or null to keep the current ones (apf_controller.go
 * `updateBorrowingLocked`). Exempt levels get their demand. If the rest does not exceed the other
 * levels' lower bounds, they share that rest. Otherwise they share all seats, including those of
 * exempt levels, as in `computeConcurrencyAllocation(nominalCLSum, items)`.
 */
export function limitsOf(levels: readonly LevelNeeds[]): number[] | null {
  let sum = 0;
  let exemptSum = 0;
  let minSum = 0;
  let lowerSum = 0;
  const lower = levels.map((level) => {
    const used = level.exempt ? level.highWatermark : Math.min(level.nominal, level.highWatermark);
    const lowerBound = Math.max(level.min, used);
    sum += level.nominal;
    if (level.exempt) exemptSum += lowerBound;
    else {
      minSum += level.min;
      lowerSum += lowerBound;
    }
    return lowerBound;
  });
  const left = sum - exemptSum;
  if (left <= lowerSum) {
    const part = left <= minSum ? 0 : (left - minSum) / (lowerSum - minSum);
    return levels.map((level, i) =>
      level.exempt ? lower[i] : level.min + Math.round((lower[i] - level.min) * part),
    );
  }
  const classes: AllocationClass[] = [];
  levels.forEach(({ exempt, max, smoothed }, i) => {
    if (exempt) return;
    const target = Math.max(lower[i], smoothed);
    classes.push({ lowerBound: lower[i], upperBound: max, target });
  });
  const seats = allocateSeats(sum, classes);
  if (seats === null) return null;
  let next = 0;
  return levels.map((level, i) => (level.exempt ? lower[i] : Math.round(seats[next++])));
}
