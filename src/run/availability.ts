/**
 * Plans the runs that estimate availability over a long period. The period's faults are sampled,
 * and each is simulated from shortly before it until recovery. Overlapping faults share a window.
 * Time between windows has no faults, so it counts as up and is not simulated.
 *
 * Each window is a separate run with a warm-up and a seed derived from its start time. Windows can
 * thus run in any order, and a window that two samples share is the same run.
 */

import { hashSeed } from '../../engine/core/index.ts';
import { drawFaults } from '../../models/faults/index.ts';
import type {
  AvailabilityScenario,
  FaultScenario,
  RandomFaultScenario,
  Scenario,
} from '../../spec/scenario/index.ts';
import type { RunPlan } from './plan.ts';

/** One simulated interval of the period. */
export interface AvailabilityWindow {
  /** Start within the period, in ns. The run's warm-up precedes it. */
  readonly fromNs: number;
  readonly toNs: number;
  /** The faults in this interval, in order. Their times count from the start of the period. */
  readonly faults: readonly FaultScenario[];
  /** When the last fault ends. */
  readonly faultsOverNs: number;
}

/** Growth factor and maximum number of extensions for a window that ends before recovery. */
const LONGER = 4;
export const LONGER_MAX = 3;

/** Returns the ns simulated after the last fault of a window that was extended `times` times. */
function tailNs({ settleNs }: AvailabilityScenario, times: number): number {
  let tail = settleNs;
  for (let i = 0; i < times; i++) tail *= LONGER;
  return tail;
}

/** A change of the inputs, for elasticities. */
export interface Variant {
  /** '' = the unchanged scenario. */
  readonly name: string;
  readonly mtbfBy: number;
  readonly mttrBy: number;
  readonly commonCauseBy: number;
}

const BASE: Variant = { name: '', mtbfBy: 1, mttrBy: 1, commonCauseBy: 1 };

/** Returns the variants for computing elasticities: each input 10 % larger and 10 % smaller. */
export function variantsOf(scenario: Scenario): Variant[] {
  if (scenario.availability?.elasticities !== true) return [BASE];
  const some = (scenario.randomFaults ?? []).some(({ commonCause }) => commonCause > 0);
  return [
    BASE,
    { ...BASE, name: 'mtbf+10%', mtbfBy: 1.1 },
    { ...BASE, name: 'mtbf-10%', mtbfBy: 0.9 },
    { ...BASE, name: 'mttr+10%', mttrBy: 1.1 },
    { ...BASE, name: 'mttr-10%', mttrBy: 0.9 },
    ...(some ? [{ ...BASE, name: 'commonCause+10%', commonCauseBy: 1.1 }] : []),
    ...(some ? [{ ...BASE, name: 'commonCause-10%', commonCauseBy: 0.9 }] : []),
  ];
}

function varied(entry: RandomFaultScenario, variant: Variant): RandomFaultScenario {
  const { mtbf, mttr, commonCause } = entry;
  const times = <T extends RandomFaultScenario['mtbf']>(of: T, by: number) =>
    by === 1 ? of : { kind: 'scaled' as const, by, of };
  return {
    ...entry,
    mtbf: times(mtbf, variant.mtbfBy),
    mttr: mttr === null ? null : times(mttr, variant.mttrBy),
    commonCause: Math.min(1, commonCause * variant.commonCauseBy),
  };
}

/** Returns every fault of the period, both timed and random. */
export function faultsOfPeriod(
  scenario: Scenario,
  periodNs: number,
  runSeed: string,
  variant: Variant = BASE,
): FaultScenario[] {
  const entries = (scenario.randomFaults ?? []).map((entry) => varied(entry, variant));
  const faults = [...timedFaults(scenario, periodNs), ...drawFaults(entries, runSeed, periodNs)];
  return faults.sort((a, b) => a.atNs - b.atNs);
}

/** Expands repeating faults into one fault per occurrence. */
function timedFaults({ faults }: Scenario, periodNs: number): FaultScenario[] {
  const once: FaultScenario[] = [];
  for (const fault of faults) {
    const times = fault.everyNs > 0 ? fault.times : 1;
    for (let i = 0; i < times && fault.atNs + i * fault.everyNs < periodNs; i++) {
      once.push({ ...fault, atNs: fault.atNs + i * fault.everyNs, everyNs: 0, times: 1 });
    }
  }
  return once;
}

/** Returns when a fault ends. A permanent or instantaneous fault ends when it starts. */
export function overNs({ atNs, forNs, action }: FaultScenario): number {
  const restart = action.kind === 'kill' ? action.restartAfterNs : Number.NaN;
  const lasts = restart >= 0 ? restart : forNs;
  return lasts === Number.POSITIVE_INFINITY ? atNs : atNs + lasts;
}

/**
 * Splits a period into windows, merging those that touch. `tails` counts, by the index of a
 * window's last fault, how often that window was found too short.
 */
export function windowsOf(
  faults: readonly FaultScenario[],
  availability: AvailabilityScenario,
  tails: ReadonlyMap<FaultScenario, number> = new Map(),
): AvailabilityWindow[] {
  const { leadNs, periodNs } = availability;
  const windows: AvailabilityWindow[] = [];
  for (const fault of faults) {
    const over = overNs(fault);
    const end = Math.min(periodNs, over + tailNs(availability, tails.get(fault) ?? 0));
    const last = windows[windows.length - 1];
    if (last === undefined || fault.atNs - leadNs > last.toNs) {
      windows.push({
        fromNs: Math.max(0, fault.atNs - leadNs),
        toNs: end,
        faults: [fault],
        faultsOverNs: over,
      });
      continue;
    }
    windows[windows.length - 1] = {
      fromNs: last.fromNs,
      toNs: Math.max(last.toNs, end),
      faults: [...last.faults, fault],
      faultsOverNs: Math.max(last.faultsOverNs, over),
    };
  }
  return windows;
}

/** Builds the run of one window: the warm-up, then the window with its faults. */
export function windowRun(
  scenario: Scenario,
  runSeed: string,
  window: AvailabilityWindow,
  place: { readonly point: number; readonly replication: number },
): RunPlan {
  const shiftNs = scenario.warmupNs - window.fromNs;
  const horizonNs = window.toNs + shiftNs;
  const { availability: _a, randomFaults: _r, ...rest } = scenario;
  return {
    ...place,
    seed: hashSeed(runSeed, window.fromNs),
    queue: 'two-tier',
    verify: false,
    scenario: {
      ...rest,
      horizonNs,
      workload: scenario.workload.map((w) => ({
        ...w,
        stopNs: w.stopNs >= scenario.horizonNs ? horizonNs : w.stopNs,
      })),
      faults: window.faults.map((fault) => ({ ...fault, atNs: fault.atNs + shiftNs })),
      thresholds: [],
    },
  };
}
