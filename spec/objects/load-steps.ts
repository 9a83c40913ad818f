/** Which loads are steps, and when a load runs. */

interface TimedLoad {
  readonly after?: readonly string[];
  readonly startNs: number;
  readonly stopNs: number;
}

/** Whether the load ends by itself, and so has a duration. */
export function isStep(load: { readonly kind: string; readonly everyNs?: number }): boolean {
  if (load.kind === 'kubectl') return load.everyNs === 0;
  return ['create', 'scale', 'rollout', 'delete'].includes(load.kind);
}

/** The name that `after` and the `load` label use. The copies in a grown cluster share it. */
export function stepName(load: { readonly name: string; readonly measuredAs?: string }): string {
  return load.measuredAs ?? load.name;
}

/** Whether the load is certain to run from `fromNs` to `toNs`. */
export function runsThroughout(load: TimedLoad, fromNs: number, toNs: number): boolean {
  return load.after === undefined && load.startNs <= fromNs && load.stopNs >= toNs;
}

/** The load with its `start` and `stop` counted from `originNs`. */
export function shiftedLoad<T extends TimedLoad>(load: T, originNs: number): T {
  if (originNs === 0) return load;
  return { ...load, startNs: load.startNs + originNs, stopNs: load.stopNs + originNs };
}
