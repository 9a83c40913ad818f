/** The safety margin on API server use for scenarios that are not fitted to a real cluster. */

/**
 * A factor on memory, and extra cores, fitted to published clusters.
 * validation/fleet/compare.ts writes them, and validation/fleet/README.md has the evidence.
 */
export const FLEET_MARGIN = { memory: 2.3, cores: 0.12, coresPer1000Nodes: 7.02 };

/** With each cluster left out of the fit in turn: how many were covered, and of how many. */
export const FLEET_COVERAGE = { cpu: [5, 6], memory: [10, 12] };
