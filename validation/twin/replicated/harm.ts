/** Reduces what the clients of either side have felt to the same figures. */
import type { Observation } from '../subject.ts';

export interface LoadHarm {
  readonly name: string;
  readonly failures: number;
  /** Of all calls, also those that failed or have not ended. */
  readonly longestS: number;
}

export interface ClientHarm {
  readonly loads: readonly LoadHarm[];
  readonly leasesLost: number;
  /** Nodes that were marked NotReady at least once. */
  readonly nodesLost: number;
}

export function observationOf({ loads, leasesLost, nodesLost }: ClientHarm): Observation {
  const lost = {
    'failed calls': loads.reduce((sum, { failures }) => sum + failures, 0),
    'lost leases': leasesLost,
    'lost nodes': nodesLost,
  };
  const counts: Record<string, number> = { ...lost };
  const seconds: Record<string, number> = {};
  for (const { name, failures, longestS } of loads) {
    counts[`failed calls of ${name}`] = failures;
    seconds[`longest call of ${name}`] = Number(longestS.toFixed(2));
  }
  const outcomes = Object.entries(lost).map(([name, count]) => [name, count > 0 ? 'some' : 'none']);
  return {
    outcomes: Object.fromEntries(outcomes),
    hangs: { 'longest call': Math.max(0, ...Object.values(seconds)) },
    counts,
    seconds,
    cpuSeconds: {},
  };
}
