/** Resolves `etcd.compactionAt`. A real cluster compacts every few minutes, so a short run must. */
import {
  compactsPeriodically,
  hasCompaction,
  type Scenario,
} from '../../../spec/scenario/index.ts';
import { isOpenEnded } from '../derived/open-ended.ts';
import { NEVER } from '../fields/etcd.ts';

function lacksCompaction(scenario: Scenario): boolean {
  // A benchmark lasts as long as the real one, and so meets the same periodic compactions.
  if (isOpenEnded(scenario)) return false;
  // Each window stands for a long time, and one compaction in each would count far too often.
  if (scenario.availability !== undefined) return false;
  return compactsPeriodically(scenario) && !hasCompaction(scenario);
}

/** The reader gives Infinity for `auto`. The run lasts at least `leastNs`. */
export function withCompaction(
  scenario: Scenario,
  written: number | undefined,
  leastNs: number,
): Scenario {
  const at = written ?? (lacksCompaction(scenario) ? Infinity : NEVER);
  if (at === NEVER) return scenario;
  // The rate of a closed loop is known only after it has run.
  const autoNs = scenario.warmupNs || Math.round(leastNs / 10);
  return { ...scenario, etcd: { ...scenario.etcd, compactionAtNs: at === Infinity ? autoNs : at } };
}

export function withoutCompaction(scenario: Scenario): Scenario {
  const { compactionAtNs: _, ...etcd } = scenario.etcd;
  return { ...scenario, etcd };
}
