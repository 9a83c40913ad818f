/** Which loads and faults are steps, and when a load runs. */

interface TimedLoad {
  readonly after?: readonly string[];
  readonly startNs: number;
  readonly stopNs: number;
}

/** Whether the load ends by itself, and so has a duration. */
export function isStep(load: { readonly kind: string; readonly everyNs?: number }): boolean {
  if (load.kind === 'kubectl') return load.everyNs === 0;
  return ['create', 'scale', 'rollout', 'patch', 'read', 'delete', 'benchmark'].includes(load.kind);
}

/** The name that `after` and the `load` label use. The copies in a grown cluster share it. */
export function stepName(load: { readonly name: string; readonly measuredAs?: string }): string {
  return load.measuredAs ?? load.name;
}

/** The event at the end of a roll of hosts, or of a fault that an `after` names. */
export const FAULT_ENDED = 'fault ended';

export type OrderedKind = 'load' | 'fault';

/** What a name in `after` means. If a load and a fault share it, each means its own kind. */
export function awaitedKind(
  own: OrderedKind,
  name: string,
  known: Readonly<Record<OrderedKind, { has(name: string): boolean }>>,
): OrderedKind {
  if (known[own].has(name)) return own;
  return own === 'load' ? 'fault' : 'load';
}

interface TimedFault {
  readonly name: string;
  readonly atNs: number;
  readonly everyNs: number;
  readonly action: {
    readonly kind: string;
    readonly target?: string;
    readonly rolling?: boolean;
    readonly strategy?: string;
    readonly restartAfterNs?: number;
  };
}

interface Timetable<F> {
  readonly faults: readonly F[];
  readonly horizonNs: number;
  readonly kubernetes: { readonly load: readonly Parameters<typeof stepName>[0][] } | null;
}

type NamedLoad = Parameters<typeof stepName>[0];

/** The name of a fault's step: its own, or `fault/NAME` if a load has the same name. */
export function faultStepName({ name }: TimedFault, loads: readonly NamedLoad[] = []): string {
  return loads.some((load) => stepName(load) === name) ? `fault/${name}` : name;
}

function faultSteps<F extends TimedFault>(
  { faults, horizonNs, kubernetes }: Timetable<F>,
  isWanted: (fault: F) => boolean,
): Map<string, F> {
  return new Map(
    faults
      .filter((fault) => isWanted(fault) && fault.atNs < horizonNs)
      .map((fault) => [faultStepName(fault, kubernetes?.load), fault]),
  );
}

/** The drain faults that happen once within the run, by step name. */
export function drainSteps<F extends TimedFault>(scenario: Timetable<F>): Map<string, F> {
  return faultSteps(scenario, ({ action, everyNs }) => action.kind === 'drain' && everyNs === 0);
}

/** The fault target for the hosts of all API servers. */
export const ALL_HOSTS = 'control-plane/all';

export function isHostRoll({ kind, target, rolling, strategy }: TimedFault['action']): boolean {
  return (
    kind === 'restart' && (strategy !== undefined || (target === ALL_HOSTS && rolling === true))
  );
}

/** The time until a fault is undone; 0 if it never is. */
export function faultLengthNs({ action, forNs }: TimedFault & { readonly forNs: number }): number {
  return [action.restartAfterNs, forNs].find(Number.isFinite) ?? 0;
}

/** The maintenance procedures that begin within the run, by step name. */
export function maintenanceSteps<F extends TimedFault>(scenario: Timetable<F>): Map<string, F> {
  return faultSteps(scenario, ({ action }) =>
    action.kind === 'defrag'
      ? 'rolling' in action
      : isHostRoll(action) ||
        ['addMember', 'replaceMember', 'restoreSnapshot'].includes(action.kind),
  );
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
