/** Compares what is left of the nodes, of ResourceQuotas and of etcd's quota. */
import {
  type KubernetesScenario,
  type ObjectSetScenario,
  podsOfSet,
  type Scenario,
  workerGroups,
} from '../../scenario/index.ts';
import type { StoreForecast } from '../planning/store-forecast.ts';
import type { PointSummary } from '../summary.ts';
import { judgeGrowth, type Tolerance } from './regression.ts';
import type { Verdict } from './thresholds.ts';

const REQUESTS = ['cpu', 'memory', 'pods'] as const;
type Amounts = Record<(typeof REQUESTS)[number], number>;

export type HeadroomChange = { readonly kind: 'headroom'; readonly verdict: Verdict } & (
  | {
      /** `before` and `after` are the shares that the initial pods request. */
      readonly of: keyof Amounts;
      /** The ResourceQuota; '' for the worker nodes. */
      readonly quota: string;
      readonly before: number;
      readonly after: number;
      readonly limit: number;
    }
  | {
      readonly of: 'pending';
      readonly before: number;
      readonly after: number;
      /** The scheduler's most frequent reason. */
      readonly reason: string;
    }
  | {
      /** `before` and `after` are seconds until the database is full; null is never. */
      readonly of: 'etcd';
      readonly before: number | null;
      readonly after: number | null;
      readonly limit: number;
      readonly store: StoreForecast;
    }
);

export interface Simulated {
  readonly scenario: Scenario;
  readonly point: PointSummary;
}

/** Above this share, a rollout's surge or the loss of one node in ten leaves pods Pending. */
const USED_MAX = 0.9;
const LASTS_SECONDS_MIN = 30 * 86_400;

function requested(sets: readonly ObjectSetScenario[], groups: KubernetesScenario['nodeGroups']) {
  const sum: Amounts = { cpu: 0, memory: 0, pods: 0 };
  for (const set of sets) {
    // Jobs queue for room, and then end.
    if (set.template === null || set.kind === 'Job') continue;
    const [pods, { cpuMilli, memoryBytes }] = [podsOfSet(set, groups), set.template.spec.requests];
    sum.cpu += pods * cpuMilli;
    sum.memory += pods * memoryBytes;
    sum.pods += pods;
  }
  return sum;
}

function shares(used: Amounts, all: Amounts): Amounts {
  const [cpu, memory, pods] = REQUESTS.map((name) => used[name] / Math.max(1, all[name]));
  return { cpu, memory, pods };
}

/** By the name of a ResourceQuota, and '' for the nodes, unless an autoscaler adds to them. */
function usedShares({ kubernetes }: Scenario): Map<string, Amounts> {
  const found = new Map<string, Amounts>();
  if (kubernetes === null) return found;
  const { objects, nodeGroups, autoscaler } = kubernetes;
  const workers = workerGroups(nodeGroups);
  const all: Amounts = { cpu: 0, memory: 0, pods: 0 };
  for (const { count, allocatable, kubelet } of workers) {
    all.cpu += count * allocatable.cpuMilli;
    all.memory += count * allocatable.memoryBytes;
    all.pods += count * kubelet.maxPods;
  }
  if (autoscaler === null) found.set('', shares(requested(objects, workers), all));
  for (const { kind, namespace, namespaces, name, hard } of objects) {
    if (kind !== 'ResourceQuota' || namespaces > 1) continue;
    const own = objects.filter((set) => set.namespace === namespace && set.namespaces === 1);
    const limits = { cpu: hard.cpuMilli, memory: hard.memoryBytes, pods: hard.pods };
    found.set(`${namespace}/${name}`, shares(requested(own, nodeGroups), limits));
  }
  return found;
}

/** One change for the nodes and for each quota: that of its fullest resource. */
function shareChanges(earlier: Scenario, now: Scenario, tolerance: Tolerance): HeadroomChange[] {
  const baseline = usedShares(earlier);
  return [...usedShares(now)].map(([quota, used]) => {
    const changes = REQUESTS.map((of) => {
      const [before, after] = [baseline.get(quota)?.[of] ?? 0, used[of]];
      const verdict = after > USED_MAX ? judgeGrowth([[before, after]], tolerance) : 'pass';
      return { kind: 'headroom' as const, verdict, of, quota, before, after, limit: USED_MAX };
    }).sort((a, b) => b.after - a.after);
    return changes.find(({ verdict }) => verdict === 'fail') ?? changes[0];
  });
}

/** The pods that the scheduler has tried and could not place by the end of a run. */
export function pendingPods({ pods }: PointSummary): number {
  return pods?.reasons[0]?.pods ?? 0;
}

function storeChange(earlier: PointSummary, { store }: PointSummary, tolerance: Tolerance) {
  if (store === undefined) return [];
  const [before, after] = [earlier.store, store].map((one) => one?.full?.seconds ?? null);
  // The time may shrink as much as a share may grow.
  const isSooner =
    after !== null &&
    after < LASTS_SECONDS_MIN &&
    judgeGrowth([[after, before ?? Number.MAX_SAFE_INTEGER]], tolerance) === 'fail';
  const verdict: Verdict = isSooner ? 'fail' : 'pass';
  const change = { kind: 'headroom', of: 'etcd', limit: LASTS_SECONDS_MIN } as const;
  return [{ ...change, verdict, before, after, store }];
}

export function headroomChanges(
  earlier: Simulated,
  now: Simulated,
  tolerance: Tolerance,
): HeadroomChange[] {
  const [before, after] = [earlier, now].map(({ point }) => pendingPods(point));
  const verdict = judgeGrowth([[before, after]], tolerance);
  const reason = now.point.pods?.reasons[0]?.reason ?? '';
  return [
    ...shareChanges(earlier.scenario, now.scenario, tolerance),
    { kind: 'headroom', of: 'pending', verdict, before, after, reason },
    ...storeChange(earlier.point, now.point, tolerance),
  ];
}
