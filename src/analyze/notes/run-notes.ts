/** Finds what makes the results of a run less reliable, each with a suggested action. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { DiskScenario, Scenario, WorkloadScenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import { hasAssumedStalls } from '../../scenario/hardware/assumed-stall.ts';
import { WITHOUT_STALLS } from '../../scenario/reader/profile.ts';
import { latencyBasisOf } from '../../scenario/resolve/latency-basis.ts';
import type { DiskProfile } from '../../scenario/schema/value-types.ts';
import type { PointSummary } from '../causes/diagnosis.ts';
import { exceededLimits } from '../cluster/supported-limits.ts';
import { unsettledSeries } from '../runs/warm-up.ts';
import { UTILIZATION_HIGH } from '../verdicts/headroom.ts';
import { MISSING_PODS_MAX } from '../verdicts/point-verdict.ts';
import { compactionFindings } from './compaction-note.ts';
import { designFindings } from './design-notes.ts';
import { fanOutFindings } from './fan-out-note.ts';
import { guidanceFindings } from './guidance-note.ts';
import { lostDataFindings, maintenanceFindings } from './maintenance-notes.ts';
import type { Finding } from './note.ts';
import { pathFindings } from './path-notes.ts';
import { patientClients } from './patient-clients.ts';

/**
 * Mean number of waiting jobs. A disk under group commit is always busy, yet nothing queues for it:
 * the next batch grows instead, so it is not saturated.
 */
export const QUEUE_MEAN_MIN = 0.5;
const FSYNC_METRIC = 'etcd_disk_wal_fsync_duration_seconds';
/** Counts fsyncs that would have queued on a disk whose profile already includes queueing. */
const CONTENDED_METRIC = 'wavetank_disk_beyond_observed_total';

export function runFindings(
  summary: PointSummary,
  scenario: Scenario,
  runs: readonly RunResult[],
  profiles: readonly DiskProfile[],
): Finding[] {
  return [
    ...interrupted(summary),
    ...breakdowns(summary, scenario, runs),
    ...overload(summary),
    ...patientClients(summary, scenario),
    ...missingPods(summary),
    ...utilization(summary),
    ...fanOutFindings(summary, scenario),
    ...pathFindings(summary.point, scenario, runs),
    ...omission(summary, scenario),
    ...disks(summary, scenario, profiles),
    ...guidanceFindings(summary.point, scenario, profiles),
    ...designFindings(summary.point, scenario),
    ...compactionFindings(summary, scenario, runs),
    ...maintenanceFindings(summary.point, scenario),
    ...lostDataFindings(summary.point, scenario),
    ...limitFindings(summary.point, scenario),
    ...warmUp(summary, scenario, runs),
    ...ofModels(summary, runs),
  ];
}

/** The event kinds in events.csv that mean a component failed, with the text of each warning. */
const BREAKDOWNS = [
  { kind: 'exit', detail: 'leader election lost', says: 'lost its lease and exited' },
  { kind: 'oomKill', says: 'was OOM-killed' },
  { kind: 'unhealthy', says: 'was killed after failed probes' },
  { kind: 'nodeNotReady', says: 'became NotReady' },
];

/**
 * Set if one late heartbeat is enough. A kubelet renews its Lease after a quarter of its duration.
 */
function tightGraceText({ kubernetes }: Scenario): string {
  const graceNs = kubernetes?.controllerManager.nodeMonitorGracePeriodNs ?? Infinity;
  const renewNs = Math.max(
    ...(kubernetes?.nodeGroups ?? []).map(({ kubelet }) => kubelet.leaseDurationNs / 4),
  );
  return graceNs < 2 * renewNs
    ? `Its heartbeat is its Lease, which it renews every ${short(renewNs / NS_PER_S)} s, whatever its status frequency. The grace period should span several.`
    : '';
}

/** Reports component failures without a fault. Runs with faults have a separate table. */
function breakdowns(
  { point }: PointSummary,
  scenario: Scenario,
  runs: readonly RunResult[],
): Finding[] {
  return runs.flatMap(({ metrics: { events } }) => {
    if (scenario.faults.length > 0 || events.some(({ kind }) => kind === 'fault')) return [];
    // A node also becomes NotReady between the deletion of its instance and that of its Node.
    const removed = new Set<string>();
    const unplanned = events.filter(({ kind, subject }) => {
      if (kind === 'nodeScaledDown') removed.add(subject);
      if (kind === 'nodeRemoved') removed.delete(subject);
      return !(kind === 'nodeNotReady' && removed.has(subject));
    });
    return BREAKDOWNS.flatMap(({ kind, detail, says }) => {
      const rows = unplanned.filter(
        (row) => row.kind === kind && (detail ?? row.detail) === row.detail,
      );
      if (rows.length === 0) return [];
      const [{ subject, timeNs }] = rows;
      const more = rows.length > 1 ? `; ${rows.length} such events in that run` : '';
      const message = `With no fault injected, ${subject} ${says} at ${short(timeNs / NS_PER_S)} s${more}.`;
      const hint =
        (kind === 'nodeNotReady' && tightGraceText(scenario)) || 'See events.csv for the timeline.';
      return [{ code: 'breakdown', subject: kind, message, hint, point, weight: rows.length }];
    });
  });
}

/** Warns about pods that were never created, because no latency metric includes them. */
function missingPods({ point, pods }: PointSummary): Finding[] {
  if (pods === undefined) return [];
  const share = pods.notCreated / (pods.created + pods.notCreated);
  if (!(share > MISSING_PODS_MAX)) return [];
  return [
    {
      code: 'missing-pods',
      subject: '',
      message:
        `${Math.round(share * 100)} % of the requested pods were never created. Start-up ` +
        'times cover only the other pods.',
      hint:
        pods.quotas.length > 0
          ? `Resource quotas rejected pods, mostly ${pods.quotas[0].quota}. Raise the quota ` +
            'or request fewer pods.'
          : 'Controllers create pods at --kube-api-qps and back off on errors. Raise the ' +
            'limit or request fewer pods.',
      point,
      weight: share,
    },
  ];
}

function interrupted(summary: PointSummary): Finding[] {
  const cut = summary.runs.filter((run) => run.interrupted).length;
  if (cut === 0) return [];
  return [
    {
      code: 'interrupted',
      subject: '',
      message: `${cut} of ${summary.runs.length} replications ended before the horizon.`,
      hint: 'Run it again to completion. Windows after the interruption have no data.',
      point: summary.point,
      weight: cut,
    },
  ];
}

function overload(summary: PointSummary): Finding[] {
  const { point } = summary;
  const { growing, dropped } = summary.overload;
  const found: Finding[] = [];
  if (growing.length > 0) {
    const [worst] = growing;
    found.push({
      code: 'overload',
      subject: '',
      message:
        `Overloaded: ${worst.name} is still growing by ${short(worst.jobsPerSecond)} per ` +
        'second at the end. Latencies depend on the run length.',
      hint:
        'Lower the rate or add capacity at the bottleneck. Use the throughput, not the ' +
        'percentiles.',
      point,
      weight: worst.jobsPerSecond,
    });
  }
  if (dropped > 0) {
    found.push({
      code: 'dropped',
      subject: '',
      message: `Clients dropped ${dropped} requests because maxInFlight requests were already pending.`,
      hint: 'Latencies exclude dropped requests. Check the success rate, or raise maxInFlight.',
      point,
      weight: dropped,
    });
  }
  return found;
}

function utilization(summary: PointSummary): Finding[] {
  return summary.bottlenecks.ranking
    .filter((rank) => rank.utilization.mean > UTILIZATION_HIGH && rank.queueMean >= QUEUE_MEAN_MIN)
    .map((rank) => ({
      code: 'utilization',
      subject: rank.name,
      // Idle marking and spinning threads are counted beside the jobs, so the sum can exceed 1.
      message:
        `${rank.name} is ${percent(Math.min(1, rank.utilization.mean))} busy: a small change in load ` +
        'changes latency a lot.',
      hint: 'Sweep a few rates around this one before you rely on a percentile.',
      point: summary.point,
      weight: rank.utilization.mean,
    }));
}

/** Warns of coordinated omission: closed-loop clients send nothing during a stall. */
function omission(summary: PointSummary, scenario: Scenario): Finding[] {
  const disturbed = scenario.faults.length > 0 || summary.overload.overloaded;
  if (!disturbed) return [];
  let gapNs = 0;
  for (const outage of summary.outages) {
    if (outage.longestGapNs > gapNs) gapNs = outage.longestGapNs;
  }
  const gap = gapNs > 0 ? ` Longest gap without a success: ${short(gapNs / NS_PER_S)} s.` : '';
  return scenario.workload.filter(isClosedLoop).map((load) => ({
    code: 'coordinated-omission',
    subject: load.name,
    message:
      `${load.name} is a closed-loop workload during a disruption, so its percentiles are ` +
      `too low (coordinated omission).${gap}`,
    hint:
      `Give ${load.name} a \`rate\` instead of \`clients\`. Latency is then measured from ` +
      'the planned send time.',
    point: summary.point,
    weight: gapNs,
  }));
}

function isClosedLoop(load: WorkloadScenario): boolean {
  return load.clients > 0 && load.ratePerSecond === 0 && load.op !== 'watch';
}

/** Warns about latencies that had not reached steady state when measurement began. */
function warmUp(summary: PointSummary, scenario: Scenario, runs: readonly RunResult[]): Finding[] {
  return unsettledSeries(scenario, runs).map(({ series, settlesAfterNs }) => {
    const seconds = settlesAfterNs === null ? null : settlesAfterNs / NS_PER_S;
    const until = seconds === null ? 'or at any later time' : `but did ${short(seconds)} s later`;
    const warmup = (seconds ?? 0) + scenario.warmupNs / NS_PER_S;
    return {
      code: 'warm-up',
      subject: series,
      message: `Latencies (${series}) had not reached steady state after warm-up, ${until}.`,
      hint:
        seconds === null
          ? 'Check the time series and raise `horizon`.'
          : `Set warmup=${short(warmup)}s (MSER-5) and raise \`horizon\` by the same amount.`,
      point: summary.point,
      weight: seconds ?? Infinity,
    };
  });
}

function disks(
  summary: PointSummary,
  scenario: Scenario,
  profiles: readonly DiskProfile[],
): Finding[] {
  const found: Finding[] = [];
  const fsyncs = fsyncsPerSecond(summary);
  const contended = countOf(summary, CONTENDED_METRIC);
  for (const disk of scenario.hosts.flatMap((host) => host.disks)) {
    // A profile's name has a suffix if it was scaled or its stalls were removed.
    const profile = profiles.find(
      (candidate) =>
        disk.profile === candidate.name || disk.profile.startsWith(`${candidate.name}, `),
    );
    const own = disk.name === 'disk' ? 'The disk' : `disk ${disk.name}`;
    const name = disk.profile === '' ? own : `profile ${disk.profile}`;
    const observed = profile?.observedFsyncsPerSecond ?? null;
    const waits = contended > 0 ? `; ${contended} syncs would have queued` : '';
    const beyond = observed === null || fsyncs > observed || contended > 0;
    if (disk.fsyncKind === 'response' && beyond) {
      const load =
        observed === null
          ? 'the load during the measurement is unknown'
          : `it was measured at ${short(observed)} fsyncs per second and this run reaches ` +
            `${short(fsyncs)}`;
      found.push({
        code: 'response-disk',
        subject: name,
        message: `${name} was measured under load and includes queueing: ${load}${waits}.`,
        hint:
          'At higher load, real latencies are higher. Measure the idle disk with fio and use ' +
          'that profile.',
        point: summary.point,
        weight: fsyncs,
      });
    }
    const assumed = assumptionsOf(disk, profile);
    if (assumed !== null) {
      const message = `${name}: ${assumed.text}.`;
      const { hint } = assumed;
      found.push({
        code: 'stalls-assumed',
        subject: name,
        message,
        hint,
        point: summary.point,
        weight: 1,
      });
    }
  }
  return found;
}

function assumptionsOf(
  disk: DiskScenario,
  profile: DiskProfile | undefined,
): { text: string; hint: string } | null {
  const calibrate = 'Calibrate from a latency log (fio --write_lat_log)';
  if (disk.hasSlowRuns) {
    const stalls = hasAssumedStalls(disk.fsync)
      ? ', and rare stalls of about 200 ms are added'
      : '';
    return {
      text: `beyond its percentiles, the slowest 1 % of fsyncs are assumed to come in runs${stalls}`,
      hint: `${calibrate}, or set assumedTail: none.`,
    };
  }
  if (!profile?.stallsAssumed || disk.profile.endsWith(WITHOUT_STALLS)) return null;
  const basis = latencyBasisOf(disk);
  const latency = basis === undefined ? '' : `its fsync latency is a ${basis}; `;
  return {
    text: `${latency}stall duration and frequency are assumed, because the measurement has no time series`,
    hint: `${calibrate}, or set assumedStalls: false.`,
  };
}

/** Returns the fsync rate of the busiest etcd member, averaged over replications. */
function fsyncsPerSecond(summary: PointSummary): number {
  let largest = 0;
  for (const metric of summary.metrics) {
    if (metric.name !== FSYNC_METRIC) continue;
    largest = Math.max(largest, metric.estimates.rate?.mean ?? 0);
  }
  return largest;
}

/** Sum over replications and label sets. */
function countOf(summary: PointSummary, name: string): number {
  let count = 0;
  for (const metric of summary.metrics) {
    const estimate = metric.estimates.count;
    if (metric.name === name && estimate) count += Math.round(estimate.mean * estimate.n);
  }
  return count;
}

export function limitFindings(point: number, scenario: Scenario): Finding[] {
  return exceededLimits(scenario).map(({ what, value, limit }) => ({
    code: 'supported-limit',
    subject: what,
    message: `${short(value)} ${what}: Kubernetes is tested up to ${short(limit)}${what === 'pods per node' ? ' (110, or 10 per vCPU)' : ''}.`,
    hint:
      'This exceeds the SIG Scalability limits. The SLOs are not guaranteed, and little real ' +
      'data exists.',
    point,
    weight: value / limit,
  }));
}

function ofModels(summary: PointSummary, runs: readonly RunResult[]): Finding[] {
  return runs.flatMap((run) =>
    run.warnings.map(({ flowSchemas: _, ...warning }) => ({
      ...warning,
      subject: warning.weight === undefined ? warning.message : '',
      point: summary.point,
      weight: warning.weight ?? 0,
    })),
  );
}

function percent(ratio: number): string {
  return `${short(ratio * 100)} %`;
}

/** Formats a number with three significant digits, independently of the locale. */
function short(value: number): string {
  const text = value.toPrecision(3);
  return String(Number(text));
}
