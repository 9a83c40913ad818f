/**
 * Turns what any release stored into today's types. No code outside this directory knows of earlier
 * releases. When a stored type gains a member, give it its value for stored data here.
 */

import type { CounterResult, MetricsResult, WaitsResult } from '../../../engine/metrics/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { ConditionEffect, ConditionResult } from '../../analyze/causes/conditions.ts';
import type { Diagnosis } from '../../analyze/causes/diagnosis.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import { formatSeconds } from '../../output/format.ts';
import type { RunPart, RunResult } from '../../run/result.ts';
import type { ParseOptions } from '../../scenario/experiments/parse-options.ts';
import type { ShardFile } from '../shards.ts';
import type { StoredAnswer } from '../stored-answer.ts';
import { WaitReasons } from './wait-reasons.ts';

/** A type as it was before it had these members. */
type Before<T, Added extends keyof T> = Omit<T, Added> & Partial<Pick<T, Added>>;

type StoredMetrics = Before<MetricsResult, 'intervals' | 'work' | 'waits'>;
type StoredResult = Before<Omit<RunResult, 'metrics'>, 'health' | 'demand' | 'unrecorded'> & {
  readonly metrics: StoredMetrics;
};

/** Shards up to 0.9.0 have no `defaults`, and ran with revision 1. */
export const DEFAULTS_REVISION = 2;

/**
 * How to parse the scenario of a manifest. Up to 0.9.0 it leaves out fields whose default has
 * changed since. Later releases print them all, so the former defaults never apply to theirs.
 */
export const MANIFEST_SCENARIO = {
  hasRun: true,
  hasFormerDefaults: true,
} satisfies Partial<ParseOptions>;

export function migrateShard(file: Before<ShardFile, 'defaults'>): ShardFile {
  return { defaults: 1, ...file };
}

const DISK_OPERATIONS = 'wavetank_disk_operations_total';

/** Before this counter existed, only the syncs of a disk were counted. */
function diskOperations({ counters, resources, segments }: StoredMetrics): CounterResult[] {
  if (counters.some(({ name }) => name === DISK_OPERATIONS)) return [];
  const measuredNs = segments.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
  return resources
    .filter(({ kind }) => kind === 'disk')
    .map(({ name, arrivals }) => ({
      name: DISK_OPERATIONS,
      labels: { disk: name },
      help: 'Syncs of a disk.',
      perSegment: segments.map(({ fromNs, toNs }) => (arrivals * (toNs - fromNs)) / measuredNs),
    }));
}

const NO_WAITS: WaitsResult = { periods: [], places: [], profiles: [], stops: [], impaired: [] };

function migrateMetrics(metrics: StoredMetrics): MetricsResult {
  const { intervals = {}, work = [], waits } = metrics;
  return {
    ...metrics,
    counters: [...metrics.counters, ...diskOperations(metrics)],
    intervals,
    work: work.map(({ backlogs = [], ...account }) => ({ ...account, backlogs })),
    waits: { ...NO_WAITS, ...waits },
  };
}

/** 0.2.0 added `work` and `demand`, 0.3.0 `health` and `waits`, and 0.7.0 the reasons of waits. */
export function migrateRun(stored: StoredResult, scenario: Scenario): RunResult {
  const { health, demand = [], metrics, benchmark, canaries } = stored;
  const parts: Record<RunPart, unknown> = { health, work: metrics.work, waits: metrics.waits };
  const run: RunResult = {
    unrecorded: (Object.keys(parts) as RunPart[]).filter((part) => parts[part] === undefined),
    ...stored,
    metrics: migrateMetrics(metrics),
    health: health ?? [],
    demand,
    outages: stored.outages.map(({ etcdElections = Number.NaN, ...outage }) => ({
      ...outage,
      etcdElections,
    })),
    ...(benchmark && { benchmark: { ...benchmark, checks: benchmark.checks ?? [] } }),
    ...(canaries && {
      canaries: {
        ...canaries,
        clients: canaries.clients.map(({ earlyNs = [], lateNs = [], ...client }) => ({
          ...client,
          earlyNs,
          lateNs,
        })),
      },
    }),
  };
  if (metrics.waits === undefined || metrics.waits.impaired !== undefined) return run;
  return { ...run, metrics: { ...run.metrics, waits: new WaitReasons(run, scenario).result() } };
}

/** The rerun of 0.7.0 and 0.8.0 on a disk with the stalls and the limits of a production disk. */
interface ProductionDisks extends Omit<ConditionEffect, 'state'> {
  /** False if only stalls were added. */
  readonly hasLimits: boolean;
  /** The longest stall of an hour, if it outlasts the election timeout. */
  readonly stallSeconds?: number;
  readonly isUnfinished?: true;
}

function diskCondition({
  hasLimits,
  stallSeconds,
  isUnfinished,
  ...effect
}: ProductionDisks): ConditionResult {
  const fails =
    effect.health.length > 0 || effect.thresholds.some(({ verdict }) => isMiss(verdict));
  const stall = stallSeconds
    ? `An fsync of ${formatSeconds(stallSeconds)} can start an election once an hour`
    : '';
  const limits = hasLimits ? ', and set etcd.disk.iops and bandwidth' : '';
  return {
    ...effect,
    state: isUnfinished ? 'unfinished' : fails ? 'fails' : 'is slower',
    label: 'Disks',
    when: `with a production disk's stalls${hasLimits ? " and gp3's limits" : ''}`,
    set: [],
    caution: stall ? `${stall} on real disks.` : 'Real disks may do worse.',
    hint: `To know, give \`wavetank calibrate\` the fsync histogram of a day from etcd's /metrics${limits}.`,
  };
}

function migrateDiagnosis({
  onProductionDisks,
  ...diagnosis
}: Diagnosis & { readonly onProductionDisks?: ProductionDisks }): Diagnosis {
  if (onProductionDisks === undefined) return diagnosis;
  const conditions = [...(diagnosis.conditions ?? []), diskCondition(onProductionDisks)];
  return { ...diagnosis, conditions };
}

/** Up to 0.7.0, `leaders` had a sentence for each placement of the etcd leader. */
export function migrateAnswer(
  stored: Before<StoredAnswer, 'assessed'> & {
    readonly remarks: { readonly leaders?: readonly string[] };
  },
): StoredAnswer {
  const { leaders = [], ...remarks } = stored.remarks;
  return {
    tried: stored.tried.map((one) => ({ ...one, diagnosis: migrateDiagnosis(one.diagnosis) })),
    assessed: stored.assessed ?? [],
    remarks: { ...remarks, conclusion: [remarks.conclusion, ...leaders].filter(Boolean).join(' ') },
  };
}
