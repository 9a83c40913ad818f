/** Reduces a real or a simulated run of a large cluster to the same named figures. */
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { Observation } from '../subject.ts';

export const PROGRAMS = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler'];

/** Pairs of a time in seconds and a value, in order. */
export type Series = readonly (readonly [number, number])[];

/** Counts are from the end of the warm-up. */
export interface Trace {
  /** Open watches. */
  readonly watches: Series;
  /** Pods that their kubelets have reported ready since the previous time. */
  readonly podsStarted: Series;
  /** When the killed API server was ready again, or Infinity. */
  readonly readyS: number;
  /** Responses to kubelets and kube-proxies with this code, or with any. */
  responses(code: number | null): number;
  /** A quantile of the latency of the nodes' Lease renewals, until `quietUntilNs`. */
  leaseSeconds(rank: number): number;
  readonly handshakes: number;
  /** Watchers that the watch cache has terminated. */
  readonly terminated: number;
  /** Events that are stored at the end, in the namespaces of `create` loads. */
  readonly events: number;
  /** By program, at `cpuSpeed: 1`. */
  readonly cpuSeconds: Readonly<Record<string, number>>;
  /** Resident memory of each program's largest replica. */
  readonly peakBytes: Readonly<Record<string, number>>;
  /** Exits of API servers that no fault caused. */
  readonly serverExits: number;
  readonly leasesLost: number;
  readonly nodesLost: number;
  readonly elections: number;
}

export const EXITS = 'exits of API servers';
export const READY = 'until the API server is ready';
export const WATCHES_BACK = 'until 90 % of the lost watches are back';

/** Steady latencies are compared if nothing happens for this long. */
const QUIET_NS_MIN = 15e9;

/** The time of the first fault or burst. */
export function quietUntilNs({ faults, kubernetes, horizonNs }: Scenario): number {
  const bursts = kubernetes!.load.filter(({ kind }) => kind === 'create');
  return Math.min(
    horizonNs,
    ...faults.map(({ atNs }) => atNs),
    ...bursts.map((one) => one.startNs),
  );
}

/** Returns when this share of the watches that a fault has ended are open again for good. */
function watchesBackS(watches: Series, faultS: number, share: number): number {
  const before = watches.filter(([atS]) => atS <= faultS).at(-1)?.[1] ?? 0;
  const after = watches.filter(([atS]) => atS > faultS);
  const lowest = Math.min(...after.map(([, count]) => count));
  const wanted = lowest + share * (before - lowest);
  const lastBelow = after.map(([, count]) => count < wanted).lastIndexOf(true);
  return after[lastBelow + 1]?.[0] ?? Infinity;
}

function reachedS(increments: Series, total: number): number {
  let sum = 0;
  for (const [atS, count] of increments) {
    sum += count;
    if (sum >= total) return atS;
  }
  return Infinity;
}

const someOrNone = (count: number): string => (count > 0 ? 'some' : 'none');

export function observationOf(scenario: Scenario, trace: Trace): Observation {
  const outcomes: Record<string, string> = {
    [EXITS]: someOrNone(trace.serverExits),
    'lost leases': someOrNone(trace.leasesLost),
    'lost nodes': someOrNone(trace.nodesLost),
    'etcd elections': someOrNone(trace.elections),
    '401 to nodes': someOrNone(trace.responses(401)),
  };
  const seconds: Record<string, number> = {};
  /** What has not happened by the horizon counts with the time until then. */
  const addTime = (name: string, fromNs: number, atS: number): void => {
    const endS = Math.min(atS, scenario.horizonNs / 1e9);
    seconds[name] = Number((endS - fromNs / 1e9).toFixed(1));
  };
  const amounts: Record<string, number> = {
    'responses to nodes': trace.responses(null),
    'TLS handshakes': trace.handshakes,
    'terminated watchers': trace.terminated,
  };
  for (const code of [401, 403, 429]) amounts[`${code} to nodes`] = trace.responses(code);
  for (const name of PROGRAMS) {
    amounts[`CPU of ${name}, ms`] = 1e3 * trace.cpuSeconds[name];
    amounts[`memory of ${name}, MB`] = trace.peakBytes[name] / 1e6;
  }

  const crash = scenario.faults.find(({ action }) => action.kind === 'kill');
  if (crash !== undefined) {
    const backS = (share: number): number => watchesBackS(trace.watches, crash.atNs / 1e9, share);
    addTime(READY, crash.atNs, trace.readyS);
    addTime('until 50 % of the lost watches are back', crash.atNs, backS(0.5));
    addTime(WATCHES_BACK, crash.atNs, backS(0.9));
    outcomes['API server ready again'] = trace.readyS < Infinity ? 'yes' : 'no';
  }
  if (quietUntilNs(scenario) - scenario.warmupNs >= QUIET_NS_MIN) {
    amounts['Lease renewal p50, us'] = 1e6 * trace.leaseSeconds(0.5);
    amounts['Lease renewal p99, us'] = 1e6 * trace.leaseSeconds(0.99);
  }

  const burst = scenario.kubernetes!.load.find((load) => load.kind === 'create');
  if (burst !== undefined) {
    const pods = burst.set.copies * burst.set.replicas;
    const startedS = (share: number): number => reachedS(trace.podsStarted, share * pods);
    for (const percent of [50, 90])
      addTime(`until ${percent} % of the pods are ready`, burst.startNs, startedS(percent / 100));
    outcomes['90 % of the pods ready'] = startedS(0.9) < Infinity ? 'yes' : 'no';
    outcomes['stored Events'] = someOrNone(trace.events);
  }
  for (const name of Object.keys(amounts)) amounts[name] = Math.round(amounts[name]);
  return { outcomes, counts: {}, seconds, amounts, cpuSeconds: {} };
}
