/** The size of the largest cluster that a run builds. */

export const NODES_IN_ALL_MAX = 2_000_000;
export const PODS_IN_ALL_MAX = 10_000_000;
export const OBJECTS_IN_ALL_MAX = 20_000_000;
