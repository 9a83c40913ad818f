/** Combines the health that each run recorded into the signals of one point. */
import { type HealthRecord, worstHealthFirst } from '../../../engine/metrics/index.ts';
import type { RunResult } from '../../run/index.ts';
import type { HealthSignal } from './health-signal.ts';

/** Ill workloads that are reported by name, over all runs. */
const WORKLOADS_MAX = 5;

function isIll({ state }: HealthRecord): boolean {
  return state !== 'healthy';
}

/** Worst first. It is empty if a run is from a version that recorded no health. */
export function healthOf(runs: readonly Pick<RunResult, 'health'>[]): HealthSignal[] {
  if (runs.some(({ health }) => health === undefined)) return [];
  const bySignal = new Map<string, HealthSignal>();
  for (const signal of runs.flatMap(({ health = [] }) => health)) {
    const { illNs: _ill, outageNs: _out, totals: _totals, informers: _counts, ...record } = signal;
    const key = `${record.kind} ${record.subject}`;
    const known = bySignal.get(key);
    const worst = known !== undefined && worstHealthFirst(known, record) <= 0 ? known : record;
    const runsAffected = (known?.runsAffected ?? 0) + (isIll(record) ? 1 : 0);
    bySignal.set(key, { ...worst, runsAffected: Math.min(runs.length, runsAffected) });
  }
  const signals = [...bySignal.values()].sort(worstHealthFirst);
  const named = signals.filter(({ kind, subject }) => kind === 'pods' && subject !== '');
  const isShown = (signal: HealthSignal): boolean => {
    if (signal.kind !== 'pods') return true;
    if (signal.subject !== '') return named.indexOf(signal) < WORKLOADS_MAX;
    return isIll(signal) || named.length === 0;
  };
  return signals.filter(isShown);
}
