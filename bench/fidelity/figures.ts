/** The figures of one run that the two fidelities must agree on, each with its tolerance. */
import { countOf, type Labels, mergeHistograms, quantileOf } from '../../engine/metrics/index.ts';
import type { RunResult } from '../../src/run/result.ts';

export interface Figure {
  readonly name: string;
  /** Largest relative difference that passes. */
  readonly tolerance: number;
  /** Null where the run has no such figure, or too few samples for it. */
  of(run: RunResult): number | null;
}

const API_LATENCY = 'apiserver_request_sli_duration_seconds';
const ETCD_LATENCY = 'wavetank_client_request_duration_seconds';
const POD_STARTUP = 'wavetank_pod_startup_duration_seconds';
const WRITES = new Set(['POST', 'PUT', 'PATCH', 'DELETE']);

function latency(name: string, metric: string, wanted: (labels: Labels) => boolean): Figure[] {
  const at = (q: number) => (run: RunResult) => {
    const tallies = run.metrics.tallies.filter((t) => t.name === metric && wanted(t.labels));
    const histogram = mergeHistograms(tallies.flatMap((t) => t.perSegment));
    return histogram.total === 0 ? null : quantileOf(histogram, q);
  };
  return [
    { name: `${name} p50`, tolerance: 0.1, of: at(0.5) },
    { name: `${name} p99`, tolerance: 0.2, of: at(0.99) },
  ];
}

function busiest(kind: string): (run: RunResult) => number {
  return ({ metrics }) =>
    Math.max(0, ...metrics.resources.filter((r) => r.kind === kind).map((r) => r.utilization));
}

function peakMemory({ metrics }: RunResult): number {
  const levels = metrics.levels.filter(({ name }) => name === 'wavetank_memory_resident_bytes');
  return levels.reduce((sum, { perSegment }) => sum + Math.max(...perSegment.map((s) => s.max)), 0);
}

function requests({ metrics }: RunResult): number {
  return (
    countOf(metrics.counters, 'apiserver_request_total') +
    countOf(metrics.counters, 'wavetank_client_requests')
  );
}

export const FIGURES: readonly Figure[] = [
  { name: 'throughput', tolerance: 0.05, of: requests },
  { name: 'CPU', tolerance: 0.05, of: busiest('processor-sharing') },
  { name: 'disk', tolerance: 0.05, of: busiest('disk') },
  { name: 'memory', tolerance: 0.05, of: peakMemory },
  ...latency('write', API_LATENCY, ({ verb }) => WRITES.has(verb)),
  ...latency('read', API_LATENCY, ({ verb }) => verb === 'GET'),
  ...latency('pod start', POD_STARTUP, () => true),
  ...latency('etcd client', ETCD_LATENCY, () => true),
];
